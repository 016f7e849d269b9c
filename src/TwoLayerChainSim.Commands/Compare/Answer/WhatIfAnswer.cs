using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>
/// The part of a comparison's report that says whether the ranking depends on the seed or on a what-if.
/// </summary>
internal sealed class WhatIfAnswer(ComparisonResult results)
{
    private const string Baseline = "baseline";

    /// <summary>Builds the findings and tables; both are empty if no what-if ran.</summary>
    public ReportContent BuildContent()
    {
        WhatIfResult[] whatIfs =
        [
            .. from result in results.List(StudyKind.WhatIf)
               from point in result.Points
               where point.Designs.Length > 1
               select new WhatIfResult(result.Study.Name, result.Metric, point.Rank(result.Metric))
               {
                   Rivals = point.Rank(
                       result.Metric, results.SelectRivals(point).Where(id => point.Competes(id, result.Metric))),
               },
        ];
        WhatIfResult[] onDelay = [.. whatIfs.Where(whatIf => whatIf.Metric == Metrics.Delay)];
        var start = results.Find(results.Plan.TrainsWhatIfs ? StudyKind.Accuracy : results.Plan.VerdictKind);
        var unchanged = onDelay.Length > 0 && start is { Points: [_, ..] points }
            ? results.Grids.DecideDelays(results.Plan.VerdictKind, points)
            : null;
        var accuracies = whatIfs.Except(onDelay)
            .Select(whatIf => $"{results.Score.Heading} with {whatIf.Name}: "
                + $"{FormatMeans(whatIf.Ranking.Designs, unit: "1")}.");
        WhatIfResult[] rows = [.. unchanged is null ? [] : ListBaselines(onDelay, unchanged), .. whatIfs];
        WhatIfResult[] others =
            [.. onDelay.Where(whatIf => whatIf.Name != PublicNetwork.Name).Select(whatIf => whatIf.AmongRivals())];
        var answer = StudyAnswer.None
            .With(unchanged is null ? [] : ListPublicNetwork(unchanged))
            .With(unchanged is null || others.Length == 0 ? [] : DescribeDelays(others, unchanged))
            .With(StudyFinding.From("what-if-accuracy", Importance.Detail, accuracies));
        return new ReportContent(Figures: [], answer)
        {
            Tables = OutcomeTables.None.Append(BuildCsvTable(rows), BuildDisplayTable(rows)),
        };
    }

    /// <summary>Returns one row of the baseline for each number of replications that a what-if ran.</summary>
    private IEnumerable<WhatIfResult> ListBaselines(WhatIfResult[] onDelay, GridDecision unchanged)
    {
        WhatIfResult[] onePerCount = [.. onDelay.DistinctBy(whatIf => whatIf.Ranking.Replications)];
        var needsCount = onePerCount.Length > 1 || results.Settings.WhatIf.Any(change => change.Name == Baseline);
        foreach (var whatIf in onePerCount)
        {
            var replications = whatIf.Ranking.Designs[0].Values;
            var designs = RankBaseline(unchanged, whatIf).Designs
                .Where(design => design.Values.Keys.Any(replications.ContainsKey))
                .Select(design => design.Only(replications.ContainsKey));
            var name = needsCount ? $"{Baseline} ({replications.Count} replications)" : Baseline;
            yield return new WhatIfResult(name, Metrics.Delay, new Ranking(designs, RankingScale.Delay));
        }
    }

    private IEnumerable<StudyFinding> ListPublicNetwork(GridDecision unchanged)
    {
        if (results.Verdict?.Outcome == RankOutcome.Failed)
        {
            return [];
        }

        var grids = results.Grids;
        var tried = results.List(StudyKind.WhatIf)
            .Where(study => study.Study.Name == PublicNetwork.Name && study.Metric == Metrics.Delay)
            .SelectMany(study => study.Points).Concat(grids.ListPoints(StudyKind.PublicSizes));
        var grid = grids.HasLists ? grids.AddLists(unchanged.Points[^1].Point) : unchanged.Grid;
        return PublicNetworkText.List(grid, tried);
    }

    private IEnumerable<StudyFinding> DescribeDelays(WhatIfResult[] whatIfs, GridDecision unchanged)
    {
        var baseline = RankBaseline(unchanged, whatIfs[0]);
        if (baseline.Contenders.Length < 2)
        {
            yield break;
        }

        var (winner, place) = (baseline.Winner, unchanged.Grid.Locate(unchanged.Points[^1].Point));
        var changed = whatIfs.Where(whatIf => whatIf.Ranking.Winner != winner)
            .OrderBy(whatIf => whatIf.Ranking.Winner is null).ToArray();
        if (changed.Length > 0)
        {
            var sentences =
                from whatIf in changed
                group whatIf.Name by whatIf.Ranking.Winner into names
                let subject = names.Key is null ? "No design is clearly" : $"{Label(names.Key)} is"
                select $"{subject} the fastest with {string.Join(", or with ", names)}.";
            yield return new Caveat(CaveatKind.OtherWinner, string.Join(' ', sentences));
        }

        var (best, next) = (baseline.Designs[0], baseline.Designs[1]);
        if (winner is null && !baseline.AreSame(baseline.Tiers[0]) && best.Mean != next.Mean)
        {
            var text = $"The winner{place} may depend on the seed: "
                + $"{Label(best.Id)} is ahead in {CountWins(baseline)}, which does not confirm it.";
            yield return new Caveat(CaveatKind.CloseCall, text);
        }

        if (winner is not null)
        {
            var losers = string.Join(" and ", baseline.Designs[1..].Select(design => Label(design.Id)));
            var kept = string.Join("; ", whatIfs.Except(changed).Select(whatIf => whatIf.Name));
            var text = $"{Label(winner)} beats {losers}{place} in {CountWins(baseline)}"
                + (kept.Length > 0 ? $", and also with {kept}." : ".");
            yield return new StudyFinding("winner-holds", Importance.Detail, text);
        }

        foreach (var (name, _, ranking) in changed)
        {
            var outcome = ranking.Winner is null ? "there is no clear winner"
                : winner is null ? "there is a winner" : "the order changes";
            var text = $"With {name} {outcome}: {FormatMeans(ranking.Designs[..2], unit: "s")}.";
            yield return new StudyFinding("winner-changes", Importance.Detail, text);
        }
    }

    /// <summary>Counts the replications in which the first design is faster than all others.</summary>
    private static string CountWins(Ranking ranking)
    {
        var wins = ranking.Designs[0].Values.Count(
            run => ranking.Designs[1..].All(other => other.Values.GetValueOrDefault(run.Key) > run.Value));
        return $"{(wins == ranking.Replications ? "all" : $"{wins} of")} {ranking.Replications} replications";
    }

    /// <summary>Ranks the designs of a what-if by their delays without the change.</summary>
    private static Ranking RankBaseline(GridDecision unchanged, WhatIfResult whatIf) =>
        unchanged.Points[^1].Point.Rank(Metrics.Delay, whatIf.Ranking.Designs.Select(design => design.Id));

    private string Label(string id) => results.Legend.Label(id);

    private string FormatMeans(IEnumerable<DesignResult> designs, string unit) => string.Join(
        ", ", designs.Select(design => $"{Label(design.Id)} {ValueCell.FormatResult(design, unit)}"));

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
        from rival in whatIf.Ranking.Designs
        select (whatIf.Name, rival.Id, whatIf.Metric, Estimate: Estimate.OfMean([.. rival.Values.Values])
            .ClipToRange(whatIf.Metric))) with
    {
        KeyColumns = 2,
    };

    private ResultTable BuildDisplayTable(WhatIfResult[] whatIfs)
    {
        var onDelay = whatIfs.Where(whatIf => whatIf.Metric == Metrics.Delay).ToArray();
        var columns = onDelay.SelectMany(whatIf => whatIf.Ranking.Designs, (_, rival) => rival.Id)
            .Distinct()
            .OrderBy(results.Legend.Rank)
            .Select(id => new Column<WhatIfResult>(
                Label(id),
                row => ValueCell.FormatResult(row.Ranking.Designs.FirstOrDefault(one => one.Id == id), "s")));
        return ResultTable.Of(
            "what-if", "What if: mean delay of an episode",
            [new("With", whatIf => whatIf.Name), .. columns], onDelay);
    }

    private sealed record WhatIfResult(string Name, Metric Metric, Ranking Ranking)
    {
        /// <summary>The ranking of the designs that compete in the verdict.</summary>
        public Ranking Rivals { get; init; } = Ranking;

        public WhatIfResult AmongRivals() => this with { Ranking = Rivals };
    }
}
