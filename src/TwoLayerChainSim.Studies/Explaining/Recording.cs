using TwoLayerChainSim.Engine.Causes;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Studies.Explaining;

/// <summary>
/// An activity at a node or between two nodes. Nodes are numbered as in the ledgers: MEC nodes first, then devices. A
/// negative number means that there is no such node, or that the report's map of the cells does not show it.
/// </summary>
internal readonly record struct RecordedEvent(Activity Activity, SimTime Begin, SimTime End, int From, int To);

/// <summary>The events of one episode, for the animated replay in the report.</summary>
/// <remarks>
/// Whenever more than <c>mostEvents</c> are kept, every second event of the most frequent kind is dropped. A flood of
/// votes therefore hides neither the rare events nor the end of the episode.
/// </remarks>
internal sealed class Recording(string label, SchemeRun run, EpisodeReport episode, CriticalPath? path, int mostEvents)
{
    /// <summary>The events, grouped by the template of their cause, such as "device {0} trained".</summary>
    private readonly Dictionary<string, Series> _series = [];
    private int _kept;

    public string Label => label;

    public SimulatedWorld World => run.World;

    public bool Trains => run.LargestTask.Learning is RealLearning;

    public EpisodeReport Episode => episode;

    public CriticalPath? Path => path;

    /// <summary>The names of the nodes that causes mention.</summary>
    public CauseNames Names { get; } = new(run.World);

    public SimTime Start { get; } = episode.EndedAt - episode.Delay.Total;

    /// <summary>The number of events in the episode, including the dropped ones.</summary>
    public long Seen => _series.Values.Sum(series => series.Seen);

    public MilestoneRecorder Milestones { get; } = new(run, episode);

    /// <summary>The ledgers of the recorded tasks, each with the first task that uses it.</summary>
    public IEnumerable<(FederatedTask Task, CertifiedChain Ledger)> Chains => Milestones.Logs
        .SelectMany(log => ListChains(log.Episode.Task), (log, ledger) => (log.Episode.Task, Ledger: ledger))
        .DistinctBy(chain => chain.Ledger.Chain);

    /// <summary>True if the scheme has local chains below a global one.</summary>
    public bool HasLocalChains => run.Tasks[episode.Task].Scheme.Chains.Any(chain => chain.Cell is not null);

    /// <summary>The kept events, in order of their start.</summary>
    public IEnumerable<RecordedEvent> Events
    {
        get
        {
            var events = _series.Values.SelectMany(series => series.Kept);
            return (HasLocalChains ? AssignVotesToLayers(events) : events).OrderBy(recorded => recorded.Begin);
        }
    }

    /// <summary>
    /// One event without nodes for each consensus, from its proposal to its end. Unlike the events of single votes,
    /// it includes the time that messages spend on links.
    /// </summary>
    public IEnumerable<RecordedEvent> VotingPeriods
    {
        get
        {
            var hasLocalChains = HasLocalChains;
            return Milestones.Votes.Select(held => new RecordedEvent(
                hasLocalChains ? GetActivity(held.Vote.Layer) : Activity.Votes,
                Clip(held.Vote.StartedAt),
                Clip(held.At),
                From: -1,
                To: -1));
        }
    }

    public IReadOnlyList<CertifiedChain> ListChains(FederatedTask task) => run.Tasks[task.Number].Scheme.Chains;

    /// <summary>Returns the nearest time within the episode.</summary>
    public SimTime Clip(SimTime time) => time > episode.EndedAt ? episode.EndedAt : SimTime.Max(Start, time);

    /// <summary>Adds an activity that has just ended, clipped to the episode.</summary>
    /// <param name="step">The event that ended the activity.</param>
    public void Add(CausalStep step, Cause cause)
    {
        var (begin, end) = (Clip(step.Before!.At), Clip(step.At));
        if (end <= begin)
        {
            return;
        }

        if (!_series.TryGetValue(cause.What!, out var series))
        {
            series =
                new Series(CauseKind.Find(cause)?.Activity ?? Activity.Other, Names.CreateNodeLocators(cause.What!));
            _series[cause.What!] = series;
        }

        _kept += series.Add(cause, begin, end) ? 1 : 0;
        if (_kept > mostEvents)
        {
            _kept -= _series.Values.MaxBy(other => other.Kept.Count)!.Halve();
        }
    }

    private static Activity GetActivity(ChainLayers layer) =>
        layer == ChainLayers.Local ? Activity.LocalVotes : Activity.GlobalVotes;

    /// <summary>
    /// Assigns each vote to the layer of the latest consensus that its node has joined. A MEC node votes in both
    /// layers, and the cause of an event does not name the chain.
    /// </summary>
    private IEnumerable<RecordedEvent> AssignVotesToLayers(IEnumerable<RecordedEvent> events)
    {
        var mecNodes = World.Options.MecNodes;
        var votesByMecNode = (
            from held in Milestones.Votes
            orderby held.Vote.StartedAt
            from node in held.Vote.Members
            where node < mecNodes
            select (Node: node, held.Vote)).ToLookup(seat => seat.Node, seat => seat.Vote);
        return events.Select(recorded => recorded.Activity == Activity.Votes
            ? recorded with { Activity = GetActivity(FindLayer(recorded)) }
            : recorded);

        ChainLayers FindLayer(RecordedEvent recorded) => Math.Max(recorded.From, recorded.To) >= mecNodes
            ? ChainLayers.Local
            : votesByMecNode[recorded.From].LastOrDefault(vote => vote.StartedAt <= recorded.Begin)?.Layer
                ?? ChainLayers.Global;
    }

    /// <summary>An evenly spaced sample of the events that share one cause template.</summary>
    /// <param name="nodes">
    /// One function for each node placeholder of the template. It returns the number of that node in a given cause.
    /// </param>
    private sealed class Series(Activity activity, ImmutableArray<Func<Cause, int>> nodes)
    {
        /// <summary>One in this many events is kept.</summary>
        private long _stride = 1;

        public List<RecordedEvent> Kept { get; private set; } = [];

        public long Seen { get; private set; }

        /// <returns>Whether the event is kept.</returns>
        public bool Add(Cause cause, SimTime begin, SimTime end)
        {
            if (Seen++ % _stride != 0)
            {
                return false;
            }

            var from = nodes.IsEmpty ? -1 : nodes[0](cause);
            var to = nodes.Length < 2 ? -1 : nodes[1](cause);
            Kept.Add(new RecordedEvent(activity, begin, end, from, to));
            return true;
        }

        /// <summary>Drops every second event and returns the number dropped.</summary>
        public int Halve()
        {
            var before = Kept.Count;
            Kept = [.. Kept.Where((_, index) => index % 2 == 0)];
            _stride *= 2;
            return before - Kept.Count;
        }
    }
}
