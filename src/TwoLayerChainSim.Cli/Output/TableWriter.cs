using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>
/// The writer of tables to standard output: as text with rounded numbers, or as JSON or CSV with exact numbers.
/// </summary>
internal static class TableWriter
{
    /// <summary>The width for redirected output, large enough that no line wraps.</summary>
    private const int UnlimitedWidth = 10_000;

    private const int MinimumWidth = 80;

    private static readonly JsonSerializerOptions JsonOptions = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Writes tables as text without escape codes. Redirected output is not wrapped.</summary>
    public static void WriteAsText(this Terminal terminal, IEnumerable<ResultTable> tables)
    {
        var texts = tables.Select(table => string.Join('\n', TextTable.ToLines(table, GetLineWidth(terminal))))
            .Where(text => text.Length > 0);
        terminal.Out.WriteLine(string.Join("\n\n", texts));
    }

    /// <summary>Writes a sentence, word-wrapped on a terminal.</summary>
    public static void WriteSentence(this Terminal terminal, string sentence)
    {
        foreach (var line in TextTable.ToLines(sentence, GetLineWidth(terminal)))
        {
            terminal.Out.WriteLine(line);
        }
    }

    /// <summary>Writes a table in the given format: <c>json</c>, <c>csv</c>, or otherwise text.</summary>
    /// <param name="textTables">
    /// Other tables to print instead of <paramref name="table"/> if the format is text; null to print the table itself.
    /// </param>
    public static void Write(
        this Terminal terminal, ResultTable table, string format, IEnumerable<ResultTable>? textTables = null) =>
        terminal.Write(format, ToJson(table), table, () => terminal.WriteAsText(textTables ?? [table]));

    /// <summary>Writes the JSON document, the CSV table or the text, depending on the format.</summary>
    /// <param name="csvTable">The table for the CSV format, or null to write nothing in that format.</param>
    /// <param name="writeText">The action that writes the text format.</param>
    public static void Write(
        this Terminal terminal, string format, JsonNode document, ResultTable? csvTable, Action writeText)
    {
        switch (format)
        {
            case "json":
                terminal.Out.Write(document.ToJsonString(JsonOptions) + "\n");
                break;
            case "csv":
                terminal.Out.Write(csvTable?.ToCsv());
                break;
            default:
                writeText();
                break;
        }
    }

    /// <summary>Converts a table to an array with one JSON object per row, keyed by column name.</summary>
    public static JsonArray ToJson(ResultTable table)
    {
        JsonObject ToJsonRow(ImmutableArray<ResultCell> row) =>
            new(row.Select((cell, i) => KeyValuePair.Create(table.Columns[i].Name, (JsonNode?)ToJsonValue(cell))));

        return new JsonArray([.. table.Rows.Select(ToJsonRow)]);
    }

    /// <summary>Converts tables to one JSON object, keyed by table name.</summary>
    public static JsonObject ToJson(IEnumerable<ResultTable> tables) =>
        new(tables.Select(table => KeyValuePair.Create(table.Name, (JsonNode?)ToJson(table))));

    private static JsonValue? ToJsonValue(ResultCell cell) => cell switch
    {
        { Text: { } text } => JsonValue.Create(text),
        { Number: { } number } => JsonValue.Create(number),
        _ => null,
    };

    private static int GetLineWidth(Terminal terminal) =>
        terminal.IsOutOnScreen ? Math.Max(MinimumWidth, terminal.GetWidth()) : UnlimitedWidth;
}
