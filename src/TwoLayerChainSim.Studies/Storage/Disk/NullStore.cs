namespace TwoLayerChainSim.Studies.Storage.Disk;

/// <summary>A store that discards everything, for a study whose results stay in memory.</summary>
internal sealed class NullStore : IResultStore
{
    public EntryKind GetKind(string path) => EntryKind.None;

    public IReadOnlyList<string> ListEntries(string folder) => [];

    public byte[] Read(string path) => [];

    public Stream Open(string path) => Stream.Null;

    public IDisposable Lock(string path) => Stream.Null;

    public void CreateFolder(string folder)
    {
    }

    public void Write(string path, ReadOnlySpan<byte> content)
    {
    }

    public void Append(string path, ReadOnlySpan<byte> content)
    {
    }

    public void Sync(string path)
    {
    }

    public void Move(string source, string target)
    {
    }

    public void DeleteEmptyFolder(string folder)
    {
    }

    public void Delete(string path)
    {
    }
}
