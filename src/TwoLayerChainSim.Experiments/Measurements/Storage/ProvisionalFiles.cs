using System.Text;
using System.Text.Json;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>The files of an interrupted study's answer, which must not stay beside a later answer.</summary>
/// <remarks>
/// While the folder has no manifest, a hidden list has their hashes, so that a kill does not make them unknown.
/// </remarks>
internal sealed class ProvisionalFiles(string folder, IResultStore store)
{
    private const string ListName = ".provisional";

    private readonly string _listPath = Path.Combine(folder, ListName);

    /// <summary>Adds the files of the folder's manifest. Call it before deleting the manifest.</summary>
    public void AddFromManifest()
    {
        try
        {
            if (ReadText(Path.Combine(folder, Manifest.FileName)) is { } json)
            {
                Add(ResultJson.Read<Manifest>(json).Files.Where(file => file.Path != ReplicationJournal.FileName));
            }
        }
        catch (JsonException)
        {
            // A damaged manifest does not show which files are ours, so all of them stay.
        }
    }

    public void Add(params IEnumerable<WrittenFile> files)
    {
        // The line feed comes first, because a kill may have cut off the last line.
        var lines = files.Select(file => $"\n{file.Sha256} {file.Path}");
        store.Append(_listPath, Encoding.UTF8.GetBytes(string.Concat(lines)));
        store.Sync(_listPath);
    }

    public bool Contains(string name, string sha256) => ReadList().Contains((name, sha256));

    /// <summary>Deletes the files that the present answer lacks, unless the user has changed them.</summary>
    public void DeleteOutdated(Predicate<string> isCurrent)
    {
        foreach (var (name, sha256) in ReadList().Where(file => !isCurrent(file.Name)))
        {
            var path = Path.Combine([folder, .. name.Split('/')]);
            var isInside = Path.GetFullPath(path).StartsWith(
                folder + Path.DirectorySeparatorChar, StringComparison.Ordinal);
            if (isInside && HasHash(path, sha256))
            {
                Delete(Path.GetFullPath(path));
            }
        }
    }

    /// <summary>Deletes the list. Call it after writing the manifest.</summary>
    public void DeleteList()
    {
        if (store.GetKind(_listPath) == EntryKind.File)
        {
            store.Delete(_listPath);
        }
    }

    private void Delete(string path)
    {
        // A figure's PNG file is in no manifest.
        if (Path.GetExtension(path) == ".svg")
        {
            store.Delete(Path.ChangeExtension(path, ".png"));
        }

        store.Delete(path);
        var parent = Path.GetDirectoryName(path)!;
        while (store.ListEntries(parent).Count == 0)
        {
            store.DeleteEmptyFolder(parent);
            parent = Path.GetDirectoryName(parent)!;
        }
    }

    private bool HasHash(string path, string sha256) =>
        store.GetKind(path) == EntryKind.File && FolderCheck.HashFile(path, store) == sha256;

    private IEnumerable<(string Name, string Sha256)> ReadList() =>
        from line in ReadText(_listPath)?.Split('\n') ?? []
        let words = line.Split(' ', count: 2)
        where words.Length == 2
        select (words[1], words[0]);

    private string? ReadText(string path) =>
        store.GetKind(path) == EntryKind.File ? Encoding.UTF8.GetString(store.Read(path)) : null;
}
