using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>What a chain remembers of its leaders, because each block has a consensus run of its own.</summary>
internal sealed class LeaderHistory(LeaderOrder order)
{
    /// <summary>The multiple of the previous vote's length from which a vote counts as disturbed.</summary>
    private const int OutlierFactor = 2;

    private readonly HashSet<int> _replacedNodes = [];
    private int? _nodeInOffice;
    private SimDuration? _lastFaultyVote;

    /// <summary>The sites whose turn came while they were down.</summary>
    private readonly HashSet<int> _absentLeaders = [];

    public LeaderOrder Order => order;

    /// <inheritdoc cref="CommitteeProtocol.FollowsProposer"/>
    public bool FollowsProposer { get; init; }

    /// <summary>The turns that failed leaders have passed on for good.</summary>
    public int SkippedTurns { get; private set; }

    /// <summary>The decisions in which a leader timed out, or which failed.</summary>
    public long Failures { get; private set; }

    /// <summary>The time of the votes that faults have made slow.</summary>
    public SimDuration DisturbedTime { get; private set; }

    /// <summary>True if the last decision failed, so that nobody is known to lead.</summary>
    public bool IsVacant { get; private set; }

    /// <summary>The members that have lost a lasting office. Only random faults repeat such an election.</summary>
    public int Elections => order == LeaderOrder.Elected ? _replacedNodes.Count : 0;

    /// <summary>The episodes after which each site that is down has had its turn; null if all had it.</summary>
    public int? EpisodesForAllTurns { get; private set; }

    /// <summary>Lists the node numbers of the members that may lead, in the order of their turns.</summary>
    public static int[] ListLeaders(string protocolName, IReadOnlyList<CommitteeMember> members)
    {
        var protocol = ConsensusCatalog.FindCommittee(protocolName);
        var leaders = protocol.RanksLeaders
            ? members.OrderByDescending(protocol.Merit).Take(protocol.Voters(members.Count))
            : members;
        return [.. leaders.Select(member => member.Node)];
    }

    /// <summary>Returns the turn of the leader that stays in office; null if there is none.</summary>
    /// <param name="nodes">The node numbers of the next committee, in the order of their turns.</param>
    public int? FindElected(IEnumerable<int> nodes)
    {
        if (order != LeaderOrder.Elected || _nodeInOffice is not { } node)
        {
            return null;
        }

        var seat = nodes.ToList().IndexOf(node);
        return seat < 0 ? null : seat;
    }

    /// <summary>Notes who leads after a decision. Returns the change of leader if that took a timeout.</summary>
    public LeaderChanges? Record(
        CommitteeOptions options, IReadOnlyList<CommitteeMember> members, ConsensusOutcome outcome)
    {
        var leaders = ListLeaders(options.Protocol, members);

        // A chained protocol rotates within one run, so the first leader and the view do not tell who has led.
        var proposer = IsChained(options) ? outcome.Decisions.FirstOrDefault()?.Proposal.Origin?.Node : null;
        _nodeInOffice = proposer ?? leaders[FindLastLeader(options, outcome) % leaders.Length];
        IsVacant = outcome.Decisions.IsEmpty;
        SkippedTurns += FollowsProposer && !IsVacant ? outcome.Decisions[0].View : 0;
        Failures += outcome.HasLeaderFailed || HasLaterLeaderFailed(options, outcome) ? 1 : 0;
        if (outcome.ViewChanges == 0)
        {
            return null;
        }

        // Members replace a leader at once if they refuse its proposal.
        var seconds = options.BaseTimeout.TotalSeconds;
        var isRepeated = !_replacedNodes.Add(leaders[options.FirstLeader % leaders.Length]);
        return outcome.ExpiredTimers > 0 ? new LeaderChanges(seconds, seconds, isRepeated, outcome.ViewChanges) : null;
    }

    /// <summary>Notes the time that a vote has lost to faults, and that a shorter timeout could save.</summary>
    public void NoteDisturbance(
        CommitteeOptions options, List<FaultScene> faults, ConsensusOutcome outcome, SimDuration length)
    {
        // A site that is down delays a vote only as its leader.
        if (faults.TrueForAll(scene => scene.Fault.IsOutage || scene.Fault.Kind.OnlyDelaysMessages))
        {
            return;
        }

        // An undisturbed vote takes at most half its timeout.
        var isSlow = length > options.BaseTimeout.Scale(0.5) || length > _lastFaultyVote * OutlierFactor;
        var lateLeaders = faults.FindAll(scene => scene.Fault.Kind == DelayedLeader.Entry);
        _lastFaultyVote = length;
        if (isSlow && (outcome.ExpiredTimers > 0 || lateLeaders.Count > 0))
        {
            DisturbedTime += length;
        }
        else if (lateLeaders.Find(scene => scene.Replicas.Contains(options.FirstLeader)) is { } lateLeader)
        {
            DisturbedTime += SimDuration.Min(length, lateLeader.Fault.Delay);
        }
    }

    /// <summary>Notes which sites were down during a decision of MEC nodes, and which of them had to lead.</summary>
    public void NoteOutages(
        CommitteeOptions options, IReadOnlyList<CommitteeMember> members, ConsensusOutcome outcome, Episode episode)
    {
        EpisodesForAllTurns = null;
        var leaders = ListLeaders(options.Protocol, members);
        int[] down = [.. leaders.Where(episode.IsMissedBy)];
        if (down.Length == 0 || order != LeaderOrder.Turns || outcome.Status != ConsensusStatus.Decided)
        {
            return;
        }

        // A pipeline or a DAG can time out for a leader that comes after the block's own.
        var hasMetLaterLeader =
            HasLaterLeaderFailed(options, outcome) || (IsChained(options) && outcome.ViewChanges > 0);
        var turns = Enumerable.Range(options.FirstLeader, hasMetLaterLeader ? leaders.Length : outcome.ViewChanges + 1);
        _absentLeaders.UnionWith(turns.Select(turn => leaders[turn % leaders.Length]).Intersect(down));

        // Each episode takes at least one turn.
        var turnsLeft = down.Except(_absentLeaders).Select(site => Array.IndexOf(leaders, site))
            .Max(seat => (int?)(seat - options.FirstLeader + leaders.Length) % leaders.Length);
        EpisodesForAllTurns = episode.Number + turnsLeft;
    }

    private static bool IsChained(CommitteeOptions options) =>
        ConsensusCatalog.FindCommittee(options.Protocol).ChainedBlocks > 0;

    /// <summary>A DAG protocol also waits for the leaders of its next rounds, without a view change.</summary>
    private static bool HasLaterLeaderFailed(CommitteeOptions options, ConsensusOutcome outcome) =>
        !outcome.HasLeaderFailed && ConsensusCatalog.FindCommittee(options.Protocol).RoundsPerView > 1
        && outcome.Decisions[0].First - outcome.Started >= options.BaseTimeout;

    private static int FindLastLeader(CommitteeOptions options, ConsensusOutcome outcome)
    {
        // Without a decision the office moves on, or two dead members in a row would stop the chain for good.
        if (outcome.Decisions is not [var decision, ..] || HasLaterLeaderFailed(options, outcome))
        {
            return options.FirstLeader + 1;
        }

        return decision.View > 0 && ConsensusCatalog.FindCommittee(options.Protocol).HoldsElections
            ? decision.CommitTimes.IndexOf(decision.CommitTimes.Min())
            : options.FirstLeader + decision.View;
    }
}
