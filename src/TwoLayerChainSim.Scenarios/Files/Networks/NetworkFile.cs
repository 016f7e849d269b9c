using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.GraphMl;
using TwoLayerChainSim.Scenarios.Files.Positions;

namespace TwoLayerChainSim.Scenarios.Files.Networks;

/// <summary>
/// The content of a file that describes the backbone. It is either a graph with links or a list of sites (positions for
/// MEC nodes) without links. Exactly one of the two properties is set.
/// </summary>
internal sealed record NetworkFile(GraphMlDocument? Graph, SiteList? Sites)
{
    private const string KnownFormats =
        "GraphML, GML, node-link JSON, and a CSV list of sites whose first row names the columns latitude "
            + "and longitude, or of links with the columns from and to";

    private const string SndLibProblem =
        "found a network in a format of SNDlib, which is not read; take its copy in GML or JSON from TopoHub "
            + "(topohub.org), or list its links in a CSV file with the columns from and to";

    /// <summary>The number of characters at the beginning of a file from which its format is recognised.</summary>
    private const int BeginningLength = 1 << 16;

    private static readonly string[] SndLibSigns = ["sndlib.zib.de", "<networkStructure", "?SNDlib"];

    /// <summary>Reads a plain or gzipped file. Its content tells the format, whatever its extension.</summary>
    /// <exception cref="GraphMlException">The file has an unknown format or is invalid.</exception>
    /// <exception cref="FormatException">The file is a list of sites with an invalid row.</exception>
    public static NetworkFile Read(string path, ColumnNames? names = null)
    {
        var beginning = InputFile.ReadBeginning(path, BeginningLength).TrimStart();
        if (beginning.StartsWith('<') && beginning.Contains("graphml", StringComparison.Ordinal))
        {
            return FromGraph(GraphMlReader.ReadFile(path));
        }

        if (SndLibSigns.Any(sign => beginning.Contains(sign, StringComparison.Ordinal)) && beginning[0] is '<' or '?')
        {
            throw new GraphMlErrors(path).ToException(line: 1, $"{SndLibProblem}");
        }

        var isBinary = beginning.Contains('\0', StringComparison.Ordinal);
        var file = isBinary ? null : ReadTextFormat(path, beginning, names);
        return file ?? throw new GraphMlErrors(path).ToException(
            line: 1, $"{DescribeUnknown(beginning, isBinary)}; the known formats are {KnownFormats}");
    }

    /// <summary>Returns all nodes of the file with their ids and labels, without links.</summary>
    public BackboneGraph ListNodes()
    {
        if (Graph is null)
        {
            return Sites!.Unlinked;
        }

        var attributes = new GraphMlAttributes(Graph, new GraphMlErrors(Graph.FileName));
        var nodes = Graph.Nodes.Select(node => new BackboneNode(node.Id) { Label = attributes.ReadLabel(node) });
        return new BackboneGraph([.. nodes], links: []);
    }

    /// <summary>Reads JSON, GML or CSV; returns null if the file is none of them.</summary>
    private static NetworkFile? ReadTextFormat(string path, string beginning, ColumnNames? names)
    {
        if (beginning.StartsWith('{'))
        {
            return NodeLinkReader.Read(ReadGraphText(), path) is { } graph ? FromGraph(graph) : null;
        }

        if (GmlReader.IsGml(beginning))
        {
            return FromGraph(GmlReader.Read(ReadGraphText(), path));
        }

        return TableSource.Read(path, names, ReadTable);

        string ReadGraphText() => InputFile.ReadText(path, maximumBytes: GraphMlXml.MaximumCharacters);
    }

    private static NetworkFile? ReadTable(TableSource source)
    {
        if ((RoundTripSquare.Read(source) ?? LinkTable.Read(source)) is { } links)
        {
            return new NetworkFile(links, Sites: null);
        }

        if (PositionTable.Read(source) is { } list)
        {
            return new NetworkFile(Graph: null, SiteList.FromTable(list));
        }

        if (UserTable.FindUnheaded(source, width: 2) is not { } table)
        {
            return null;
        }

        var guess = new RateGuess(table.Sample.Select(row => row[2]));
        string[] usual = table.Headings.Length == 2 && table.FirstRow[0].Contains('.')
            ? ["latitude", "longitude"]
            : ["from", "to", "rate (Mbit/s)", "delay (ms)"];
        throw table.CreateError(
            table.FirstRow.Line,
            $"found '{source.FirstLine}', but no headings; add a first row that names the columns and their units, or "
            + $"an option such as {ColumnNames.Format(table.Headings.Zip(usual))}{guess.Describe()}");
    }

    /// <summary>Wraps a graph. Several nodes with positions and without any link count as a list of sites.</summary>
    private static NetworkFile FromGraph(GraphMlDocument graph)
    {
        var sites = graph is { Edges.IsEmpty: true, Nodes.Length: > 1 } ? SiteList.FromNodes(graph) : null;
        return sites is null ? new NetworkFile(graph, Sites: null) : new NetworkFile(Graph: null, sites);
    }

    private static string DescribeUnknown(string beginning, bool isBinary)
    {
        if (isBinary)
        {
            return "the file is not text (save a workbook as CSV, and unpack an archive)";
        }

        if (beginning.StartsWith('{'))
        {
            return "the JSON object lacks the list \"nodes\" or the list \"links\"";
        }

        var firstLine = beginning.Split('\r', '\n')[0];
        return firstLine.Length == 0 ? "the file is empty" : $"the file begins with '{UserText.Quote(firstLine)}'";
    }
}
