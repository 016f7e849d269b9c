using TwoLayerChainSim.Experiments;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Papers;

/// <summary>Runs figures of papers again and writes figures, points and verdicts to one result folder.</summary>
/// <param name="clock">The wall clock, for folder names and timing.json only.</param>
public sealed class ReproductionRunner(TimeProvider clock)
{
    /// <summary>Runs reproductions, several at the same time.</summary>
    /// <param name="reproductions">What to run, at least one.</param>
    /// <param name="cancellation">Ends the work after the figures that are running; these are kept.</param>
    /// <returns>What came out, and the figures that were run, in the order asked for.</returns>
    public (ExperimentOutcome Outcome, IReadOnlyList<ReproductionRun> Runs) Run(
        IReadOnlyList<Reproduction> reproductions, ReproductionSettings settings, ExperimentSettings experiment,
        IProgress<ExperimentProgress> progress, CancellationToken cancellation)
    {
        if (settings.Data is not null)
        {
            DataSource.Load(settings.Read("episodes: 1", "reproduce.yaml")); // Says what is wrong with it before anything is written.
        }

        var name = reproductions.Count == 1 ? reproductions[0].Id.Replace('/', '-') : "reproduce";
        var plan = new ResultPlan(name, Configuration(reproductions, settings), [], []);
        using var folder = ResultFolder.Create(experiment.Location, plan, new DiskStore(), clock);
        var pieces = new Salvage();
        var runs = Execute(reproductions, settings, experiment.Threads, pieces, progress, cancellation);
        var points = OutcomeTables.Points([.. runs.SelectMany(run => run.Result.Figures)]);
        var verdicts = VerdictTables.Exact(runs);
        string[] changes = [.. runs.SelectMany(RecordedVerdicts.OfThisVersion.Changes)];
        var isBrief = reproductions.Count == ReproductionCatalog.All.Count;
        var leftOut = pieces.LeftOut;
        Publish(folder, runs, settings, verdicts, points, leftOut, runs.Length + leftOut.Count < reproductions.Count);
        return (
            new()
            {
                Folder = folder.Path,
                Findings =
                [
                    .. changes, .. runs.SelectMany(run => (isBrief ? [] : run.Result.Choices).Prepend(run.Summary)),
                    $"{VerdictTables.Headline(runs, RecordedVerdicts.OfThisVersion)} {ReportPage.FileName} shows each claim.",
                ],
                Tables = [verdicts, points],
                Digest = isBrief ? [] : [.. runs.Select(VerdictTables.Digest)],
                Failure = FailedRuns.Summarise(leftOut, reproductions.Count),
                IsAsExpected = changes.Length == 0,
            },
            runs);
    }

    private static ReproductionRun[] Execute(
        IReadOnlyList<Reproduction> reproductions, ReproductionSettings settings, int threads, Salvage pieces,
        IProgress<ExperimentProgress> progress, CancellationToken cancellation)
    {
        var runs = new ReproductionRun?[reproductions.Count];
        var done = 0;
        ParallelLoop.For(reproductions.Count, i =>
        {
            if (!cancellation.IsCancellationRequested)
            {
                progress.Report(new(Volatile.Read(ref done), reproductions.Count, reproductions[i].Id));
                var figure = reproductions[i];
                runs[i] = pieces.Make(figure.Id, () => new ReproductionRun(figure, figure.Run(settings)), null);
                progress.Report(new(Interlocked.Increment(ref done), reproductions.Count, reproductions[i].Id));
            }
        }, threads);
        return [.. runs.OfType<ReproductionRun>()];
    }

    private static void Publish(
        ResultFolder folder, ReproductionRun[] runs, ReproductionSettings settings, ResultTable verdicts, ResultTable points,
        IReadOnlyList<string> leftOut, bool isInterrupted)
    {
        var tables = new List<TableDescription> { verdicts.WriteTo(folder, "verdicts.csv") };
        folder.Write("verdicts.md", ReproductionPage.Section(runs, settings));
        folder.Write("points.csv", points.ToCsv(), points.Rows.Length);
        tables.AddRange(runs.SelectMany(run => run.Result.Figures).Select(figure => figure.WriteTo(folder)));
        folder.Write(DataPackage.FileName, DataPackage.Write(folder.Plan.Scenario, tables, []));
        folder.Write(ReportPage.FileName, ReproductionReport.Write(
            runs, settings, RecordedVerdicts.OfThisVersion, isInterrupted ? ["Interrupted: figures are missing.", .. leftOut] : leftOut));
        var facts = new ExperimentFacts
        {
            Title = "Reproduction of published figures",
            ToolVersion = ToolVersion.Text,
            Verdicts =
            [
                .. from run in runs
                   from row in run.Findings
                   select new Verdict(
                       $"{run.Reproduction.Id}, {row.Claim.Source}, {row.Finding.Reading}: {row.Claim.Says}",
                       VerdictTables.Word(row.Finding.Verdict), null, row.Finding.Found),
            ],
            Notes = [.. leftOut, .. runs.SelectMany(run => run.Result.Choices.Select(choice => $"{run.Reproduction.Id}: {choice}"))],
            IsInterrupted = isInterrupted,
        };
        folder.Finish(facts);
    }

    private static string Configuration(IReadOnlyList<Reproduction> reproductions, ReproductionSettings settings) => string.Create(
        CultureInfo.InvariantCulture,
        $"reproduce: [{string.Join(", ", reproductions.Select(one => one.Id))}]\nseed: {settings.Seed}\n"
        + $"replications: {settings.Replications}\n{(settings.Data is null ? "" : $"data: {settings.Images}\n")}");
}
