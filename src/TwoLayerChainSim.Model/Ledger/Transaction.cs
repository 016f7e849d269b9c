using System.Buffers.Binary;

namespace TwoLayerChainSim.Model.Ledger;

/// <summary>The kind of a transaction's payload.</summary>
public enum TransactionKind : byte
{
    /// <summary>The publication of a task: its model, data and resource needs, budget and stop rule.</summary>
    TaskPublished = 1,

    /// <summary>A device's local model update.</summary>
    LocalUpdate = 2,

    /// <summary>The aggregate of an episode, i.e. the new global model.</summary>
    Aggregate = 3,

    /// <summary>
    /// The digest of a local chain's block, relayed to the global chain with the block's certificate. Such an entry is
    /// called an anchor.
    /// </summary>
    RelayedBlock = 4,

    /// <summary>An opinion about a device's behaviour, from which its reputation is computed.</summary>
    Reputation = 5,

    /// <summary>A payment for a contribution.</summary>
    Payment = 6,

    /// <summary>A device's signed registration for a task.</summary>
    Registration = 7,

    /// <summary>A transaction of another user of the chain, unrelated to learning.</summary>
    Background = 8,
}

/// <summary>An entry of a block. Its payload is represented only by its size and digest.</summary>
/// <param name="Sender">The number of the node that submitted it.</param>
/// <param name="PayloadBits">Size of the payload in bits, at least 0.</param>
public readonly record struct Transaction(TransactionKind Kind, int Sender, long PayloadBits, Digest PayloadDigest)
{
    /// <summary>Length of the canonical encoding in bytes: kind (1), sender (4), payload size (8) and digest.</summary>
    public const int EncodedBytes = 1 + 4 + 8 + Digest.Bytes;

    /// <summary>
    /// The payload size in bits of a short entry, such as a digest, a payment or a reputation opinion.
    /// </summary>
    public const int RecordBits = Digest.Bytes * 8;

    /// <summary>Writes the canonical encoding: kind, sender, size, digest; integers big-endian.</summary>
    /// <param name="destination">At least <see cref="EncodedBytes"/> bytes.</param>
    public void CopyTo(Span<byte> destination)
    {
        destination[0] = (byte)Kind;
        BinaryPrimitives.WriteInt32BigEndian(destination[1..], Sender);
        BinaryPrimitives.WriteInt64BigEndian(destination[5..], PayloadBits);
        PayloadDigest.CopyTo(destination[13..]);
    }

    /// <summary>Reads the canonical encoding.</summary>
    /// <param name="source">At least <see cref="EncodedBytes"/> bytes.</param>
    public static Transaction Read(ReadOnlySpan<byte> source) => new(
        Kind: (TransactionKind)source[0],
        Sender: BinaryPrimitives.ReadInt32BigEndian(source[1..]),
        PayloadBits: BinaryPrimitives.ReadInt64BigEndian(source[5..]),
        PayloadDigest: new Digest(source[13..]));
}

/// <summary>An entry submitted to a chain for recording: an update, or a block of a lower layer.</summary>
internal readonly record struct RelayedEntry(int Sender, Digest Digest);
