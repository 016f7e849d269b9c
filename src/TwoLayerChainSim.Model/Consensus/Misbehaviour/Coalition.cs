using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>The shared state of the colluding Byzantine replicas of one committee.</summary>
/// <remarks>
/// To equivocate, the coalition assigns the other replicas alternately, in index order, to two halves. It records which
/// value it proposed to each half, so that all its members can vote consistently with each half.
/// </remarks>
public sealed class Coalition
{
    private readonly SortedSet<int> _members = [];

    /// <summary>Each pair of conflicting values, stored under both of its values.</summary>
    private readonly Dictionary<Digest, (Digest First, Digest Second)> _pairs = [];

    /// <summary>
    /// The routing table for messages between twin replicas, each of which runs two state machines under one identity
    /// (see <see cref="TwinReplica"/>). It records which of the two a message is for.
    /// </summary>
    public TwinPost Twins { get; } = new();

    /// <summary>Adds a replica to the coalition. Call it before any message is sent.</summary>
    public void Join(int replica) => _members.Add(replica);

    /// <summary>Returns true if a replica is in the second half. Coalition members count as the first half.</summary>
    public bool IsInSecondHalf(int replica)
    {
        if (_members.Contains(replica))
        {
            return false;
        }

        // The position of the replica among the non-members: its index minus the members before it.
        var rankAmongOthers = replica;
        foreach (var member in _members)
        {
            rankAmongOthers -= member < replica ? 1 : 0;
        }

        return rankAmongOthers % 2 == 1;
    }

    /// <summary>Records a pair of conflicting values.</summary>
    /// <param name="first">The value proposed to the first half.</param>
    /// <param name="second">The value proposed to the second half.</param>
    public void Remember(in Digest first, in Digest second) => _pairs[first] = _pairs[second] = (first, second);

    /// <summary>Returns the recorded pair that contains the value; null if both halves got the same value.</summary>
    public (Digest First, Digest Second)? Halves(in Digest value) =>
        _pairs.TryGetValue(value, out var pair) ? pair : null;
}
