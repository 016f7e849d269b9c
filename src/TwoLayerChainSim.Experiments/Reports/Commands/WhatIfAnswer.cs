using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>What a ranking depends on: the seed, and each change of <c>compare.what-if</c>.</summary>
internal sealed class WhatIfAnswer(MetricTable table, ImmutableArray<Variant> changes, Legend legend)
{
    /// <summary>Sentences and a table; nothing where no what-if ran.</summary>
    /// <param name="figures">The figures whose last points are ranked.</param>
    public ReportContent Of(IReadOnlyList<Figure> figures)
    {
        Trial[] trials = [.. changes.Select(TrialOf).Where(trial => trial.Ranked.Length > 1)];
        var delays = OfDelay([.. trials.Where(trial => trial.Metric == Metrics.Delay)], figures);
        var accuracies = trials.Where(trial => trial.Metric == Metrics.Accuracy)
            .Select(trial => $"Accuracy with {trial.Name}: {Values(trial.Ranked, "")}.");
        return new([], [.. delays, .. StudyFinding.From("what-if-accuracy", Importance.Detail, accuracies)])
        {
            Tables = new OutcomeTables([], []).And(Exact(trials), Digest(trials)),
        };
    }

    private IEnumerable<StudyFinding> OfDelay(Trial[] trials, IReadOnlyList<Figure> figures)
    {
        var panels = figures.Where(figure => trials.Length > 0 && figure.Rows!.XKey is not null)
            .Select(figure => (Figure: figure, Ranked: Ranked(figure, trials[0].Ranked.Select(rival => rival.Id))))
            .Where(panel => panel.Ranked.Length > 1).ToArray();
        if (panels is not [.., var (main, ranked)])
        {
            yield break;
        }

        foreach (var (figure, rivals) in panels.Where(panel => !IsClear(panel.Ranked) && panel.Ranked[0].Mean != panel.Ranked[1].Mean))
        {
            var text = $"The winner {figure.LastPlace} depends on the seed: {legend.Label(rivals[0].Id)} is ahead in "
                + $"{Wins(rivals)} of {rivals[0].Values.Count} replications, by too little to be sure.";
            yield return new StudyFinding("winner-depends-on-seed", Importance.Caveat, text);
        }

        var kept = trials.Where(trial => trial.Ranked[0].Id == ranked[0].Id && IsClear(trial.Ranked)).ToArray();
        if (IsClear(ranked))
        {
            var text = $"{legend.Label(ranked[0].Id)} beats {string.Join(" and ", ranked[1..].Select(rival => legend.Label(rival.Id)))} "
                + $"{main.LastPlace} in all {Wins(ranked)} replications"
                + (kept.Length > 0 ? $", and also with {string.Join("; ", kept.Select(trial => trial.Name))}." : ".");
            yield return new StudyFinding("winner-holds", Importance.Detail, text);
        }

        foreach (var trial in IsClear(ranked) ? trials.Except(kept) : trials.Where(trial => IsClear(trial.Ranked)))
        {
            var finding = !IsClear(trial.Ranked) ? "there is no clear winner" : IsClear(ranked) ? "the order changes" : "there is a winner";
            var text = $"With {trial.Name} {finding}: {Values(trial.Ranked[..2], " s")}.";
            yield return new StudyFinding("winner-changes", Importance.Caveat, text);
        }
    }

    /// <summary>The replications, each with random numbers of its own, in which the first is faster than all others.</summary>
    private static int Wins(Rival[] ranked) =>
        ranked[0].Values.Count(run => ranked[1..].All(other => other.Values.GetValueOrDefault(run.Key) > run.Value));

    private static bool IsClear(Rival[] ranked) => Wins(ranked) == ranked[0].Values.Count
        && PairedComparison.Of(ranked[1].Values, ranked[0].Values).Difference is { Count: > 1, Low: null or > 0 };

    private Rival[] Ranked(Figure figure, IEnumerable<string> ids) =>
    [
        .. ids.Select(id => new Rival(id, SchemeComparisons.Values(table, figure.Rows!, figure.Positions[^1], id)))
            .Where(rival => rival.Values.Count > 0).OrderBy(rival => rival.Mean),
    ];

    private Trial TrialOf(Variant change)
    {
        var rows = table.Rows.Where(row => row.Run.ValueOf(Study.PurposeColumn) == Comparison.If + change.Id).ToArray();
        var metric = Swept.ValueOf(rows, Metrics.Accuracy) is null ? Metrics.Delay : Metrics.Accuracy;
        var rivals =
            from run in rows.GroupBy(row => row.Run)
            let value = Swept.ValueOf(run, metric)
            where value is not null
            group ((run.Key.Seed, run.Key.Replication), value!.Value) by run.Key.Scheme into scheme
            select new Rival(scheme.Key, scheme.ToDictionary());
        return new(change.Name, metric, [.. rivals.OrderBy(rival => metric == Metrics.Delay ? rival.Mean : -rival.Mean)]);
    }

    private string Values(IEnumerable<Rival> rivals, string unit) =>
        string.Join(", ", rivals.Select(rival => $"{legend.Label(rival.Id)} {EstimateText.Significant(rival.Mean, 3)}{unit}"));

    private static ResultTable Exact(Trial[] trials) => ResultTable.Of(
        "what-if",
        "What if",
        [
            new("what_if", "string", "name of the change", row => row.Name),
            new("scheme", "string", "scheme or variant", row => row.Id),
            new("metric", "string", "delay of an episode in s, or accuracy after the last episode", row => row.Metric.Name),
            new("mean", "number", "mean over the replications", row => row.Estimate.Mean),
            new("ci95_low", "number", "lower end of the 95 % confidence interval", row => row.Estimate.Low),
            new("ci95_high", "number", "upper end of the 95 % confidence interval", row => row.Estimate.High),
            new("n", "integer", "replications", row => row.Estimate.Count),
        ],
        from trial in trials
        from rival in trial.Ranked
        select (trial.Name, rival.Id, trial.Metric, Estimate: Estimate.OfMean([.. rival.Values.Values]).CutTo(trial.Metric))) with
    {
        KeyColumns = 2,
    };

    private ResultTable Digest(Trial[] trials)
    {
        var timed = trials.Where(trial => trial.Metric == Metrics.Delay).ToArray();
        var columns = timed.SelectMany(trial => trial.Ranked, (_, rival) => rival.Id).Distinct().OrderBy(legend.Rank)
            .Select(id => new Column<Trial>(legend.Label(id), trial => Array.Find(trial.Ranked, rival => rival.Id == id)?.Mean));
        return ResultTable.Of("what-if", "What if: mean delay of an episode (s)", [new("With", trial => trial.Name), .. columns], timed);
    }

    private sealed record Rival(string Id, Dictionary<(ulong Seed, int Replication), double> Values)
    {
        public double Mean => Values.Values.Average();
    }

    /// <summary>A what-if with its rivals, the best first.</summary>
    private sealed record Trial(string Name, Metric Metric, Rival[] Ranked);
}
