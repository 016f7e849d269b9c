using System.Runtime.CompilerServices;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments;

/// <summary>Runs the replications behind a verb and publishes their result folder.</summary>
/// <param name="clock">The wall clock, for folder names and timing.json only.</param>
internal sealed class ExperimentRunner(TimeProvider clock) : IExperimentRunner
{
    /// <summary>What a reader must know of the model; the report lists them, docs/model.md explains them.</summary>
    private static readonly string[] Limitations =
    [
        "Cells do not interfere with each other.",
        "Signatures and hashes cost no computing time beyond the processing time of consensus messages.",
        "A malfunctioning MEC node spoils the updates and models that pass through it and withholds its votes; messages pass.",
        "Faults of links hit consensus messages only; all other transfers between nodes are reliable.",
        "The latency model of FLchain is not in its paper; it follows the comparison of Feng et al. 2022.",
        "Runs behind the figure of delay do not train: how often a check finds bad updates is drawn there (attacks.detected).",
    ];

    public Task<ExperimentOutcome> RunAsync(
        Experiment experiment, ExperimentSettings settings, IProgress<ExperimentProgress> progress,
        CancellationToken cancellationToken) =>
        Task.Run(() => Execute(experiment, settings, progress, cancellationToken), CancellationToken.None);

    // Optimised from the first call on: other code would hold the images until it returns, while tables and figures need memory.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private ExperimentOutcome Execute(
        Experiment job, ExperimentSettings settings, IProgress<ExperimentProgress> progress, CancellationToken cancellation)
    {
        progress.Report(new(0, 0, "preparing the data"));
        using var programs = new LearningPrograms(cancellation, settings.Location);
        job = job.Knowing(programs);
        var (data, factories) = Preparation.Of(job.Scenario, job.Runs, settings.Calendar, programs);
        job = job.In(InputFileRecord.In(data is [var source] ? source.RecordIn(job.Scenario) : job.Scenario, job.Runs));
        var batch = new RunBatch(factories, settings.Share?.Part.Of(job.Runs) ?? [.. job.Runs], progress);
        var plan = new ResultPlan(
            job.Scenario.Name, OwnParts.Remark + job.Remark + job.Scenario.ToYaml(), job.SweptKeys,
            [.. job.Runs.Select(run => run.Key)]);
        using var folder = ResultFolder.Create(
            settings.Location, plan, new DiskStore(), clock,
            kept => SameModel.Objection(kept, job.Runs, factories, settings.Threads, cancellation));
        if (folder.Finished is { } manifest)
        {
            return Finished(folder.Path, manifest);
        }

        if (settings.Share is { } share)
        {
            folder.Write(PartNote.FileName, ResultJson.Write(
                new PartNote(share.Command, share.Part.Number, share.Part.Count, batch.Count)));
            batch.Execute(folder.Holds, folder.Append, settings.Threads, cancellation);
            return OfPart(share.Part, folder, batch.Count);
        }

        var facts = FactsOf(job.Scenario, job.Runs, data);
        string[] loads = [.. job.Runs.Select(run => factories[run.Scenario].HeavyLoad).OfType<string>().Distinct()];
        batch.Execute(folder.Holds, folder.Append, settings.Threads, cancellation);
        progress.Report(new(0, 0, "writing tables and figures"));
        try
        {
            var outcome = Conclude(job, folder, facts with { Notes = [.. loads, .. facts.Notes] }, settings.Threads);
            return outcome with { Findings = [.. outcome.Findings, .. loads] };
        }
        catch (Exception e) when (e is not ResultFolderException)
        {
            throw AfterTheRuns(folder, e);
        }
    }

    /// <summary>What is said when something fails that all tables need.</summary>
    internal static ResultFolderException AfterTheRuns(ResultFolder folder, Exception failure) => new(
        $"the runs are done and kept in {folder.Path}, but what follows failed: {failure.Message.TrimEnd('.')}",
        isBadInput: false, failure);

    /// <summary>A part has no tables and figures: they would be of some of the runs.</summary>
    private static ExperimentOutcome OfPart(StudyPart part, ResultFolder folder, int runs)
    {
        var done = folder.Plan.Runs.Count(run => folder.Holds(run));
        return new()
        {
            Folder = folder.Path,
            Findings =
            [
                $"Part {part.Number} of {part.Count} has {done} of its {runs} runs; when all parts are there: "
                    + $"twolayerchain collect {Path.GetDirectoryName(folder.Path)} --output DIR",
            ],
        };
    }

    private static ExperimentOutcome Conclude(Experiment job, ResultFolder folder, ExperimentFacts facts, int threads)
    {
        var results = folder.Results();
        var ledgers = new LedgerVerdicts(results, job.ExpectsVerdicts ? job.Scenario.Settings.Verdicts : null);
        ReplicationResult[] done = [.. results.Where(result => folder.Holds(result.Run))];
        facts = facts with
        {
            Verdicts = ledgers.Verdicts,
            Ledgers = ledgers.Rows,
            IsInterrupted = done.Length < results.Count,
            Notes = [.. Overload.Findings(done), .. facts.Notes],
        };
        var pieces = new Salvage();
        var map = pieces.Make("the map of the scenario", () => WorldMap.Of(job.Scenario), null);
        var playable = job.Runs.Where(run => job.Plays && !facts.IsInterrupted && run.Key.Replication == 0
            && folder.Find(run.Key) is { CensoredBecause: null });
        var player = pieces.Make("the episode player", () => EpisodePlayer.OfStudy(job.Scenario, job.Legend, playable), null);
        var published = Publication.Write(
            folder, facts, (table, summary) => job.ContentOf(table, summary).Naming(job.Legend) with { Map = map, Player = player },
            (table, summary) => job.ExplainedDelays is { } delays && !facts.IsInterrupted
                ? DelayReason.Of(table, delays(summary), job.Legend, job.Runs, run => folder.Find(run)!.Measurements, threads)
                : [],
            job.Means);
        var tables = pieces.Make("the tables on the screen", () => job.TablesOf(published, ledgers), new([], []));
        var remarks = results.Select(result => result.Remark).Where(remark => remark.Length > 0);
        string[] failures =
            [.. done.Select(result => result.CensoredBecause).OfType<string>().Where(reason => !Overload.IsReason(reason))];
        return new()
        {
            Folder = folder.Path,
            Findings =
            [
                .. Interruption(facts, folder, done.Length - failures.Length), .. published.Answer, .. published.RemarksOn(facts),
                .. Overload.Findings(done), .. published.LeftOut, .. pieces.LeftOut,
                .. ReportLimitations.OfChecks(job.Runs), .. ledgers.Verdicts.Select(Sentence),
                .. job.SweptKeys.Count == 0 ? remarks.Take(1) : [],
            ],
            Tables = tables.Exact,
            Digest = tables.Digest,
            Failure = Failure(failures, job.Runs.Count),
            IsAsExpected = IsAsExpected(ledgers.Verdicts),
        };
    }

    /// <summary>What is left to say of results that an earlier run finished.</summary>
    internal static ExperimentOutcome Finished(string folder, Manifest manifest) => new()
    {
        Folder = folder,
        Findings =
        [
            manifest.Version == ToolVersion.Text
                ? "The results were complete already; nothing was run."
                : $"The results were complete already, of version {manifest.Version}; nothing was run.",
        ],
        Failure = Failure(
            [.. manifest.CensoredRuns.Select(run => run.Reason).Where(reason => !Overload.IsReason(reason))], manifest.PlannedRuns),
        IsAsExpected = IsAsExpected(manifest.Verdicts),
    };

    /// <summary>How many runs failed and why the first did; null when none did.</summary>
    internal static string? Failure(string[] reasons, int runs) =>
        reasons is [var first, ..] ? $"{reasons.Length} of {runs} runs failed; {first}" : null;

    internal static bool IsAsExpected(IReadOnlyList<Verdict> verdicts) =>
        verdicts.All(verdict => verdict.IsAsExpected != false);

    /// <summary>What is known of a study before it runs.</summary>
    internal static ExperimentFacts FactsOf(
        ResolvedScenario scenario, IEnumerable<PlannedRun> runs, IReadOnlyList<DataSource> data) => new()
        {
            Title = scenario.Settings.Description is { Length: > 0 } description ? description : scenario.Name,
            Setting = Circumstances.Of([.. runs.Where(run => run.Trains && !run.IsWhatIf).Select(run => run.Scenario.Settings)]),
            DataSet = string.Join(", ", data.Select(source => source.Name).Distinct()),
            DataSetSha256 = string.Join(", ", data.Select(source => source.Sha256)),
            Notes = [.. Notes(scenario.Settings), .. ReportLimitations.OfChecks(runs)],
            Limitations = Limitations,
        };

    private static string[] Interruption(ExperimentFacts facts, ResultFolder folder, int finished) =>
        facts.IsInterrupted
            ? [$"Interrupted: {finished} of {folder.Plan.Runs.Count} runs finished and were kept; "
                + $"the same command with --resume --output {folder.Path} does the others."]
            : [];

    private static string Sentence(Verdict verdict) => $"{(verdict.IsAsExpected == false ? "Not as expected: " : "")}{verdict.Evidence}.";

    private static string[] Notes(ScenarioSettings settings) =>
    [
        .. settings.World.Radio.Fading == FadingMode.Ergodic
            ? ["Radio transfers use the ergodic rate of the fading channel instead of its gains."] : Array.Empty<string>(),
        .. settings.World.MecNodes < 4
            ? ["With fewer than 4 MEC nodes a BFT committee of MEC nodes tolerates no Byzantine member (f = 0)."] : Array.Empty<string>(),
    ];
}
