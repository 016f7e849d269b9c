using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>The whole table of an answer as table.csv, table.md and table.tex.</summary>
internal static class AnswerTableFiles
{
    public const string Name = "table";

    public const string KeptNote =
        $"Your own {CsvName} in the result folder was kept. The report has the answer's table as CSV.";

    private const string CsvName = $"{Name}.csv";

    public static Download[] ListFormats(ResultTable table) =>
        [new("csv", "text/csv", table.ToCsv()), .. ListDocuments(table)];

    /// <summary>Writes the files, if the answer has a table. A user's own table.csv is kept.</summary>
    /// <returns>The entry of table.csv for the data dictionary; none if that file was not written.</returns>
    public static TableDescription[] Write(ResultFolder folder, StudyAnswer answer)
    {
        if (answer.Table is not { } table)
        {
            return [];
        }

        foreach (var document in ListDocuments(table))
        {
            folder.Write($"{Name}.{document.Extension}", document.Content);
        }

        if (!folder.MayWrite(CsvName))
        {
            return [];
        }

        // A table for people may repeat or omit the labels of its rows, so it has no primary key.
        Column[] columns = [.. table.Columns.Select((_, index) => DescribeColumn(table, index))];
        return [new TableDescription(folder.Write(CsvName, table.WriteCsv), table.Title, columns, PrimaryKey: null)];
    }

    private static Download[] ListDocuments(ResultTable table) =>
    [
        new("md", "text/markdown", MarkdownTable.Write(new PrintedTable(table))),
        new("tex", "text/plain", LatexTable.Write(new PrintedTable(ValueTable.ShowIntervals(table)))),
    ];

    private static Column DescribeColumn(ResultTable table, int index) => new(
        table.Columns[index].Name,
        table.Rows.All(row => row[index].Text is null) ? "number" : "string",
        "A column of the answer's table.");
}
