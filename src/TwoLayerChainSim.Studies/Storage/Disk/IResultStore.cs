namespace TwoLayerChainSim.Studies.Storage.Disk;

/// <summary>The kind of file system entry at a path.</summary>
internal enum EntryKind
{
    None,
    File,
    Folder,
}

/// <summary>The file system operations through which results are stored.</summary>
/// <remarks>
/// Each is one operating system step, so a test can simulate a kill or a power loss between any two. Paths are
/// absolute. A failed step throws the exceptions of <see cref="System.IO"/>.
/// </remarks>
internal interface IResultStore
{
    EntryKind GetKind(string path);

    /// <summary>Returns the names of the files and folders in a folder, in ordinal order.</summary>
    IReadOnlyList<string> ListEntries(string folder);

    /// <summary>Reads the whole content of a small file.</summary>
    byte[] Read(string path);

    /// <summary>Opens a file of any size for reading. The file may grow while it is open.</summary>
    Stream Open(string path);

    /// <summary>Creates a folder and its missing parents; an existing one is left as it is.</summary>
    void CreateFolder(string folder);

    /// <summary>
    /// Creates or overwrites a file in place. A power loss before <see cref="Sync"/> may lose any part of it.
    /// </summary>
    void Write(string path, ReadOnlySpan<byte> content);

    /// <summary>
    /// Adds to the end of a file, which is created when missing. Not durable until <see cref="Sync"/>.
    /// </summary>
    void Append(string path, ReadOnlySpan<byte> content);

    /// <summary>Blocks until the content of a file has been written to the disk.</summary>
    void Sync(string path);

    /// <summary>Moves a file (over an existing one) or a folder (to a free name) in one indivisible step.</summary>
    /// <param name="target">Its new path, on the same disk.</param>
    void Move(string source, string target);

    /// <summary>Deletes a file; nothing happens when there is none.</summary>
    void Delete(string path);

    void DeleteEmptyFolder(string folder);

    /// <summary>Takes a lock file that another process cannot take until it is disposed or this process ends.</summary>
    /// <param name="path">The lock file; it is created, and deleted with the lock.</param>
    /// <exception cref="IOException">Someone else holds the lock.</exception>
    IDisposable Lock(string path);
}
