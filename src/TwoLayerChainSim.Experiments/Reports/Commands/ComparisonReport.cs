using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using static TwoLayerChainSim.Experiments.Reports.ReportContent;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The reports of the commands <c>compare</c> and <c>run</c>, built from the result tables alone.</summary>
internal static class ComparisonReport
{
    /// <summary>Builds the curves, rankings and scores of a single study, without a verdict.</summary>
    public static ReportContent BuildCurves(
        MetricTable table, IReadOnlyList<SummaryRow> summary, params CurveLabels[] curves)
    {
        var legend = Legend.OfSchemes;
        var rankings = curves.SelectMany(labels => CurveRanking.RankTasks(labels, table, summary, legend));
        return Join(
            TryBuild("the curves of the schemes", () =>
                new ReportContent([.. curves.SelectMany(labels => labels.Draw(summary))], StudyAnswer.None)),
            TryBuild("the ranking of the schemes", () => Describe([.. rankings])),
            TryBuild("the time to an accuracy", () => BuildScores(SchemeScores.Compute(table, legend), legend)),
            TryBuild("the comparison of incentives", () => BuildIncentives(table, summary, legend)));
    }

    /// <param name="tolerance">The sentences on how many validators tolerate malicious ones.</param>
    public static ReportContent Build(ComparisonResult results, IEnumerable<string> tolerance)
    {
        var (legend, optional) = (results.Legend, new OptionalSections());
        ReportContent BuildEach(string subject, Func<StudyResult, ReportContent> build, params StudyKind[] kinds) =>
            Join([.. results.List(kinds).Select(result => TryBuild(subject, () => build(result)))]);

        var rankings = TryBuild("the ranking of the schemes", () => Describe(
            results.RankTasks(StudyKind.Accuracy, StudyKind.StatedDelay, StudyKind.Delay, StudyKind.City)));
        var scores =
            BuildEach("the time to an accuracy", _ => BuildScores([.. results.Scores], legend), StudyKind.Accuracy);
        var incentives = BuildEach(
            "the comparison of incentives", result => BuildIncentives(result.Table, result.Summary, legend),
            StudyKind.Accuracy, StudyKind.Incentives);
        var (figures, files, main) = new ComparisonCharts(results, optional).Draw(scores.Figures);
        var content = Join(
            rankings,
            scores with { Figures = figures, FilesOnly = files, LeftOut = [.. scores.LeftOut, .. optional.LeftOut] },
            TryBuild("what the ranking depends on", new WhatIfAnswer(results).BuildContent),
            incentives,
            BuildEach(
                "the cost of malfunctions",
                result => FromDetails("malfunction-cost", MalfunctionCost.Describe(result.Table, legend)),
                StudyKind.Malfunctions),
            BuildEach("a further study", result => BuildListed(result, legend), StudyKind.Listed));
        var comparesIncentives = results.Find(StudyKind.Incentives) is not null;
        return content.Conclude(() => comparesIncentives && incentives.Figures is [var first, ..]
            ? PaymentAnswer.Build(first, legend) ?? ParetoAnswer.Conclude(first)
            : new TradeOffAnswer(results).Replace(new ComparisonAnswer(results).Build(tolerance, main?.Id)));
    }

    private static ReportContent Describe(CurveRanking[] rankings) => new(Figures: [], StudyAnswer.None with
    {
        Findings = [.. StudyFinding.From("ranking", Importance.Detail, rankings.Select(one => one.DescribeOrder()))],
        Statistics = [.. rankings.SelectMany(ranking => ranking.ListStatistics())],
    });

    private static ReportContent BuildScores(ImmutableArray<SchemeScore> scores, Legend legend) =>
        FromDetails("time-to-accuracy", SchemeScores.Describe(scores)) with
        {
            Figures = [.. SchemeScores.Figures(scores, legend)],
            Tables = SchemeScores.BuildTables(scores),
        };

    private static ReportContent BuildIncentives(MetricTable table, IReadOnlyList<SummaryRow> summary, Legend legend)
    {
        var figures = ParetoFigures.From(summary, legend);
        var sentences = ParetoAnswer.Describe(table, figures, legend);
        return FromDetails("incentives", sentences) with { Figures = figures };
    }

    /// <summary>Reports an entry of <c>compare.studies</c> as a sweep, under its own name.</summary>
    private static ReportContent BuildListed(StudyResult result, Legend legend)
    {
        var study = result.Study;
        string[] axes = [.. study.Grid.Axes.Skip(1).Append(study.Designs).Select(axis => axis.Key)];
        var labels = new SweepLabels(result.Runs, legend);
        var (figures, answer) =
            new SweepReport(result.Table, axes, result.Runs.Select(run => run.Key), labels).Build([study.Metric]);
        var verdict = figures.Count > 0 ? answer.Verdict : $"No run measured {study.Metric.Name}.";
        StudyFinding[] findings = [new("study", Importance.FurtherStudy, verdict), .. answer.Findings];
        return new ReportContent(
            [.. figures.Take(1).Select(figure => figure with { Id = study.Grid.Purpose!.Label, Title = study.Name })],
            StudyAnswer.None.With(findings.Select(finding => finding with { Text = $"{study.Name}: {finding.Text}" })));
    }
}
