using System.Text;
using System.Text.Json;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The state in which an earlier command left a result folder: finished, or with a journal of runs.</summary>
/// <param name="Basis">The version and settings of that command as one text; see <see cref="ResultBasis"/>.</param>
/// <param name="Finished">The manifest of a finished folder; null if the folder still has a journal.</param>
/// <param name="Build">The build of the simulator that made the journal's runs; null if it was not recorded.</param>
internal sealed record EarlierStudy(string Basis, Manifest? Finished, ToolBuild? Build = null)
{
    public const string TourFileName = "commands.txt";
    public const string TourSignature = "# The commands of twolayerchain tour";

    private Func<IReadOnlyList<KeptRun>> _kept = () => [];

    /// <summary>The finished runs in the journal. Each access reads the journal again.</summary>
    public IReadOnlyList<KeptRun> Kept => _kept();

    /// <summary>True if this program simulates as the one that made the journal, and plans the same runs.</summary>
    public bool IsOfThisRelease => Release == ToolVersion.Text && Build?.Model == ToolVersion.Build.Model;

    /// <summary>The version of the simulator that made the runs.</summary>
    public string Release => Migration.FindRelease(Basis) ?? ResultBasis.GetVersion(Basis);

    /// <summary>Names the release, and also the build if the version is that of this program.</summary>
    public string DescribeBuild() => Release == ToolVersion.Text && Build is { } build && build != ToolVersion.Build
        ? $"another build of {Release} ({build.DescribeAgainst(ToolVersion.Build)})"
        : $"release {Release}";

    /// <summary>Counts the complete lines of a folder's journal that hold runs, damaged or not.</summary>
    public static int CountLines(string folder, IResultStore store)
    {
        using var file = store.Open(Path.Combine(folder, ReplicationJournal.FileName));
        return FileLines.Read(file).Skip(1).Count();
    }

    /// <summary>Reads a folder; returns null if it has neither a readable journal nor a readable manifest.</summary>
    public static EarlierStudy? Read(string folder, IResultStore store)
    {
        var journal = Path.Combine(folder, ReplicationJournal.FileName);
        if (store.GetKind(journal) == EntryKind.File)
        {
            using var file = store.Open(journal);
            return ReplicationJournal.ReadHead(file) is { } head
                ? new(head.Basis, Finished: null, head.Build) { _kept = () => ReadKeptRuns(journal, store) }
                : null;
        }

        if (ReadIfExists(Manifest.FileName) is not { } manifestJson
            || ReadIfExists(ResultFolder.ConfigName) is not { } config)
        {
            return null;
        }

        try
        {
            var manifest = ResultJson.Read<Manifest>(Encoding.UTF8.GetString(manifestJson));
            var basis = ResultBasis.Create(manifest.Version, manifest.SweptKeys, Encoding.UTF8.GetString(config));
            return new(basis, manifest);
        }
        catch (JsonException)
        {
            return null;
        }

        byte[]? ReadIfExists(string name)
        {
            var path = Path.Combine(folder, name);
            return store.GetKind(path) == EntryKind.File ? store.Read(path) : null;
        }
    }

    private static List<KeptRun> ReadKeptRuns(string journal, IResultStore store)
    {
        using var file = store.Open(journal);
        return
        [
            .. ReplicationJournal.ReadRuns(file)
                .Select(run => run with { Result = OnDisk(run.Result, run.Start, run.Length) }),
        ];

        // Returns a result that reads its measurements from the journal on demand. It is a separate function so that
        // its closure captures only the position of the line, and the measurements can be freed.
        ReplicationResult OnDisk(ReplicationResult result, long start, int length) => result.OnDisk(() =>
        {
            using var again = store.Open(journal);
            return ReplicationJournal.ReadRun(again, start, length);
        });
    }

    /// <summary>Returns true if a folder that cannot be read still has files of this program.</summary>
    public static bool HasDamagedResults(string folder, IResultStore store)
    {
        // The texts are signatures that this program writes, or once wrote, near the beginning of each file.
        return HasSignature(store, Path.Combine(folder, Manifest.FileName), "\"TwoLayerChainSim\"")
            || HasSignature(store, Path.Combine(folder, ResultFolder.ConfigName), StoredConfig.Signature)
            || HasSignature(store, Path.Combine(folder, ReplicationJournal.FileName), "{\"Scenario\":\"");
    }

    public static bool IsTour(string folder, IResultStore store) => TourLists(folder, TourSignature, store);

    public static bool TourLists(string folder, string line, IResultStore store) =>
        HasSignature(store, Path.Combine(folder, TourFileName), line);

    private static bool HasSignature(IResultStore store, string path, string signature) =>
        store.GetKind(path) == EntryKind.File
        && ReadPrefix(store, path).AsSpan().IndexOf(Encoding.UTF8.GetBytes(signature)) >= 0;

    private static byte[] ReadPrefix(IResultStore store, string path)
    {
        const int prefixLength = 1 << 16;
        using var file = store.Open(path);
        var buffer = new byte[prefixLength];
        return buffer[..file.ReadAtLeast(buffer, prefixLength, throwOnEndOfStream: false)];
    }

    /// <summary>Checks that the earlier command had the same settings.</summary>
    /// <param name="errorPrefix">The beginning of the error message, which goes on with the differences.</param>
    /// <exception cref="ResultFolderException">The settings differ.</exception>
    public void RequireSame(string basis, string errorPrefix)
    {
        const int maximumShown = 5;
        var different = ResultBasis.DescribeDifferences(Basis, basis);
        if (different.Count > 0)
        {
            var others = different.Count > maximumShown ? $"; and {different.Count - maximumShown} more" : string.Empty;
            throw new ResultFolderException(
                $"{errorPrefix}: {string.Join("; ", different.Take(maximumShown))}{others}", isBadInput: true);
        }
    }
}
