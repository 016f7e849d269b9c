using System.Runtime.CompilerServices;
using TwoLayerChainSim.Scenarios.Files;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>The content of the files that scenarios name. It is kept as long as such a scenario exists.</summary>
/// <remarks>
/// The drafts of a question and the points of an axis have their own value objects for one file. They share its
/// content unless the file has changed.
/// </remarks>
/// <param name="read">Reads the file or folder at a path. Its exception is cached too.</param>
internal sealed class FileCache<T>(Func<string, ColumnNames, T> read)
{
    /// <summary>The size below which a file may be rewritten within one tick of the file system's clock.</summary>
    private const long SmallBytes = 1 << 20;

    private readonly ConditionalWeakTable<ScenarioValue, Entry> _entries = [];
    private readonly Lock _lock = new();

    public T Read(ScenarioValue file) => _entries.GetValue(file, FindOrCreate).Content.Value;

    private Entry FindOrCreate(ScenarioValue file)
    {
        var files = InputFolder.ListFiles(file.Text).Select(InputFile.FindFileWithContent).ToArray();
        var bytes = files.Sum(info => info?.Length ?? 0);
        var hash = bytes < SmallBytes && !files.Contains(null) ? InputFiles.HashFile(file.Text) : "";
        var version = new Version(
            file.Text, string.Join('\n', file.Columns), bytes, files.Max(info => info?.LastWriteTimeUtc), hash);
        var names = new ColumnNames(file.Columns);
        lock (_lock)
        {
            var known = _entries.Select(pair => pair.Value).FirstOrDefault(entry => entry.Version == version);
            return _entries.GetOrAdd(file, known ?? new Entry(version, new(() => read(version.Path, names))));
        }
    }

    private sealed record Version(string Path, string Columns, long Bytes, DateTime? WrittenAt, string Hash);

    private sealed record Entry(Version Version, Lazy<T> Content);
}
