using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Planning;
using TwoLayerChainSim.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Experiments;

/// <summary>Finds the cheapest configuration that meets the targets of a scenario, and writes a result folder.</summary>
/// <param name="clock">The wall clock, for folder names and timing.json only.</param>
internal sealed class Planner(TimeProvider clock)
{
    /// <exception cref="InputException">The question cannot be used; nothing was written.</exception>
    public ExperimentOutcome Run(
        ResolvedScenario scenario, ExperimentSettings settings, IProgress<ExperimentProgress> progress,
        CancellationToken cancellation)
    {
        using var programs = new LearningPrograms(cancellation);
        scenario = programs.Introduce(scenario);
        var study = new PlanStudy(scenario, settings.Calendar, programs);
        var recorded = InputFileRecord.In(study.Data is [var source] ? source.RecordIn(scenario) : scenario, study.Points);
        var plan = new ResultPlan(
            scenario.Name, OwnParts.Remark + "# Planned\n" + recorded.ToYaml(),
            [.. study.Points[0].Key.Swept.Select(swept => swept.Key)], [])
        {
            IsOpen = true,
            Configuration = study.Points[0].Key.Configuration,
        };
        using var folder = ResultFolder.Create(settings.Location, plan, new DiskStore(), clock);
        if (folder.Finished is { } manifest)
        {
            return ExperimentRunner.Finished(folder.Path, manifest);
        }

        try
        {
            var answer = new PlanAnswer(study.Axes, study.Targets, study.Run(folder, settings.Threads, progress, cancellation),
                study.Remarks);
            var results = folder.Results();
            var ledgers = new LedgerVerdicts(results, null);
            var facts = ExperimentRunner.FactsOf(scenario, study.Points, study.Data) with
            {
                Verdicts = [answer.Verdict, .. ledgers.Verdicts],
                Ledgers = ledgers.Rows,
            };
            var published = Publication.Write(folder, facts, (table, _) => answer.In(table));
            return new()
            {
                Folder = folder.Path,
                Findings = [.. published.Answer, .. published.RemarksOn(facts), .. published.LeftOut],
                Tables = published.Tables.Exact,
                Digest = published.Tables.Digest,
                Failure = ExperimentRunner.Failure([.. results.Select(run => run.CensoredBecause).OfType<string>()], results.Count),
                IsAsExpected = ExperimentRunner.IsAsExpected(facts.Verdicts),
            };
        }
        catch (Exception failure) when (ReplicationResult.IsOfTheRun(failure))
        {
            throw ExperimentRunner.AfterTheRuns(folder, failure);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            return new()
            {
                Folder = folder.Path,
                Findings =
                [
                    $"Interrupted: {folder.Results().Count} runs were kept; "
                        + $"the same command with --resume --output {folder.Path} goes on.",
                ],
            };
        }
    }
}
