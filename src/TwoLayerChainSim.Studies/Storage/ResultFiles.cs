using System.Text;
using System.Text.Json;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The writer of a result folder's files, which knows them from the user's by their hashes.</summary>
/// <remarks>
/// Until the study is complete, a hidden list has the hash of each file. It is stored before the file gets its name, so
/// a kill never leaves a file of ours that seems to be the user's.
/// </remarks>
internal sealed class ResultFiles(string folder, IResultStore store)
{
    public const string ListName = ".written";

    /// <summary>The files that nearly every study writes. Other names are not known before its runs end.</summary>
    private static readonly string[] UsualNames =
    [
        "metrics.csv", "summary.csv", "verdicts.csv", "table.md", "table.tex", "report.html", DataPackage.FileName,
        RunTiming.FileName, Manifest.FileName,
    ];

    private readonly string _listPath = Path.Combine(folder, ListName);
    private readonly HashSet<(string Name, string Sha256)> _known = [];
    private readonly Dictionary<string, string> _current = [];
    private readonly Lock _gate = new();

    /// <summary>Learns the files of earlier commands, and looks for obstacles before the study's work begins.</summary>
    /// <exception cref="ResultFolderException">A user's file has the name of a result.</exception>
    public void Open(string configYaml)
    {
        _known.UnionWith(ReadList());
        _known.UnionWith(ReadManifest());
        _known.UnionWith(ReadTiming());
        _known.Add((ResultFolder.ConfigName, FileHash.Compute(Encoding.UTF8.GetBytes(configYaml))));
        string[] foreign = [.. UsualNames.Prepend(ResultFolder.ConfigName).Where(name => !MayWrite(name))];
        if (foreign.Length > 0)
        {
            throw Refuse(foreign, isBadInput: true);
        }
    }

    /// <summary>Deletes the manifest, after copying its hashes to the list.</summary>
    public void DeleteManifest()
    {
        if (store.GetKind(GetPath(Manifest.FileName)) == EntryKind.File)
        {
            AddToList([.. _known]);
            store.Delete(GetPath(Manifest.FileName));
        }
    }

    public bool MayWrite(string name) => FileOwnership.MayReplace(store, GetPath(name), Recognise(name));

    /// <summary>Writes a file completely or not at all, and returns its length and hash.</summary>
    /// <exception cref="ResultFolderException">A user's file has that name.</exception>
    public (long Length, string Sha256) Write(string name, Action<Stream> write) =>
        StoreStream.WriteAtomically(store, GetPath(name), write, beforeRenaming: sha256 =>
        {
            lock (_gate)
            {
                AddToList([(name, sha256)]);
                _current[name] = sha256;
                if (!MayWrite(name))
                {
                    throw Refuse([name], isBadInput: false);
                }
            }
        });

    /// <summary>Returns the hashes of the PNG files that this command wrote.</summary>
    public SortedDictionary<string, string> ListPictures() =>
        new(_current.Where(file => Path.GetExtension(file.Key) == ".png").ToDictionary(), StringComparer.Ordinal);

    /// <summary>Deletes the files of earlier answers that this one lacks, unless the user has changed them.</summary>
    public void DeleteOutdated()
    {
        foreach (var name in _known.Select(file => file.Name).Except(_current.Keys))
        {
            var path = Path.GetFullPath(GetPath(name));
            var isInside = path.StartsWith(folder + Path.DirectorySeparatorChar, StringComparison.Ordinal);
            if (isInside && store.GetKind(path) == EntryKind.File && MayWrite(name))
            {
                Delete(path);
            }
        }
    }

    /// <summary>Deletes the list. Call it after writing the manifest.</summary>
    public void DeleteList() => store.Delete(_listPath);

    private OwnContent Recognise(string name) => name == Manifest.FileName
        ? FileOwnership.ByText(text => text.Contains("\"tool\": \"TwoLayerChainSim\"", StringComparison.Ordinal))
        : file => _known.Contains((name, FileHash.Compute(file)));

    private ResultFolderException Refuse(string[] names, bool isBadInput) => new(
        $"the results in {folder} would overwrite {string.Join(", ", names)}, which you have added or changed; "
        + $"rename or move {(names.Length == 1 ? "that file" : "those files")}, and repeat the command with --resume; "
        + "the finished runs are kept",
        isBadInput);

    private string GetPath(string name) => Path.Combine([folder, .. name.Split('/')]);

    private void AddToList((string Name, string Sha256)[] files)
    {
        // The line feed comes first, because a kill may have cut off the last line.
        var lines = files.Select(file => $"\n{file.Sha256} {file.Name}");
        store.Append(_listPath, Encoding.UTF8.GetBytes(string.Concat(lines)));
        store.Sync(_listPath);
        _known.UnionWith(files);
    }

    private void Delete(string path)
    {
        store.Delete(path);
        var parent = Path.GetDirectoryName(path)!;
        while (store.ListEntries(parent).Count == 0)
        {
            store.DeleteEmptyFolder(parent);
            parent = Path.GetDirectoryName(parent)!;
        }
    }

    private IEnumerable<(string Name, string Sha256)> ReadManifest() =>
        from file in ReadJson<Manifest>(Manifest.FileName)?.Files ?? []
        where file.Path != ReplicationJournal.FileName
        select (file.Path, file.Sha256);

    /// <summary>Lists timing.json and the pictures, which differ between machines and so are in no manifest.</summary>
    private IEnumerable<(string Name, string Sha256)> ReadTiming()
    {
        if (ReadJson<RunTiming>(RunTiming.FileName) is not { } timing)
        {
            return [];
        }

        return timing.Pictures.Select(picture => (picture.Key, picture.Value))
            .Append((RunTiming.FileName, FolderCheck.HashFile(GetPath(RunTiming.FileName), store)));
    }

    /// <returns>Null if the file is missing, or is not one of this program.</returns>
    private T? ReadJson<T>(string name)
        where T : class
    {
        try
        {
            return ReadText(GetPath(name)) is { } json ? ResultJson.Read<T>(json) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private IEnumerable<(string Name, string Sha256)> ReadList() =>
        from line in ReadText(_listPath)?.Split('\n') ?? []
        let words = line.Split(' ', count: 2)
        where words.Length == 2
        select (words[1], words[0]);

    private string? ReadText(string path) =>
        store.GetKind(path) == EntryKind.File ? Encoding.UTF8.GetString(store.Read(path)) : null;
}
