namespace TwoLayerChainSim.Studies.Storage.Disk;

/// <summary>The result store on the real file system.</summary>
/// <remarks>
/// A rename is durable only once its directory is flushed to the disk, which .NET cannot do. After a power loss, a file
/// that was just renamed may therefore be missing, but it is never incomplete.
/// </remarks>
internal sealed class DiskStore : IResultStore
{
    /// <summary>
    /// The largest file that is read at once: 1 GiB, so that its text fits in one string. Tables are streamed.
    /// </summary>
    private const long SizeLimit = 1L << 30;

    public EntryKind GetKind(string path) =>
        Directory.Exists(path) ? EntryKind.Folder : File.Exists(path) ? EntryKind.File : EntryKind.None;

    public IReadOnlyList<string> ListEntries(string folder) =>
        [
            .. Directory.EnumerateFileSystemEntries(folder).Select(path => Path.GetFileName(path))
                .Order(StringComparer.Ordinal),
        ];

    public byte[] Read(string path)
    {
        // Read only as many bytes as the file's length. Special files such as /dev/zero never end, but their length is
        // 0.
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        if (file.Length > SizeLimit)
        {
            throw new IOException(
                FormattableString.Invariant($"{path} has {file.Length} bytes; at most {SizeLimit} are read"));
        }

        var content = new byte[file.Length];
        file.ReadExactly(content);
        return content;
    }

    public Stream Open(string path) => new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);

    public void CreateFolder(string folder) => Directory.CreateDirectory(folder);

    public void Write(string path, ReadOnlySpan<byte> content) => WriteTo(path, FileMode.Create, content);

    public void Append(string path, ReadOnlySpan<byte> content) => WriteTo(path, FileMode.Append, content);

    public void Sync(string path)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        file.Flush(flushToDisk: true);
    }

    public void Move(string source, string target)
    {
        if (Directory.Exists(source))
        {
            Directory.Move(source, target);
        }
        else
        {
            File.Move(source, target, overwrite: true);
        }
    }

    public void Delete(string path) => File.Delete(path);

    public void DeleteEmptyFolder(string folder) => Directory.Delete(folder);

    /// <summary>Takes a lock by keeping a file open exclusively.</summary>
    /// <remarks>
    /// Nothing is written, so buffering is off. For a <c>FileStream</c>, a buffer size of 0 or 1 means no buffer.
    /// </remarks>
    public IDisposable Lock(string path) =>
        new FileStream(
            path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, bufferSize: 1,
            FileOptions.DeleteOnClose);

    private static void WriteTo(string path, FileMode mode, ReadOnlySpan<byte> content)
    {
        using var file = new FileStream(path, mode, FileAccess.Write, FileShare.Read, bufferSize: 0);
        file.Write(content);
    }
}
