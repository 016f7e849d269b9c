using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Files.GraphMl;

namespace TwoLayerChainSim.Scenarios.Files.Networks;

/// <summary>
/// The reader for networks in node-link JSON, as the graph libraries networkx and D3.js and the network collection
/// TopoHub write it:
/// <c>{"nodes": [{"id": 0}, {"id": 1}], "links": [{"source": 0, "target": 1}]}</c>.
/// </summary>
internal static partial class NodeLinkReader
{
    /// <summary>Reads a JSON text into the structure that the GraphML reader also produces.</summary>
    /// <returns>Null if the text is JSON of another kind, without the lists of nodes and links.</returns>
    /// <exception cref="GraphMlException">The text is invalid.</exception>
    public static GraphMlDocument? Read(string text, string fileName)
    {
        var errors = new GraphMlErrors(fileName);
        GraphEntry graph;
        try
        {
            graph = Parse(Encoding.UTF8.GetBytes(ReplaceNonFiniteNumbers(text)), errors);
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            // .NET counts lines from 0, and repeats the line at the end of its message.
            var line = (int)((exception as JsonException)?.LineNumber ?? 0) + 1;
            var problem = exception.Message.Split(" LineNumber:")[0];
            throw errors.ToException(line, $"invalid JSON: {problem}");
        }

        // Newer versions of networkx call the links "edges".
        return graph.Find("nodes") is { } nodes && (graph.Find("links") ?? graph.Find("edges")) is { } edges
            ? GraphEntryConverter.ToDocument(graph, nodes.Children, edges.Children, fileName)
            : null;
    }

    /// <summary>Returns the top-level value. Unlike a <see cref="JsonDocument"/>, it keeps line numbers.</summary>
    private static GraphEntry Parse(byte[] json, GraphMlErrors errors)
    {
        var reader = new Utf8JsonReader(json, new JsonReaderOptions
        {
            AllowTrailingCommas = true,
            CommentHandling = JsonCommentHandling.Skip,
            MaxDepth = GraphEntry.MaximumDepth,
        });

        // This entry is only a container. Its single child will be the top-level JSON value.
        var file = new GraphEntry(Key: "", Line: 1);
        var openEntries = new Stack<GraphEntry>([file]);
        var key = "";
        var line = 1;
        var countedUpTo = 0;
        var count = 0;
        while (reader.Read())
        {
            var tokenStart = (int)reader.TokenStartIndex;
            line += json.AsSpan(countedUpTo..tokenStart).Count((byte)'\n');
            countedUpTo = tokenStart;
            switch (reader.TokenType)
            {
                case JsonTokenType.PropertyName:
                    key = reader.GetString()!;
                    break;
                case JsonTokenType.EndObject or JsonTokenType.EndArray:
                    openEntries.Pop();
                    break;
                default:
                    GraphEntry.CheckCount(++count, line, errors);
                    var entry = new GraphEntry(key, line) { Value = ReadValue(ref reader) };
                    key = ""; // The key is used up. Items of an array have none.
                    openEntries.Peek().Children.Add(entry);
                    if (reader.TokenType is JsonTokenType.StartObject or JsonTokenType.StartArray)
                    {
                        openEntries.Push(entry);
                    }

                    break;
            }
        }

        return file.Children[0];
    }

    private static string? ReadValue(ref Utf8JsonReader reader) => reader.TokenType switch
    {
        JsonTokenType.String => reader.GetString(),
        JsonTokenType.Number or JsonTokenType.True or JsonTokenType.False => Encoding.UTF8.GetString(reader.ValueSpan),
        _ => null,
    };

    /// <summary>Replaces NaN and Infinity by null. Python writes them, although JSON does not allow them.</summary>
    private static string ReplaceNonFiniteNumbers(string text) =>
        StringOrNonFiniteNumber().Replace(text, match => match.ValueSpan[0] == '"' ? match.Value : "null");

    /// <summary>
    /// Matches NaN and Infinity. It also matches whole strings, so that words in them are passed over. An
    /// unclosed string matches too, because searching again from each quotation mark in it would take quadratic time.
    /// </summary>
    [GeneratedRegex("""
        "(?>[^"\\]+|\\.)*"?|NaN|-?Infinity
        """)]
    private static partial Regex StringOrNonFiniteNumber();
}
