using System.Text.Json.Nodes;

namespace TwoLayerChainSim.Answers.Page.Ledger;

/// <summary>A cell of a <see cref="LedgerView"/>.</summary>
/// <param name="Target">The id of the view that a click opens; null for plain text.</param>
internal sealed record ViewCell(string Text, string? Target = null);

/// <summary>What the page shows for a selected block or device. The script ledger.js displays it.</summary>
/// <param name="Title">The heading, which is not reworded because it can have a user's name.</param>
internal sealed record LedgerView(string Id, string Title, string Text)
{
    public string[] Columns { get; init; } = [];

    public ViewCell[][] Rows { get; init; } = [];

    /// <summary>Encodes the view without its empty columns.</summary>
    public JsonObject ToJson(Func<string, string> reword)
    {
        int[] used = [.. Enumerable.Range(0, Columns.Length).Where(i => Rows.Any(row => row[i].Text.Length > 0))];
        JsonNode Encode(ViewCell cell) =>
            cell.Target is null ? (JsonNode)reword(cell.Text) : new JsonArray(reword(cell.Text), cell.Target);
        return new JsonObject
        {
            ["title"] = Title,
            ["text"] = reword(Text),
            ["columns"] = new JsonArray([.. used.Select(i => reword(Columns[i]))]),
            ["rows"] = new JsonArray([.. Rows.Select(row => new JsonArray([.. used.Select(i => Encode(row[i]))]))]),
        };
    }
}
