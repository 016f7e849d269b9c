namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The consequences of a run's outages: lost updates, displaced devices and sites that catch up.</summary>
internal sealed class SiteOutages(SimulatedWorld world)
{
    private readonly SortedSet<int> _sitesCutOff = [];

    /// <summary>The devices without their own site in each task's current episode.</summary>
    private readonly Dictionary<int, (int Moved, int CutOff)> _displacedByTask = [];
    private int _mostMoved;
    private int _mostCutOff;

    public HeldUpdates Updates { get; } = new(world);

    public CatchUp CatchUp { get; } = new(world);

    /// <summary>The report of a run that has ended; null if it had no outages.</summary>
    public OutageReport? Report => world.Faults.HasOutages
        ? new(
            _mostMoved, _mostCutOff, Updates.LostCount, [.. _sitesCutOff.Select(world.Topology.NumberSite)],
            CatchUp.Longest)
        {
            IsSiteBehind = Enumerable.Range(0, world.Options.MecNodes).Any(CatchUp.IsBehind),
        }
        : null;

    /// <summary>Counts the devices of the sites that are down in an episode that begins now.</summary>
    public void CountDisplacedDevices(FederatedTask task, ImmutableArray<int> sitesUp)
    {
        var isUp = sitesUp.ToHashSet();
        int[] displaced =
        [
            .. world.DevicesOf(task).Where(device =>
                world.Topology.Devices[device] is { SybilOwner: null, Cell: var home } && !isUp.Contains(home)),
        ];
        var cutOff = displaced.Count(device => !sitesUp.Any(site => world.CanServe(site, device)));
        _displacedByTask[task.Index] = (displaced.Length - cutOff, cutOff);
        _mostMoved = Math.Max(_mostMoved, _displacedByTask.Values.Sum(one => one.Moved));
        _mostCutOff = Math.Max(_mostCutOff, _displacedByTask.Values.Sum(one => one.CutOff));
    }

    /// <summary>Notes the sites that a cut link has isolated in an episode that ends now.</summary>
    public void NoteSitesCutOff(FederatedTask task, int episode, SimTime start)
    {
        if (world.Faults.Cuts is not { } cuts)
        {
            return;
        }

        bool IsCutOffLater(int site) => world.Faults.HasTimedOutages
            && cuts.ListOutages(site).Any(outage => outage.Start <= world.Simulator.Now && outage.End > start);
        _sitesCutOff.UnionWith(task.Cells.Where(site => cuts.IsCutOff(site, episode, start) || IsCutOffLater(site)));
    }
}
