using System.Text;
using System.Text.Json;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>What an earlier run left in a result folder.</summary>
/// <param name="Basis">What it followed from; see <see cref="ResultPlan.Basis"/>.</param>
/// <param name="Finished">The manifest when everything was done; else null.</param>
/// <param name="Build">What made the kept runs; null where that was not recorded.</param>
internal sealed record EarlierRun(string Basis, Manifest? Finished, ToolBuild? Build = null)
{
    private Func<IReadOnlyList<KeptRun>> _kept = () => [];

    /// <summary>
    /// The runs that need not be done again; their numbers stay in the journal. They are read each time.
    /// </summary>
    public IReadOnlyList<KeptRun> Kept => _kept();

    /// <returns>Null when this is no result folder of this program.</returns>
    public static EarlierRun? In(string folder, IResultStore store)
    {
        var journal = Path.Combine(folder, ReplicationJournal.FileName);
        if (store.KindOf(journal) == EntryKind.File)
        {
            using var file = store.Open(journal);
            return ReplicationJournal.HeadOf(file) is { } head
                ? new(head.Basis, null, head.Build) { _kept = () => KeptIn(journal, store) }
                : null;
        }

        if (Content(Manifest.FileName) is not { } listed || Content(ResultFolder.ConfigName) is not { } config)
        {
            return null;
        }

        try
        {
            var manifest = ResultJson.Read<Manifest>(Encoding.UTF8.GetString(listed));
            var basis = ResultBasis.Create(manifest.Version, manifest.SweptKeys, Encoding.UTF8.GetString(config));
            return new(basis, manifest);
        }
        catch (JsonException)
        {
            return null;
        }

        byte[]? Content(string name) =>
            Path.Combine(folder, name) is var path && store.KindOf(path) == EntryKind.File ? store.Read(path) : null;
    }

    private static List<KeptRun> KeptIn(string journal, IResultStore store)
    {
        using var file = store.Open(journal);
        return
        [
            .. ReplicationJournal.RunsOf(file)
                .Select(run => run with { Result = OnDisk(run.Result, run.Start, run.Length) }),
        ];

        // Without the run itself, which has all its numbers in memory.
        ReplicationResult OnDisk(ReplicationResult result, long start, int length) => result.OnDisk(() =>
        {
            using var again = store.Open(journal);
            return ReplicationJournal.MeasurementsAt(again, start, length);
        });
    }

    /// <summary>Whether a folder that cannot be taken up has results of an earlier version of this program.</summary>
    public static bool IsOfAnEarlierVersion(string folder, IResultStore store)
    {
        (string File, string Mark)[] marks =
        [
            (Manifest.FileName, "\"TwoLayerChainSim\""),
            (ResultFolder.ConfigName, ResolvedScenario.FirstLine),
            (ReplicationJournal.FileName, "{\"Scenario\":\""),
        ];
        return marks.Any(mark => Path.Combine(folder, mark.File) is var path && store.KindOf(path) == EntryKind.File
            && Begins(store, path).AsSpan().IndexOf(Encoding.UTF8.GetBytes(mark.Mark)) >= 0);
    }

    private static byte[] Begins(IResultStore store, string path)
    {
        const int enough = 1 << 16;
        using var file = store.Open(path);
        var begin = new byte[enough];
        return begin[..file.ReadAtLeast(begin, enough, throwOnEndOfStream: false)];
    }

    /// <summary>Refuses to mix numbers of two models.</summary>
    /// <exception cref="ResultFolderException">Another build made the kept runs.</exception>
    /// <param name="otherwise">What to say before the builds.</param>
    /// <param name="objection">What is against a build that is not known; null for nothing.</param>
    public void RequireSameBuild(ToolBuild build, string otherwise, Func<string?> objection)
    {
        if (Build == build || (Build is null && objection() is null))
        {
            return;
        }

        throw new ResultFolderException(
            Build is null
                ? $"{otherwise}: its runs are of a version that did not record its commit, this is "
                    + $"{build.Beside(build)}, and {objection()}"
                : $"{otherwise}: its runs are of another build ({Build.Beside(build)}), and this is "
                    + $"{build.Beside(Build)}, "
                    + "whose numbers may differ",
            isBadInput: true);
    }

    /// <summary>Refuses to mix results of two plans.</summary>
    /// <exception cref="ResultFolderException">The earlier run followed from something else.</exception>
    /// <param name="otherwise">What to say before the differences.</param>
    public void RequireSame(string basis, string otherwise)
    {
        const int most = 5;
        var different = ResultBasis.DescribeDifferences(Basis, basis);
        if (different.Count > 0)
        {
            var others = different.Count > most ? $"; and {different.Count - most} more" : string.Empty;
            throw new ResultFolderException(
                $"{otherwise}, which was begun differently: {string.Join("; ", different.Take(most))}{others}",
                isBadInput: true);
        }
    }
}
