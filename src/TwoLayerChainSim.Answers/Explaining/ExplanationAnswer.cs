using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Engine.Causes;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Explaining;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;
using static TwoLayerChainSim.Answers.Formatting.EstimateText;

namespace TwoLayerChainSim.Answers.Explaining;

/// <summary>
/// The short answer of the command <c>why</c>: an episode's main cause and the changes that save time.
/// </summary>
internal static class ExplanationAnswer
{
    /// <summary>The share of the episode below which a saving is too small to mention.</summary>
    private const double MinSavingShare = 0.001;

    /// <summary>The share of the episode above which the verdict names the copying to the voters.</summary>
    private const double MinCopyingShare = 0.1;

    /// <summary>Builds the answer. The verdict concerns the first design; further designs add a comparison.</summary>
    /// <param name="explanations">One episode of each scheme or variant, with display names in <c>Scheme</c>.</param>
    /// <param name="scenarios">The scenarios in which the episodes were simulated.</param>
    public static StudyAnswer Build(IReadOnlyList<Explanation> explanations, ResolvedScenario[] scenarios)
    {
        var first = explanations[0];
        var load = scenarios[0].Settings.World.Load;
        var task = first.Episode.Task;
        var subject = load.HasUnequalTasks
            ? $"task {task} ({ScenarioWork.FormatModelSize(load.FindParameters(task)!.Value)}) in {first.Scheme}"
            : first.Scheme;
        var choice = first.IsAfterWarmUp ? "the first run's longest after its warm-up" : "the first run's longest";
        var outcome = HasStopped(first) ? "ended without a model after" : "took";
        var verdict = first.Mean is { Mean: { } mean, Count: var runs } && !HasStopped(first)
            ? $"An episode of {subject} takes {Seconds(mean)} on average ({Phrases.Count([runs], "run")}). "
                + $"Episode {first.Episode.Episode}, {choice}, took {Seconds(GetDelay(first))}."
            : $"Episode {first.Episode.Episode} of {subject} {outcome} {Seconds(GetDelay(first))}.";
        if (first.Wait is { } wait)
        {
            var waiter = load.HasUnequalTasks ? "It" : $"Its task, number {task},";
            var waited = Seconds(wait.Time.TotalSeconds);
            verdict += $" {waiter} waited {waited} for other tasks, mainly {wait.Place}.";
        }

        if (first.Path is { Segments: [_, ..] segments } && !(2 * first.Wait?.Time.TotalSeconds > GetDelay(first)))
        {
            verdict += $" {DescribeMainSteps(segments, first.Names)}";
        }

        // The steps name only links, which also carry votes and the new model.
        var copying = first.Episode.Delay.ToVoters.TotalSeconds;
        if (copying > MinCopyingShare * GetDelay(first))
        {
            verdict += $" The stage '{DelayStage.ToVoters.Label}' took {Seconds(copying)}.";
        }

        if (FindLargestSaving(first) is { } saving && !HasStopped(first))
        {
            verdict += $" It would take {Seconds(saving.Time.TotalSeconds)} less {saving.Condition}.";
        }

        var table = explanations.Count > 1 ? BuildDesignTable(explanations) : BuildSavingTable(first);
        var points = explanations.Zip(scenarios, Observe).ToImmutableArray();
        return new StudyAnswer(verdict, table) { ShowsExplanation = true }
            .With([.. UnusedMechanisms.ListWarnings(points), .. DataText.List(points, results: [], notes: [])])
            .Complete(points, tables: []);
    }

    /// <summary>Names the kind of step that takes the most time, or the longest step if it is most of that.</summary>
    private static string DescribeMainSteps(ImmutableArray<PathSegment> segments, CauseNames names)
    {
        var (kind, seconds, steps) = ExplanationText.FindMainKind(segments, names);
        var longest = segments.MaxBy(segment => segment.Time)!;
        return steps.Contains(longest) && 2 * longest.Time.TotalSeconds > seconds
            ? $"Its longest step ({Seconds(longest.Time.TotalSeconds)}): "
                + $"{ExplanationText.DescribeSegment(longest, names)}."
            : $"The largest part, {Seconds(seconds)} in {steps.Length} steps, went to {kind}.";
    }

    private static ObservedPoint Observe(Explanation explanation, ResolvedScenario scenario)
    {
        var run = new Study(scenario, Axes: [], Replications: 1).PlanRuns()[0];
        var counts = explanation.Runs.Select(result => result.Activity).OfType<RunActivity>();
        return new ObservedPoint(explanation.Scheme, run with { TrainsOnlyForTimes = scenario.Trains }, [.. counts])
        {
            Status = Judge(explanation),
            ExcludedHonest = explanation.Runs.Average(PointStatuses.MeasureExcludedHonest) ?? 0,
        };
    }

    private static DesignStatus Judge(Explanation explanation) =>
        PointStatuses.Combine(explanation.Runs.Select(result => PointStatuses.Judge(result)));

    /// <summary>Returns whether the episode belongs to a standstill, so that its time is no result.</summary>
    private static bool HasStopped(Explanation explanation) =>
        explanation.Episode.Counts.Aggregated == 0 && Judge(explanation) == DesignStatus.Stopped;

    private static ResultTable BuildSavingTable(Explanation explanation) => ResultTable.Of(
        "answer",
        $"The {(explanation.IsAfterWarmUp ? "longest" : "same")} episode with one change at a time",
        [
            new("Change", saving => saving.Condition),
            new("Episode", saving => Seconds(GetDelay(explanation) - saving.Time.TotalSeconds)),
            new("Saving", saving => Seconds(saving.Time.TotalSeconds)),
        ],
        ListNotableSavings(explanation));

    private static ResultTable BuildDesignTable(IReadOnlyList<Explanation> explanations) => ResultTable.Of(
        "answer",
        "The same episode in each design",
        [
            new("Design", explanation => explanation.Scheme),
            new("Episode", explanation =>
                HasStopped(explanation) ? DesignStatus.Stopped.ToWords() : Seconds(GetDelay(explanation))),
            new("Best change", explanation => FindLargestSaving(explanation)?.Condition ?? "none found"),
            new("Saving", explanation => FindLargestSaving(explanation) is { } saving && !HasStopped(explanation)
                ? Seconds(saving.Time.TotalSeconds)
                : string.Empty),
        ],
        explanations);

    /// <summary>
    /// Returns the changes that noticeably shorten or lengthen an episode. They keep the order of
    /// <c>Explanation.Savings</c>, in which the largest saving comes first. No faster resource ends a standstill.
    /// </summary>
    private static IEnumerable<Saving> ListNotableSavings(Explanation explanation) => explanation.Savings
        .Where(saving => HasStopped(explanation)
            ? saving.Resource == default
            : Math.Abs(saving.Time.TotalSeconds) > MinSavingShare * GetDelay(explanation));

    private static Saving? FindLargestSaving(Explanation explanation) => ListNotableSavings(explanation)
        .FirstOrDefault(saving => saving.Time > SimDuration.Zero || HasStopped(explanation));

    private static double GetDelay(Explanation explanation) => explanation.Episode.Delay.Total.TotalSeconds;
}
