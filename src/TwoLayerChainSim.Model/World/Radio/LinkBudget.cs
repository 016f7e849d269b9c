using System.ComponentModel;
using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// Computes C/N₀ of the links of a replication from powers, present distances, shadowing and line-of-sight states. The random parts
/// are pure functions of the names of the two ends, so links do not depend on each other.
/// </summary>
/// <param name="streams">
/// The streams of the replication; "shadowing" and "line-of-sight" and the keys "fading-uplink", "fading-downlink" and
/// "fading-d2d" are used by (device, other end).
/// </param>
/// <param name="whereabouts">Where devices are; null for where the topology has them.</param>
public sealed class LinkBudget(
    Topology topology,
    RadioOptions options,
    RandomStreams streams,
    D2dPathLoss d2dPathLoss = D2dPathLoss.DistancePower,
    DevicePositions? whereabouts = null)
{
    private readonly DevicePositions _positions = whereabouts ?? new(topology);

    /// <summary>The loss between each device and its home base station, once it was asked for; none is kept where devices move.</summary>
    private readonly double?[] _homeLossDb = new double?[whereabouts?.AreFixed ?? true ? topology.Devices.Length : 0];

    private readonly PathLoss _cellular = PathLoss.Of(options.PathLoss);
    private readonly PathLoss _d2d = PathLoss.Of(d2dPathLoss);

    /// <summary>Keeps programs running that were compiled against the first release.</summary>
    [Obsolete("Use the overload that takes DevicePositions.")]
    [EditorBrowsable(EditorBrowsableState.Never), OverloadResolutionPriority(-1)]
    public LinkBudget(
        Topology topology,
        RadioOptions options,
        RandomStreams streams,
        D2dPathLoss d2dPathLoss = D2dPathLoss.DistancePower,
        Whereabouts? whereabouts = null)
        : this(topology, options, streams, d2dPathLoss, (DevicePositions?)whereabouts)
    {
    }

    /// <summary>From a device to a base station.</summary>
    /// <param name="cell">The cell, not necessarily its own.</param>
    public RadioLink Uplink(int device, int cell) => new(
        streams.Key("fading-uplink", topology.Devices[device].StableId, cell),
        CarrierToNoiseHz(options.DevicePowerDbm - CellularLossDb(device, cell), options.BsNoiseFigureDb))
    {
        From = device,
        To = -1 - cell,
    };

    /// <summary>From a base station to a device.</summary>
    /// <param name="device">The device, not necessarily of the cell.</param>
    public RadioLink Downlink(int cell, int device) => new(
        streams.Key("fading-downlink", topology.Devices[device].StableId, cell),
        CarrierToNoiseHz(options.BsPowerDbm - CellularLossDb(device, cell), options.DeviceNoiseFigureDb))
    {
        From = -1 - cell,
        To = device,
    };

    /// <summary>From a device to a device; both directions have the same mean and independent fading.</summary>
    public RadioLink DeviceToDevice(int from, int to)
    {
        var (first, second) = (topology.Devices[Math.Min(from, to)], topology.Devices[Math.Max(from, to)]);
        var loss = LossDb(_d2d, DistanceMetres(from, to), first.StableId, second.StableId);
        return new(
            streams.Key("fading-d2d", topology.Devices[from].StableId, topology.Devices[to].StableId),
            CarrierToNoiseHz(options.DevicePowerDbm - loss, options.DeviceNoiseFigureDb))
        { From = from, To = to };
    }

    /// <summary>Distance between two devices.</summary>
    public double DistanceMetres(int device, int other) => _positions.Between(device, other);

    private double CarrierToNoiseHz(double receivedDbm, double noiseFigureDb) =>
        Decibel.ToRatio(receivedDbm - ShannonRate.NoiseDbm(1, noiseFigureDb, options.NoiseDensityDbmPerHertz));

    private double CellularLossDb(int device, int cell) => device < _homeLossDb.Length && topology.Devices[device].Cell == cell
        ? _homeLossDb[device] ??= NewCellularLossDb(device, cell)
        : NewCellularLossDb(device, cell);

    private double NewCellularLossDb(int device, int cell) =>
        LossDb(_cellular, _positions.ToStation(device, cell), topology.Devices[device].StableId, -1 - cell);

    private double LossDb(PathLoss model, double distanceMetres, long oneEnd, long otherEnd)
    {
        var visibility = model.LineOfSightProbability(distanceMetres);
        var visible = visibility >= 1 || streams.Stream("line-of-sight", oneEnd, otherEnd).NextDouble() < visibility;
        var shadowing = options.ShadowingDb > 0
            ? options.ShadowingDb * streams.Stream("shadowing", oneEnd, otherEnd).NextNormal()
            : 0;
        return model.LossDb(distanceMetres, visible) + shadowing;
    }
}
