using System.Buffers.Binary;
using System.Text;

namespace TwoLayerChainSim.Model.Ledger;

/// <summary>
/// The canonical binary format of a ledger: a sequence of blocks, each as header, transactions, certificate and the
/// header's digest. Integers are big-endian, and every value has exactly one encoding.
/// </summary>
internal static class LedgerEncoding
{
    /// <summary>
    /// The size of one signer in a certificate: its number and its signature, which is stored as a digest.
    /// </summary>
    private const int SignerBytes = sizeof(int) + Digest.Bytes;

    /// <summary>The signer count that marks a block without a certificate; an empty certificate has count 0.</summary>
    private const int NoCertificate = -1;

    public static byte[] Encode(Blockchain chain) => Encode(chain.Blocks);

    public static byte[] Encode(Block block) => Encode([block]);

    /// <summary>
    /// Reads the block at the start of <paramref name="source"/>. Returns false if the bytes are malformed.
    /// </summary>
    /// <param name="storedDigest">The header digest stored after the block.</param>
    /// <param name="length">Number of bytes read.</param>
    public static bool TryRead(ReadOnlySpan<byte> source, out Block? block, out Digest storedDigest, out int length)
    {
        block = null;
        length = 0;
        var reader = new Reader(source);
        var header = reader.ReadHeader();
        var transactions = reader.ReadTransactions();
        var certificate = reader.ReadCertificate();
        storedDigest = reader.ReadDigest();
        if (!reader.IsValid)
        {
            return false;
        }

        block = new Block(header, transactions, certificate);
        length = reader.Position;
        return true;
    }

    private static byte[] Encode(IReadOnlyList<Block> blocks)
    {
        var bytes = new byte[blocks.Sum(GetEncodedLength)];
        var rest = bytes.AsSpan();
        foreach (var block in blocks)
        {
            Write(block, rest);
            rest = rest[GetEncodedLength(block)..];
        }

        return bytes;
    }

    private static int GetEncodedLength(Block block)
    {
        var transactionBytes = sizeof(int) + (block.Transactions.Length * Transaction.EncodedBytes);
        var certificateBytes = sizeof(int)
            + (block.Certificate is { } certificate ? Digest.Bytes + (certificate.Signers.Length * SignerBytes) : 0);
        return block.Header.EncodedBytes + transactionBytes + certificateBytes + Digest.Bytes;
    }

    private static void Write(Block block, Span<byte> rest)
    {
        block.Header.CopyTo(rest);
        rest = WriteInt32(block.Transactions.Length, rest[block.Header.EncodedBytes..]);
        foreach (var transaction in block.Transactions)
        {
            transaction.CopyTo(rest);
            rest = rest[Transaction.EncodedBytes..];
        }

        rest = WriteInt32(block.Certificate?.Signers.Length ?? NoCertificate, rest);
        if (block.Certificate is { } certificate)
        {
            rest = WriteDigest(certificate.Value, rest);
            for (var i = 0; i < certificate.Signers.Length; i++)
            {
                rest = WriteInt32(certificate.Signers[i], rest);
                rest = WriteDigest(certificate.Signatures[i].Value, rest);
            }
        }

        WriteDigest(block.Digest, rest);
    }

    private static Span<byte> WriteInt32(int value, Span<byte> rest)
    {
        BinaryPrimitives.WriteInt32BigEndian(rest, value);
        return rest[sizeof(int)..];
    }

    private static Span<byte> WriteDigest(Digest value, Span<byte> rest)
    {
        value.CopyTo(rest);
        return rest[Digest.Bytes..];
    }

    /// <summary>
    /// A forward reader. After malformed or missing data, <see cref="IsValid"/> stays false and reads return zeros.
    /// </summary>
    private ref struct Reader(ReadOnlySpan<byte> source)
    {
        private readonly ReadOnlySpan<byte> _source = source;

        public int Position { get; private set; }

        public bool IsValid { get; private set; } = true;

        public BlockHeader ReadHeader()
        {
            var nameLength = ReadByte();
            IsValid &= nameLength is > 0 and <= BlockHeader.MaxChainNameLength;
            var name = Encoding.ASCII.GetString(Take(nameLength));
            return new BlockHeader(
                Chain: name,
                Height: ReadInt64(),
                Previous: ReadDigest(),
                MerkleRoot: ReadDigest(),
                Proposer: ReadInt32(),
                Time: new SimTime(ReadInt64()));
        }

        public ImmutableArray<Transaction> ReadTransactions()
        {
            var count = ReadCount(Transaction.EncodedBytes);
            var transactions = ImmutableArray.CreateBuilder<Transaction>(count);
            for (var i = 0; i < count; i++)
            {
                transactions.Add(Transaction.Read(Take(Transaction.EncodedBytes)));
            }

            return transactions.MoveToImmutable();
        }

        public QuorumCertificate? ReadCertificate()
        {
            var hasCount = Position + sizeof(int) <= _source.Length;
            if (hasCount && BinaryPrimitives.ReadInt32BigEndian(_source[Position..]) == NoCertificate)
            {
                Take(sizeof(int));
                return null;
            }

            var count = ReadCount(SignerBytes);
            var value = ReadDigest();
            var signers = ImmutableArray.CreateBuilder<int>(count);
            var signatures = ImmutableArray.CreateBuilder<Signature>(count);
            for (var i = 0; i < count; i++)
            {
                signers.Add(ReadInt32());
                signatures.Add(new Signature(ReadDigest()));
            }

            return new QuorumCertificate(value, signers.MoveToImmutable(), signatures.MoveToImmutable());
        }

        public Digest ReadDigest() => Take(Digest.Bytes) is { IsEmpty: false } bytes ? new Digest(bytes) : default;

        /// <summary>Reads an item count. Rejects a count beyond the remaining bytes before any allocation.</summary>
        private int ReadCount(int itemBytes)
        {
            var count = ReadInt32();
            IsValid &= count >= 0 && count <= (_source.Length - Position) / itemBytes;
            return IsValid ? count : 0;
        }

        private byte ReadByte() => Take(1) is { IsEmpty: false } bytes ? bytes[0] : (byte)0;

        private int ReadInt32() =>
            Take(sizeof(int)) is { IsEmpty: false } bytes ? BinaryPrimitives.ReadInt32BigEndian(bytes) : 0;

        private long ReadInt64() =>
            Take(sizeof(long)) is { IsEmpty: false } bytes ? BinaryPrimitives.ReadInt64BigEndian(bytes) : 0;

        /// <summary>Consumes the next bytes. Returns an empty span if too few remain or the data is invalid.</summary>
        private ReadOnlySpan<byte> Take(int count)
        {
            IsValid &= count <= _source.Length - Position;
            if (!IsValid)
            {
                return [];
            }

            var taken = _source.Slice(Position, count);
            Position += count;
            return taken;
        }
    }
}
