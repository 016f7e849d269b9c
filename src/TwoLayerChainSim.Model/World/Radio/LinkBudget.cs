using TwoLayerChainSim.Model.World.Radio;
using TwoLayerChainSim.Model.World.Wireless;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The link budget: computes each radio link's mean received power over noise density (C/N₀) from transmit power,
/// current distance, shadowing and line of sight. Each link has its own random draws, independent of other links.
/// </summary>
/// <param name="streams">
/// The random streams of the replication. Each link has streams for shadowing, line of sight and fading. The ids of the
/// link's two ends select them. A device's id is its <c>StableId</c>, so the link keeps its draws when other cells get
/// more devices.
/// </param>
/// <param name="whereabouts">The device positions over time; null for the fixed positions of the topology.</param>
public sealed class LinkBudget(
    Topology topology,
    RadioOptions options,
    RandomStreams streams,
    D2dPathLoss d2dPathLoss = D2dPathLoss.DistancePower,
    DevicePositions? whereabouts = null)
{
    private readonly DevicePositions _positions = whereabouts ?? new(topology);

    /// <summary>Cached loss between each device and its home base station; empty if devices move.</summary>
    private readonly double?[] _homeLossDb =
        new double?[whereabouts is { AreFixed: false } ? 0 : topology.Devices.Length];

    private readonly PathLoss _cellular = PathLoss.Of(options.PathLoss);
    private readonly PathLoss _d2d = PathLoss.Of(d2dPathLoss);

    private readonly NeighbourInterference? _neighbours = options.NeighbourLoad > 0
        ? new(topology, whereabouts ?? new(topology), PathLoss.Of(options.PathLoss), options.NeighbourLoad)
        : null;

    internal RateModel RateModel => options.RateModel;

    /// <summary>True if the nearest base station always has the best path, because no loss is drawn.</summary>
    internal bool IsNearestBest => options.ShadowingDb == 0 && _cellular == PathLoss.MacroCell;

    internal bool DevicesMove => !_positions.AreFixed;

    /// <summary>Returns the link from a device to a base station.</summary>
    /// <param name="cell">Any cell, not necessarily the device's own.</param>
    public RadioLink Uplink(int device, int cell) => new(
        Key: streams.Key("fading-uplink", topology.Devices[device].StableId, cell),
        CarrierToNoiseHz(options.DevicePowerDbm - CellularLossDb(device, cell), options.BsNoiseFigureDb),
        _neighbours is null
            ? 0
            : _neighbours.ComputeAtStation(cell) * CarrierToNoiseHz(options.DevicePowerDbm, options.BsNoiseFigureDb))
    {
        From = device,
        To = GetStationNumber(cell),
    };

    /// <summary>Returns the link from a base station to a device.</summary>
    /// <param name="device">The device, not necessarily of the cell.</param>
    public RadioLink Downlink(int cell, int device) => new(
        streams.Key("fading-downlink", topology.Devices[device].StableId, cell),
        CarrierToNoiseHz(options.BsPowerDbm - CellularLossDb(device, cell), options.DeviceNoiseFigureDb),
        _neighbours is null
            ? 0
            : _neighbours.ComputeAtDevice(device, cell)
                * CarrierToNoiseHz(options.BsPowerDbm, options.DeviceNoiseFigureDb))
    {
        From = GetStationNumber(cell),
        To = device,
    };

    /// <summary>
    /// Returns the link between two devices. Both directions have the same mean and independent fading.
    /// </summary>
    public RadioLink DeviceToDevice(int from, int to) => DeviceToDevice(from, to, DistanceMetres(from, to));

    /// <summary>Returns the link that two devices would have at a given distance.</summary>
    internal RadioLink DeviceToDevice(int from, int to, double metres)
    {
        // Order the ends, so that both directions draw the same shadowing and line of sight.
        var first = topology.Devices[Math.Min(from, to)];
        var second = topology.Devices[Math.Max(from, to)];
        var loss = LossDb(_d2d, metres, first.StableId, second.StableId);
        return new RadioLink(
            streams.Key("fading-d2d", topology.Devices[from].StableId, topology.Devices[to].StableId),
            CarrierToNoiseHz(options.DevicePowerDbm - loss, options.DeviceNoiseFigureDb))
        { From = from, To = to };
    }

    /// <summary>Returns the current distance between two devices.</summary>
    public double DistanceMetres(int device, int other) => _positions.Between(device, other);

    internal int FindBestCell(int device, IEnumerable<int> cells) => cells.MinBy(cell => CellularLossDb(device, cell));

    /// <summary>Returns the number of a base station as a link's end; negative, to differ from any device.</summary>
    private static int GetStationNumber(int cell) => -1 - cell;

    /// <summary>
    /// Returns the received power divided by the noise power in 1 Hz, so that the ratio has the unit Hz.
    /// </summary>
    private double CarrierToNoiseHz(double receivedDbm, double noiseFigureDb) => Decibel.ToRatio(
        receivedDbm - ShannonRate.NoiseDbm(bandwidthHz: 1, noiseFigureDb, options.NoiseDensityDbmPerHertz));

    /// <summary>Returns the loss between a device and a base station at a given distance.</summary>
    internal double ComputeCellularLossDb(int device, int cell, double metres) =>
        LossDb(_cellular, metres, topology.Devices[device].StableId, GetStationNumber(cell));

    private double CellularLossDb(int device, int cell)
    {
        double Compute() => ComputeCellularLossDb(device, cell, _positions.ToStation(device, cell));
        var canCache = _homeLossDb.Length > 0 && topology.Devices[device].Cell == cell;
        return canCache ? _homeLossDb[device] ??= Compute() : Compute();
    }

    private double LossDb(PathLoss model, double distanceMetres, long oneEnd, long otherEnd)
    {
        var lineOfSightProbability = model.LineOfSightProbability(distanceMetres);
        var hasLineOfSight = lineOfSightProbability >= 1
            || streams.Stream("line-of-sight", oneEnd, otherEnd).NextDouble() < lineOfSightProbability;

        var shadowing = options.ShadowingDb > 0
            ? options.ShadowingDb * streams.Stream("shadowing", oneEnd, otherEnd).NextNormal()
            : 0;
        return model.LossDb(distanceMetres, hasLineOfSight) + shadowing;
    }
}
