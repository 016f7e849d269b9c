using System.Text;
using System.Text.Json;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>The state in which an earlier command left a result folder: finished, or with a journal of runs.</summary>
/// <remarks>"Run" in the type's name means that whole command; elsewhere, a run is one simulation.</remarks>
/// <param name="Basis">The version and settings of that command as one text; see <see cref="ResultBasis"/>.</param>
/// <param name="Finished">The manifest of a finished folder; null if the folder still has a journal.</param>
/// <param name="Build">The build of the simulator that made the journal's runs; null if it was not recorded.</param>
internal sealed record EarlierRun(string Basis, Manifest? Finished, ToolBuild? Build = null)
{
    private Func<IReadOnlyList<KeptRun>> _kept = () => [];

    /// <summary>The finished runs in the journal. Each access reads the journal again.</summary>
    public IReadOnlyList<KeptRun> Kept => _kept();

    /// <summary>Reads a folder; returns null if it has neither a readable journal nor a readable manifest.</summary>
    public static EarlierRun? Read(string folder, IResultStore store)
    {
        var journal = Path.Combine(folder, ReplicationJournal.FileName);
        if (store.GetKind(journal) == EntryKind.File)
        {
            using var file = store.Open(journal);
            return ReplicationJournal.ReadHead(file) is { } head
                ? new(head.Basis, Finished: null, head.Build) { _kept = () => ReadKeptRuns(journal, store) }
                : null;
        }

        if (Content(Manifest.FileName) is not { } manifestJson || Content(ResultFolder.ConfigName) is not { } config)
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

        byte[]? Content(string name) =>
            Path.Combine(folder, name) is var path && store.GetKind(path) == EntryKind.File ? store.Read(path) : null;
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
            return ReplicationJournal.ReadMeasurements(again, start, length);
        });
    }

    /// <summary>
    /// Returns true if a folder that cannot be resumed holds results of an earlier version of this program.
    /// </summary>
    public static bool IsOfAnEarlierVersion(string folder, IResultStore store)
    {
        // Each mark is a text that this program has always written near the beginning of that file.
        (string File, string Mark)[] marks =
        [
            (Manifest.FileName, "\"TwoLayerChainSim\""),
            (ResultFolder.ConfigName, ResolvedScenario.FirstLine),
            (ReplicationJournal.FileName, "{\"Scenario\":\""),
        ];
        return marks.Any(mark => Path.Combine(folder, mark.File) is var path && store.GetKind(path) == EntryKind.File
            && ReadPrefix(store, path).AsSpan().IndexOf(Encoding.UTF8.GetBytes(mark.Mark)) >= 0);
    }

    private static byte[] ReadPrefix(IResultStore store, string path)
    {
        const int prefixLength = 1 << 16;
        using var file = store.Open(path);
        var begin = new byte[prefixLength];
        return begin[..file.ReadAtLeast(begin, prefixLength, throwOnEndOfStream: false)];
    }

    /// <summary>
    /// Checks that this build may add runs, so that a result never mixes runs of two versions of the simulation model.
    /// </summary>
    /// <param name="errorPrefix">The beginning of the error message.</param>
    /// <param name="objection">
    /// Called if the journal does not record its build. It returns the reason against adding runs, or null.
    /// </param>
    /// <exception cref="ResultFolderException">Another build made the journal's runs.</exception>
    public void RequireSameBuild(ToolBuild build, string errorPrefix, Func<string?> objection)
    {
        if (Build == build || (Build is null && objection() is null))
        {
            return;
        }

        // The message names the journal's build, if known, and this one. DescribeAgainst gives a build's commit, and
        // adds its model hash if the commit does not tell it from the other build.
        throw new ResultFolderException(
            Build is null
                ? $"{errorPrefix}: its runs are of a version that did not record its commit, this is "
                    + $"{build.DescribeAgainst(build)}, and {objection()}"
                : $"{errorPrefix}: its runs are of another build ({Build.DescribeAgainst(build)}), and this is "
                    + $"{build.DescribeAgainst(Build)}, "
                    + "whose numbers may differ",
            isBadInput: true);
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
                $"{errorPrefix}, which was begun differently: "
                    + $"{string.Join("; ", different.Take(maximumShown))}{others}",
                isBadInput: true);
        }
    }
}
