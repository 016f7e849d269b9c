using TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>The cut links and the partitions of a run, and the routes and sites that remain.</summary>
/// <remarks>Tasks share the links, so a cut that is given in episodes lasts while any task is in one of them.</remarks>
/// <param name="cuts">Each fault with the indices of its links.</param>
internal sealed class LinkCuts(
    Topology topology, ImmutableArray<(FaultSpec Fault, ImmutableArray<int> Links)> cuts, SitePartitions partitions)
{
    /// <summary>The times at which a timed cut begins or ends, ascending. The last is never reached.</summary>
    private readonly SimTime[] _changes =
    [
        .. cuts.Select(cut => cut.Fault).Concat(partitions.Faults)
            .Select(fault => fault.Window).Where(window => window != FaultWindow.Always)
            .SelectMany(window => new[] { window.Start, window.End }).Append(FaultWindow.Never).Distinct().Order(),
    ];

    private readonly Dictionary<int, int> _serverBySite = [];

    /// <summary>The network for each set of active faults that has occurred. The key has a digit per fault.</summary>
    private readonly Dictionary<string, Remainder> _remainders = [];

    /// <summary>The result of <see cref="ListOutages"/> by site, valid until the next episode begins.</summary>
    private readonly Dictionary<int, FaultWindow[]> _outages = [];
    private (BackboneRoutes Routes, SimTime ValidUntil)? _current;
    private int[] _episodes = [];
    private int _lastStart = int.MaxValue;

    public SitePartitions Partitions => partitions;

    /// <summary>Notes that some sites are only up while they reach a central server.</summary>
    public void AddServer(int server, IEnumerable<int> sites)
    {
        foreach (var site in sites)
        {
            _serverBySite.TryAdd(site, server);
        }
    }

    /// <summary>Notes the episodes that the tasks are in from now on.</summary>
    /// <param name="lastStart">The last episode in which a cut may begin.</param>
    public void SetEpisodes(int[] episodes, int lastStart = int.MaxValue)
    {
        (_episodes, _lastStart) = (episodes, lastStart);
        _outages.Clear();
        _current = null;
    }

    /// <summary>Returns the current routes, and the next time at which a timed cut begins or ends.</summary>
    public (BackboneRoutes Routes, SimTime ValidUntil) FindRoutes(SimTime now)
    {
        if (_current is not { } current || now >= current.ValidUntil)
        {
            var next = _changes.FirstOrDefault(time => time > now && time < FaultWindow.Never, SimTime.MaxValue);
            _current = current = (FindRemainder(fault => IsOn(fault, episode: 0, now)).Routes, next);
        }

        return current;
    }

    /// <summary>Returns true if a site cannot reach its server or, without one, the largest part.</summary>
    public bool IsCutOff(int site, int episode, SimTime time) =>
        IsPartitioned(site, episode, time) || LacksRoute(site, episode, time);

    /// <summary>Lists the sites that the lasting cuts of links separate from the largest part.</summary>
    public IEnumerable<int> ListSitesWithoutLastingRoute()
    {
        var (routes, centre) = FindRemainder(fault => fault.IsPermanent);
        return Enumerable.Range(0, topology.Cells.Length)
            .Where(site => !routes.AreConnected(GetNode(site), GetNode(centre)));
    }

    /// <summary>Returns true if the cuts and partitions that never end cut a site off.</summary>
    public bool IsCutOffForGood(int site) => ListSitesWithoutLastingRoute().Contains(site)
        || partitions.ListObstacles(site, server: null, fault => fault.IsPermanent).Length > 0;

    /// <summary>Returns true if a partition cuts a site off.</summary>
    public bool IsPartitioned(int site, int episode, SimTime time) => ListObstacles(site, episode, time).Length > 0;

    /// <summary>Returns true if a site is cut off, but only from sending.</summary>
    public bool OnlyReceives(int site, int episode, SimTime time)
    {
        var obstacles = ListObstacles(site, episode, time);
        return obstacles.Length > 0 && obstacles.All(partition => partition.LetsReceive(site))
            && !LacksRoute(site, episode, time);
    }

    /// <summary>Returns the periods in which timed cuts leave a site cut off.</summary>
    public FaultWindow[] ListOutages(int site)
    {
        if (!_outages.TryGetValue(site, out var outages))
        {
            var periods = _changes.Zip(_changes.Skip(1), (start, end) => new FaultWindow(start, end));
            _outages[site] = outages = [.. periods.Where(period => IsCutOff(site, episode: 0, period.Start))];
        }

        return outages;
    }

    private bool LacksRoute(int site, int episode, SimTime time)
    {
        var remainder = FindRemainder(fault => IsOn(fault, episode, time));
        var centre = _serverBySite.GetValueOrDefault(site, remainder.SiteInLargestPart);
        return !remainder.Routes.AreConnected(GetNode(site), GetNode(centre));
    }

    private SitePartition[] ListObstacles(int site, int episode, SimTime time)
    {
        if (partitions.Faults.IsEmpty)
        {
            return [];
        }

        int? server = _serverBySite.TryGetValue(site, out var known) ? known : null;
        return partitions.ListObstacles(site, server, fault => IsOn(fault, episode, time));
    }

    /// <param name="episode">An episode to consider besides the current ones of the tasks; 0 for none.</param>
    private bool IsOn(FaultSpec fault, int episode, SimTime time) => fault.FirstEpisode <= _lastStart
        && _episodes.Prepend(episode).Any(current => fault.MayBeOn(current, time, time));

    private Remainder FindRemainder(Func<FaultSpec, bool> isActive)
    {
        var key = string.Concat(cuts.Select(cut => isActive(cut.Fault) ? '1' : '0'));
        if (!_remainders.TryGetValue(key, out var remainder))
        {
            var routes = new BackboneRoutes(topology.Backbone, topology.Backbone.Routing)
            {
                CutLinks = cuts.Where(cut => isActive(cut.Fault)).SelectMany(cut => cut.Links).ToHashSet(),
            };
            _remainders[key] = remainder = new Remainder(routes, FindSiteInLargestPart(routes));
        }

        return remainder;
    }

    /// <summary>Returns the first site of the part with the most sites. Of equal parts, the first one wins.</summary>
    private int FindSiteInLargestPart(BackboneRoutes routes)
    {
        var (best, bestSize) = (0, 0);
        var unassigned = Enumerable.Range(0, topology.Cells.Length).ToList();
        while (unassigned.Count > bestSize)
        {
            var first = unassigned[0];
            var size = unassigned.RemoveAll(site => routes.AreConnected(GetNode(site), GetNode(first)));
            if (size > bestSize)
            {
                (best, bestSize) = (first, size);
            }
        }

        return best;
    }

    private int GetNode(int site) => topology.Cells[site].BackboneNode;

    private sealed record Remainder(BackboneRoutes Routes, int SiteInLargestPart);
}
