namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The measurement of throughput and utilisation when tasks share MEC nodes. It starts when every task has finished its
/// warm-up, the first fifth of its episodes, and ends when the slowest task has finished its last one. It does not
/// affect the run.
/// </summary>
/// <param name="tasks">Number of tasks.</param>
/// <param name="episodes">The minimum number of episodes per task.</param>
internal sealed class LoadMeter(SimulatedWorld world, SharedNodes nodes, int tasks, int episodes)
{
    /// <summary>Capture probabilities are reported for 1 to this many Byzantine MEC nodes.</summary>
    private const int MaxByzantineNodes = 4;
    private const int WarmUpDivisor = 5;

    private readonly int _warmUpEpisodes = episodes / WarmUpDivisor;
    private readonly List<SimDuration> _delays = [];

    /// <summary>The tasks that have finished their warm-up; all from the start if it has no episodes.</summary>
    private int _warmedUpTasks = episodes < WarmUpDivisor ? tasks : 0;
    private int _finishedTasks;
    private long _updates;

    /// <summary>The number of models that the measured episodes submitted to chains.</summary>
    private long _parts;

    /// <summary>The bits that the measured episodes sent from one shard to another.</summary>
    private long _crossingBits;
    private Reading? _start;

    /// <summary>The result; null until every task has finished its episodes.</summary>
    public LoadReport? Report { get; private set; }

    /// <summary>Records an episode that has just ended.</summary>
    public void RecordEpisode(Episode episode)
    {
        if (Report is not null)
        {
            return;
        }

        if (_warmedUpTasks == tasks)
        {
            _delays.Add(world.Simulator.Now - episode.StartedAt);
            _updates += episode.Counts.Aggregated;
            _parts += episode.Counts.Parts;
            _crossingBits += episode.Traffic.CrossingBits;
        }
        else if (episode.Number == _warmUpEpisodes)
        {
            _warmedUpTasks++;
            if (_warmedUpTasks == tasks)
            {
                _start = Read();
            }
        }

        if (episode.Number == episodes)
        {
            _finishedTasks++;
            if (_finishedTasks == tasks)
            {
                Report = CreateReport(_start);
            }
        }
    }

    /// <summary>Computes the report from the growth of the counters since the warm-up.</summary>
    /// <param name="start">The counters at the end of the warm-up; null if there was none.</param>
    private LoadReport CreateReport(Reading? start)
    {
        var end = Read();
        var length = end.At - (start?.At ?? SimTime.Zero);

        // A resource's utilisation is its busy time during the measurement divided by the measurement's length.
        double[] ComputeUtilisations(ImmutableArray<SimDuration> busyAtEnd, int kind) =>
        [
            .. busyAtEnd.Select((time, i) =>
                (time - (start?.Busy[kind][i] ?? SimDuration.Zero)).TotalSeconds / length.TotalSeconds),
        ];

        double[][] utilisationsByKind = [.. end.Busy.Select(ComputeUtilisations)];
        return new LoadReport
        {
            Length = length,
            Delays = [.. _delays.Order()],
            Updates = _updates,
            Parts = _parts,
            CrossingBits = _crossingBits,
            Chains = start is null ? end.Chains : end.Chains.Subtract(start.Chains),
            Transactions = world.HasSingleTransactions && nodes.Chains.Count > 0
                ? end.Transactions.Subtract(start?.Transactions ?? default)
                : null,
            ChainCount = nodes.Chains.Count,
            Busy = [.. utilisationsByKind.Select(utilisations => utilisations.DefaultIfEmpty().Max())],
            ChainsAtWork = utilisationsByKind[(int)StationKind.Chain].Sum(),

            // A chain is captured if it has more Byzantine members than it tolerates.
            CaptureProbabilities = [.. Enumerable.Range(1, MaxByzantineNodes).Select(nodes.CaptureProbabilityOf)],
        };
    }

    /// <summary>
    /// Reads the current counters. The lists of busy times are in the order of <see cref="StationKind"/>: cell uplinks,
    /// backbone ports, processors (with the workers that check block entries), block stores, chains.
    /// </summary>
    private Reading Read() => new(
        world.Simulator.Now,
        [
            [.. world.Cellular.UplinkTimes()],
            [.. world.Backbone.SendingTimes()],
            [.. nodes.Processors.Select(processor => processor.TimeServed), .. world.Checkers.TimesServed],
            [.. nodes.Stores.Select(store => store.TimeServed)],
            [.. nodes.Chains.Select(chain => chain.BusyTime)],
        ],
        nodes.Chains.Aggregate(default(ChainUse), (sum, chain) => sum.Add(chain.Use)),
        nodes.Chains.Aggregate(default(TransactionCounts), (sum, chain) => sum.Add(chain.Transactions)));

    /// <summary>
    /// A snapshot of the counters: each resource's busy time, by kind and number, and the chains' usage.
    /// </summary>
    private sealed record Reading(
        SimTime At, ImmutableArray<ImmutableArray<SimDuration>> Busy, ChainUse Chains, TransactionCounts Transactions);
}
