using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// The part of a comparison's report that says whether the ranking depends on the seed or on a what-if.
/// </summary>
/// <remarks>
/// A what-if is a named set of changed settings from <c>compare.what-if</c>. A rival is a scheme or variant.
/// The baseline is the comparison without a change.
/// </remarks>
internal sealed class WhatIfAnswer(MetricTable table, ImmutableArray<Variant> changes, Legend legend)
{
    private const string Baseline = "baseline";

    /// <summary>Builds the findings and tables; both are empty if no what-if ran.</summary>
    /// <param name="figures">The comparison's figures. Their last points give the baseline ranking.</param>
    public ReportContent BuildContent(IReadOnlyList<Figure> figures)
    {
        WhatIfResult[] trials = [.. changes.Select(Evaluate).Where(trial => trial.Ranked.Length > 1)];
        WhatIfResult[] timed = [.. trials.Where(trial => trial.Metric == Metrics.Delay)];

        // A delay figure has a swept key, the number of devices, on its x axis; an accuracy figure has episodes.
        Figure[] delayFigures = [.. figures.Where(figure => figure.Rows!.XKey is not null)];
        var delays = DescribeDelays(timed, delayFigures);
        var accuracies = trials.Where(trial => trial.Metric == Metrics.Accuracy)
            .Select(trial => $"Accuracy with {trial.Name}: {FormatMeans(trial.Ranked, unit: "")}.");
        WhatIfResult[] rows = [.. FindBaselines(timed, delayFigures.LastOrDefault()), .. trials];
        StudyFinding[] findings = [.. delays, .. StudyFinding.From("what-if-accuracy", Importance.Detail, accuracies)];
        return new ReportContent(Figures: [], findings)
        {
            Tables = new OutcomeTables([], []).Append(BuildCsvTable(rows), BuildDisplayTable(rows)),
        };
    }

    /// <summary>
    /// Returns the unchanged delays in the replications that the what-ifs on delay ran: one row, or one for each number
    /// of replications if they differ.
    /// </summary>
    private IEnumerable<WhatIfResult> FindBaselines(WhatIfResult[] timed, Figure? delayFigure)
    {
        if (delayFigure is null)
        {
            yield break;
        }

        WhatIfResult[] examples = [.. timed.DistinctBy(trial => trial.Ranked[0].Values.Count)];
        foreach (var trial in examples)
        {
            var replications = trial.Ranked[0].Values;
            Rival Restrict(Rival rival) =>
                new(rival.Id, rival.Values.Where(run => replications.ContainsKey(run.Key)).ToDictionary());
            var rivals = RankLastPoint(delayFigure, trial).Select(Restrict).Where(rival => rival.Values.Count > 0);
            var needsCount = examples.Length > 1 || changes.Any(change => change.Name == Baseline);
            var name = needsCount ? $"{Baseline} ({replications.Count} replications)" : Baseline;
            yield return new WhatIfResult(name, Metrics.Delay, [.. rivals.OrderBy(rival => rival.Mean)]);
        }
    }

    /// <param name="trials">The what-ifs on delay.</param>
    /// <param name="delayFigures">The figures of delay by devices; the last one is the main comparison.</param>
    private IEnumerable<StudyFinding> DescribeDelays(WhatIfResult[] trials, Figure[] delayFigures)
    {
        if (trials.Length == 0 || delayFigures.Length == 0
            || RankLastPoint(delayFigures[^1], trials[0]) is not { Length: > 1 } ranked)
        {
            yield break;
        }

        // First the boundary of the verdict: the what-ifs with a clear winner other than the baseline's.
        var winner = IsClear(ranked) ? ranked[0].Id : null;
        WhatIfResult[] kept = [.. trials.Where(trial => IsClear(trial.Ranked) && trial.Ranked[0].Id == winner)];
        WhatIfResult[] reversed = [.. trials.Where(trial => IsClear(trial.Ranked)).Except(kept)];
        WhatIfResult[] tied = winner is null ? [] : [.. trials.Where(trial => !IsClear(trial.Ranked))];
        if (reversed.Length + tied.Length > 0)
        {
            yield return new StudyFinding("boundary", Importance.Caveat, DescribeBoundary(reversed, tied));
        }

        foreach (var figure in delayFigures)
        {
            var rivals = RankLastPoint(figure, trials[0]);
            if (rivals.Length > 1 && !IsClear(rivals) && rivals[0].Mean != rivals[1].Mean)
            {
                var text = $"The winner {figure.LastPlace} depends on the seed: {legend.Label(rivals[0].Id)} is ahead "
                    + $"in {CountWins(rivals)} of {rivals[0].Values.Count} replications, by too little to be sure.";
                yield return new StudyFinding("winner-depends-on-seed", Importance.Caveat, text);
            }
        }

        if (winner is not null)
        {
            // Prints "A beats B and C at 50 devices in all 6 replications, and also with fast links."
            var losers = string.Join(" and ", ranked[1..].Select(rival => legend.Label(rival.Id)));
            var alsoWith =
                kept.Length > 0 ? $", and also with {string.Join("; ", kept.Select(trial => trial.Name))}" : "";
            var text = $"{legend.Label(winner)} beats {losers} {delayFigures[^1].LastPlace} "
                + $"in all {CountWins(ranked)} replications{alsoWith}.";
            yield return new StudyFinding("winner-holds", Importance.Detail, text);
        }

        foreach (var trial in reversed.Concat(tied))
        {
            var reversal = winner is null ? "there is a winner" : "the order changes";
            var outcome = IsClear(trial.Ranked) ? reversal : "there is no clear winner";
            var text = $"With {trial.Name} {outcome}: {FormatMeans(trial.Ranked[..2], unit: " s")}.";
            yield return new StudyFinding("winner-changes", Importance.Detail, text);
        }
    }

    /// <summary>Returns a text such as "B is the fastest with slow links, or with 4 MEC nodes."</summary>
    private string DescribeBoundary(WhatIfResult[] reversed, WhatIfResult[] tied)
    {
        static string JoinNames(IEnumerable<WhatIfResult> trials) =>
            string.Join(", or with ", trials.Select(trial => trial.Name));
        var sentences = reversed.GroupBy(trial => trial.Ranked[0].Id)
            .Select(wins => $"{legend.Label(wins.Key)} is the fastest with {JoinNames(wins)}.");
        string[] tie = tied.Length > 0 ? [$"No design is clearly the fastest with {JoinNames(tied)}."] : [];
        return string.Join(' ', sentences.Concat(tie));
    }

    /// <summary>Counts the replications in which the first rival is faster than all others.</summary>
    private static int CountWins(Rival[] ranked) =>
        ranked[0].Values.Count(run => ranked[1..].All(other => other.Values.GetValueOrDefault(run.Key) > run.Value));

    /// <summary>
    /// Returns whether the first rival wins every replication and its paired 95 % interval excludes a tie.
    /// </summary>
    private static bool IsClear(Rival[] ranked) => CountWins(ranked) == ranked[0].Values.Count
        && PairedComparison.Compute(ranked[1].Values, ranked[0].Values).Difference is { Count: > 1, Low: null or > 0 };

    /// <summary>Ranks the rivals of a what-if by their unchanged delays at the last point of a figure.</summary>
    private Rival[] RankLastPoint(Figure figure, WhatIfResult trial)
    {
        var rivals = trial.Ranked.Select(rival => rival.Id)
            .Select(id => new Rival(id, SchemeComparisons.Values(table, figure.Rows!, figure.Positions[^1], id)));
        return [.. rivals.Where(rival => rival.Values.Count > 0).OrderBy(rival => rival.Mean)];
    }

    /// <summary>Ranks the rivals in a what-if: by accuracy if its runs trained, otherwise by delay.</summary>
    private WhatIfResult Evaluate(Variant change)
    {
        var rows = table.Rows.Where(
            row => row.Run.GetSweptValue(Study.PurposeColumn) == Comparison.WhatIfPrefix + change.Id).ToArray();
        var metric = Swept.GetValue(rows, Metrics.Accuracy) is null ? Metrics.Delay : Metrics.Accuracy;
        var rivals =
            from run in rows.GroupBy(row => row.Run)
            let value = Swept.GetValue(run, metric)
            where value is not null
            group ((run.Key.Seed, run.Key.Replication), value!.Value) by run.Key.Scheme into scheme
            select new Rival(scheme.Key, scheme.ToDictionary());
        return new(
            change.Name, metric, [.. rivals.OrderBy(rival => metric == Metrics.Delay ? rival.Mean : -rival.Mean)]);
    }

    private string FormatMeans(IEnumerable<Rival> rivals, string unit) =>
        string.Join(
            ", ", rivals.Select(rival => $"{legend.Label(rival.Id)} {EstimateText.Significant(rival.Mean, 3)}{unit}"));

    private static ResultTable BuildCsvTable(WhatIfResult[] trials) => ResultTable.Of(
        "what-if",
        "What if",
        [
            new("what_if", "string", "name of the change", row => row.Name),
            new("scheme", "string", "scheme or variant", row => row.Id),
            new("metric", "string", "delay of an episode in s, or accuracy after the last episode", row =>
                row.Metric.Name),
            new("mean", "number", "mean over the replications", row => row.Estimate.Mean),
            new("ci95_low", "number", "lower end of the 95 % confidence interval", row => row.Estimate.Low),
            new("ci95_high", "number", "upper end of the 95 % confidence interval", row => row.Estimate.High),
            new("n", "integer", "replications", row => row.Estimate.Count),
        ],
        from trial in trials
        from rival in trial.Ranked
        select (trial.Name, rival.Id, trial.Metric, Estimate: Estimate.OfMean([.. rival.Values.Values])
            .ClipToRange(trial.Metric))) with
    {
        KeyColumns = 2,
    };

    private ResultTable BuildDisplayTable(WhatIfResult[] trials)
    {
        var timed = trials.Where(trial => trial.Metric == Metrics.Delay).ToArray();
        var columns = timed.SelectMany(trial => trial.Ranked, (_, rival) => rival.Id).Distinct().OrderBy(legend.Rank)
            .Select(id => new Column<WhatIfResult>(
                legend.Label(id), trial => Array.Find(trial.Ranked, rival => rival.Id == id)?.Mean));
        return ResultTable.Of(
            "what-if", "What if: mean delay of an episode (s)", [new("With", trial => trial.Name), .. columns], timed);
    }

    /// <summary>A scheme or variant with its delay or accuracy in each replication.</summary>
    private sealed record Rival(string Id, Dictionary<(ulong Seed, int Replication), double> Values)
    {
        public double Mean => Values.Values.Average();
    }

    /// <summary>The result of one what-if: its rivals, the best first.</summary>
    private sealed record WhatIfResult(string Name, Metric Metric, Rival[] Ranked);
}
