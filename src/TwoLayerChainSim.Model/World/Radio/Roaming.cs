namespace TwoLayerChainSim.Model.World.Radio;

/// <summary>The base station that serves each moving device, which may change during a transfer.</summary>
/// <remarks>
/// A device stays attached to its MEC node meanwhile: as in an LTE handover, the stations forward its data.
/// </remarks>
internal sealed class Roaming(
    CellularNetwork network, Simulator simulator, DevicePositions positions, LinkBudget budget, int devices)
{
    /// <summary>The distance after which a device measures its paths again.</summary>
    private const double StepMetres = 10;

    /// <summary>The gain that a handover must bring, so that a device on a border does not keep switching.</summary>
    private const double HysteresisDb = 3;

    /// <summary>The interval at which a device without a transfer checks how far it has moved.</summary>
    private static readonly SimDuration IdleInterval = SimDuration.FromSeconds(1);

    private readonly State[] _states = new State[devices];

    /// <summary>Records the cell that a device has just chosen, or <see cref="CellularNetwork.Nowhere"/>.</summary>
    public void Attach(int device, int cell)
    {
        CatchUp(device);
        Serve(device, cell, simulator.Now);
    }

    /// <summary>Sets the cells among which a device chooses.</summary>
    public void Allow(int device, ImmutableArray<int> cells) => _states[device].Allowed = cells;

    /// <summary>Makes the handovers of a device's journey up to now, so that they do not depend on traffic.</summary>
    public void CatchUp(int device)
    {
        for (ref var state = ref _states[device]; state.NextCheck < simulator.Now; state.NextCheck += IdleInterval)
        {
            Measure(device, state.NextCheck);
        }
    }

    /// <summary>Returns the bits so far of the further copies into which handovers divided multicasts.</summary>
    public long CountCopiedBits(IEnumerable<int> devices) => devices.Sum(device => _states[device].CopiedBits);

    /// <summary>Gives a transmission its current path, or hands it over to other cells.</summary>
    public void Follow(int cell, ref Transmission transmission)
    {
        var transfer = transmission.Transfer;
        if (FindNewLinks(cell, transfer) is not { } links)
        {
            return;
        }

        // A multicast with another callback cannot be divided.
        if (links.Count == 1 ? links.Contains(cell) : transfer.Done is not DownlinkArrival)
        {
            var path = new RadioPath([.. links.SelectMany(part => part)]) { IsPinned = transfer.Path.IsPinned };
            transmission.ChangePath(path, simulator.Now);
        }
        else
        {
            transmission.HandOver(simulator.Now, bits => SendRest(transfer with { SizeBits = bits }, links));
        }
    }

    /// <summary>Continues a transfer in the cells that now serve its devices.</summary>
    private void SendRest(Transfer rest, ILookup<int, RadioLink> linksByCell)
    {
        foreach (var (index, links) in linksByCell.Index())
        {
            // The sender has counted one copy. A further one is booked to one of its devices, and so to their task.
            _states[links.First().Device].CopiedBits += index > 0 ? rest.SizeBits : 0;
            var done = rest.Done is DownlinkArrival whole
                ? new DownlinkArrival(network.Access, [.. links.Select(one => one.Device)], whole.Receiver)
                : rest.Done;
            var channel = rest.Path.IsUplink ? network.Uplink(links.Key) : network.Downlink(links.Key);
            channel.Enqueue(rest with { Path = new RadioPath([.. links]), Done = done });
        }
    }

    /// <summary>Returns a transfer's links at the current positions, by serving cell; null if none changed.</summary>
    /// <param name="cell">The cell that carries the transfer.</param>
    private ILookup<int, RadioLink>? FindNewLinks(int cell, Transfer transfer)
    {
        var path = transfer.Path;
        int GetCell(RadioLink link) => path.IsPinned ? cell : network.Serving.Find(link.Device) ?? cell;
        var hasChanged = false;
        foreach (var link in path.Links)
        {
            CatchUp(link.Device);
            Measure(link.Device, simulator.Now);
            hasChanged |= GetCell(link) != cell || _states[link.Device].MeasuredAt > transfer.PathAt;
        }

        RadioLink Renew(RadioLink link) =>
            path.IsUplink ? budget.Uplink(link.Device, GetCell(link)) : budget.Downlink(GetCell(link), link.Device);
        return hasChanged ? path.Links.ToLookup(GetCell, Renew) : null;
    }

    private void Measure(int device, SimTime time)
    {
        var position = positions.At(device, time);
        if (network.Serving.Find(device) is { } cell
            && position.DistanceMetres(_states[device].Position) >= StepMetres)
        {
            Serve(device, _states[device].Allowed.IsDefault ? cell : ChooseCell(device, cell, position), time);
        }
    }

    private int ChooseCell(int device, int serving, Position position)
    {
        var servingMetres = positions.MeasureToStation(position, serving);
        var limitMetres = budget.IsNearestBest ? servingMetres : double.PositiveInfinity;
        var (best, bestDb) = (serving, budget.ComputeCellularLossDb(device, serving, servingMetres) - HysteresisDb);
        foreach (var cell in _states[device].Allowed)
        {
            var metres = positions.MeasureToStation(position, cell);
            if (metres < limitMetres && budget.ComputeCellularLossDb(device, cell, metres) is var db && db < bestDb)
            {
                (best, bestDb) = (cell, db);
            }
        }

        return best;
    }

    private void Serve(int device, int cell, SimTime time)
    {
        network.Serving.Set(device, cell);
        _states[device].MeasuredAt = time;
        _states[device].Position = positions.At(device, time);
    }

    private record struct State(
        SimTime MeasuredAt, Position Position, SimTime NextCheck, ImmutableArray<int> Allowed, long CopiedBits);
}
