using System.Buffers.Binary;
using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>
/// The content of a proposal in a fault-injection scenario. It holds only a copy of the proposal's digest, so that a
/// corrupted proposal can be recognized: its digest no longer matches the copy.
/// </summary>
internal sealed class SwarmValue
{
    private const long SizeBits = 8000;

    private readonly Digest _digest;

    private SwarmValue(Digest digest) => _digest = digest;

    /// <summary>Creates a proposal that is unique to the replica and height, so that disagreement is visible.</summary>
    public static Proposal CreateProposal(int replica, int height) => FromSeed(((ulong)replica << 32) | (uint)height);

    /// <summary>Returns a different valid proposal, for an equivocating leader.</summary>
    /// <remarks>Its seed is the first 64 bits of the given proposal's digest.</remarks>
    public static Proposal CreateAlternative(Proposal proposal) => FromSeed(proposal.Value.Prefix);

    /// <summary>Returns true if a proposal's content matches its digest.</summary>
    public static bool IsValid(Proposal proposal) =>
        proposal.Content is SwarmValue value && value._digest == proposal.Value;

    /// <summary>Creates a valid proposal whose digest is a pseudorandom function of the seed.</summary>
    private static Proposal FromSeed(ulong seed)
    {
        Span<byte> bytes = stackalloc byte[Digest.Bytes];
        for (var i = 0; i < Digest.Bytes; i += sizeof(ulong))
        {
            seed = StableHash.Combine(seed, (ulong)i);
            BinaryPrimitives.WriteUInt64BigEndian(bytes[i..], seed);
        }

        var digest = new Digest(bytes);
        return new Proposal(digest, SizeBits, new SwarmValue(digest));
    }
}

/// <summary>An application that proposes the replica's own values and accepts every valid proposal.</summary>
internal sealed class SwarmApplication(int replica) : IReplicaApplication
{
    public Proposal Propose(int height) => SwarmValue.CreateProposal(replica, height);

    public bool IsValid(int height, Proposal proposal) => SwarmValue.IsValid(proposal);
}
