using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Page.Ledger;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Ledger;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>The writer of a result folder's tables, figures and report, for finished and interrupted studies.</summary>
/// <remarks>
/// The process may stop at any point without loss, because the journal keeps all runs until the manifest is written,
/// which comes last. Equal results give equal bytes, except in timing.json.
/// </remarks>
internal sealed class Publication
{
    private readonly ResultFolder _folder;
    private readonly ExperimentFacts _facts;
    private readonly List<TableDescription> _tables;

    /// <summary>Writes the tables of the runs.</summary>
    /// <param name="means">Accumulates the means of the runs' measurements for the caller's tables. Optional.</param>
    /// <exception cref="ResultFolderException">A file cannot be written, here or in a later step.</exception>
    public Publication(ResultFolder folder, ExperimentFacts facts, RunMeans? means = null)
    {
        (_folder, _facts) = (folder, facts);
        _tables = WriteRunTables(folder, facts, (run, numbers) => means?.Add(run, numbers));

        // The content is built from the written files, so that it can be recomputed from them.
        Table = folder.Read("metrics.csv", MetricCsv.ReadLast);
        SummaryRows = folder.Read("summary.csv", SummaryCsv.ReadForReport);
    }

    public MetricTable Table { get; }

    public IReadOnlyList<SummaryRow> SummaryRows { get; }

    /// <summary>The words of the figures and the page.</summary>
    public Vocabulary Vocabulary { get; init; } = Vocabulary.Mobile;

    /// <summary>Writes a folder that has the tables of its runs and their ledger, but no answer.</summary>
    public static void WriteDataOnly(ResultFolder folder, ExperimentFacts facts, IEnumerable<ResultTable> details)
    {
        HashSet<Metric> metrics = [];
        var tables = WriteRunTables(
            folder, facts, (_, numbers) => metrics.UnionWith(numbers.Select(number => number.Metric)));
        tables.AddRange(details.Select(table => table.WriteTo(folder, $"{table.Name}.csv")));
        if (FindLedger(folder) is { Episodes: > 0 } ledger)
        {
            tables.AddRange(LedgerFiles.WriteTo(folder, ledger));
        }

        folder.Write(DataPackage.FileName, DataPackage.Write(folder.Plan.Scenario, tables, metrics));
        RuleLogFile.WriteTo(folder);
        folder.Finish(facts);
    }

    /// <summary>Writes tables as CSV files.</summary>
    public void WriteTables(IEnumerable<ResultTable> tables) =>
        _tables.AddRange(tables.Select(table => table.WriteTo(_folder, $"{table.Name}.csv")));

    /// <summary>Writes the ledger if a run recorded one. Returns the content with its section and its note.</summary>
    public ReportContent WriteLedger(ReportContent content)
    {
        if (FindLedger(_folder) is not { } ledger)
        {
            return content;
        }

        var written = ledger.Episodes > 0 ? LedgerFiles.WriteTo(_folder, ledger) : [];
        _tables.AddRange(written);
        var text = LedgerText.DescribeFiles(ledger, written.Length > 0);
        var isWhole = written.Length > 0 && !ledger.IsCut;
        var note = new StudyFinding("blocks", Importance.Setup, text) { Brief = isWhole ? string.Empty : text };
        return content.With([note]) with { Ledger = LedgerSection.Create(ledger) };
    }

    /// <summary>Writes the content's tables and figures. Returns it without the figures that failed.</summary>
    public ReportContent WriteFigures(ReportContent content)
    {
        var optional = new OptionalSections();
        WriteTables(content.Tables.Exact);
        var figures = WriteFigures(content.Figures, optional);
        WriteFigures(content.FilesOnly, optional);
        return content with { Figures = figures, LeftOut = [.. content.LeftOut, .. optional.LeftOut] };
    }

    /// <summary>Writes the answer's table, the data dictionary, report.html and then the manifest.</summary>
    /// <remarks>The page has only text if its drawings or tables fail.</remarks>
    /// <returns>The content that the page shows.</returns>
    public ReportContent Finish(ReportContent content)
    {
        var written = AnswerTableFiles.Write(_folder, content.Answer);
        if (written.Length == 0 && content.Answer.Table is not null)
        {
            content = content.With(Caveat.From(CaveatKind.LeftOut, AnswerTableFiles.KeptNote));
        }

        _tables.AddRange(written);
        var dataPackage = DataPackage.Write(_folder.Plan.Scenario, _tables, SummaryRows.Select(row => row.Metric));
        _folder.Write(DataPackage.FileName, dataPackage);

        var optional = new OptionalSections();
        var page = optional.TryBuild(
            "drawings and tables in report.html",
            () => ReportPage.Write(_folder.Plan, _facts, Table, SummaryRows, content, Vocabulary),
            null);
        if (page is null)
        {
            string[] leftOut = [.. content.LeftOut, .. optional.LeftOut];
            var answer = content.Answer.With(Caveat.From(CaveatKind.LeftOut, optional.LeftOut));
            content = new ReportContent(Figures: [], answer) { Tables = content.Tables, LeftOut = leftOut };
            page = ReportPage.Write(_folder.Plan, _facts, Table, summary: [], content, Vocabulary);
        }

        RuleLogFile.WriteTo(_folder);
        _folder.Write(ReportPage.FileName, page);
        _folder.Finish(_facts);
        return content;
    }

    private static RecordedLedger? FindLedger(ResultFolder folder) =>
        folder.Results().FirstOrDefault(result => result.RecordedLedger is not null)?.RecordedLedger?.Value;

    /// <returns>The figures that could be written.</returns>
    private List<Figure> WriteFigures(IEnumerable<Figure> figures, OptionalSections optional)
    {
        var written = new List<Figure>();
        foreach (var figure in figures.Select(Vocabulary.Reword))
        {
            if (optional.TryBuild($"the figure {figure.Id}", () => figure.WriteTo(_folder), null) is { } table)
            {
                written.Add(figure);
                _tables.Add(table);
            }
        }

        return written;
    }

    /// <summary>Writes metrics.csv, summary.csv, verdicts.csv and any devices.csv.</summary>
    /// <remarks>The first two take one pass over the runs, with only one point of the study in memory.</remarks>
    private static List<TableDescription> WriteRunTables(
        ResultFolder folder, ExperimentFacts facts, Action<ReplicationResult, IEnumerable<Measurement>> seen)
    {
        var sweptKeys = folder.Plan.SweptKeys;
        var columns = MetricCsv.Columns(sweptKeys);
        TableDescription? summary = null;
        var metricsFile = folder.Write("metrics.csv", stream =>
        {
            var rowCount = 0;
            var rows = folder.Rows(seen);

            var writtenRows = Csv.Tee(stream, columns, rows, count => rowCount = count);
            summary = TableDescription.Write(
                folder,
                "summary.csv",
                "mean and interval over the replications",
                SummaryCsv.Columns(sweptKeys),
                Summary.Compute(writtenRows),
                primaryKey: ["scheme", .. sweptKeys, "task", "metric", "episode"]);
            return rowCount;
        });
        var metrics = new TableDescription(
            metricsFile, "one measured number a row", columns, PrimaryKey: ["run_id", "task", "episode", "metric"]);
        List<TableDescription> tables = [metrics, summary!, LedgerVerdictCsv.WriteTo(folder, facts.Ledgers)];
        return DeviceCsv.WriteTo(folder) is { } devices ? [.. tables, devices] : tables;
    }
}
