using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>What a report shows and says, made of the tables alone; each verb has its own.</summary>
/// <param name="Figures">The figures, the most important first.</param>
/// <param name="Answer">The answer in sentences, the most important first.</param>
internal sealed record ReportContent(IReadOnlyList<Figure> Figures, IReadOnlyList<string> Answer)
{
    /// <summary>What the answer leaves out, in a sentence. Default: nothing.</summary>
    public string Remark { get; init; } = string.Empty;

    /// <summary>What the answer rests on, for who asks. Default: nothing more.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <summary>Tables beside those of the figures; the exact ones are files too. Default: none.</summary>
    public OutcomeTables Tables { get; init; } = new([], []);

    /// <summary>Where everybody stands. Default: the page has no map.</summary>
    public IReportMap? Map { get; init; }

    /// <summary>Episodes that the page can play. Default: none.</summary>
    public EpisodePlayer? Player { get; init; }

    /// <summary>What could not be computed, a sentence each. Default: nothing.</summary>
    public IReadOnlyList<string> LeftOut { get; init; } = [];

    /// <summary>What stands below the answer: for what it holds, what it leaves out, and what its abbreviations mean.</summary>
    public IEnumerable<string> RemarksOn(ExperimentFacts facts) =>
        new[] { facts.Setting, Remark, Glossary.Of(Answer) }.Where(remark => remark.Length > 0);

    /// <summary>The same with the table that names the variants.</summary>
    public ReportContent Naming(Legend legend) => this with { Tables = Tables with { Exact = [.. Tables.Exact, .. legend.Tables] } };

    /// <summary>The content of run, and of any table of plain schemes.</summary>
    public static ReportContent OfComparison(MetricTable table, IReadOnlyList<SummaryRow> summary) =>
        new ComparisonReport(new(), null).Of(table, summary);

    public static ReportContent OfStress(IReadOnlyList<SummaryRow> summary, Legend legend)
    {
        var pieces = new Salvage();
        var results = StressResults.From(summary) with { Legend = legend };
        var figures = pieces.Make("the figures", () => StressFigures.From(results), []);
        return new(figures, pieces.Make("the answer in words", () => StressAnswer.Of(results), [])) { LeftOut = pieces.LeftOut };
    }
}

/// <summary>Writes what an experiment leaves, finished or interrupted, in an order that is safe to stop anywhere.</summary>
internal static class Publication
{
    /// <summary>
    /// Writes metrics.csv, summary.csv and verdicts.csv; from these files alone the figures and the report; datapackage.json, timing.json,
    /// and manifest.json last. Whatever fails on the way, the journal holds all results. The same results give the same bytes,
    /// except in timing.json.
    /// </summary>
    /// <param name="contentOf">What the report shows and says; that of compare by default.</param>
    /// <param name="means">Takes the numbers of all runs, which are gone from memory afterwards.</param>
    /// <param name="findReasons">Finds what else belongs to the answer, while files are written; nothing by default.</param>
    /// <exception cref="ResultFolderException">The disk refuses a file; the journal keeps the replications.</exception>
    public static ReportContent Write(
        ResultFolder folder, ExperimentFacts facts, Func<MetricTable, IReadOnlyList<SummaryRow>, ReportContent>? contentOf = null,
        Func<MetricTable, IReadOnlyList<SummaryRow>, IReadOnlyList<string>>? findReasons = null, RunMeans? means = null)
    {
        var plan = folder.Plan;
        var pieces = new Salvage();
        var reasons = Task.Run(() => pieces.Make(
            "why the slowest scheme is slow",
            () => folder.LastRows() is var measured && findReasons is not null ? findReasons(measured, Summary.Of(measured)) : [],
            []));
        var tables = WriteTables(folder, facts, means);
        var table = folder.Read("metrics.csv", MetricCsv.ReadLast);
        var summary = folder.Read("summary.csv", text => SummaryCsv.ReadForReport(text, ReportLimitations.OfCounts));
        contentOf ??= ReportContent.OfComparison;
        var content = pieces.Make("the figures and the answer", () => contentOf(table, summary), new([], []));
        tables.AddRange(content.Tables.Exact.Select(own => own.WriteTo(folder, $"{own.Name}.csv")));
        var drawn = content.Figures
            .Select(figure => (Figure: figure, Table: pieces.Make($"the figure {figure.Id}", () => figure.WriteTo(folder), null)))
            .Where(figure => figure.Table is not null).ToArray();
        tables.AddRange(drawn.Select(figure => figure.Table!));
        folder.Write(DataPackage.FileName, DataPackage.Write(plan.Scenario, tables, summary.Select(row => row.Metric)));
        content = content with
        {
            Answer = [.. content.Answer, .. reasons.GetAwaiter().GetResult()],
            Figures = [.. drawn.Select(figure => figure.Figure)],
        };
        content = content with { LeftOut = [.. content.LeftOut, .. pieces.LeftOut] };
        var page = pieces.Make("drawings and tables in report.html", () => ReportPage.Write(plan, facts, table, summary, content), "");
        if (page.Length == 0)
        {
            content = content with { Figures = [], Map = null, Player = null, LeftOut = [.. content.LeftOut, .. pieces.LeftOut] };
            page = ReportPage.Write(plan, facts, table, [], content);
        }

        folder.Write(ReportPage.FileName, page);
        folder.Finish(facts);
        return content;
    }

    /// <summary>Writes both tables in one pass over the runs, of which those of one point of the study are in memory.</summary>
    private static List<TableDescription> WriteTables(ResultFolder folder, ExperimentFacts facts, RunMeans? means)
    {
        var sweptKeys = folder.Plan.SweptKeys;
        var columns = MetricCsv.Columns(sweptKeys);
        TableDescription? summary = null;
        var metrics = folder.Write("metrics.csv", text =>
        {
            var count = 0;
            var rows = folder.Rows((run, numbers) => means?.Add(run, numbers));
            summary = TableDescription.Write(
                folder, "summary.csv", "mean and interval over the replications", SummaryCsv.Columns(sweptKeys),
                Summary.Of(Csv.Tee(text, columns, rows, written => count = written)),
                ["scheme", .. sweptKeys, "task", "metric", "episode"]);
            return count;
        });
        return
        [
            new(metrics, "one measured number a row", columns, ["run_id", "task", "episode", "metric"]), summary!,
            LedgerCsv.WriteTo(folder, facts.Ledgers),
        ];
    }
}
