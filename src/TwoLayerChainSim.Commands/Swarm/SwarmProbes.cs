namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>
/// A probe: a rare situation in which bugs are likely. A campaign counts the probes that it hits, to show its coverage.
/// </summary>
internal enum SwarmProbe
{
    /// <summary>A replica reports a prepared value in a view change.</summary>
    PreparedValueReported,

    /// <summary>A later view is opened with the value that an earlier one had prepared.</summary>
    PreparedValueCarried,

    /// <summary>Two different values were prepared at one height.</summary>
    DivergentPreparedValues,

    /// <summary>
    /// The deciding view of a height exceeds that of the previous height by at least two. Each failed leader raises the
    /// view by one.
    /// </summary>
    TwoBadLeaders,

    /// <summary>A decision in view 3 or later.</summary>
    DecisionInLateView,

    /// <summary>
    /// The replicas that are correct, running and connected number exactly one quorum, and they decide.
    /// </summary>
    QuorumOfExactlyQ,

    /// <summary>A replica learns a decision from another replica's decision message.</summary>
    DecisionLearnedByCatchUp,

    /// <summary>A lagging replica fetches decisions after receiving checkpoints.</summary>
    CatchUpByCheckpoint,

    /// <summary>A partition leaves no side with a quorum, and the run still decides.</summary>
    PartitionWithoutQuorum,

    /// <summary>A replica sends two different votes or proposals for one view.</summary>
    Equivocation,

    /// <summary>The network delivers a vote twice to a replica.</summary>
    DuplicateVote,

    /// <summary>A correct replica refuses a proposal: it asks for a view change at once, without a timeout.</summary>
    ProposalRefused,

    /// <summary>A replica crashes after it has sent a broadcast to some receivers, but not to all.</summary>
    CrashBetweenOutputs,

    /// <summary>A timer expires while its replica is down, and the replica recovers later.</summary>
    RestartWithPendingTimer,

    /// <summary>
    /// Too few replicas for a quorum are available from the start of the run, and nothing is decided.
    /// </summary>
    StallWithoutQuorum,

    /// <summary>More replicas are Byzantine than tolerated, and a checker finds a violation.</summary>
    ViolationAboveBound,
}

/// <summary>The probes that a run has hit.</summary>
internal sealed class SwarmProbes
{
    public static IReadOnlyList<SwarmProbe> All { get; } = Enum.GetValues<SwarmProbe>();

    /// <summary>The probes hit so far, as a bit set indexed by <see cref="SwarmProbe"/>.</summary>
    public ulong Hit { get; private set; }

    public void Record(SwarmProbe probe, bool isHit = true) => Hit |= isHit ? 1UL << (int)probe : 0;

    public static bool Contains(ulong hit, SwarmProbe probe) => (hit >> (int)probe & 1) != 0;
}
