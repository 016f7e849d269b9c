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
/// </remarks>
internal sealed class WhatIfAnswer(MetricTable table, ImmutableArray<Variant> changes, Legend legend)
{
    /// <summary>Builds the findings and tables; both are empty if no what-if ran.</summary>
    /// <param name="figures">The comparison's figures. Their last points give the baseline ranking.</param>
    public ReportContent BuildContent(IReadOnlyList<Figure> figures)
    {
        WhatIfResult[] trials = [.. changes.Select(Evaluate).Where(trial => trial.Ranked.Length > 1)];
        var delays = DescribeDelays([.. trials.Where(trial => trial.Metric == Metrics.Delay)], figures);
        var accuracies = trials.Where(trial => trial.Metric == Metrics.Accuracy)
            .Select(trial => $"Accuracy with {trial.Name}: {Values(trial.Ranked, "")}.");
        return new([], [.. delays, .. StudyFinding.From("what-if-accuracy", Importance.Detail, accuracies)])
        {
            Tables = new OutcomeTables([], []).Append(BuildCsvTable(trials), BuildDisplayTable(trials)),
        };
    }

    private IEnumerable<StudyFinding> DescribeDelays(WhatIfResult[] trials, IReadOnlyList<Figure> figures)
    {
        var panels = figures.Where(figure => trials.Length > 0 && figure.Rows!.XKey is not null)
            .Select(figure => (Figure: figure, Ranked: Ranked(figure, trials[0].Ranked.Select(rival => rival.Id))))
            .Where(panel => panel.Ranked.Length > 1).ToArray();
        if (panels is not [.., var (main, ranked)])
        {
            yield break;
        }

        foreach (var (figure, rivals) in panels.Where(
            panel => !IsClear(panel.Ranked) && panel.Ranked[0].Mean != panel.Ranked[1].Mean))
        {
            var text = $"The winner {figure.LastPlace} depends on the seed: {legend.Label(rivals[0].Id)} is ahead in "
                + $"{CountWins(rivals)} of {rivals[0].Values.Count} replications, by too little to be sure.";
            yield return new StudyFinding("winner-depends-on-seed", Importance.Caveat, text);
        }

        var kept = trials.Where(trial => trial.Ranked[0].Id == ranked[0].Id && IsClear(trial.Ranked)).ToArray();
        if (IsClear(ranked))
        {
            var text =
                $"{legend.Label(ranked[0].Id)} beats "
                    + $"{string.Join(" and ", ranked[1..].Select(rival => legend.Label(rival.Id)))} "
                    + $"{main.LastPlace} in all {CountWins(ranked)} replications"
                    + (kept.Length > 0
                        ? $", and also with {string.Join("; ", kept.Select(trial => trial.Name))}."
                        : ".");
            yield return new StudyFinding("winner-holds", Importance.Detail, text);
        }

        foreach (var trial in IsClear(ranked) ? trials.Except(kept) : trials.Where(trial => IsClear(trial.Ranked)))
        {
            var changed = IsClear(ranked) ? "the order changes" : "there is a winner";
            var finding = IsClear(trial.Ranked) ? changed : "there is no clear winner";
            var text = $"With {trial.Name} {finding}: {Values(trial.Ranked[..2], " s")}.";
            yield return new StudyFinding("winner-changes", Importance.Caveat, text);
        }
    }

    /// <summary>Counts the replications in which the first rival is faster than all others.</summary>
    private static int CountWins(Rival[] ranked) =>
        ranked[0].Values.Count(run => ranked[1..].All(other => other.Values.GetValueOrDefault(run.Key) > run.Value));

    /// <summary>
    /// Returns whether the first rival wins every replication and its paired 95 % interval excludes a tie.
    /// </summary>
    private static bool IsClear(Rival[] ranked) => CountWins(ranked) == ranked[0].Values.Count
        && PairedComparison.Compute(ranked[1].Values, ranked[0].Values).Difference is { Count: > 1, Low: null or > 0 };

    private Rival[] Ranked(Figure figure, IEnumerable<string> ids) =>
    [
        .. ids.Select(id => new Rival(id, SchemeComparisons.Values(table, figure.Rows!, figure.Positions[^1], id)))
            .Where(rival => rival.Values.Count > 0).OrderBy(rival => rival.Mean),
    ];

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

    private string Values(IEnumerable<Rival> rivals, string unit) =>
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

    private sealed record Rival(string Id, Dictionary<(ulong Seed, int Replication), double> Values)
    {
        public double Mean => Values.Values.Average();
    }

    /// <summary>The result of one what-if: its rivals, the best first.</summary>
    private sealed record WhatIfResult(string Name, Metric Metric, Rival[] Ranked);
}
