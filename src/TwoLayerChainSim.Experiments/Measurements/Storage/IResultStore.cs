namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>What a path leads to.</summary>
internal enum EntryKind
{
    None,
    File,
    Folder,
}

/// <summary>
/// The few steps in which results reach a disk. Each is one step of the operating system, so that a test can stop a run, or
/// cut the power, between any two of them. Paths are absolute. A step that fails throws what <see cref="System.IO"/> throws.
/// </summary>
internal interface IResultStore
{
    EntryKind KindOf(string path);

    /// <summary>Names of the files and folders in a folder, in ordinal order.</summary>
    IReadOnlyList<string> Entries(string folder);

    /// <summary>The whole content of a small file.</summary>
    byte[] Read(string path);

    /// <summary>A file from its start, however long it is; it may grow meanwhile.</summary>
    Stream Open(string path);

    /// <summary>Creates a folder and its missing parents; an existing one is left as it is.</summary>
    void CreateFolder(string folder);

    /// <summary>Creates or overwrites a file in place. Until <see cref="Sync"/> a power loss may take any part of it.</summary>
    void Write(string path, ReadOnlySpan<byte> content);

    /// <summary>Adds to the end of a file, which is created when missing. Not durable until <see cref="Sync"/>.</summary>
    void Append(string path, ReadOnlySpan<byte> content);

    /// <summary>Returns when the content of a file is on the disk.</summary>
    void Sync(string path);

    /// <summary>Moves a file (over an existing one) or a folder (to a free name) in one indivisible step.</summary>
    /// <param name="target">Its new path, on the same disk.</param>
    void Move(string source, string target);

    /// <summary>Deletes a file; nothing happens when there is none.</summary>
    void Delete(string path);

    /// <summary>Takes a lock file that another process cannot take until it is disposed or this process ends.</summary>
    /// <param name="path">The lock file; it is created, and deleted with the lock.</param>
    /// <exception cref="IOException">Someone else holds the lock.</exception>
    IDisposable Lock(string path);
}
