using System.Security.Cryptography;

namespace TwoLayerChainSim.Studies.Storage.Disk;

/// <summary>
/// A write-only stream that stores a new file in chunks and hashes it on the way, so the file may be larger than
/// memory.
/// </summary>
internal sealed class StoreStream(IResultStore store, string path) : Stream
{
    private const int ChunkBytes = 1 << 20;

    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private readonly MemoryStream _chunk = new();
    private bool _isCreated;

    public override long Length => StoredBytes + _chunk.Length;

    public override long Position
    {
        get => Length;
        set => throw new NotSupportedException();
    }

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    private long StoredBytes { get; set; }

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        _chunk.Write(buffer);
        if (_chunk.Length >= ChunkBytes)
        {
            WriteChunk();
        }
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    /// <summary>Does nothing; <see cref="Complete"/> writes the remaining bytes.</summary>
    public override void Flush()
    {
    }

    /// <summary>Writes a file atomically: it writes a temporary file, flushes it to the disk and renames it.</summary>
    /// <param name="beforeRenaming">Gets the SHA-256 of the new content. If it throws, the old file stays.</param>
    /// <returns>The file's length in bytes and its SHA-256 in hexadecimal.</returns>
    public static (long Length, string Sha256) WriteAtomically(
        IResultStore store, string path, Action<Stream> write, Action<string>? beforeRenaming = null)
    {
        var temporary = path + ResultFolder.TemporaryEnding;
        store.CreateFolder(Path.GetDirectoryName(path)!);
        using var file = new StoreStream(store, temporary);
        write(file);
        var sha256 = file.Complete();
        store.Sync(temporary);
        beforeRenaming?.Invoke(sha256);
        store.Move(temporary, path);
        return (file.Length, sha256);
    }

    /// <summary>Writes the buffered bytes. If the stream received no bytes at all, it creates an empty file.</summary>
    /// <returns>SHA-256 of the whole file.</returns>
    public string Complete()
    {
        if (_chunk.Length > 0 || !_isCreated)
        {
            WriteChunk();
        }

        return Convert.ToHexStringLower(_hash.GetHashAndReset());
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        _hash.Dispose();
        _chunk.Dispose();
        base.Dispose(disposing);
    }

    private void WriteChunk()
    {
        var bytes = _chunk.GetBuffer().AsSpan(0, (int)_chunk.Length);
        _hash.AppendData(bytes);
        if (_isCreated)
        {
            store.Append(path, bytes);
        }
        else
        {
            store.Write(path, bytes);
            _isCreated = true;
        }

        StoredBytes += bytes.Length;
        _chunk.SetLength(0);
    }
}
