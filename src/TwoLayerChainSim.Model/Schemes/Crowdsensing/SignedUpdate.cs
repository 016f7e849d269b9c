using System.Buffers.Binary;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>An edge server's model update with a signature over the task, the round and the update's digest.</summary>
/// <param name="Sender">
/// The number under which the ledger knows the edge server that the update claims to come from. The claim may be false.
/// </param>
internal sealed record SignedUpdate(int Task, int Round, int Sender, LocalUpdate Update, Signature Signature)
{
    /// <summary>Signs an update.</summary>
    /// <param name="sender">The number under which the ledger knows the signing edge server.</param>
    public static SignedUpdate Sign(KeyRing keys, int task, int round, int sender, LocalUpdate update) =>
        new(task, round, sender, update, keys.Sign(sender, ComputeSignedDigest(task, round, update.Digest)));

    /// <summary>Checks that the sender has signed exactly this task, round and update.</summary>
    public bool Verifies(KeyRing keys) =>
        keys.Verifies(Sender, ComputeSignedDigest(Task, Round, Update.Digest), Signature);

    private static Digest ComputeSignedDigest(int task, int round, Digest update)
    {
        const int prefixBytes = 2 * sizeof(int);
        Span<byte> bytes = stackalloc byte[prefixBytes + Digest.Bytes];
        BinaryPrimitives.WriteInt32BigEndian(bytes, task);
        BinaryPrimitives.WriteInt32BigEndian(bytes[sizeof(int)..], round);
        update.CopyTo(bytes[prefixBytes..]);
        return Digest.Of(bytes);
    }
}
