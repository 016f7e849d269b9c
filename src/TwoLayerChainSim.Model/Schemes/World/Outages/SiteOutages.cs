using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.World.Outages;

/// <summary>The consequences of a run's outages: lost updates, displaced devices and sites that catch up.</summary>
internal sealed class SiteOutages(
    Simulator simulator, Topology topology, BackboneNetwork backbone, FaultSchedule faults)
{
    private readonly SortedSet<int> _sitesCutOff = [];

    /// <summary>The devices without their own site in each task's current episode.</summary>
    private readonly Dictionary<int, (int Moved, int CutOff)> _displacedByTask = [];

    /// <summary>The tasks whose latest episode was lost with their server.</summary>
    private readonly HashSet<int> _tasksWithoutServer = [];

    /// <summary>The transfers between sites that may outlast their episode.</summary>
    private readonly List<(int Task, int[] Sites, InterruptibleTransfer End)> _transfers = [];
    private string? _failedServer;
    private int _mostMoved;
    private int _mostCutOff;

    public HeldUpdates Updates { get; } = new(simulator, faults);

    public CatchUp CatchUp { get; } = new(simulator, topology, backbone, faults);

    /// <summary>The report of a run that has ended; null if it had no outages.</summary>
    public OutageReport? Report => faults.HasOutages
        ? new(
            _mostMoved, _mostCutOff, Updates.LostCount, [.. _sitesCutOff.Select(topology.NumberSite)],
            CatchUp.Longest)
        {
            IsSiteBehind = Enumerable.Range(0, topology.Cells.Length).Any(site => CatchUp.IsBehind(site)),
            FailedServer = _failedServer,
            HasServerStopped = _tasksWithoutServer.Count > 0,
        }
        : null;

    public void AddTransfer(int task, int[] sites, InterruptibleTransfer end) => _transfers.Add((task, sites, end));

    /// <summary>Ends the transfers of a task's earlier episodes at the sites that miss its new one.</summary>
    public void InterruptTransfers(int task, Func<int, bool> isDown)
    {
        _transfers.RemoveAll(transfer => transfer.End.HasEnded);
        foreach (var transfer in _transfers.Where(transfer => transfer.Task == task && transfer.Sites.Any(isDown)))
        {
            transfer.End.InterruptAt(simulator.Now);
        }
    }

    /// <summary>Notes the devices whose sites are down in the episode that a task begins now.</summary>
    public void NoteDisplacedDevices(int task, int moved, int cutOff)
    {
        _displacedByTask[task] = (moved, cutOff);
        _mostMoved = Math.Max(_mostMoved, _displacedByTask.Values.Sum(one => one.Moved));
        _mostCutOff = Math.Max(_mostCutOff, _displacedByTask.Values.Sum(one => one.CutOff));
    }

    /// <summary>Notes whether an outage of its server or store has cost a task the episode that ends now.</summary>
    public void NoteServer(int task, int site, bool hasFailed)
    {
        if (!hasFailed)
        {
            _tasksWithoutServer.Remove(task);
            return;
        }

        _tasksWithoutServer.Add(task);
        _failedServer ??= topology.NumberSite(site);
    }

    /// <summary>Notes the sites that a cut link or a partition has isolated in an episode that ends now.</summary>
    public void NoteSitesCutOff(ImmutableArray<int> sites, int episode, SimTime start)
    {
        if (faults.Cuts is not { } cuts)
        {
            return;
        }

        bool IsCutOffLater(int site) => faults.HasTimedOutages
            && cuts.ListOutages(site).Any(outage => outage.Start <= simulator.Now && outage.End > start);
        _sitesCutOff.UnionWith(sites.Where(site => cuts.IsCutOff(site, episode, start) || IsCutOffLater(site)));
    }
}
