using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.World.Shards;

/// <summary>The MEC nodes that are malicious for a whole run, and their behaviour in every scheme.</summary>
/// <remarks>
/// With <see cref="MecAttack.Corrupt"/> they are treated as malfunctioning nodes. In the other attacks they forward
/// updates and models unchanged, so that signatures and certificates do not expose them.
/// </remarks>
internal sealed class MaliciousMecNodes(AttackOptions options, int mecNodes, RandomStreams streams)
{
    private readonly bool[] _isMalicious = options.DrawMaliciousMecNodes(mecNodes, streams);

    public bool Contains(int mec) => _isMalicious[mec];

    /// <summary>Counts the malicious nodes that are validators; null if all sites validate.</summary>
    public int? CountAmongFewValidators() =>
        options.Validators.IsEmpty ? null : options.Validators.Count(mec => _isMalicious[mec]);

    /// <summary>Returns true if a node reports attackers' updates as valid and all others as invalid.</summary>
    public bool Lies(int mec) =>
        _isMalicious[mec] && options.MecAttack is (MecAttack.Lie or MecAttack.Collude or MecAttack.Omit);

    /// <summary>Returns true if a node leaves other sites' updates out of the blocks that it proposes.</summary>
    public bool Omits(int mec) => _isMalicious[mec] && options.MecAttack == MecAttack.Omit;

    /// <summary>Returns true if a node poisons the samples on which its reference update is trained.</summary>
    public bool PoisonsReference(int mec) =>
        _isMalicious[mec] && options.MecAttack is (MecAttack.PoisonReference or MecAttack.Collude);

    /// <summary>Returns true if a node proposes and votes for the attackers' poisoned blocks.</summary>
    public bool Colludes(int mec) => _isMalicious[mec] && options.MecAttack == MecAttack.Collude;

    /// <summary>Returns true if a node malfunctions in every episode.</summary>
    public bool Corrupts(int mec) =>
        _isMalicious[mec] && options is { MecAttack: MecAttack.Corrupt, MalfunctionStrength: > 0 };

    /// <summary>Returns the fault that makes the nodes collude in all their committees; empty if none does.</summary>
    public IEnumerable<FaultSpec> CreateVotingFaults()
    {
        var colluding = new FaultSelection { Nodes = [.. Enumerable.Range(0, mecNodes).Where(Colludes)] };
        var fault = new FaultSpec
        {
            Kind = Collusion.Entry,
            Name = "malicious-mec-nodes",
            On = FaultTarget.MecNodes,
            Select = colluding,
        };
        return colluding.IsEmpty ? [] : [fault];
    }

    /// <summary>
    /// Returns the behaviour of a node towards a result that it computes alone: the aggregate of a central server, or
    /// an update that the node has trained itself.
    /// </summary>
    /// <param name="usual">The node's behaviour in this episode, which applies unless the node colludes.</param>
    public IForwarding GetBehaviourAsAuthor(int mec, int episode, IForwarding usual)
    {
        // A colluding node flips the sign of the result; strength 1 keeps its magnitude. Colluders that control a
        // committee do the same to its aggregate. Only the attack that forwards stale updates needs earlier updates.
        var noEarlierUpdates = new Dictionary<int, LocalUpdate>();
        return Colludes(mec)
            ? new MalfunctioningForwarding(
                LearningAttacks.ReversedUpdate.Name, strength: 1, noEarlierUpdates, streams, mec, episode)
            : usual;
    }
}
