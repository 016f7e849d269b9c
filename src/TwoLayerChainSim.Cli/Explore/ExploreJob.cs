using TwoLayerChainSim.Answers.Explaining;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Commands.Compare;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Plan;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Studies.Explaining;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Cli.Explore;

/// <summary>The studies behind one setting of the controls. They fill the parts of the page as they progress.</summary>
/// <param name="show">Gets the id of a part and its HTML. Several threads may call it.</param>
internal sealed class ExploreJob(
    ExploreForm form, Dictionary<string, string> values, ExperimentSettings settings, RunCache cache,
    Action<string, string> show, CancellationToken cancellation) : IProgress<ExperimentProgress>
{
    /// <summary>The most estimated processor seconds of one study.</summary>
    private const double MaxSeconds = 900;

    /// <summary>Planned on first use, so that an error belongs to the step that shows it.</summary>
    private readonly Lazy<PlannedQuestion> _timing = new(() => Plan(form.AskComparison(values, trains: false)));

    private string _activity = "Timing";

    /// <summary>Fills all parts. Training comes last, so that only controls at rest reach it.</summary>
    public void Run()
    {
        if (TryStep("answer", () => Compare(_timing.Value)))
        {
            TryStep("shards", SurveyShards);
            TryStep("accuracy", Train);
        }
    }

    /// <summary>Returns the page that plays the first episode of the first two designs.</summary>
    /// <exception cref="InputException">The values are invalid or too large.</exception>
    public string RecordEpisode()
    {
        var question = _timing.Value.Question;
        var legend = new Legend(question.Scenario.Settings.Compare.Variants);
        PlannedRun[] runs = [.. _timing.Value.ListDesigns().Take(2)];
        CheckWork(question, EstimateSeconds(runs));
        if (EpisodePlayer.CountDevices(question.Scenario) > EpisodePlayer.MaximumDevices)
        {
            throw new InputException($"The player shows at most {EpisodePlayer.MaximumDevices} devices.");
        }

        var vocabulary = Vocabulary.Choose([.. runs.Select(run => run.Scenario.Settings)]);
        var recordings = runs.Select(run => Explainer.Create(run.Scenario)
            .Record(legend.Label(run.Key.Scheme), number: 1, task: null, EpisodePlayer.MaximumEvents, cancellation));
        var player = new EpisodePlayer([.. recordings]) { Vocabulary = vocabulary };
        return ReportPage.WritePlayer(player, "Watch an episode");
    }

    public void Report(ExperimentProgress value) => show("status", new Html()
        .Add($"{_activity} <progress aria-hidden=\"true\" value=\"{value.Done}\" max=\"{value.Total}\"></progress>")
        .ToString());

    private static PlannedQuestion Plan(ShownCommand question) => new(question, Comparison.Create(question.Scenario));

    private static double EstimateSeconds(IReadOnlyList<PlannedRun> runs) =>
        runs.Sum(Experiment.CreateTimeEstimator(runs));

    private static void CheckWork(ShownCommand question, double seconds)
    {
        if (seconds > MaxSeconds)
        {
            throw new InputException(
                $"This takes about {seconds / 60:0} processor minutes, too long for the page. Run: {question.Text}");
        }
    }

    /// <summary>Runs a step. An error of the comparison goes beside its control, and any other into the part.</summary>
    private bool TryStep(string part, Action step)
    {
        try
        {
            cancellation.ThrowIfCancellationRequested();
            step();
            return true;
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            var cause = error is InputException { Diagnostics: [var first, ..] } ? first : null;
            var control = form.Controls.FirstOrDefault(one => one.Key == cause?.Key)
                ?? form.Controls.FirstOrDefault(one => cause is not null && one.Flag?.Option == cause.Origin.Source);
            var note = ExplorePage.WriteNote(cause is null ? error.Message : Describe(cause, control));
            show(part, note);
            if (part == "answer" && control is not null)
            {
                show($"{control.Id}-error", note);
            }

            return false;
        }
    }

    /// <summary>Words an error with the labels of the controls in place of their keys.</summary>
    private string Describe(ScenarioDiagnostic error, ExploreControl? control) => form.Controls
        .Where(one => one.Key.Contains('.'))
        .Aggregate($"{control?.Label ?? error.Key}: {error.Message}", (text, one) => text.Replace(one.Key, one.Label));

    private void Compare(PlannedQuestion planned)
    {
        var (question, comparison) = planned;
        var experiment = new CompareExperiment(comparison) { DrawsDeployment = true };
        CheckWork(question, EstimateSeconds(experiment.Runs));
        foreach (var content in StudyPreview.Run(experiment, settings, cache, this, cancellation))
        {
            show("answer", ExplorePage.WriteAnswer(content.Answer));
            show("command", ExplorePage.WriteCommand(question with { Scenario = experiment.Scenario }));
            ShowFigure(content, "reputation", "Reputations appear with two-layer and attacking devices.");
            string[] charts = question.Scenario.Trains ? ["stages", "delay", "accuracy"] : ["stages", "delay"];
            foreach (var id in charts)
            {
                ShowFigure(content, id, "No run has measured this.");
            }
        }
    }

    private void ShowFigure(ReportContent content, string id, string ifMissing) => show(
        id,
        content.Figures.FirstOrDefault(figure => figure.Id == id) is { } found
            ? ExplorePage.WriteFigure(found)
            : ExplorePage.WriteNote(ifMissing));

    private void SurveyShards()
    {
        _activity = "Trying shards";
        var question = form.AskShards(values, _timing.Value.ListDesigns());
        var candidates = PlanStudy.ListCandidates(question.Scenario);
        CheckWork(question, SurveyDecision.MaxRuns * candidates.Sum(one => WorkEstimate.EstimateRun(one).Seconds));
        var plan = new PlanExperiment(question.Scenario, TimeProvider.System);
        var content = StudyPreview.Run(plan, settings, cache, this, cancellation).Last();
        show("shards", ExplorePage.WriteShards(content, question));
    }

    private void Train()
    {
        _activity = "Training";
        var question = form.AskComparison(values, trains: true);
        if (!question.Scenario.Trains)
        {
            throw new InputException("These devices are too many to train.");
        }

        var planned = Plan(question);
        PlannedRun[] missing = [.. planned.Comparison.Runs.Where(run => cache.Find(run) is null)];
        CheckWork(question, EstimateSeconds(missing));
        Report(default);
        Compare(planned);
    }

    private sealed record PlannedQuestion(ShownCommand Question, Comparison Comparison)
    {
        /// <summary>Returns one run of each design in the user's own deployment.</summary>
        /// <exception cref="InputException">The comparison leaves all of them out.</exception>
        public PlannedRun[] ListDesigns()
        {
            PlannedRun[] runs = [.. Comparison.Studies.Where(study => study.Kind == StudyKind.Deployment)
                .SelectMany(study => study.Runs).DistinctBy(run => run.Key.Scheme)];
            return runs is []
                ? throw new InputException("These designs are too costly to simulate. Choose fewer devices per site.")
                : runs;
        }
    }
}
