using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Model.Schemes.World;

/// <summary>Finds the sites and links that faults name. Their numbers depend on the layout of a replication.</summary>
internal static class FaultTargets
{
    /// <summary>Creates the schedule of the listed faults, and of those with which malicious voters collude.</summary>
    public static FaultSchedule CreateSchedule(
        WorldOptions options, Topology topology, MaliciousMecNodes maliciousSites, RandomStreams streams)
    {
        var listed = options.Faults.Faults.Select(fault => Resolve(fault, topology));
        var plan = new FaultPlan([.. listed, .. options.Attacks.Votes(), .. maliciousSites.CreateVotingFaults()]);
        var schedule = new FaultSchedule(
            plan, options.MecNodes, [.. topology.Devices.Select(device => device.StableId)], streams);
        var cuts = plan.Faults.Where(fault => fault.Kind == LinkOutage.Entry && !fault.IsNothing)
            .Select(fault => (fault, FindLinks(fault, topology))).ToImmutableArray();
        var partitions = FindPartitions(options, plan, schedule);
        schedule.Cuts = cuts.IsEmpty && partitions.Faults.IsEmpty ? null : new LinkCuts(topology, cuts, partitions);
        return schedule;
    }

    /// <summary>Returns the fault with the numbers of the MEC nodes in place of their names.</summary>
    public static FaultSpec Resolve(FaultSpec fault, Topology topology) =>
        Resolve(fault, topology.Backbone, GetHosts(topology));

    /// <inheritdoc cref="Resolve(FaultSpec, Topology)"/>
    public static FaultSpec Resolve(FaultSpec fault, BackboneGraph graph, ImmutableArray<int> hosts)
    {
        if (fault.Select.Names.IsEmpty)
        {
            return fault;
        }

        var sites = fault.Select.Nodes.ToList();
        foreach (var name in fault.Select.Names)
        {
            var named = FindSites(name, graph, hosts);
            Require.That(!named.IsEmpty, $"there is no MEC node at {name}");
            sites.AddRange(named);
        }

        return fault with { Select = fault.Select with { Nodes = [.. sites.Distinct().Order()], Names = [] } };
    }

    /// <summary>Returns the numbers of all MEC nodes at the place with a name.</summary>
    /// <param name="hosts">The backbone node of each MEC node.</param>
    public static ImmutableArray<int> FindSites(string name, BackboneGraph graph, ImmutableArray<int> hosts)
    {
        var nodes = FindNodes(name, graph, hosts);
        return [.. Enumerable.Range(0, hosts.Length).Where(site => nodes.Contains(hosts[site]))];
    }

    /// <summary>Returns the number of the site that <c>backbone.server-site</c> names, or else 0.</summary>
    public static int FindServer(MecSites sites, Topology topology) =>
        FindServer(sites, topology.Backbone, GetHosts(topology));

    /// <inheritdoc cref="FindServer(MecSites, Topology)"/>
    public static int FindServer(MecSites sites, BackboneGraph graph, ImmutableArray<int> hosts) =>
        sites.ServerSite switch
        {
            "" => 0,

            // An upgrade of links must not owe its effect to a server that has moved.
            MecSites.BestConnected => SiteConnectivity.FindBest(graph.Original, hosts),
            var name => FindSites(name, graph, hosts).FirstOrDefault(),
        };

    /// <summary>Returns the indices of the links that a fault <c>link-down</c> cuts.</summary>
    public static ImmutableArray<int> FindLinks(FaultSpec fault, Topology topology) =>
        FindLinks(fault, topology.Backbone, GetHosts(topology));

    /// <inheritdoc cref="FindLinks(FaultSpec, Topology)"/>
    public static ImmutableArray<int> FindLinks(FaultSpec fault, BackboneGraph graph, ImmutableArray<int> hosts) =>
        fault.Between is [var one, var other]
            ? graph.FindLinks(FindNodes(one, graph, hosts), FindNodes(other, graph, hosts))
                .RemoveAll(link => fault.Parallel is { } only && graph.Links[link].Parallel != only)
            : [];

    /// <summary>Returns the backbone node of the MEC node with a number, or the nodes at a named place.</summary>
    public static ImmutableArray<int> FindNodes(string text, BackboneGraph graph, ImmutableArray<int> hosts)
    {
        if (NodeNames.IsNumber(text))
        {
            var isSite = int.TryParse(text, CultureInfo.InvariantCulture, out var site)
                && site >= 0 && site < hosts.Length;
            return isSite ? [hosts[site]] : [];
        }

        if (graph.Names.Find(text) is not { } named)
        {
            return [];
        }

        var id = graph.Nodes[named].Name;
        return [named, .. graph.Places.Where(node => graph.Nodes[node].FirstAtPlace == id)];
    }

    /// <summary>Returns what each fault of a run has hit, with the names of its sites or of its link's ends.</summary>
    /// <param name="plan">The faults of the scenario, which come first in the schedule.</param>
    public static IEnumerable<FaultHits> ListHits(FaultPlan plan, FaultSchedule schedule, Topology topology) =>
        schedule.Hits.Select((hits, index) => index < plan.Faults.Length
            ? hits with { Places = NamePlaces(plan.Faults[index], topology, schedule, index) }
            : hits);

    private static SitePartitions FindPartitions(WorldOptions options, FaultPlan plan, FaultSchedule schedule)
    {
        ImmutableArray<SitePartition> partitions =
        [
            .. from entry in plan.Faults.Index()
               where entry.Item is { PartitionsSites: true, IsNothing: false }
               select new SitePartition(entry.Item, schedule.ListVictims(entry.Index).ToHashSet()),
        ];
        if (partitions.IsEmpty)
        {
            return SitePartitions.None;
        }

        // Isolated shards with a task each send each other nothing, so each has its own main side.
        var areIsolated = options is { Load.Tasks: 0, Gmuc.Strategy: ShardStrategy.Isolation };
        var groups = areIsolated ? ShardLayout.ListSites(options) : [[.. Enumerable.Range(0, options.MecNodes)]];
        var validators = ShardLayout.ListFewValidators(options).SelectMany(sites => sites);
        return new SitePartitions(partitions, [.. groups], validators.ToHashSet());
    }

    private static string[]? NamePlaces(FaultSpec fault, Topology topology, FaultSchedule schedule, int index)
    {
        var graph = topology.Backbone;
        var hosts = GetHosts(topology);
        if (!fault.Between.IsEmpty)
        {
            var ends = fault.Between.SelectMany(end => FindNodes(end, graph, hosts).Take(1));
            return [.. ends.Select(node => graph.IsFullMesh ? topology.NameSite(node) : graph.Names[node])];
        }

        if (fault.On != FaultTarget.MecNodes || graph.IsFullMesh)
        {
            return null;
        }

        // The name of a place stands for all of its MEC nodes, so a part of them keeps the numbers.
        var victims = schedule.ListVictims(index).ToHashSet();
        var sitesByPlace = Enumerable.Range(0, hosts.Length).ToLookup(site => GetPlace(graph, hosts[site]));
        return
        [
            .. sitesByPlace.SelectMany(place => victims.IsSupersetOf(place)
                ? [place.Key]
                : place.Where(victims.Contains).Select(topology.NameSite)),
        ];
    }

    private static string GetPlace(BackboneGraph graph, int node) =>
        graph.Nodes[node].FirstAtPlace ?? graph.Names[node];

    private static ImmutableArray<int> GetHosts(Topology topology) =>
        [.. topology.Cells.Select(cell => cell.BackboneNode)];
}
