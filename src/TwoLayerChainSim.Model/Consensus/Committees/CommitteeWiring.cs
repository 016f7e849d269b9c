using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Committees;

/// <summary>The components of a committee: its members, their network and their signing keys.</summary>
/// <param name="Members">The replicas, indexed from 0. The list must not be empty.</param>
/// <param name="Transport">The network that carries their messages.</param>
/// <param name="Keys">The signing keys of the nodes.</param>
public sealed record CommitteeWiring(
    IReadOnlyList<CommitteeMember> Members, ICommitteeTransport Transport, KeyRing Keys)
{
    /// <summary>
    /// The network faults. They examine each message in list order, and the first one that drops, delays or duplicates
    /// it takes effect. Default none.
    /// </summary>
    public IReadOnlyList<IMessageRule> Rules { get; init; } = [];

    /// <summary>The observer of the consensus run, which cannot affect it; null (the default) for none.</summary>
    public ICommitteeObserver? Observer { get; init; }

    /// <summary>
    /// A protocol that is not in the catalogue, used instead of <see cref="CommitteeOptions.Protocol"/>. Default none.
    /// </summary>
    public CommitteeProtocol? Protocol { get; init; }

    /// <summary>Tells whether a node is down now, so that nobody can connect to it; null if none ever is.</summary>
    internal Predicate<int>? IsDown { get; init; }

    /// <summary>Tells whether a node has been down since a given time; null if none goes down during a vote.</summary>
    internal Func<int, SimTime, bool>? WasInterrupted { get; init; }

    /// <summary>True if the network or a member is faulty.</summary>
    internal bool HasFaults => Rules.Count > 0 || Members.Any(member => member.Fault is not null || !member.IsAwaited);

    /// <summary>Returns the replica indices in descending order of merit. Ties go to the lower index.</summary>
    /// <param name="merit">The score of a member, e.g. its reputation.</param>
    public ImmutableArray<int> RankingBy(Func<CommitteeMember, double> merit) =>
        [.. Enumerable.Range(0, Members.Count).OrderByDescending(replica => merit(Members[replica]))];
}

/// <summary>A replica of a committee.</summary>
/// <param name="Node">Stable node number, e.g. of a device; it identifies the node's keys and random streams.</param>
/// <param name="Application">
/// The logic with which the replica creates and validates proposals. A malfunctioning node has one that computes wrong
/// values.
/// </param>
/// <param name="Fault">The replica's misbehaviour; null for a correct replica.</param>
public sealed record CommitteeMember(int Node, IReplicaApplication Application, IReplicaFault? Fault = null)
{
    /// <summary>
    /// True if the replica's decisions count and must agree with those of the others. A replica that crashes and
    /// recovers with its state is correct too. Default: true if it has no fault.
    /// </summary>
    public bool IsCorrect { get; init; } = Fault is null;

    /// <summary>
    /// True if the consensus run waits for this replica to decide; requires <see cref="IsCorrect"/>. Default: true if
    /// it has no fault.
    /// </summary>
    public bool IsAwaited { get; init; } = Fault is null;

    /// <summary>
    /// The time at which the member's fault begins. Before it, the replica counts as correct and awaited, whatever
    /// <see cref="IsCorrect"/> and <see cref="IsAwaited"/> say. Default: the start of the simulation.
    /// </summary>
    public SimTime FaultyFrom { get; init; }

    /// <summary>
    /// The member's reputation, for protocols in which only the most reputable members vote. Default 0.
    /// </summary>
    public double Reputation { get; init; }

    /// <summary>
    /// The member's stake, positive, for protocols that choose leaders or voters by stake. Default 1.
    /// </summary>
    public double Stake { get; init; } = 1;

    /// <summary>Positive multiplier of the member's processing time per message. Default 1.</summary>
    public double ProcessingFactor { get; init; } = 1;

    /// <summary>
    /// The processor that the member shares with other committees; null (the default) for a dedicated one.
    /// </summary>
    public FifoServer? Processor { get; init; }

    /// <summary>
    /// The function that starts this member's validation of the proposal at a given height and returns the time at
    /// which it ends. Further calls for that height do not restart it. Null (the default) if validation takes no time.
    /// </summary>
    internal Func<int, SimTime>? StartValidation { get; init; }

    /// <summary>Returns true if the member is awaited throughout, or if its fault has not yet begun.</summary>
    internal bool IsAwaitedAt(SimTime time) => IsAwaited || FaultyFrom > time;
}
