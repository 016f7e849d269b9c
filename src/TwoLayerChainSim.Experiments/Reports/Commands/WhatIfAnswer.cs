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
        WhatIfResult[] whatIfs = [.. changes.Select(Evaluate).Where(whatIf => whatIf.Ranked.Length > 1)];
        WhatIfResult[] onDelay = [.. whatIfs.Where(whatIf => whatIf.Metric == Metrics.Delay)];

        // Rows.XKey is the swept key on a figure's x axis. In a delay figure, that is the number of devices. An
        // accuracy figure has episodes there, so its XKey is null.
        Figure[] delayFigures = [.. figures.Where(figure => figure.Rows!.XKey is not null)];
        var delays = DescribeDelays(onDelay, delayFigures);
        var accuracies = whatIfs.Where(whatIf => whatIf.Metric == Metrics.Accuracy)
            .Select(whatIf => $"Accuracy with {whatIf.Name}: {FormatMeans(whatIf.Ranked, unit: "")}.");
        WhatIfResult[] rows = [.. FindBaselines(onDelay, delayFigures.LastOrDefault()), .. whatIfs];
        StudyFinding[] findings = [.. delays, .. StudyFinding.From("what-if-accuracy", Importance.Detail, accuracies)];
        return new ReportContent(Figures: [], findings)
        {
            // Start with no tables. Add one with exact values for programs (Exact) and one for display (Digest).
            Tables = new OutcomeTables(Exact: [], Digest: []).Append(BuildCsvTable(rows), BuildDisplayTable(rows)),
        };
    }

    /// <summary>
    /// Returns the baseline's rows for the tables. A what-if may have run fewer replications than the baseline, so the
    /// baseline is restricted to the same ones. There is one row for each distinct number of replications.
    /// </summary>
    private IEnumerable<WhatIfResult> FindBaselines(WhatIfResult[] onDelay, Figure? delayFigure)
    {
        if (delayFigure is null)
        {
            yield break;
        }

        WhatIfResult[] onePerCount = [.. onDelay.DistinctBy(whatIf => whatIf.Ranked[0].Values.Count)];
        foreach (var whatIf in onePerCount)
        {
            var replications = whatIf.Ranked[0].Values;
            Rival Restrict(Rival rival) =>
                new(rival.Id, rival.Values.Where(run => replications.ContainsKey(run.Key)).ToDictionary());
            var rivals = RankBaseline(delayFigure, whatIf).Select(Restrict).Where(rival => rival.Values.Count > 0);

            // Add the number of replications to the name if another row would have the same name.
            var needsCount = onePerCount.Length > 1 || changes.Any(change => change.Name == Baseline);
            var name = needsCount ? $"{Baseline} ({replications.Count} replications)" : Baseline;
            yield return new WhatIfResult(name, Metrics.Delay, [.. rivals.OrderBy(rival => rival.Mean)]);
        }
    }

    /// <param name="whatIfs">The what-ifs on delay.</param>
    /// <param name="delayFigures">The figures of delay by devices; the last one is the main comparison.</param>
    private IEnumerable<StudyFinding> DescribeDelays(WhatIfResult[] whatIfs, Figure[] delayFigures)
    {
        if (whatIfs.Length == 0 || delayFigures.Length == 0)
        {
            yield break;
        }

        var ranked = RankBaseline(delayFigures[^1], whatIfs[0]);
        if (ranked.Length < 2)
        {
            yield break;
        }

        // A what-if keeps the baseline's winner, has another clear winner (reversed), or turns a win into a tie.
        var winner = IsClear(ranked) ? ranked[0].Id : null;
        WhatIfResult[] kept = [.. whatIfs.Where(whatIf => IsClear(whatIf.Ranked) && whatIf.Ranked[0].Id == winner)];
        WhatIfResult[] reversed = [.. whatIfs.Where(whatIf => IsClear(whatIf.Ranked)).Except(kept)];
        WhatIfResult[] tied = winner is null ? [] : [.. whatIfs.Where(whatIf => !IsClear(whatIf.Ranked))];
        if (reversed.Length + tied.Length > 0)
        {
            // The id "boundary" marks the finding that says where the baseline's result stops holding.
            yield return new StudyFinding("boundary", Importance.Caveat, DescribeOtherWinners(reversed, tied));
        }

        foreach (var figure in delayFigures)
        {
            var rivals = RankBaseline(figure, whatIfs[0]);
            if (rivals.Length > 1 && !IsClear(rivals) && rivals[0].Mean != rivals[1].Mean)
            {
                var text = $"The winner {figure.LastPlace} depends on the seed: {legend.Label(rivals[0].Id)} is ahead "
                    + $"in {CountWins(rivals)} of {rivals[0].Values.Count} replications, by too little to be sure.";
                yield return new StudyFinding("winner-depends-on-seed", Importance.Caveat, text);
            }
        }

        if (winner is not null)
        {
            // For example: "A beats B and C at 50 devices in all 6 replications, and also with fast links." LastPlace
            // is the end of the figure's x axis in words, here "at 50 devices".
            var losers = string.Join(" and ", ranked[1..].Select(rival => legend.Label(rival.Id)));
            var alsoWith =
                kept.Length > 0 ? $", and also with {string.Join("; ", kept.Select(whatIf => whatIf.Name))}" : "";
            var text = $"{legend.Label(winner)} beats {losers} {delayFigures[^1].LastPlace} "
                + $"in all {CountWins(ranked)} replications{alsoWith}.";
            yield return new StudyFinding("winner-holds", Importance.Detail, text);
        }

        foreach (var whatIf in reversed.Concat(tied))
        {
            // If the baseline has no clear winner, the news is that this what-if has one.
            var outcomeIfClear = winner is null ? "there is a winner" : "the order changes";
            var outcome = IsClear(whatIf.Ranked) ? outcomeIfClear : "there is no clear winner";
            var text = $"With {whatIf.Name} {outcome}: {FormatMeans(whatIf.Ranked[..2], unit: " s")}.";
            yield return new StudyFinding("winner-changes", Importance.Detail, text);
        }
    }

    /// <summary>Returns a text such as "B is the fastest with slow links, or with 4 MEC nodes."</summary>
    private string DescribeOtherWinners(WhatIfResult[] reversed, WhatIfResult[] tied)
    {
        static string JoinNames(IEnumerable<WhatIfResult> whatIfs) =>
            string.Join(", or with ", whatIfs.Select(whatIf => whatIf.Name));
        var sentences = reversed.GroupBy(whatIf => whatIf.Ranked[0].Id)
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
    private static bool IsClear(Rival[] ranked)
    {
        if (CountWins(ranked) != ranked[0].Values.Count)
        {
            return false;
        }

        // A lead has no confidence interval (Low is null) if there are few replications and it is equal in all of them.
        // Such a lead counts as clear if there are at least two.
        var lead = PairedComparison.Compute(ranked[1].Values, ranked[0].Values).Difference;
        return lead.Count > 1 && (lead.Low is null || lead.Low > 0);
    }

    /// <summary>Ranks the rivals of a what-if by their delays in the baseline, at the last point of a figure.</summary>
    private Rival[] RankBaseline(Figure figure, WhatIfResult whatIf)
    {
        var rivals = whatIf.Ranked.Select(rival => rival.Id)
            .Select(id => new Rival(id, SchemeComparisons.Values(table, figure.Rows!, figure.Positions[^1], id)));
        return [.. rivals.Where(rival => rival.Values.Count > 0).OrderBy(rival => rival.Mean)];
    }

    /// <summary>Ranks the rivals in a what-if: by accuracy if its runs trained, otherwise by delay.</summary>
    private WhatIfResult Evaluate(Variant change)
    {
        // The purpose column labels the rows of each what-if. Swept.GetValue returns the final value of a metric,
        // averaged over the tasks, or null if the rows do not have that metric.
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

    private static ResultTable BuildCsvTable(WhatIfResult[] whatIfs) => ResultTable.Of(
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
        from whatIf in whatIfs
        from rival in whatIf.Ranked
        select (whatIf.Name, rival.Id, whatIf.Metric, Estimate: Estimate.OfMean([.. rival.Values.Values])
            .ClipToRange(whatIf.Metric))) with
    {
        KeyColumns = 2, // The first two columns, what_if and scheme, identify a row.
    };

    private ResultTable BuildDisplayTable(WhatIfResult[] whatIfs)
    {
        var onDelay = whatIfs.Where(whatIf => whatIf.Metric == Metrics.Delay).ToArray();
        var columns = onDelay.SelectMany(whatIf => whatIf.Ranked, (_, rival) => rival.Id)
            .Distinct()
            .OrderBy(legend.Rank)
            .Select(id => new Column<WhatIfResult>(
                legend.Label(id), whatIf => Array.Find(whatIf.Ranked, rival => rival.Id == id)?.Mean));
        return ResultTable.Of(
            "what-if", "What if: mean delay of an episode (s)",
            [new("With", whatIf => whatIf.Name), .. columns], onDelay);
    }

    /// <summary>A scheme or variant with its delay or accuracy in each replication.</summary>
    private sealed record Rival(string Id, Dictionary<(ulong Seed, int Replication), double> Values)
    {
        public double Mean => Values.Values.Average();
    }

    /// <summary>The result of one what-if: its rivals, the best first.</summary>
    private sealed record WhatIfResult(string Name, Metric Metric, Rival[] Ranked);
}
