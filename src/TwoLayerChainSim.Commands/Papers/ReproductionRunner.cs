using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Disk;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers;

/// <summary>
/// The implementation of the command <c>reproduce</c>: recomputes figures of papers, compares the verdicts on their
/// claims with the record in docs/reproduce.md, and writes everything to one result folder.
/// </summary>
/// <param name="clock">The wall clock, for folder names and timing.json only.</param>
internal sealed class ReproductionRunner(TimeProvider clock)
{
    /// <summary>Reproduces figures in parallel.</summary>
    /// <param name="reproductions">The reproductions to run, at least one.</param>
    /// <param name="cancellation">Stops new figures from starting; finished and running ones are kept.</param>
    /// <returns>The outcome for display, and the completed reproductions in the requested order.</returns>
    public (ExperimentOutcome Outcome, IReadOnlyList<ReproductionRun> Runs) Run(
        IReadOnlyList<Reproduction> reproductions, ReproductionSettings settings, ExperimentSettings experiment,
        IProgress<ExperimentProgress> progress, CancellationToken cancellation)
    {
        if (settings.Data is not null)
        {
            // Fail on unreadable images before anything is written. Loading them needs a scenario, so a minimal one is
            // given as text. Its file name appears only in error messages.
            DataSource.Load(settings.ReadScenario(text: "episodes: 1", file: "reproduce.yaml"));
        }

        var name = reproductions.Count == 1 ? reproductions[0].Id.Replace('/', '-') : "reproduce";
        var config = new ReproductionConfig(
            [.. reproductions.Select(figure => figure.Id)], settings.Seed, settings.Replications,
            settings.Data is null ? null : settings.Images);
        var plan = new ResultPlan(name, config.ToYaml(), sweptKeys: [], runs: []);
        using var folder = ResultFolder.Create(experiment.Location, plan, new DiskStore(), clock);

        var failures = new OptionalSections();
        var runs = Execute(reproductions, settings, experiment.Threads, failures, progress, cancellation);
        var points = OutcomeTables.Points([.. runs.SelectMany(run => run.Result.Figures)]);
        var verdicts = VerdictTables.CreateFullTable(runs);
        string[] changedVerdicts = [.. runs.SelectMany(RecordedVerdicts.OfThisVersion.Changes)];

        // With the whole catalogue, the console shows only one line per figure.
        var isBrief = reproductions.Count == ReproductionCatalog.All.Count;
        var leftOut = failures.LeftOut;
        var isInterrupted = runs.Length + leftOut.Count < reproductions.Count;
        var answer = VerdictTables.Conclude(runs, RecordedVerdicts.OfThisVersion, ListMissing(leftOut, isInterrupted));
        Publish(folder, runs, settings, answer, verdicts, points, leftOut, isInterrupted);

        var details = runs.SelectMany(run => isBrief ? [run.Summary] : run.Result.Choices.Prepend(run.Summary));
        var setup = $"Simulated: {ReproductionReport.Describe(settings)}.";
        var outcome = new ExperimentOutcome
        {
            Folder = folder.Path,
            Answer = answer
                .With(new StudyFinding(StudyAnswer.SetupId, Importance.Setup, setup))
                .With(StudyFinding.From("figure", Importance.Detail, details)),
            Tables = [verdicts, points],
            Digest = isBrief ? [] : [.. runs.Select(VerdictTables.CreateDisplayTable)],
            Failure = FailedRuns.Summarise(
                leftOut.Select(error => new RunOutcome(RunStatus.Failed, error)), reproductions.Count),
            IsAsExpected = changedVerdicts.Length == 0,
        };
        return (outcome, runs);
    }

    private static ReproductionRun[] Execute(
        IReadOnlyList<Reproduction> reproductions, ReproductionSettings settings, int threads,
        OptionalSections failures, IProgress<ExperimentProgress> progress, CancellationToken cancellation)
    {
        var runs = new ReproductionRun?[reproductions.Count];
        var done = 0;
        ParallelLoop.For(reproductions.Count, i =>
        {
            if (!cancellation.IsCancellationRequested)
            {
                progress.Report(
                    new ExperimentProgress(Volatile.Read(ref done), reproductions.Count, reproductions[i].Id));
                var figure = reproductions[i];
                runs[i] = failures.TryBuild(
                    figure.Id, () => new ReproductionRun(figure, figure.Run(settings)), fallback: null);
                progress.Report(
                    new ExperimentProgress(Interlocked.Increment(ref done), reproductions.Count, reproductions[i].Id));
            }
        }, threads);
        return [.. runs.OfType<ReproductionRun>()];
    }

    private static void Publish(
        ResultFolder folder, ReproductionRun[] runs, ReproductionSettings settings, StudyAnswer answer,
        ResultTable verdicts, ResultTable points, IReadOnlyList<string> leftOut, bool isInterrupted)
    {
        var tables = new List<TableDescription> { verdicts.WriteTo(folder, "verdicts.csv") };
        folder.Write("verdicts.md", ReproductionPage.Section(runs, settings));
        folder.Write("points.csv", points.ToCsv(), points.Rows.Length);
        tables.AddRange(runs.SelectMany(run => run.Result.Figures).Select(figure => figure.WriteTo(folder)));
        tables.AddRange(AnswerTableFiles.Write(folder, answer));
        folder.Write(DataPackage.FileName, DataPackage.Write(folder.Plan.Scenario, tables, metrics: []));
        folder.Write(ReportPage.FileName, ReproductionReport.Write(
            runs, settings, RecordedVerdicts.OfThisVersion, ListMissing(leftOut, isInterrupted)));
        var facts = new ExperimentFacts
        {
            Title = "Reproduction of published figures",
            Verdicts =
            [
                .. from run in runs
                   from row in run.Findings
                   select new Verdict(
                       $"{run.Reproduction.Id}, {row.Claim.Source}, {row.Finding.Reading}: {row.Claim.Says}",
                       VerdictTables.GetName(row.Finding.Verdict), IsAsExpected: null, row.Finding.Found),
            ],
            Notes =
            [
                .. leftOut,
                .. runs.SelectMany(run => run.Result.Choices.Select(choice => $"{run.Reproduction.Id}: {choice}")),
            ],
            IsInterrupted = isInterrupted,
        };
        folder.Finish(facts);
    }

    /// <summary>Returns the sentences on the figures that failed (<paramref name="leftOut"/>) or did not run.</summary>
    private static IReadOnlyList<string> ListMissing(IReadOnlyList<string> leftOut, bool isInterrupted) =>
        isInterrupted ? ["Interrupted: figures are missing.", .. leftOut] : leftOut;
}
