using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.GraphMl;

namespace TwoLayerChainSim.Scenarios.Files.Positions;

/// <summary>
/// A list of sites, the places of base stations, without links between them. The sites that host MEC nodes are linked
/// as a full mesh.
/// </summary>
/// <param name="Unlinked">A graph with a node for each site, in the order of the file, and with no links.</param>
internal sealed record SiteList(BackboneGraph Unlinked, ReadReport Report)
{
    /// <summary>The maximum number of sites in a full mesh, because the number of links grows quadratically.</summary>
    public const int MaximumLinkedSites = 1000;

    /// <summary>Creates the list from a table. Rows with the same position are one site.</summary>
    /// <remarks>
    /// Public data sets repeat positions. OpenCelliD, an open database of mobile masts, has a row for each antenna.
    /// The Shanghai Telecom data set has a row for each connection.
    /// </remarks>
    public static SiteList FromTable(PositionTable list)
    {
        var table = list.Table;
        var idColumn = table.FindColumn("siteid", "stationid", "basestationid", "bsid", "id", "cellid", "cell");
        var labelColumn = table.FindColumn("name", "sitename", "label", "site");
        PositionRow[] rows = [.. list.Rows.DistinctBy(row => row.Location)];

        // The ids name the sites only if each site has its own. Otherwise the sites are numbered from 1.
        var hasUniqueIds = rows.Select(row => row.GetCell(idColumn)).OfType<string>().Distinct().Count() == rows.Length;
        var nodes = rows.Select((row, index) =>
        {
            var name = hasUniqueIds ? row.GetCell(idColumn)! : (index + 1).ToString(CultureInfo.InvariantCulture);
            return new BackboneNode(name, row.Location) { Label = row.GetCell(labelColumn) };
        });
        var report = list.CreateReport((hasUniqueIds ? idColumn : null, "id"), (labelColumn, "label"))
            .AddWarning(WarnOfLog(list, hasUniqueIds));
        return new SiteList(new BackboneGraph([.. nodes], links: []), report);
    }

    /// <summary>Creates the list from the nodes of a graph file; returns null if a node has no position.</summary>
    /// <exception cref="GraphMlException">A position is invalid.</exception>
    public static SiteList? FromNodes(GraphMlDocument document)
    {
        var errors = new GraphMlErrors(document.FileName);
        var attributes = new GraphMlAttributes(document, errors);
        ImmutableArray<BackboneNode> nodes =
        [
            .. document.Nodes.Select(
                node =>
                    new BackboneNode(node.Id, attributes.ReadLocation(node)) { Label = attributes.ReadLabel(node) }),
        ];
        errors.ThrowIfAny();
        return nodes.All(node => node.Location is not null)
            ? new SiteList(new BackboneGraph(nodes, links: []), attributes.CreateReport())
            : null;
    }

    /// <summary>Returns the backbone: a full mesh between the sites that may host one of the MEC nodes.</summary>
    /// <param name="selection">The rule that selects the sites of the MEC nodes.</param>
    /// <param name="links">The rate and delay of each link.</param>
    public BackboneGraph Link(MecSites selection, int mecNodes, BackboneOptions links)
    {
        // A random selection differs in each replication, but all replications share this graph. The graph then needs
        // all sites. The other rules draw no random numbers, so the seed of these streams has no effect.
        var unusedStreams = new RandomStreams(seed: 0, replication: 0);
        var sites = selection.Rule == SiteRule.Random
            ? Unlinked.Places
            : selection.In(Unlinked, mecNodes, unusedStreams).Distinct().Order();
        return BackboneGraph.LinkSites([.. sites.Select(site => Unlinked.Nodes[site])], links);
    }

    /// <summary>Returns a warning if the rows seem to be the positions of moving objects; else null.</summary>
    private static string? WarnOfLog(PositionTable list, bool hasUniqueIds)
    {
        var table = list.Table;
        const string Advice = $"each position becomes a site; {PositionLog.Advice}";

        // In a log of connections, a user appears at several base stations.
        if (PositionLog.FindSecondPosition(list, except: "user") is var (line, problem))
        {
            return $"{table.Locate(line)}: {problem}, but {Advice}";
        }

        return !hasUniqueIds && PositionLog.FindTimeHeading(table) is { } time
            ? $"{table.Path}: the column '{UserText.Quote(time)}' suggests a log, but {Advice}"
            : null;
    }
}
