using System.Buffers.Binary;
using System.Collections.Concurrent;

namespace TwoLayerChainSim.Model.Ledger;

/// <summary>
/// The simulated signing keys of all nodes. Each node's secret derives from one seed, and a signature is
/// SHA-256(secret, digest).
/// </summary>
/// <remarks>
/// Signatures are deterministic and much cheaper than real ones, but a changed signature, signer or content fails
/// verification. Verifying requires the secrets, so this replaces a public-key scheme only inside the simulation.
/// </remarks>
public sealed class KeyRing(ulong seed)
{
    /// <summary>Size of the input from which a secret is hashed: the seed and the node number.</summary>
    private const int SecretInputBytes = sizeof(ulong) + sizeof(int);

    private readonly ConcurrentDictionary<int, Digest> _secrets = new(concurrencyLevel: 1, capacity: 31);

    /// <summary>Signs <paramref name="content"/> as <paramref name="node"/>.</summary>
    public Signature Sign(int node, in Digest content)
    {
        Span<byte> bytes = stackalloc byte[2 * Digest.Bytes];
        WriteSignatureInput(GetSecret(node), content, bytes);
        return new Signature(Digest.Of(bytes));
    }

    /// <summary>Signs one content as each of the nodes, in a batch, and returns the signature values.</summary>
    public Digest[] SignAll(ImmutableArray<int> nodes, Digest content)
    {
        var secrets =
            DigestBatch.Compute(nodes.Length, SecretInputBytes, (bytes, i) => WriteSecretInput(nodes[i], bytes));
        return DigestBatch.Compute(
            nodes.Length, 2 * Digest.Bytes, (bytes, i) => WriteSignatureInput(secrets[i], content, bytes));
    }

    /// <summary>
    /// Returns true if <paramref name="signature"/> is the node's signature of <paramref name="content"/>.
    /// </summary>
    public bool Verifies(int node, in Digest content, in Signature signature) => Sign(node, content) == signature;

    /// <summary>Returns the secret of a node, for components that sign in its name.</summary>
    internal Digest GetSecret(int node) => _secrets.GetOrAdd(node, static (id, keys) => keys.DeriveSecret(id), this);

    private Digest DeriveSecret(int node)
    {
        Span<byte> bytes = stackalloc byte[SecretInputBytes];
        WriteSecretInput(node, bytes);
        return Digest.Of(bytes);
    }

    private static void WriteSignatureInput(in Digest secret, in Digest content, Span<byte> bytes)
    {
        secret.CopyTo(bytes);
        content.CopyTo(bytes[Digest.Bytes..]);
    }

    private void WriteSecretInput(int node, Span<byte> bytes)
    {
        BinaryPrimitives.WriteUInt64BigEndian(bytes, seed);
        BinaryPrimitives.WriteInt32BigEndian(bytes[8..], node); // The seed fills the first 8 bytes.
    }
}

/// <summary>A simulated signature.</summary>
public readonly record struct Signature(Digest Value)
{
    /// <summary>The transmitted size of a signature in bits: 64 bytes, as in Ed25519 or ECDSA P-256.</summary>
    public const long WireBits = 64 * 8;
}

/// <summary>The nodes that may certify blocks, and the number of signatures required.</summary>
/// <param name="Members">
/// The numbers under which the members sign, each once. They are not positions within the committee.
/// </param>
/// <param name="Quorum">Number of signatures required, at least 1.</param>
public sealed record Committee(ImmutableArray<int> Members, int Quorum);

/// <summary>The signatures of a quorum on one digest.</summary>
/// <param name="Value">The signed digest, that of a block header.</param>
/// <param name="Signers">The node numbers of the signers, strictly ascending.</param>
public sealed record QuorumCertificate(Digest Value, ImmutableArray<int> Signers, ImmutableArray<Signature> Signatures)
{
    /// <summary>The transmitted size of the signatures in bits.</summary>
    public long WireBits => Signers.Length * Signature.WireBits;

    /// <summary>Creates a certificate with the signature of each of the <paramref name="signers"/>.</summary>
    public static QuorumCertificate Sign(KeyRing keys, Digest value, IEnumerable<int> signers)
    {
        ImmutableArray<int> ordered = [.. signers.Order()];
        return new QuorumCertificate(value, ordered, [.. ordered.Select(signer => keys.Sign(signer, value))]);
    }

    /// <summary>
    /// Returns the reason why the certificate is invalid for <paramref name="value"/>; null if it is valid.
    /// </summary>
    public string? Problem(in Digest value, Committee committee, KeyRing keys)
    {
        if (Value != value)
        {
            return "the certificate is for another block";
        }

        if (Signers.Length != Signatures.Length || Signers.Length < committee.Quorum)
        {
            return $"{Signers.Length} signers and {Signatures.Length} signatures for a quorum of {committee.Quorum}";
        }

        for (var i = 0; i < Signers.Length; i++)
        {
            if (i > 0 && Signers[i] <= Signers[i - 1])
            {
                return "signers are not distinct and ascending";
            }

            if (!committee.Members.Contains(Signers[i]))
            {
                return $"signer {Signers[i]} is not in the committee";
            }

            if (!keys.Verifies(Signers[i], value, Signatures[i]))
            {
                return $"the signature of {Signers[i]} does not verify";
            }
        }

        return null;
    }
}
