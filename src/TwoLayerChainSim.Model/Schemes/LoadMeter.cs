namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// Measures shared MEC nodes while all tasks are at work: from the instant at which each has ended a fifth of its episodes to the
/// instant at which the slowest has ended its last one. Observing never changes the run.
/// </summary>
/// <param name="tasks">Number of tasks.</param>
/// <param name="episodes">Episodes that each task has to do at least.</param>
internal sealed class LoadMeter(SimulatedWorld world, SharedNodes nodes, int tasks, int episodes)
{
    private const int MostByzantine = 4;

    private readonly int _warmUp = episodes / 5;
    private readonly List<SimDuration> _delays = [];
    private int _warm = episodes < 5 ? tasks : 0;
    private int _done;
    private long _updates;
    private long _parts;
    private long _crossingBits;
    private Reading? _start;

    /// <summary>The result; null as long as a task has episodes to do.</summary>
    public LoadReport? Report { get; private set; }

    /// <summary>Told of each episode that ends.</summary>
    public void Ended(Episode episode)
    {
        if (Report is not null)
        {
            return;
        }

        if (_warm == tasks)
        {
            _delays.Add(world.Simulator.Now - episode.StartedAt);
            _updates += episode.Counts.Aggregated;
            _parts += episode.Counts.Parts;
            _crossingBits += episode.Traffic.CrossingBits;
        }
        else if (episode.Number == _warmUp && ++_warm == tasks)
        {
            _start = Read();
        }

        if (episode.Number == episodes && ++_done == tasks)
        {
            Report = Since(_start);
        }
    }

    private LoadReport Since(Reading? start)
    {
        var end = Read();
        var length = end.At - (start?.At ?? SimTime.Zero);
        double[][] busy =
        [
            .. end.Busy.Select((times, kind) => times
                .Select((time, i) => (time - (start?.Busy[kind][i] ?? SimDuration.Zero)).TotalSeconds / length.TotalSeconds)
                .ToArray()),
        ];
        return new()
        {
            Length = length,
            Delays = [.. _delays.Order()],
            Updates = _updates,
            Parts = _parts,
            CrossingBits = _crossingBits,
            Chains = start is null ? end.Chains : end.Chains.Since(start.Chains),
            Busy = [.. busy.Select(shares => shares.DefaultIfEmpty().Max())],
            ChainsAtWork = busy[(int)StationKind.Chain].Sum(),
            CaptureProbabilities = [.. Enumerable.Range(1, MostByzantine).Select(nodes.CaptureProbabilityOf)],
        };
    }

    private Reading Read() => new(
        world.Simulator.Now,
        [
            [.. world.Cellular.UplinkTimes()],
            [.. world.Backbone.SendingTimes()],
            [.. nodes.Processors.Select(processor => processor.TimeServed), .. world.Checkers.TimesServed],
            [.. nodes.Stores.Select(store => store.TimeServed)],
            [.. nodes.Chains.Select(chain => chain.BusyTime)],
        ],
        nodes.Chains.Aggregate(default(ChainUse), (sum, chain) => sum.And(chain.Use)));

    /// <summary>What stations did until an instant: busy times by kind and number.</summary>
    private sealed record Reading(SimTime At, ImmutableArray<ImmutableArray<SimDuration>> Busy, ChainUse Chains);
}
