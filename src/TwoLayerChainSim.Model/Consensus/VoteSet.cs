using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus;

/// <summary>The votes of one phase in one view, counted by value. Only the first vote of each sender counts.</summary>
public sealed class VoteSet(int replicas)
{
    private const int NotVoted = 0;

    /// <summary>The distinct values voted for, in order of their first vote.</summary>
    private readonly List<Digest> _values = [];

    /// <summary>The number of votes for each entry of <see cref="_values"/>.</summary>
    private readonly List<int> _counts = [];

    /// <summary>Per sender, 1 + the index of its value in <see cref="_values"/>, or <see cref="NotVoted"/>.</summary>
    private readonly int[] _choices = new int[replicas];

    private readonly ulong[] _signatures = new ulong[replicas];

    /// <summary>Records a vote. Returns false if its sender has already voted.</summary>
    public bool Add(int sender, in Digest value, ulong signature)
    {
        if (_choices[sender] != NotVoted)
        {
            return false;
        }

        var index = IndexOf(value);
        if (index < 0)
        {
            index = _values.Count;
            _values.Add(value);
            _counts.Add(0);
        }

        _choices[sender] = index + 1;
        _signatures[sender] = signature;
        _counts[index]++;
        return true;
    }

    /// <summary>Returns the number of senders that voted for <paramref name="value"/>.</summary>
    public int Count(in Digest value)
    {
        var index = IndexOf(value);
        return index < 0 ? 0 : _counts[index];
    }

    internal IEnumerable<int> ListSenders(in Digest value)
    {
        var choice = IndexOf(value) + 1;
        return Enumerable.Range(0, _choices.Length).Where(sender => choice != NotVoted && _choices[sender] == choice);
    }

    /// <summary>Removes all votes.</summary>
    public void Clear()
    {
        Array.Clear(_choices);
        _values.Clear();
        _counts.Clear();
    }

    /// <summary>Returns the votes for <paramref name="value"/> as a certificate.</summary>
    public VoteCertificate ToCertificate(VotePhase phase, int height, int view, in Digest value)
    {
        var choice = IndexOf(value) + 1;
        var count = Count(value);
        var signers = ImmutableArray.CreateBuilder<int>(count);
        var signatures = ImmutableArray.CreateBuilder<ulong>(count);
        for (var sender = 0; sender < _choices.Length && signers.Count < count; sender++)
        {
            if (_choices[sender] == choice)
            {
                signers.Add(sender);
                signatures.Add(_signatures[sender]);
            }
        }

        return new VoteCertificate(phase, height, view, value, signers.MoveToImmutable(), signatures.MoveToImmutable());
    }

    private int IndexOf(in Digest value)
    {
        for (var i = 0; i < _values.Count; i++)
        {
            if (_values[i] == value)
            {
                return i;
            }
        }

        return -1;
    }
}

/// <summary>Votes of distinct replicas for one value, each with its signature.</summary>
/// <param name="Signers">Replica indices, strictly ascending.</param>
public sealed record VoteCertificate(
    VotePhase Phase, int Height, int View, Digest Value, ImmutableArray<int> Signers, ImmutableArray<ulong> Signatures)
    : IMessageBody
{
    /// <summary>Size of the signatures on the wire in bits.</summary>
    public long SizeBits => Signers.Length * Signature.WireBits;

    /// <summary>The certificate that a message body contains. Here the body is the certificate itself.</summary>
    VoteCertificate? IMessageBody.Certificate => this;

    /// <summary>
    /// Returns true if at least <paramref name="quorum"/> distinct replicas signed and all signatures are valid.
    /// </summary>
    public bool IsValid(int quorum, VoteSigner signer)
    {
        if (Signers.Length < quorum || Signers.Length != Signatures.Length)
        {
            return false;
        }

        var statement = VoteSigner.Statement(Phase, Height, View, Value);
        for (var i = 0; i < Signers.Length; i++)
        {
            if ((i > 0 && Signers[i] <= Signers[i - 1]) || !signer.Verifies(Signers[i], statement, Signatures[i]))
            {
                return false;
            }
        }

        return true;
    }
}
