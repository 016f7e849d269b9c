using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Pipeline;

/// <summary>The execution of a fixed list of runs in stages, each of which ends by showing a verdict.</summary>
internal sealed class StagedStudy(Experiment experiment, StudyRunner runner, Preparation prepared)
{
    public const string Continuation = "The study goes on; Ctrl-C ends it with a report.";

    /// <summary>The estimated seconds of the remaining runs below which the final answer follows soon enough.</summary>
    private const double MinSecondsLeft = 2;

    /// <summary>The most episodes of all runs so far for an early verdict, whose rows must fit into memory.</summary>
    private const long MaxEpisodes = 20_000;

    private readonly HashSet<string> _shownQuestions = [];

    /// <param name="deciding">The sets of runs that each decide a verdict.</param>
    /// <exception cref="OperationCanceledException">The user stopped the study.</exception>
    public void Run(IEnumerable<PlannedRun[]> deciding)
    {
        // A resumed folder may hold a part of a later stage, whose verdict could still change.
        var isResumed = prepared.Runs.Any(run => runner.Folder.Holds(run.Key));
        var remaining = prepared.Runs.Where(run => !runner.Folder.Holds(run.Key)).ToList();
        var (doneWork, episodes) = (0.0, 0L);
        foreach (var stage in deciding.Where(stage => stage.Length > 0))
        {
            var keys = stage.Select(run => run.Key).ToHashSet();
            var runs = remaining.FindAll(run => keys.Contains(run.Key));
            var later = remaining.FindAll(run => !keys.Contains(run.Key));
            var laterWork = later.Sum(run => run.Work);
            if (laterWork < MinSecondsLeft)
            {
                break;
            }

            runner.RunRound(experiment.Scenario, runs, doneWork, laterWork);
            doneWork += runs.Sum(run => run.Work);
            episodes += runs.Sum(run => (long)run.Scenario.Settings.Episodes * run.Scenario.Settings.World.Tasks);
            remaining = later;
            if (!isResumed && episodes <= MaxEpisodes)
            {
                ShowNewVerdicts();
            }
        }

        runner.RunRound(experiment.Scenario, remaining, doneWork, laterWork: 0);
    }

    private void ShowNewVerdicts()
    {
        if (experiment.Show is not { } show)
        {
            return;
        }

        // The final report names a failure of its parts.
        var report = new StudyReport(experiment, experiment.Scenario, prepared, runner.Folder, isInterrupted: false);
        var answer = new OptionalSections().TryBuild("the early verdict", () => report.Preview().Answer, null);
        if (answer is null || answer.IsNotice)
        {
            return;
        }

        var blocks = answer.Blocks.DefaultIfEmpty(answer with { Table = null, BriefTable = null });
        foreach (var block in blocks.Where(block => _shownQuestions.Add(block.Question)))
        {
            string[] sentences = [block.Question, block.Headline, Continuation];
            show(sentences.Where(sentence => sentence.Length > 0), block.ShownTable);
        }
    }
}
