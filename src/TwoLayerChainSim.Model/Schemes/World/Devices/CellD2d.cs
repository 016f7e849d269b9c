using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.D2d;

namespace TwoLayerChainSim.Model.Schemes.World.Devices;

/// <summary>The steps that set up the device-to-device (D2D) network of a cell.</summary>
internal sealed class CellD2d(
    WorldOptions options, Simulator simulator, Topology topology, RandomStreams streams, CellularNetwork cellular,
    LinkBudget links, ImmutableArray<ImmutableArray<int>> tasksByCell)
{
    /// <summary>Returns the D2D settings of one task in a cell, with channels that fit into their band.</summary>
    /// <remarks>
    /// D2D has a band of its own or borrows from the uplink's. If overheads count, it cannot borrow the whole
    /// uplink, and the tasks in a cell divide the band equally.
    /// </remarks>
    public D2dOptions GetOptions(int cell)
    {
        var d2d = options.D2d;
        var uplinkHz = options.Radio.UplinkBandwidthHz;
        var lendableHz = options.CountsOverheads ? uplinkHz * (1 - RadioChannel.MinimumAvailableFraction) : uplinkHz;
        var bandHz = d2d.Spectrum == D2dSpectrumUse.Uplink ? lendableHz : d2d.Channels * d2d.ChannelBandwidthHz;

        var tasks = options.CountsOverheads ? Math.Max(1, tasksByCell[cell].Length) : 1;
        return d2d.FitInto(bandHz / tasks);
    }

    /// <summary>Computes the D2D schedule of some of a cell's devices for one episode.</summary>
    public D2dSchedule AssignChannels(int cell, ImmutableArray<int> devices, int episode)
    {
        var group = new D2dGroup(devices, options.D2d.RangeMetres, links);
        var stream = streams.Stream("d2d-scheduling", cell, episode);
        return new D2dScheduler(GetOptions(cell)).Assign(group, stream);
    }

    /// <summary>Creates the D2D network that follows a schedule.</summary>
    public D2dNetwork CreateNetwork(int cell, D2dSchedule schedule, int episode)
    {
        var sharedUplink = options.D2d.Spectrum == D2dSpectrumUse.Uplink ? cellular.Uplink(cell) : null;
        return new D2dNetwork(
            simulator, topology, schedule, options.Radio, GetOptions(cell), streams, episode, sharedUplink)
        {
            Receptions = cellular.Receptions,
        };
    }
}
