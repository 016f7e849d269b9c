using System.Xml;

namespace TwoLayerChainSim.Scenarios.Files.Movement;

/// <summary>
/// The reader for floating car data (FCD), the positions over time that the traffic simulator SUMO writes:
/// <c>&lt;timestep time="0"&gt;&lt;vehicle id="a" x="1" y="2"/&gt;...</c>. Each vehicle, person and container becomes
/// a <em>node</em>, a moving object that a simulated device can follow. Everything else is ignored.
/// </summary>
internal static class SumoFcd
{
    private static readonly string[] NodeElements = ["vehicle", "person", "container"];

    /// <exception cref="TraceException">The file is not valid FCD.</exception>
    public static RecordedPaths Read(TextReader text, string fileName)
    {
        var nodes = new OrderedDictionary<(string Kind, string Id), TraceNode>();
        using var xml = XmlReader.Create(text, new() { DtdProcessing = DtdProcessing.Prohibit, XmlResolver = null });
        try
        {
            string? time = null;
            while (xml.Read())
            {
                if (xml.NodeType != XmlNodeType.Element)
                {
                    continue;
                }

                var fileAndLine = FormattableString.Invariant($"{fileName}:{((IXmlLineInfo)xml).LineNumber}");
                if (xml.Depth == 0 && xml.LocalName != "fcd-export")
                {
                    throw new TraceException(
                        $"{fileAndLine}: the document is <{xml.LocalName}>; allowed is <fcd-export> as SUMO writes it");
                }

                time = xml.LocalName == "timestep" ? xml.GetAttribute("time") : time;
                if (NodeElements.Contains(xml.LocalName))
                {
                    Add(nodes, fileAndLine, time, xml);
                }
            }
        }
        catch (XmlException exception)
        {
            // .NET's message ends like "Line 3, position 7.". Cut that off, because the new message begins with the
            // file and the line number.
            throw new TraceException(FormattableString.Invariant(
                $"{fileName}:{Math.Max(1, exception.LineNumber)}: not XML: {exception.Message.Split(" Line ")[0]}"));
        }

        var ids = RecordedPaths.NameNodes([.. nodes.Keys]);
        return new([.. nodes.Values.Select(node => node.GetWaypoints())], new ReadReport(fileName), ids);
    }

    private static void Add(
        OrderedDictionary<(string, string), TraceNode> nodes, string fileAndLine, string? time, XmlReader element)
    {
        var elementId = element.GetAttribute("id")
            ?? throw new TraceException($"{fileAndLine}: <{element.LocalName}> has no id; it needs id, x and y");

        // A vehicle and a person may have the same id, so the key includes the kind.
        var id = (element.LocalName, elementId);
        if (!nodes.TryGetValue(id, out var node))
        {
            node = new TraceNode();
            nodes.Add(id, node);
        }

        node.Add(fileAndLine, time, element.GetAttribute("x"), element.GetAttribute("y"));
    }
}
