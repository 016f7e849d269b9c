namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The content of manifest.json: a description of the result folder and the hashes of its files.</summary>
/// <remarks>
/// It is written last, so a folder with a manifest has all its files. It holds no time, absolute path or machine name,
/// so repeating a command gives identical bytes. PNG files are not hashed, because their bytes depend on the
/// machine's fonts.
/// </remarks>
internal sealed record Manifest
{
    public const string FileName = "manifest.json";
    public const string Interrupted = "interrupted";

    /// <summary>The version of this file's format.</summary>
    public int SchemaVersion { get; init; } = 1;

    public string Tool { get; init; } = "TwoLayerChainSim";

    /// <summary>The version of the simulator that wrote the folder.</summary>
    public required string Version { get; init; }

    /// <summary>The name of the scenario.</summary>
    public required string Scenario { get; init; }

    /// <summary><c>complete</c>, or <c>interrupted</c> if the user stopped the study.</summary>
    public required string Status { get; init; }

    /// <summary>
    /// The keys that the study varies, each a column of the tables; absent from the oldest manifests.
    /// </summary>
    public IReadOnlyList<string> SweptKeys { get; init; } = [];

    public required string ConfigSha256 { get; init; }

    /// <summary>The name of the data set; empty if no model is trained.</summary>
    public required string DataSet { get; init; }

    public required string DataSetSha256 { get; init; }

    /// <summary>Seeds of the runs, as texts because 64 bits do not fit a JavaScript number.</summary>
    public required IReadOnlyList<string> Seeds { get; init; }

    public required int PlannedRuns { get; init; }

    /// <summary>Number of runs whose numbers are in metrics.csv.</summary>
    public required int UsedRuns { get; init; }

    /// <summary>The planned runs without measurements.</summary>
    public required IReadOnlyList<CensoredRun> CensoredRuns { get; init; }

    /// <summary>The outcomes of the claims that the study tested, the most important first.</summary>
    public required IReadOnlyList<Verdict> Verdicts { get; init; }

    public required IReadOnlyList<string> Notes { get; init; }

    /// <summary>
    /// The files of the folder in ordinal order of their paths, except for this file, timing.json and PNG pictures.
    /// </summary>
    public required IReadOnlyList<WrittenFile> Files { get; init; }

    /// <summary>Creates the manifest of a folder whose other files are all written.</summary>
    public static Manifest Create(
        ResultPlan plan, IReadOnlyList<ReplicationResult> results, ExperimentFacts facts,
        IReadOnlyList<WrittenFile> files)
    {
        var censored = results.Where(result => !result.IsFinished)
            .Select(result => new CensoredRun(
                result.Run.RunId, result.Run.Scheme, result.Run.Replication, result.Outcome.Reason!))
            .ToArray();
        return new Manifest
        {
            Version = facts.Version,
            Scenario = plan.Scenario,
            Status = facts.IsInterrupted ? Interrupted : "complete",
            SweptKeys = plan.SweptKeys,
            ConfigSha256 = plan.ConfigSha256,
            DataSet = facts.DataSet,
            DataSetSha256 = facts.DataSetSha256,
            Seeds =
            [
                .. results.Select(result => result.Run.Seed).Distinct().Order()
                    .Select(seed => seed.ToString(CultureInfo.InvariantCulture)),
            ],
            PlannedRuns = results.Count,
            UsedRuns = results.Count - censored.Length,
            CensoredRuns = censored,
            Verdicts = facts.Verdicts,
            Notes = facts.Notes,
            Files = [.. files.Where(file => file.Path != RunTiming.FileName)],
        };
    }
}

/// <summary>A planned run that has no measurements, because it failed or was not finished.</summary>
internal sealed record CensoredRun(string RunId, string Scheme, int Replication, string Reason);

/// <summary>A file of a result folder as the manifest lists it.</summary>
/// <param name="Path">Path relative to the folder, with <c>/</c>.</param>
/// <param name="Rows">Number of data rows of a table; null for other files.</param>
internal sealed record WrittenFile(string Path, long Bytes, string Sha256, int? Rows);

/// <summary>The content of timing.json: when and on which machine the command ran.</summary>
/// <remarks>Apart from PNG pictures, only this file may differ when a command is repeated.</remarks>
internal sealed record RunTiming
{
    public const string FileName = "timing.json";

    public required DateTimeOffset StartedUtc { get; init; }

    public required DateTimeOffset FinishedUtc { get; init; }

    public double WallSeconds => (FinishedUtc - StartedUtc).TotalSeconds;

    /// <summary>The event engine of the command that finished the folder.</summary>
    public required string Engine { get; init; }

    public string Host { get; init; } = Environment.MachineName;

    public string System { get; init; } = global::System.Runtime.InteropServices.RuntimeInformation.OSDescription;

    public string Runtime { get; init; } =
        global::System.Runtime.InteropServices.RuntimeInformation.FrameworkDescription;

    /// <summary>Processors that this process may use.</summary>
    public int Cores { get; init; } = Environment.ProcessorCount;

    /// <summary>Largest memory of this process so far, in bytes.</summary>
    public long PeakMemoryBytes { get; init; } = PeakMemory();

    /// <summary>The SHA-256 of each PNG picture by its path, so that a user's edit of one is noticed.</summary>
    public SortedDictionary<string, string> Pictures { get; init; } = [];

    private static long PeakMemory()
    {
        using var process = global::System.Diagnostics.Process.GetCurrentProcess();
        return process.PeakWorkingSet64;
    }
}
