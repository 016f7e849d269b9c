using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The steps that set up the device-to-device (D2D) network of a cell.</summary>
internal static class CellD2d
{
    /// <summary>Returns the D2D settings of one task in a cell, with channels that fit into their band.</summary>
    /// <remarks>
    /// D2D has a band of its own or borrows from the uplink's. If overheads count, it cannot borrow the whole
    /// uplink, and the tasks in a cell divide the band equally.
    /// </remarks>
    public static D2dOptions GetD2dOptions(this SimulatedWorld world, int cell)
    {
        var options = world.Options;
        var d2d = options.D2d;
        var uplinkHz = options.Radio.UplinkBandwidthHz;
        var lendableHz = options.CountsOverheads ? uplinkHz * (1 - RadioChannel.MinimumAvailableFraction) : uplinkHz;
        var bandHz = d2d.Spectrum == D2dSpectrumUse.Uplink ? lendableHz : d2d.Channels * d2d.ChannelBandwidthHz;

        var tasks = options.CountsOverheads ? Math.Max(1, world.CountTasks(cell)) : 1;
        return d2d.FitInto(bandHz / tasks);
    }

    /// <summary>Computes the D2D schedule of some of a cell's devices for one episode.</summary>
    public static D2dSchedule AssignD2dChannels(
        this SimulatedWorld world, int cell, ImmutableArray<int> devices, int episode)
    {
        var group = new D2dGroup(devices, world.Options.D2d.RangeMetres, world.D2dLinks);
        var stream = world.Streams.Stream("d2d-scheduling", cell, episode);
        return new D2dScheduler(world.GetD2dOptions(cell)).Assign(group, stream);
    }

    /// <summary>Creates the D2D network that follows a schedule.</summary>
    public static D2dNetwork CreateD2d(this SimulatedWorld world, int cell, D2dSchedule schedule, int episode)
    {
        var sharedUplink = world.Options.D2d.Spectrum == D2dSpectrumUse.Uplink ? world.Cellular.Uplink(cell) : null;
        return new D2dNetwork(
            world.Simulator, world.Topology, schedule, world.Options.Radio, world.GetD2dOptions(cell), world.Streams,
            episode, sharedUplink)
        {
            Receptions = world.Cellular.Receptions,
        };
    }
}
