using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>Something that took time at a node or between two. Nodes are numbered as on ledgers; a negative one is off the map.</summary>
internal readonly record struct RecordedEvent(Activity Activity, SimTime Begin, SimTime End, int From, int To);

/// <summary>
/// What happened where during an episode. Beyond a limit it thins out the most frequent kind of event evenly, so that a flood of votes
/// hides neither the rare events nor the end of the episode.
/// </summary>
internal sealed class Recording(string label, SchemeRun run, EpisodeReport episode, CriticalPath? path, int mostEvents)
{
    private readonly Dictionary<string, Series> _series = [];
    private int _kept;

    public string Label => label;

    public SimulatedWorld World => run.World;

    public EpisodeReport Episode => episode;

    public CriticalPath? Path => path;

    public CauseNames Names { get; } = new(run.World);

    public SimTime Start { get; } = episode.EndedAt - episode.Delay.Total;

    /// <summary>All events of the episode, including those thinned out.</summary>
    public long Seen => _series.Values.Sum(series => series.Seen);

    public IEnumerable<RecordedEvent> Events => _series.Values.SelectMany(series => series.Kept).OrderBy(one => one.Begin);

    /// <summary>The blocks that were proposed during the episode and made it into a chain.</summary>
    public IEnumerable<BlockHeader> Blocks =>
        from chain in run.Tasks.SelectMany(task => task.Scheme.Chains, (_, certified) => certified.Chain).Distinct()
        from block in chain.Blocks
        where block.Header.Time > Start && block.Header.Time <= episode.EndedAt
        orderby block.Header.Time
        select block.Header;

    /// <summary>Keeps a step that has just got its name.</summary>
    public void Add(CausalStep step, Cause cause)
    {
        var (begin, end) = (SimTime.Max(Start, step.Before!.At), step.At < episode.EndedAt ? step.At : episode.EndedAt);
        if (end <= begin)
        {
            return;
        }

        if (!_series.TryGetValue(cause.What!, out var series))
        {
            _series[cause.What!] = series = new(CauseKind.Of(cause)?.Activity ?? Activity.Other, Names.NodesIn(cause.What!));
        }

        _kept += series.Add(cause, begin, end) ? 1 : 0;
        if (_kept > mostEvents)
        {
            _kept -= _series.Values.MaxBy(other => other.Kept.Count)!.Halve();
        }
    }

    /// <summary>Every n-th event with the same words.</summary>
    private sealed class Series(Activity activity, ImmutableArray<Func<Cause, int>> nodes)
    {
        private long _stride = 1;

        public List<RecordedEvent> Kept { get; private set; } = [];

        public long Seen { get; private set; }

        /// <returns>Whether it is kept.</returns>
        public bool Add(Cause cause, SimTime begin, SimTime end)
        {
            if (Seen++ % _stride != 0)
            {
                return false;
            }

            Kept.Add(new(activity, begin, end, nodes.IsEmpty ? -1 : nodes[0](cause), nodes.Length < 2 ? -1 : nodes[1](cause)));
            return true;
        }

        /// <returns>How many were dropped.</returns>
        public int Halve()
        {
            var before = Kept.Count;
            (Kept, _stride) = ([.. Kept.Where((_, i) => i % 2 == 0)], 2 * _stride);
            return before - Kept.Count;
        }
    }
}
