using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Studies.Explaining;

/// <summary>The collector of a run's milestones during one episode, which is the recorded period.</summary>
/// <remarks>
/// Tasks do not keep in step, so another task may be in another episode. Of each task, the episode that overlaps the
/// period most is kept. Tasks that share MEC nodes with the recorded one are left out, because each has its own
/// malfunctioning nodes and a node can show only one state.
/// </remarks>
internal sealed class MilestoneRecorder
{
    private readonly EpisodeReport _recorded;
    private readonly SimTime _start;
    private readonly Dictionary<int, EpisodeLog> _runningByTask = [];
    private readonly SortedDictionary<int, (EpisodeLog Log, SimDuration Overlap)> _keptByTask = [];

    /// <summary>Subscribes to a run that has not started.</summary>
    public MilestoneRecorder(SchemeRun run, EpisodeReport recorded)
    {
        _recorded = recorded;
        _start = recorded.EndedAt - recorded.Delay.Total;
        run.EpisodeStarted += Observe;
        run.EpisodeCompleted += report => End(report, isShared: run.World.Shared is not null);
    }

    /// <summary>The log of one episode per task, in the order of the tasks.</summary>
    public IEnumerable<EpisodeLog> Logs => _keptByTask.Values.Select(kept => kept.Log);

    /// <summary>The cell of each device at the start of the period; for a device without one, its first cell.</summary>
    public ImmutableArray<int> DeviceCells { get; private set; } = [];

    public ReputationHistory History { get; } = new();

    /// <summary>The votes of all tasks that overlap the period, each with the time at which it ended.</summary>
    public List<(SimTime At, VoteHeld Vote)> Votes { get; } = [];

    /// <summary>The blocks of all tasks that were appended or lost after the period began.</summary>
    public List<(SimTime At, BlockEnded Block)> Blocks { get; } = [];

    private void Observe(Episode episode)
    {
        if (episode.Task.Number == _recorded.Task && episode.Number == _recorded.Episode)
        {
            var world = episode.World;
            DeviceCells = [.. world.Topology.Devices.Select(
                device => world.CellOf(device.Id) == CellularNetwork.Nowhere ? device.Cell : world.CellOf(device.Id))];
        }

        var log = _runningByTask[episode.Task.Number] = new EpisodeLog(episode);
        episode.Observer = milestone =>
        {
            var now = episode.World.Simulator.Now;
            log.Entries.Add((now, milestone));
            if (episode.Number <= _recorded.Episode)
            {
                History.Add(episode.Number, milestone);
            }

            if (milestone is VoteHeld vote && now > _start && vote.StartedAt < _recorded.EndedAt)
            {
                Votes.Add((now, vote));
            }
            else if (milestone is BlockEnded block && now > _start)
            {
                Blocks.Add((now, block));
            }
        };
    }

    private void End(EpisodeReport report, bool isShared)
    {
        var log = _runningByTask[report.Task];
        var begin = SimTime.Max(_start, log.Episode.StartedAt);
        var end = report.EndedAt < _recorded.EndedAt ? report.EndedAt : _recorded.EndedAt;
        var overlap = end > begin ? end - begin : SimDuration.Zero;

        // A task that finished before the period keeps its last episode, which has the final state of its devices.
        var isBetter = !_keptByTask.TryGetValue(report.Task, out var kept) || overlap >= kept.Overlap;
        var isKept = report.Task == _recorded.Task ? report.Episode == _recorded.Episode : isBetter && !isShared;
        if (isKept)
        {
            _keptByTask[report.Task] = (log, overlap);
        }
    }
}
