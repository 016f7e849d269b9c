using System.Security.Cryptography;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>Writes a new file piece by piece, so that it may be longer than memory, and knows its hash when it is done.</summary>
internal sealed class StoreStream(IResultStore store, string path) : Stream
{
    private const int PieceBytes = 1 << 20;

    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private readonly MemoryStream _piece = new();
    private bool _isBegun;

    public override long Length => Written + _piece.Length;

    public override long Position
    {
        get => Length;
        set => throw new NotSupportedException();
    }

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    private long Written { get; set; }

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        _piece.Write(buffer);
        if (_piece.Length >= PieceBytes)
        {
            WritePiece();
        }
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    /// <summary>Does nothing: a file counts when it is complete.</summary>
    public override void Flush()
    {
    }

    /// <summary>Writes a file that is there as a whole or not at all: temporary file, flush to the disk, rename.</summary>
    public static (long Length, string Sha256) WriteWhole(IResultStore store, string path, Action<Stream> write)
    {
        var temporary = path + ResultFolder.TemporaryEnding;
        store.CreateFolder(Path.GetDirectoryName(path)!);
        using var file = new StoreStream(store, temporary);
        write(file);
        var sha256 = file.Complete();
        store.Sync(temporary);
        store.Move(temporary, path);
        return (file.Length, sha256);
    }

    /// <summary>Writes what is left.</summary>
    /// <returns>SHA-256 of the whole file.</returns>
    public string Complete()
    {
        if (_piece.Length > 0 || !_isBegun)
        {
            WritePiece();
        }

        return Convert.ToHexStringLower(_hash.GetHashAndReset());
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        _hash.Dispose();
        _piece.Dispose();
        base.Dispose(disposing);
    }

    private void WritePiece()
    {
        var bytes = _piece.GetBuffer().AsSpan(0, (int)_piece.Length);
        _hash.AppendData(bytes);
        if (_isBegun)
        {
            store.Append(path, bytes);
        }
        else
        {
            store.Write(path, bytes);
            _isBegun = true;
        }

        Written += bytes.Length;
        _piece.SetLength(0);
    }
}
