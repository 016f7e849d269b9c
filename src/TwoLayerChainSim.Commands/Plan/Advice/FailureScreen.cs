using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;
using TwoLayerChainSim.Model.Schemes.Chains.Loads;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>The loss of all links between two nodes, or of one node with all its links.</summary>
/// <param name="Ends">The name of the node, or the names of the link's two ends.</param>
/// <param name="Links">The indices of the links that are lost.</param>
internal sealed record NetworkFailure(ImmutableArray<string> Ends, ImmutableArray<int> Links)
{
    public string Name => string.Join(NodeNames.LinkSeparator, Ends);
}

/// <summary>The choice of the few failures that are worth a simulation, from the routes that they leave.</summary>
/// <remarks>
/// A failure hurts if it cuts sites off, as the loss of a bridge or a cut vertex does. It also hurts if it moves
/// traffic to slow links or long routes, or devices to distant sites. The screen takes the worst by each measure.
/// </remarks>
internal sealed class FailureScreen
{
    /// <summary>The most shortest-route trees that the screen of links, or that of nodes, computes.</summary>
    private const int MaxRouteTrees = 4000;

    private const int MinScreened = 4;

    private readonly SimulatedWorld _world;
    private readonly Topology _topology;
    private readonly int? _server;
    private readonly Dictionary<int, LinkLoad> _loads;

    /// <summary>The pairs of sites that exchange updates.</summary>
    private readonly (int From, int To)[] _pairs;

    private readonly Estimate _intact;

    /// <param name="hasServer">True if one site collects the updates of all others.</param>
    /// <param name="loads">The loads without any failure.</param>
    public FailureScreen(SimulatedWorld world, bool hasServer, NetworkLoads loads)
    {
        _loads = loads.Links.ToDictionary(load => load.Link);
        _world = world;
        _topology = world.Topology;
        _server = hasServer ? world.ServerSite : null;
        var pairs =
            from members in loads.Shards
            from sender in members
            from receiver in members
            where sender != receiver && (!hasServer || receiver == _server)
            select (sender, receiver);
        _pairs = [.. pairs.Distinct()];
        _intact = EstimateHarm(new NetworkFailure([], []));
    }

    /// <summary>The loss of each link. Parallel links count as one, because a fault cuts them together.</summary>
    public IEnumerable<NetworkFailure> AllLinks =>
        from entry in Graph.Links.Index()
        group entry.Index by Graph.Names.GetEnds(entry.Item) into links
        select new NetworkFailure([links.Key.First, links.Key.Second], [.. links]);

    /// <summary>The loss of each place, whether it has a MEC node or only a router.</summary>
    public IEnumerable<NetworkFailure> AllSites => Graph.Places.Select(
        node => new NetworkFailure([Graph.Names[node]], [.. Graph.Edges.AdjacentEdges(node).Select(edge => edge.Tag)]));

    private BackboneGraph Graph => _topology.Backbone;

    /// <summary>Returns the failures that may be the worst. Names break ties, not the order in a file.</summary>
    public NetworkFailure[] Choose(IEnumerable<NetworkFailure> failures)
    {
        Estimate[] estimates =
        [
            .. failures.OrderByDescending(failure => ListLoads(failure).Sum(load => load.Bytes))
                .ThenBy(failure => failure.Name, StringComparer.Ordinal)
                .Take(Math.Max(MinScreened, MaxRouteTrees / _topology.Cells.Length))
                .Select(EstimateHarm),
        ];
        IEnumerable<Estimate> TakeWorst(int count, Func<Estimate, double> measure) =>
            estimates.Where(one => measure(one) > measure(_intact)).OrderByDescending(measure).Take(count);

        Estimate[] chosen =
        [
            .. TakeWorst(2, one => one.DevicesCutOff), .. TakeWorst(3, one => one.LongestQueue),
            .. TakeWorst(1, one => one.LongestRoute), .. TakeWorst(2, one => one.LongestMove),
            .. TakeWorst(1, one => one.SitesCutOff),
        ];
        return [.. chosen.Select(one => one.Failure).Append(FindBusiest(failures)).DistinctBy(one => one.Name)];
    }

    /// <summary>Returns the failure whose links are busy for the largest share of the time.</summary>
    public NetworkFailure FindBusiest(IEnumerable<NetworkFailure> failures) => failures
        .OrderByDescending(SumBusyShares)
        .ThenBy(failure => failure.Name, StringComparer.Ordinal)
        .First();

    public int CountSitesCutOff(NetworkFailure failure) => EstimateHarm(failure).SitesCutOff;

    private IEnumerable<LinkLoad> ListLoads(NetworkFailure failure) =>
        failure.Links.Where(_loads.ContainsKey).Select(link => _loads[link]);

    /// <remarks>Parallel links are busy at the same time, so they count once.</remarks>
    private double SumBusyShares(NetworkFailure failure) => ListLoads(failure)
        .GroupBy(load => Graph.Names.GetEnds(Graph.Links[load.Link]))
        .Sum(parallel => parallel.Max(load => load.BusyShare));

    private Estimate EstimateHarm(NetworkFailure failure)
    {
        var fault = new FaultSpec { Kind = LinkOutage.Entry };
        var cuts = new LinkCuts(_topology, [(fault, failure.Links)], SitePartitions.None);
        var sites = _topology.Cells.Select(cell => cell.Id).ToArray();
        if (_server is { } server)
        {
            cuts.AddServer(server, sites);
        }

        cuts.SetEpisodes([1]);
        var routes = cuts.FindRoutes(SimTime.Zero).Routes;
        var cutOff = sites.Where(site => cuts.IsCutOff(site, episode: 1, SimTime.Zero)).ToHashSet();
        var updates = new Dictionary<Hop, int>();
        var longestRoute = 0.0;
        foreach (var (from, to) in _pairs.Where(pair => !cutOff.Contains(pair.From) && !cutOff.Contains(pair.To)))
        {
            var seconds = 0.0;
            foreach (var hop in routes.Walk(_topology.Cells[from].BackboneNode, _topology.Cells[to].BackboneNode))
            {
                updates[hop] = updates.GetValueOrDefault(hop) + _topology.DevicesOf(from).Length;
                seconds += Graph.Links[hop.Link].Delay.MeanSeconds;
            }

            longestRoute = Math.Max(longestRoute, seconds);
        }

        var longestQueue = updates.Max(queue => (double?)queue.Value / routes.Bundles.GetRate(queue.Key)) ?? 0;
        var (devicesCutOff, longestMove) = MoveDevices(cutOff);
        return new(failure, cutOff.Count, devicesCutOff, longestQueue, longestRoute, longestMove);
    }

    /// <summary>Counts the displaced devices that reach no site, and finds the farthest move of the rest.</summary>
    private (int CutOff, double LongestMetres) MoveDevices(HashSet<int> sitesDown)
    {
        int[] sitesUp = [.. _topology.Cells.Select(cell => cell.Id).Except(sitesDown)];
        double?[] moves =
        [
            .. from site in sitesDown
               from device in _topology.DevicesOf(site)
               let hosts = sitesUp.Where(host => _world.CanServe(host, device))
               select hosts.Min(host => (double?)_world.DevicePositions.ToStation(device, host)),
        ];
        return (moves.Count(metres => metres is null), moves.Max() ?? 0);
    }

    /// <param name="LongestQueue">The seconds per bit of an update that the busiest link needs.</param>
    /// <param name="LongestRoute">The longest propagation delay between two sites, in seconds.</param>
    /// <param name="LongestMove">The longest distance from a displaced device to its new site, in metres.</param>
    private sealed record Estimate(
        NetworkFailure Failure, int SitesCutOff, int DevicesCutOff, double LongestQueue, double LongestRoute,
        double LongestMove);
}
