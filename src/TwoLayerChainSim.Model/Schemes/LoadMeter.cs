using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.World.Transactions;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The measurement of throughput and utilisation when tasks share MEC nodes. A <see cref="TaskWindow"/> decides
/// the length of the warm-up, and the end.
/// </summary>
/// <param name="tasks">Number of tasks.</param>
/// <param name="episodes">
/// The number of episodes per task. Fast tasks run further ones until the slowest has finished, and those count too.
/// </param>
internal sealed class LoadMeter(SimulatedWorld world, SharedNodes nodes, int tasks, int episodes)
{
    /// <summary>The largest number of Byzantine MEC nodes for which the report gives the risk to a chain.</summary>
    private const int MaxByzantineNodes = 4;

    /// <summary>The longest warm-up of a window that closes early or late. It bounds the number of snapshots.</summary>
    private const int MaxEarlyWarmUp = 20;

    /// <summary>Under a load, the ratio between the rounds of two later snapshots.</summary>
    private const double SnapshotSpacing = 1.1;

    /// <summary>A bound on the time of the blocks that follow a measurement, as a share of its length.</summary>
    private const double DrainShare = 0.5;

    /// <summary>The latest end of a fault that every run outlasts, so that all designs are measured alike.</summary>
    private const int LastFaultEpisode = 100, LastFaultSecond = 120;

    /// <summary>A bound on the wait for that end, which only episodes below 12 ms reach.</summary>
    private const int MaxWaitingRounds = 10_000;

    /// <summary>The fewest measured rounds of a run that is compared with runs under a load.</summary>
    private const int RoundsWithoutLoad = 8;

    /// <summary>The same if timeouts occur at random.</summary>
    private const int RoundsWithRandomTimeouts = 200;

    /// <summary>The counters at each moment at which the warm-up may turn out to end.</summary>
    private readonly List<(int Rounds, int Episodes, Snapshot? Counters)> _starts = [(0, 0, null)];
    private readonly List<EpisodeReport> _reports = [];
    private readonly List<EpisodeReport> _laterReports = [];
    private readonly int _localTurns = FaultRecurrence.CountLocalTurns(world.Options);

    /// <summary>The last round with an election, a change of faults or a catch-up; 0 for none.</summary>
    private int _lastUntypicalRound;
    private int _elections;

    public TaskWindow Window =>
        field ??= new(tasks, episodes) { EndRound = EndRound, NeedsAllRounds = world.Faults.ChangesLate };

    /// <summary>True if the warm-up includes all elections and changes of faults, as it does under a load.</summary>
    public bool SkipsUntypicalRounds { get => field || SteadyLoad is not null; set; }

    /// <summary>The result; null until every task has finished its episodes.</summary>
    public LoadReport? Report { get; private set; }

    /// <summary>Tasks start together, so their first episodes take longer than the rest.</summary>
    private int WarmUpWithoutLoad => Math.Max(_lastUntypicalRound, tasks > 1 ? RoundsWithoutLoad / 2 : 1);

    private TransactionMeter? SteadyLoad => world.TransactionMeter is { ExtendsRun: true } meter ? meter : null;

    /// <summary>Records an episode that has just ended.</summary>
    /// <param name="createReport">Creates the episode's report, which a single task needs only under a load.</param>
    public void RecordEpisode(Episode episode, Func<EpisodeReport> createReport)
    {
        if (Report is not null)
        {
            if (Window.NeedsAllRounds && episode.Number <= episodes && SteadyLoad is null)
            {
                _laterReports.Add(createReport());
            }

            return;
        }

        if (SkipsUntypicalRounds || world.TransactionMeter is not null)
        {
            NoteIfUntypical(episode);
        }

        if (tasks > 1 || SteadyLoad is not null)
        {
            _reports.Add(createReport());
        }

        var timed = new TimedEpisode(
            episode.Task.Index, world.Simulator.Now - episode.StartedAt, episode.Counts.Aggregated,
            episode.Counts.Parts, episode.Traffic.CrossingBits);
        if (!Window.Add(timed))
        {
            Report = CreateReport();
            SteadyLoad?.HasEndedDuringFault =
                world.Faults.ListTemporaryFaults(Window.Rounds, world.Simulator.Now).Any();
        }
        else if (Window.Rounds > _starts[^1].Rounds && CanEndWarmUp(Window.Rounds))
        {
            _starts.Add((Window.Rounds, Window.Episodes.Count, TakeSnapshot()));
        }
    }

    /// <summary>Adds the result of a total load of transactions, known once the arrivals have ended.</summary>
    public void Finish()
    {
        if (Report is not null && world.Options.Transactions.Total > 0)
        {
            Report = Report with { TotalLoad = world.TransactionMeter?.CreateReport() };
        }
    }

    private void NoteIfUntypical(Episode episode)
    {
        // Elections after random faults recur, and so belong to the steady state.
        var elections = world.Options.HasRandomLinkFaults
            ? 0
            : nodes.Chains.OfType<Chain>().Sum(chain => chain.Leaders.Elections);
        if (elections > _elections || world.Faults.Changes(episode.Number))
        {
            (_lastUntypicalRound, _elections) = (Math.Max(_lastUntypicalRound, Window.Rounds + 1), elections);
        }

        // A site that has returned or is catching up takes part only in a later episode.
        if (world.Faults.Changes(episode.StartedAt, world.Simulator.Now)
            || episode.Task.Cells.Any(site => world.Outages.CatchUp.FindTransfer(site) is not null))
        {
            _lastUntypicalRound = Window.Rounds + 2;
        }
    }

    private bool EndRound()
    {
        world.TransactionMeter?.EndEpisode(_lastUntypicalRound);
        if (SkipsUntypicalRounds && Window.Rounds >= episodes && HasShortFault())
        {
            Window.WaitingRounds = Math.Min(MaxWaitingRounds, Window.WaitingRounds + 1);
        }

        // The warm-up takes up to a third of the rounds.
        var lacksLocalTurns = Window.Rounds < (FaultRecurrence.MinRotations + 1) * _localTurns;
        if (SteadyLoad is { } meter)
        {
            return Window.Rounds <= _lastUntypicalRound || meter.NeedsMoreTime || lacksLocalTurns || AwaitsFault();
        }

        return SkipsUntypicalRounds && (lacksLocalTurns || !HasTypicalRounds() || AwaitsFault());
    }

    /// <summary>Returns true if the measured rounds without a load hold the leaders' delays in proportion.</summary>
    private bool HasTypicalRounds()
    {
        if (Window.Rounds < WarmUpWithoutLoad + RoundsWithoutLoad)
        {
            return false;
        }

        var measured = Window.Rounds - FindStart().Rounds;
        if (FaultRecurrence.HasRandomTimeouts(world.Options, nodes))
        {
            return measured >= RoundsWithRandomTimeouts;
        }

        // Shards may differ in size, and the one with the most timeouts matters most.
        var worst = nodes.Chains.MaxBy(chain => ((chain as Chain)?.Leaders.Failures, chain.Nodes.Length));
        var turns = worst is null ? 0 : FaultRecurrence.CountTurns(world.Options, worst);
        return turns == 0 || (measured >= FaultRecurrence.MinRotations * turns && measured % turns == 0);
    }

    /// <summary>Returns true if a fault begins soon, or if the measurement should follow an active one.</summary>
    private bool AwaitsFault()
    {
        // Otherwise a fault could hit only the blocks that follow the measurement.
        var now = world.Simulator.Now;
        if (world.Faults.Changes(now, now + (now - SimTime.Zero).Scale(DrainShare)))
        {
            return true;
        }

        // The end of a fault may end an overload. It may also begin one, because an outage can relieve a link.
        return HasShortFault()
            || (world.Faults.ListTemporaryFaults(Window.Rounds, now).Any() && SteadyLoad?.IsOverloadedSoFar == true);
    }

    private bool HasShortFault() => world.Faults.ListTemporaryFaults(Window.Rounds, world.Simulator.Now)
        .Any(fault => fault.LastEpisode <= LastFaultEpisode || fault.Window.End.TotalSeconds <= LastFaultSecond);

    private bool CanEndWarmUp(int rounds) =>
        rounds <= MaxEarlyWarmUp || rounds == Window.CountWarmUpRounds(Window.MaxRounds)
        || (SkipsUntypicalRounds
            && (rounds == _lastUntypicalRound || rounds == SteadyLoad?.MinWarmUpEpisodes
                || rounds >= SnapshotSpacing * _starts[^1].Rounds));

    private int CountWarmUpRounds()
    {
        var untypical = SkipsUntypicalRounds ? Math.Min(WarmUpWithoutLoad, Window.Rounds - 1) : 0;
        return Math.Max(Window.CountWarmUpRounds(Window.Rounds), SteadyLoad?.WarmUpEpisodes ?? untypical);
    }

    /// <remarks>Under a load, an earlier snapshot could include an episode that works off a backlog.</remarks>
    private (int Rounds, int Episodes, Snapshot? Counters) FindStart()
    {
        var warmUp = CountWarmUpRounds();
        return SkipsUntypicalRounds
            ? _starts.FirstOrDefault(start => start.Rounds >= warmUp, defaultValue: _starts[^1])
            : _starts.Last(start => start.Rounds <= warmUp);
    }

    /// <summary>Computes the report from the growth of the counters since the warm-up.</summary>
    private LoadReport CreateReport()
    {
        var (_, warmUp, start) = FindStart();
        var measured = Window.Episodes[warmUp..];
        var end = TakeSnapshot();
        var length = end.At - (start?.At ?? SimTime.Zero);

        double ComputeUtilisation(int kind, int resource)
        {
            var busyTime = end.Busy[kind][resource] - (start?.Busy[kind][resource] ?? SimDuration.Zero);
            return busyTime.TotalSeconds / length.TotalSeconds;
        }

        double[] ComputeUtilisations(int kind) =>
            [.. Enumerable.Range(0, end.Busy[kind].Length).Select(resource => ComputeUtilisation(kind, resource))];

        double[][] utilisationsByKind = [.. Enumerable.Range(0, end.Busy.Length).Select(ComputeUtilisations)];
        var ofLinks = utilisationsByKind[(int)StationKind.Port];
        world.TransactionMeter?.FindBusiestLink = chain => BusiestLink.Find(world, (ModelChain)chain, ofLinks);
        return new LoadReport
        {
            Length = length,
            Delays = [.. measured.Select(episode => episode.Delay).Order()],
            Updates = measured.Sum(episode => episode.Updates),
            Parts = measured.Sum(episode => episode.Parts),
            CrossingBits = measured.Sum(episode => episode.CrossingBits),
            TimedEpisodes = _reports,
            LaterEpisodes = _laterReports,
            WarmUpEpisodes = warmUp,
            HasUnequalTasks = world.Options.Load.HasUnequalTasks,
            EpisodesOfDeployment = world.Options.Load.HasUnequalTasks
                ? measured.CountBy(episode => episode.Task).Select(task => task.Value).DefaultIfEmpty().Min()
                : (double)measured.Count / world.Options.Tasks,
            Chains = start is null ? end.Chains : end.Chains.Subtract(start.Chains),

            // Other users' transactions are counted only if they arrive one by one and go into the chains' blocks.
            Transactions = world.Options.HasSingleTransactions && nodes.Chains.Count > 0
                ? end.Transactions.Subtract(start?.Transactions ?? default)
                : null,
            ChainCount = nodes.Chains.Count,
            Busy = [.. utilisationsByKind.Select(utilisations => utilisations.DefaultIfEmpty().Max())],

            // The sum of the chains' utilisations is the mean number of busy chains.
            ChainsAtWork = utilisationsByKind[(int)StationKind.Chain].Sum(),

            // A chain is captured if it has more Byzantine members than it tolerates. The probability of a capture is
            // computed for 1 to MaxByzantineNodes Byzantine MEC nodes, drawn at random.
            CaptureProbabilities = [.. Enumerable.Range(1, MaxByzantineNodes).Select(nodes.CaptureProbabilityOf)],
        };
    }

    /// <summary>
    /// Reads the current counters. The lists of busy times are in the order of <see cref="StationKind"/>: cell uplinks,
    /// backbone ports, processors (with the workers that check block entries), block stores, chains.
    /// </summary>
    private Snapshot TakeSnapshot() => new(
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
    private sealed record Snapshot(
        SimTime At, ImmutableArray<ImmutableArray<SimDuration>> Busy, ChainUse Chains, TransactionCounts Transactions);
}
