using System.Net;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Files.GraphMl;

namespace TwoLayerChainSim.Scenarios.Files.Networks;

/// <summary>
/// The reader for networks in the Graph Modelling Language (GML), as the Internet Topology Zoo, TopoHub, networkx and
/// igraph write it: <c>graph [ node [ id 0 label "Oslo" ] edge [ source 0 target 1 ] ]</c>.
/// </summary>
/// <remarks>Each key is followed by a number, a quoted text, or further keys in square brackets.</remarks>
internal static partial class GmlReader
{
    /// <summary>Returns true if the beginning of a file opens a GML graph.</summary>
    public static bool IsGml(string beginning) => GraphStart().IsMatch(beginning);

    /// <summary>Reads the one graph of a GML text into the structure that the GraphML reader also produces.</summary>
    /// <exception cref="GraphMlException">The text is invalid.</exception>
    public static GraphMlDocument Read(string text, string fileName)
    {
        var errors = new GraphMlErrors(fileName);
        GraphEntry[] graphs = [.. Parse(text, errors).FindAll("graph")];
        if (graphs is not [var graph])
        {
            throw errors.ToException(graphs.LastOrDefault()?.Line ?? 1, $"found {graphs.Length} graphs, expected one");
        }

        return GraphEntryConverter.ToDocument(
            graph, nodes: [.. graph.FindAll("node")], edges: [.. graph.FindAll("edge")], fileName);
    }

    /// <summary>Returns an entry whose children are the top-level entries of the text.</summary>
    private static GraphEntry Parse(string text, GraphMlErrors errors)
    {
        var root = new GraphEntry(Key: "", Line: 1);
        var openEntries = new Stack<GraphEntry>([root]);

        // The key that has been read and still needs its value.
        GraphEntry? pending = null;
        var count = 0;
        foreach (var (token, line) in ReadTokens(text))
        {
            if (pending is not null && token == "[")
            {
                openEntries.Peek().Children.Add(pending);
                openEntries.Push(pending);
                pending = null;
            }
            else if (pending is not null && IsValue(token))
            {
                openEntries.Peek().Children.Add(pending with { Value = DecodeValue(token) });
                pending = null;
            }
            else if (pending is null && token == "]" && openEntries.Count > 1)
            {
                openEntries.Pop();
            }
            else if (pending is null && (char.IsLetter(token[0]) || token[0] == '_'))
            {
                GraphEntry.CheckCount(++count, line, errors);
                pending = new GraphEntry(token, line);
            }
            else
            {
                var shortenedToken = UserText.Quote(token);
                var expected = pending is null ? "a key" : $"the value of {UserText.Quote(pending.Key)}";
                throw errors.ToException(line, $"invalid GML: found '{shortenedToken}', expected {expected}");
            }

            if (openEntries.Count > GraphEntry.MaximumDepth)
            {
                throw errors.ToException(line, $"invalid GML: more than {GraphEntry.MaximumDepth} levels of brackets");
            }
        }

        if (pending is not null || openEntries.Count > 1)
        {
            var unfinished = pending ?? openEntries.Peek();
            throw errors.ToException(
                unfinished.Line,
                $"the file ends before this {UserText.Quote(unfinished.Key)} does; copy the whole file again");
        }

        return root;
    }

    /// <summary>Returns the tokens of a text, without comments, each with the line on which it begins.</summary>
    private static IEnumerable<(string Token, int Line)> ReadTokens(string text)
    {
        var line = 1;
        var countedUpTo = 0;
        for (var match = Token().Match(text); match.Success; match = match.NextMatch())
        {
            line += text.AsSpan(countedUpTo..match.Index).Count('\n');
            countedUpTo = match.Index;
            if (text[match.Index] != '#')
            {
                yield return (match.Value, line);
            }
        }
    }

    /// <summary>Returns false for a closing bracket and for a quotation mark that is never closed.</summary>
    private static bool IsValue(string token) => token is not ("]" or "\"");

    /// <summary>Removes the quotation marks of a text and decodes its HTML entities. NaN becomes null.</summary>
    private static string? DecodeValue(string token)
    {
        if (token[0] == '"')
        {
            return WebUtility.HtmlDecode(token[1..^1]);
        }

        return token.Equals("NaN", StringComparison.OrdinalIgnoreCase) ? null : token;
    }

    /// <summary>Matches a comment, a quoted text, a bracket or lone quotation mark, or a word or number.</summary>
    [GeneratedRegex("""#[^\r\n]*|"[^"]*"|[\[\]"]|[^\s\[\]"]+""")]
    private static partial Regex Token();

    [GeneratedRegex(@"(\A|\s)graph\s*\[", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex GraphStart();
}
