using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Model.Schemes.Chains.Loads;

/// <summary>The measurement of a run's <see cref="NetworkLoads"/>.</summary>
/// <remarks>
/// The amounts are those of all tasks together. Of equal tasks they cover one episode each, so that they are the sums
/// of the tasks' metrics. Of unequal tasks they cover the time of one episode of the slowest.
/// </remarks>
/// <param name="tasks">The number of concurrent tasks.</param>
internal sealed class NetworkLoadMeter(SimulatedWorld world, int tasks, bool hasLedger)
{
    /// <summary>A program may run only some of a world's tasks, so their indices need not start at 0.</summary>
    private readonly Dictionary<int, int> _episodesByTask = [];

    /// <summary>The episodes of each task that the amounts cover.</summary>
    private readonly Dictionary<int, double> _coveredByTask = [];
    private readonly double[] _storedBits = new double[world.Options.MecNodes];

    /// <summary>The end of the latest measured episode. The clock runs on after it, until all timers expire.</summary>
    private double _seconds;

    /// <summary>The traffic until <see cref="StopAtEndOfRound"/>; null before.</summary>
    private BackboneTraffic? _finalTraffic;

    /// <summary>True if the latest episode was that of the task which had finished fewest.</summary>
    private bool _hasRoundEnded;

    public bool HasLedger => hasLedger;

    /// <summary>The bytes that the fullest site keeps per episode; 0 if no site keeps a ledger.</summary>
    public double FullestSiteBytes => _storedBits.Max() / 8 / Episodes;

    private BackboneGraph Graph => world.Topology.Backbone;

    private BackboneTraffic Traffic => _finalTraffic ?? world.Backbone.Traffic;

    private int Rounds => _episodesByTask.Count < tasks ? 0 : _episodesByTask.Values.Min();

    private bool HasUnequalTasks => world.Options.Load.HasUnequalTasks;

    /// <summary>The traffic of the covered episodes. Utilisation ends with the time in which all tasks ran.</summary>
    private BackboneTraffic Amounts => HasUnequalTasks ? Traffic : world.Backbone.Traffic;

    private double Episodes => Math.Max(1, HasUnequalTasks ? Rounds : _coveredByTask.Values.Sum() / tasks);

    /// <summary>Returns how many episodes of a task the amounts of one episode of the deployment cover.</summary>
    public double GetPace(int task) => HasUnequalTasks ? _coveredByTask.GetValueOrDefault(task) / Episodes : 1;

    /// <summary>Ends the measurement of concurrent tasks if the slowest has just finished an episode.</summary>
    public void StopAtEndOfRound()
    {
        if (_hasRoundEnded)
        {
            _finalTraffic ??= world.Backbone.CopyDeliveredTraffic();
        }
    }

    /// <summary>Counts an episode that has just ended.</summary>
    public void Add(Episode episode)
    {
        var (start, end) = (episode.StartedAt.TotalSeconds, world.Simulator.Now.TotalSeconds);
        if (_finalTraffic is null)
        {
            var rounds = Rounds;
            _episodesByTask[episode.Task.Index] = _episodesByTask.GetValueOrDefault(episode.Task.Index) + 1;
            _hasRoundEnded = Rounds > rounds;
            _seconds = end;
        }

        // An episode that outlasts the measurement counts in proportion to its time until then.
        var share = HasUnequalTasks && end > _seconds ? ComputeShareUntilEnd(start, end) : 1;
        _coveredByTask[episode.Task.Index] = _coveredByTask.GetValueOrDefault(episode.Task.Index) + share;
        foreach (var (site, bits) in episode.Traffic.Storage.BitsBySite)
        {
            _storedBits[site] += episode.IsMissedBy(site) ? 0 : share * bits;
        }
    }

    public NetworkLoads Measure()
    {
        var links = new List<LinkLoad>();
        var sendingSeconds = new double[Graph.Nodes.Length];
        for (var index = 0; index < Graph.Links.Length; index++)
        {
            var link = Graph.Links[index];
            var forward = Traffic.GetLinkBits(index, link.From);
            var backward = Traffic.GetLinkBits(index, link.To);
            if (forward + backward > 0)
            {
                sendingSeconds[link.From] += forward / GetPortRate(link, link.From);
                sendingSeconds[link.To] += backward / GetPortRate(link, link.To);
                var busy = ToShare(Math.Max(forward / link.GetRate(link.From), backward / link.GetRate(link.To)));
                var forwardBytes = ToBytesPerEpisode(Amounts.GetLinkBits(index, link.From));
                var backwardBytes = ToBytesPerEpisode(Amounts.GetLinkBits(index, link.To));
                links.Add(new LinkLoad(index, forwardBytes, backwardBytes, busy));
            }
        }

        var omitsLinks = (Graph.IsFullMesh || Graph.IsMeshOfSites) && Graph.Links.Length > NetworkLoads.MaxMeshLinks;
        var listed = NetworkLoads.Rank(links).Take(omitsLinks ? NetworkLoads.MaxMeshLinks : links.Count);
        return new NetworkLoads(MeasureSites(sendingSeconds), [.. listed], ShardMembers.List(world), omitsLinks);
    }

    /// <param name="sendingSeconds">For each backbone node, the time for which its links have transmitted.</param>
    private SiteLoad[] MeasureSites(double[] sendingSeconds)
    {
        var topology = world.Topology;
        var sitesByNode = topology.Cells.CountBy(cell => cell.BackboneNode).ToDictionary();
        var hasSharedPorts = world.Options.Backbone.Port == PortSharing.Shared;
        return [.. topology.Cells.Select(MeasureSite)];

        SiteLoad MeasureSite(Cell cell)
        {
            var node = cell.BackboneNode;
            return new SiteLoad(
                cell.Id,
                node,
                Devices: topology.DevicesOf(cell.Id).Count(device => topology.Devices[device].SybilOwner is null),
                SentBytes: ToBytesPerEpisode(Amounts.GetSentBits(node)) / sitesByNode[node],
                ReceivedBytes: ToBytesPerEpisode(Amounts.GetReceivedBits(node)) / sitesByNode[node],
                StorageBytes: hasLedger ? _storedBits[cell.Id] / 8 / Episodes : null,
                PortBusyShare: hasSharedPorts ? ToShare(sendingSeconds[node]) : null);
        }
    }

    /// <summary>Returns the rate at which a shared port sends to a link. Flows use several links at once.</summary>
    private double GetPortRate(BackboneLink link, int node) =>
        world.Backbone is { Flows: not null, SharesPorts: true } ? world.Backbone.PortRates[node] : link.GetRate(node);

    private double ComputeShareUntilEnd(double start, double end) => start < _seconds
        ? (_seconds - start) / (end - start)
        : 0;

    private double ToBytesPerEpisode(long bits) => bits / 8.0 / Episodes;

    /// <summary>A message counts when it joins a queue, so an overloaded link has more work than time.</summary>
    private double ToShare(double secondsAtFullRate) =>
        _seconds > 0 ? Math.Min(1, secondsAtFullRate / world.Backbone.UsableShare / _seconds) : 0;
}
