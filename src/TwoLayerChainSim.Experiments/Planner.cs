using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Planning;
using TwoLayerChainSim.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Experiments;

/// <summary>Finds the cheapest configuration that meets the targets of a scenario, and writes a result folder.</summary>
/// <param name="clock">The wall clock, for folder names, timing.json and progress; no result depends on it.</param>
internal sealed class Planner(TimeProvider clock)
{
    /// <summary>The first runs are slow while code is being compiled, and would overstate the time left.</summary>
    private const int RunsBeforeForecast = 6;

    private static readonly TimeSpan ForecastInterval = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan FirstTable = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan TableInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ShortTrial = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan LongestTrial = TimeSpan.FromSeconds(20);

    /// <summary>Shows sentences, and perhaps a table, while the plan runs. Default: nothing is shown.</summary>
    public Action<IEnumerable<string>, ResultTable?> Show { get; init; } = (_, _) => { };

    /// <summary>When the caller will cancel, for the time left. Default: never.</summary>
    public TimeSpan TimeLimit { get; init; } = Timeout.InfiniteTimeSpan;

    /// <summary>What is known without a search, and the work that it would take. Writes nothing and trains nothing.</summary>
    public (ImmutableArray<string> Known, ResultTable Work) Estimate(ResolvedScenario scenario, CancellationToken cancellation)
    {
        using var trial = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var study = new PlanStudy(scenario);
        var session = new PlanSession(study, clock, trial.Token);
        var answer = new PlanAnswer(study, session.Beforehand);
        trial.CancelAfter(LongestTrial);
        return (answer.Known, answer.Tables.Work(session.Estimate(study.Points.Any(point => point.Trains) ? TimeSpan.Zero : ShortTrial)));
    }

    /// <param name="cancellation">Ends the plan with the best answer so far.</param>
    /// <exception cref="InputException">The question cannot be used; nothing was written.</exception>
    public ExperimentOutcome Run(
        ResolvedScenario scenario, ExperimentSettings settings, IProgress<ExperimentProgress> progress,
        CancellationToken cancellation)
    {
        using var programs = new LearningPrograms(cancellation, settings.Location);
        scenario = programs.Introduce(scenario);
        var study = new PlanStudy(scenario, settings.Calendar, programs);
        var recorded = InputFileRecord.In(study.Data is [var source] ? source.RecordIn(scenario) : scenario, study.Points);
        string[] variations = OperatorQuestion.IsAsked(scenario) ? [PlanVariation.Column] : [];
        var plan = new ResultPlan(
            scenario.Name, OwnParts.Remark + "# Planned\n" + recorded.ToYaml(),
            [.. study.Points[0].Key.Swept.Select(swept => swept.Key), .. variations], [])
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
            var session = new PlanSession(study, clock, cancellation);
            Show(new PlanAnswer(study, session.Beforehand).Known, null);
            var state = session.Run(folder, settings.Threads, Watcher(study, progress));
            progress.Report(new(0, 0, "writing tables and figures"));
            var answer = new PlanAnswer(study, state);
            string[] stopped = state.IsInterrupted
                ? [$"Interrupted: finished runs are saved; the same command with --resume --output {folder.Path} continues."]
                : [];
            var results = folder.Results();
            var ledgers = new LedgerVerdicts(results, null);
            var facts = ExperimentRunner.FactsOf(scenario, study.Points, study.Data);
            facts = facts with
            {
                Title = OperatorQuestion.IsAsked(scenario) && facts.Title == scenario.Name ? OperatorQuestion.Title(scenario) : facts.Title,
                Verdicts = [answer.Verdict, .. ledgers.Verdicts],
                Ledgers = ledgers.Rows,
                IsInterrupted = state.IsInterrupted,
            };
            var published = Publication.Write(folder, facts, (table, _) => answer.In(table));
            return new()
            {
                Folder = folder.Path,
                Findings = [.. published.Answer, .. published.RemarksOn(facts), .. published.LeftOut, .. stopped],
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
    }

    /// <summary>Reports the time left after runs, and now and then shows the candidates.</summary>
    private Action<Func<PlanState>, Func<double>> Watcher(PlanStudy study, IProgress<ExperimentProgress> progress)
    {
        var (start, nextForecast, nextTable) = (clock.GetTimestamp(), ForecastInterval, FirstTable);
        progress.Report(new(0, 1, "first runs"));
        return (state, secondsLeft) =>
        {
            var elapsed = clock.GetElapsedTime(start);
            if (elapsed < nextForecast)
            {
                return;
            }

            nextForecast = elapsed + ForecastInterval;
            var now = state();
            var answer = new PlanAnswer(study, now);
            var total = Math.Min(elapsed.TotalSeconds + secondsLeft(), TimeLimit > elapsed ? TimeLimit.TotalSeconds : double.MaxValue);
            progress.Report(new(now.Runs < RunsBeforeForecast ? 0 : elapsed.TotalSeconds, total, answer.SoFar));
            if (elapsed >= nextTable)
            {
                nextTable = elapsed + TableInterval;
                Show([], answer.Tables.Digest with { Title = $"After {answer.SoFar}" });
            }
        };
    }
}
