using TwoLayerChainSim.Engine.Resources;
using TwoLayerChainSim.Model.Consensus.ProofOfWork;

namespace TwoLayerChainSim.Commands.Papers.Survey2021;

/// <summary>
/// A simulated queue of model updates that miners include in blocks, with a proof-of-work race for each block.
/// </summary>
/// <param name="ArrivalsHz">Updates per second, as a Poisson process.</param>
/// <param name="BlocksHz">Blocks that all miners together find per second.</param>
/// <param name="BlockSize">Number of updates per block.</param>
internal sealed record UpdateQueue(double ArrivalsHz, double BlocksHz, int Miners, int BlockSize)
{
    /// <summary>The number of initial updates that are not measured, because the queue starts empty.</summary>
    private const int WarmUpUpdates = 600;
    private const int MeasuredUpdates = 500;

    /// <summary>Estimates the mean time in seconds from the arrival of an update until its block is mined.</summary>
    public Estimate EstimateSeconds(ReproductionSettings settings) => Estimate.OfMean(settings.Replicate(Run));

    private double Run(RandomStreams streams)
    {
        var simulator = new Simulator();
        var queue = new BatchQueue<(int Number, SimTime Arrived)>(simulator, new BatchLimits(BlockSize));
        var miners = new PowMiners(
            RatesHz: [.. Enumerable.Repeat(BlocksHz / Miners, Miners)],
            Propagation: (_, _) => SimDuration.Zero,
            Streams: [.. Enumerable.Range(0, Miners).Select(miner => streams.Stream("queue-mining", miner))]);
        var race = new PowRace(simulator, miners);
        var arrivals = streams.Stream("update-arrivals");
        var measuredCount = 0;
        var totalSeconds = 0.0;

        simulator.Spawn(async () =>
        {
            for (var number = 0; measuredCount < MeasuredUpdates; number++)
            {
                await simulator.Delay(SimDuration.FromSeconds(arrivals.NextExponential() / ArrivalsHz));
                queue.Enter((number, simulator.Now));
            }
        });

        // Mine one full block after another, and measure the updates after the warm-up.
        simulator.Spawn(async () =>
        {
            while (measuredCount < MeasuredUpdates)
            {
                var block = await queue.Take();
                await race.Run([.. Enumerable.Repeat(simulator.Now, Miners)]);
                queue.Leave(block);
                var measured =
                    block.Where(update => update.Number is >= WarmUpUpdates and < WarmUpUpdates + MeasuredUpdates);
                foreach (var (_, arrived) in measured)
                {
                    measuredCount++;
                    totalSeconds += (simulator.Now - arrived).TotalSeconds;
                }
            }
        });
        simulator.Run();
        return totalSeconds / MeasuredUpdates;
    }
}
