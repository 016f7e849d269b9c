using TwoLayerChainSim.Model.Schemes.Chains.Loads;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>The loads of a deployment with the names of its network: two files, and the sentences on them.</summary>
internal sealed class DeploymentLoads(WorldOptions world, NetworkLoads loads)
{
    public const string SiteFile = "site-loads";
    public const string LinkFile = "link-loads";

    /// <summary>The most characters, three lines, in which a short answer lists the members of the shards.</summary>
    private const int MaxMembersLength = 235;

    /// <summary>The same for a single shard, whose members tell the user less.</summary>
    private const int MaxSitesLength = 120;

    private readonly BackboneGraph _graph = WorldLayout.GetBackbone(world);

    public NetworkLoads Loads => loads;

    public IEnumerable<ResultTable> Tables => [BuildSiteTable(), BuildLinkTable()];

    /// <summary>Returns null if there are no loads.</summary>
    public static DeploymentLoads? Create(ResolvedScenario scenario, NetworkLoads? loads) =>
        loads is null ? null : new DeploymentLoads(new RunFactory(scenario, data: null).World, loads);

    /// <summary>Returns true if the user gave a network with its links, and not only places.</summary>
    public static bool HasOwnLinks(WorldOptions world) =>
        world.BackboneFile is not null && world.BackboneGraph is { IsMeshOfSites: false };

    /// <summary>Names a link by its ends, and by its number if parallel links do not share traffic.</summary>
    public static string NameLink(BackboneGraph graph, int index)
    {
        var link = graph.Links[index];
        var hasTwins = graph.RoutedBits == 0 && graph.Edges.AdjacentEdges(link.From)
            .Any(edge => edge.Tag != index && graph.Links[edge.Tag].OtherEnd(link.From) == link.To);
        var (first, second) = graph.Names.GetEnds(link);
        return $"{first}{NodeNames.LinkSeparator}{second}" + (hasTwins ? $" (no. {link.Parallel})" : "");
    }

    /// <summary>Formats a share of time. Fast links are busy for much less than a per cent.</summary>
    public static string FormatShare(double share) =>
        share >= 0.0001 ? $"{EstimateText.Significant(100 * share, digits: 2)} %" : "under 0.01 %";

    /// <summary>Names the busiest link of a user's network; empty for a mesh, or without traffic.</summary>
    public string DescribeBusiestLink() => HasOwnLinks(world) && loads.Links.Count > 0
        ? $"The busiest link, {NameLink(_graph, loads.Links[0].Link)}, is busy "
            + $"{FormatShare(loads.Links[0].BusyShare)} of the time."
        : string.Empty;

    /// <summary>Lists the members of the shards, or says where they are; empty if the sites have no names.</summary>
    public string DescribeShards()
    {
        if (!world.HasNetwork)
        {
            return string.Empty;
        }

        var isUnsharded = loads.Shards.Count == 1;
        var members = string.Join(' ', loads.Shards.Select((sites, shard) =>
            $"{(isUnsharded ? "Sites" : $"Shard {shard}")}: {ListNames(sites)}."));
        return members.Length <= (isUnsharded ? MaxSitesLength : MaxMembersLength)
            ? members
            : $"{SiteFile}.csv lists the sites with their shards.";
    }

    private string ListNames(int[] sites) => string.Join(", ", sites
        .CountBy(site => _graph.Names[loads.Sites[site].Node])
        .Select(place => place.Value == 1 ? place.Key : $"{place.Key} ({place.Value} sites)"));

    private ResultTable BuildSiteTable()
    {
        var shards = ShardMembers.GroupBySite(loads.Shards);
        return ResultTable.Of(
            SiteFile,
            "the shard, traffic and storage of each site",
            [
                new("site", "integer", "number of the site, from 0", site => site.Site),
                new("name", "string", "name of its place in the network", site => _graph.Names[site.Node]),
                new("shard", "string", "number of its shard, from 0; several numbers or none are possible",
                    site => string.Join(' ', shards[site.Site])),
                new("devices", "integer", "devices whose home it is", site => site.Devices),
                new("traffic_bytes", "number", "bytes per episode that it sends to and receives from other sites",
                    site => site.Bytes),
                new("sent_bytes", "number", "the part of that traffic that it sends", site => site.SentBytes),
                new("storage_bytes", "number", "bytes per episode that it keeps for an audit; empty without a ledger",
                    site => site.StorageBytes),
                new("port_busy_share", "number", "share of the time in which its port sends; empty unless shared",
                    site => site.PortBusyShare),
                new("replications", "integer", "number of runs in the means", _ => loads.Runs),
            ],
            loads.Sites);
    }

    private ResultTable BuildLinkTable()
    {
        var used = loads.Links.Select(load => load.Link).ToHashSet();
        var idle = Enumerable.Range(0, loads.OmitsLinks ? 0 : _graph.Links.Length)
            .Where(link => !used.Contains(link))
            .Select(link => new LinkLoad(link, ForwardBytes: 0, BackwardBytes: 0, BusyShare: 0));
        BackboneLink GetLink(LinkLoad load) => _graph.Links[load.Link];
        var table = ResultTable.Of(
            LinkFile,
            loads.OmitsLinks ? "the traffic of the busiest links" : "the traffic of each link, the busiest first",
            [
                new("from", "string", "name of one end", load => _graph.Names[GetLink(load).From]),
                new("to", "string", "name of the other end", load => _graph.Names[GetLink(load).To]),
                new("parallel", "integer", "number among the links with these ends, from 0",
                    load => GetLink(load).Parallel),
                new("rate_bit_per_s", "number", "rate in bit/s from the first end to the second",
                    load => GetLink(load).RateBitsPerSecond),
                new("backward_rate_bit_per_s", "number", "rate in bit/s of the other direction",
                    load => GetLink(load).GetRate(GetLink(load).To)),
                new("traffic_bytes", "number", "bytes per episode in both directions", load => load.Bytes),
                new("forward_bytes", "number", "the part of that traffic that goes from the first end to the second",
                    load => load.ForwardBytes),
                new("busy_share", "number", "share of the time in which the busier direction sends",
                    load => load.BusyShare),
                new("replications", "integer", "number of runs in the means", _ => loads.OmitsLinks ? 1 : loads.Runs),
            ],
            loads.Links.Concat(idle));
        return table with { KeyColumns = 3 };
    }
}
