using System.Collections.Immutable;
using System.Text.Json;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Engine.Resources;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Engine;

/// <summary>
/// Goal: queues with batches are those of the reference, and of M/M/c with batches of one. Method: arrivals of
/// a Poisson process, miners that race for each batch, means over replications.
/// </summary>
public class BatchQueueTests
{
    private static readonly JsonElement Reference = ReferenceData.Load("s2_queue.json");

    public static TheoryData<int> Cases => [.. Enumerable.Range(0, Reference.At("cases").GetArrayLength())];

    public static TheoryData<int> ClosedForms => [.. Enumerable.Range(0, Reference.At("mmc").GetArrayLength())];

    [Theory]
    [MemberData(nameof(Cases))]
    public void Blocks_are_filled_as_in_the_reference(int row)
    {
        var reference = Reference.At("cases")[row];
        TwoStage.Means(
            [.. new[] { "drop", "delay", "timer_frac" }.Select(
                key => new ReferenceMean(key, reference.Number(key), reference.Number($"{key}_ci")))],
            10,
            replication => Mine(reference, replication));
    }

    [Theory]
    [MemberData(nameof(ClosedForms))]
    public void Batches_of_one_match_the_Erlang_formula(int row)
    {
        var reference = Reference.At("mmc")[row];
        TwoStage.Mean("time in the system", reference.Number("W"), 0, 20, replication =>
        {
            var streams = new RandomStreams(7, replication);
            var service = streams.Stream("service");
            return Run(
                new(1), (int)reference.Number("c"), reference.Number("lam"), streams.Stream("arrivals"),
                _ => (service.NextExponential() / reference.Number("mu"), true)).Delay;
        });
    }

    [Fact]
    public void A_returned_batch_is_served_first()
    {
        var simulator = new Simulator();
        var queue = new BatchQueue<int>(simulator, new(2, Capacity: 3));
        var served = new List<ImmutableArray<int>>();
        Assert.Equal([true, true, true, false], Enumerable.Range(0, 4).Select(queue.Enter));
        simulator.Spawn(async () =>
        {
            served.Add(await queue.Take());
            queue.Return(served[0]);
            served.Add(await queue.Take());
            queue.Leave(served[1]);
            Assert.Equal(1, queue.Count);
        });
        simulator.Run(cancellation: TestContext.Current.CancellationToken);
        Assert.Equal([[0, 1], [0, 1]], served);
    }

    private static double[] Mine(JsonElement reference, int replication)
    {
        var streams = new RandomStreams(5, replication);
        var mining = streams.Stream("mining");
        var (rate, miners) = (reference.Number("lam"), (int)reference.Number("M"));
        var hasForks = reference.TryGetProperty("C", out var speed);
        var result = Run(
            new((int)reference.Number("S"), SimDuration.FromSeconds(reference.Number("tau")),
                (int)reference.Number("K")),
            servers: 1, reference.Number("nu"), streams.Stream("arrivals"),
            items =>
            {
                // The first of equal miners, and the lead that it has over the second one.
                var seconds = mining.NextExponential() / (rate * miners);
                return (seconds, !hasForks || mining.NextExponential() / (rate * (miners - 1))
                    >= (reference.Number("H") + (items * reference.Number("L"))) / speed.GetDouble());
            });
        return [result.Lost, result.Delay, result.Timeouts];
    }

    /// <summary>
    /// Share of lost items, mean time of the others in s, and share of the batches that were not full; after a warm-up.
    /// </summary>
    private static (double Lost, double Delay, double Timeouts) Run(
        BatchLimits limits, int servers, double arrivalsHz, RandomStream arrivals,
        Func<int, (double Seconds, bool Succeeds)> serve)
    {
        const int warmUp = 1_000, items = 6_000;
        var simulator = new Simulator();
        var queue = new BatchQueue<(int Number, SimTime Arrived)>(simulator, limits);
        var (lost, delay, timeouts) = (0, new Tally(), new Tally());
        bool IsCounted(int number) => number is >= warmUp and < warmUp + items;
        simulator.Spawn(async () =>
        {
            for (var number = 0; delay.Count + lost < items; number++)
            {
                lost += !queue.Enter((number, simulator.Now)) && IsCounted(number) ? 1 : 0;
                await simulator.Delay(SimDuration.FromSeconds(arrivals.NextExponential() / arrivalsHz));
            }
        });
        async Task Serve()
        {
            while (delay.Count + lost < items)
            {
                var batch = await queue.Take();
                var (seconds, succeeds) = serve(batch.Length);
                await simulator.Delay(SimDuration.FromSeconds(seconds));
                timeouts.Add(batch.Length < limits.Size ? 1 : 0);
                if (!succeeds)
                {
                    queue.Return(batch);
                    continue;
                }

                queue.Leave(batch);
                foreach (var (_, arrived) in batch.Where(item => IsCounted(item.Number)))
                {
                    delay.Add((simulator.Now - arrived).TotalSeconds);
                }
            }
        }

        for (var server = 0; server < servers; server++)
        {
            simulator.Spawn(Serve);
        }

        simulator.Run();
        return (lost / (double)items, delay.Mean, timeouts.Mean);
    }
}
