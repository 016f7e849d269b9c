using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.World;
using Transmission = TwoLayerChainSim.Model.Consensus.Committees.Transmission;

namespace TwoLayerChainSim.Model.Schemes.BlockFl;

/// <summary>
/// Messages between devices that MEC nodes relay without sending anything twice: one copy over the uplink, one to each other MEC node
/// with receivers, and there one distribution. Every MEC node serves a message once, first in first out.
/// </summary>
internal sealed class OneCopyTransport : ICommitteeTransport
{
    private readonly SimulatedWorld _world;
    private readonly ImmutableArray<int> _devices;
    private readonly TrafficMeter _traffic;
    private readonly SimDuration _service;
    private readonly FifoServer[] _relays;

    /// <summary>Idle relays.</summary>
    /// <param name="devices">Devices by replica index.</param>
    public OneCopyTransport(SimulatedWorld world, ImmutableArray<int> devices, TrafficMeter traffic)
    {
        (_world, _devices, _traffic) = (world, devices, traffic);
        _service = world.Units(world.Options.Chain.ProcessingUnits * world.Options.Chain.RelayProcessing);
        _relays = RelayTransport.IdleRelays(world);
    }

    public void Transmit(in Transmission transmission)
    {
        var (from, size) = (_devices[transmission.From], transmission.SizeBits);
        var arrivals = new Dictionary<int, Arrival>(transmission.Receivers.Length);
        for (var i = 0; i < transmission.Receivers.Length; i++)
        {
            arrivals.Add(_devices[transmission.Receivers[i]], transmission.ArrivalAt(i));
        }

        var here = _world.CellOf(from);
        _traffic.UplinkBits += size;
        _world.Cellular.Upload(from, size, new CallbackHandler(() => Serve(here, () =>
        {
            foreach (var cell in arrivals.GroupBy(arrival => _world.CellOf(arrival.Key)))
            {
                PassOn(here, cell.Key, new(cell), size);
            }
        })), 0);
    }

    private void PassOn(int here, int cell, Dictionary<int, Arrival> arrivals, long size)
    {
        if (cell == here)
        {
            Distribute(cell, arrivals, size);
        }
        else if (cell == CellularNetwork.Nowhere)
        {
            Lose(arrivals.Values);
        }
        else
        {
            _traffic.BackboneBits += size;
            _world.Backbone.Send(
                _world.BackboneNode(here), _world.BackboneNode(cell), size,
                new CallbackHandler(() => Serve(cell, () => Distribute(cell, arrivals, size))), 0);
        }
    }

    /// <summary>To those that are still there.</summary>
    private void Distribute(int cell, Dictionary<int, Arrival> arrivals, long size)
    {
        var members = arrivals.Keys.Where(device => _world.CellOf(device) == cell).ToHashSet();
        Lose(arrivals.Where(arrival => !members.Contains(arrival.Key)).Select(arrival => arrival.Value));
        if (members.Count > 0)
        {
            _traffic.DownlinkBits += _world.Options.Radio.Downlink == DownlinkMode.Multicast ? size : size * members.Count;
            _world.Cellular.Distribute(cell, [.. members], size, new ReceiverFilter(members, device => arrivals[device].Deliver()), 0);
        }
    }

    private static void Lose(IEnumerable<Arrival> arrivals)
    {
        foreach (var arrival in arrivals)
        {
            arrival.Lose();
        }
    }

    private void Serve(int cell, Action served) =>
        _world.Simulator.After(_relays[cell].Enter(_service) - _world.Simulator.Now, served);
}
