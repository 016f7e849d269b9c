using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Studies.Storage.Ledger;

/// <summary>The recorder of the devices whose updates the page can follow through the ledger.</summary>
internal sealed class FollowedDevices
{
    /// <summary>The most episodes and sites that the page shows.</summary>
    public const int MaxEpisodes = 12, MaxSites = 8;

    private const int MaxDevices = 200;

    private readonly SortedDictionary<int, int> _siteByDevice = [];
    private readonly string[] _names;

    /// <param name="names">The user's name of each device; empty for none.</param>
    public FollowedDevices(SchemeRun run, string[] names)
    {
        _names = names;
        var sites = Math.Min(MaxSites, run.World.Options.MecNodes);
        for (var site = 0; site < sites; site++)
        {
            foreach (var device in run.World.Topology.DevicesOf(site).Take(MaxDevices / sites))
            {
                _siteByDevice[device] = site;
            }
        }

        run.EpisodeStarted += NoteSites;
        run.EpisodeSettled += Add;
    }

    public List<RecordedDevice> Rows { get; } = [];

    private int[] ListDevices(Episode episode) => episode.Number > MaxEpisodes
        ? []
        : [.. _siteByDevice.Keys.Where(device => episode.World.GetTask(device) == episode.Task.Index)];

    /// <summary>Notes the sites now, because a settled episode has attached the devices for the next.</summary>
    private void NoteSites(Episode episode)
    {
        foreach (var device in ListDevices(episode))
        {
            _siteByDevice[device] = episode.World.CellOf(device);
        }
    }

    private void Add(Episode episode)
    {
        var outcomes = new DeviceOutcomes(episode);
        if (outcomes.Devices.IsEmpty || episode.World.LedgerLog!.IsFull)
        {
            return;
        }

        Rows.AddRange(ListDevices(episode).Select(device => new RecordedDevice(
            device, _names.ElementAtOrDefault(device) ?? "", episode.World.IsMalicious[device], episode.Task.Number,
            episode.Number, _siteByDevice[device], outcomes.DescribeUpdate(device), outcomes.GetReputation(device),
            outcomes.GetPayment(device), IsKeptOut: outcomes.IsExcluded(device) == true && !outcomes.Trains(device))));
    }
}
