using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// How the members of a local chain reach each other in one episode: members in D2D range by one broadcast on the scheduled
/// channel, the MEC node by the uplink, members out of range over one relaying device or through the base station.
/// </summary>
internal sealed class LocalRadio
{
    private readonly SimulatedWorld _world;
    private readonly int _cell;
    private readonly TrafficMeter _traffic;
    private readonly ImmutableArray<int> _devices;
    private readonly D2dNetwork? _d2d;
    private readonly Dictionary<int, int> _passedOn = [];

    /// <summary>Schedules the D2D channels of the selected devices, and of those that only relay.</summary>
    public LocalRadio(SimulatedWorld world, int cell, CellSelection selection, Episode episode)
    {
        (_world, _cell, _traffic) = (world, cell, episode.Traffic);
        _devices = world.Options.D2d.Relays == D2dRelays.All ? [.. selection.Selected, .. selection.Idle] : selection.Selected;
        if (world.Options.D2d.Enabled)
        {
            _d2d = world.ScheduleD2d(cell, _devices, episode.Number);
        }
    }

    /// <summary>The MEC node as a receiver or sender.</summary>
    public static int Mec => -1;

    /// <summary>Messages to receivers that went over D2D so far.</summary>
    public long MessagesOverD2d { get; private set; }

    /// <summary>Those of them that a device passed on.</summary>
    public long MessagesRelayed { get; private set; }

    /// <summary>Messages to receivers that went through the base station so far, the MEC node among them.</summary>
    public long MessagesOverCellular { get; private set; }

    /// <summary>Time on the air of D2D transmissions so far.</summary>
    public SimDuration D2dAirtime
    {
        get
        {
            var airtime = SimDuration.Zero;
            foreach (var device in _devices)
            {
                airtime += _d2d?.Airtime(device) ?? SimDuration.Zero;
            }

            return airtime;
        }
    }

    /// <summary>Sends one message to several members; each is told once.</summary>
    /// <param name="from">A selected device, or <see cref="Mec"/>.</param>
    /// <param name="sizeBits">Size in bit.</param>
    /// <param name="receiver">Told when a member has it.</param>
    public void Send(int from, IReadOnlyList<int> to, long sizeBits, Action<int> receiver)
    {
        if (from == Mec)
        {
            MessagesOverCellular += to.Count;
            SendDown(to, sizeBits, receiver);
            return;
        }

        var isForMec = to.Contains(Mec);
        int[] devices = [.. to.Where(member => member != Mec)];
        var reached = SendD2d(from, devices, sizeBits, receiver);
        int[] far = reached.Count == devices.Length ? [] : [.. devices.Where(member => !reached.Contains(member))];
        if (far.Length > 0 || isForMec)
        {
            SendUp(from, far, isForMec, sizeBits, receiver);
        }
    }

    /// <summary>One upload for the MEC node and for all whom only the base station reaches.</summary>
    private void SendUp(int from, int[] far, bool isForMec, long sizeBits, Action<int> receiver)
    {
        if (!IsAttached(from))
        {
            return;
        }

        MessagesOverCellular += far.Length + (isForMec ? 1 : 0);
        _traffic.UplinkBits += sizeBits;
        var here = _world.CellOf(from);
        _world.Cellular.Upload(from, sizeBits, new CallbackHandler(() => Relay(here, _cell, sizeBits, () =>
        {
            if (isForMec)
            {
                receiver(Mec);
            }

            SendDown(far, sizeBits, receiver);
        })), 0);
    }

    /// <summary>One broadcast to those in range, and one more of each relay.</summary>
    /// <returns>The members that get the message so.</returns>
    private HashSet<int> SendD2d(int from, int[] to, long sizeBits, Action<int> receiver)
    {
        var direct = to.Where(member => Reaches(from, member)).ToHashSet();
        MessagesOverD2d += direct.Count;
        if (direct.Count == to.Length)
        {
            Broadcast(from, direct, sizeBits, receiver);
            return direct;
        }

        return SendRelayed(from, direct, [.. to.Where(member => !direct.Contains(member))], sizeBits, receiver);
    }

    /// <inheritdoc cref="SendD2d"/>
    private HashSet<int> SendRelayed(int from, HashSet<int> direct, HashSet<int> far, long sizeBits, Action<int> receiver)
    {
        var relays = RelaysTo(from, far);
        HashSet<int> relayed = [.. relays.Values.SelectMany(members => members)];
        MessagesOverD2d += relayed.Count;
        MessagesRelayed += relayed.Count;
        Broadcast(from, [.. direct, .. relays.Keys], sizeBits, member =>
        {
            if (direct.Contains(member))
            {
                receiver(member);
            }

            if (relays.TryGetValue(member, out var members))
            {
                Broadcast(member, members, sizeBits, receiver);
            }
        });
        return [.. direct, .. relayed];
    }

    private void Broadcast(int from, HashSet<int> to, long sizeBits, Action<int> receiver)
    {
        if (to.Count > 0)
        {
            _traffic.AddD2d(from, sizeBits);
            _d2d!.Broadcast(from, sizeBits, new ReceiverFilter(to, receiver), 0);
        }
    }

    /// <summary>
    /// Who passes a message on, and to whom: of the devices in range that which reaches most of the others for what it has passed on so
    /// far, the first one where several do; then the next, until nobody reaches one more.
    /// </summary>
    private Dictionary<int, HashSet<int>> RelaysTo(int from, HashSet<int> far)
    {
        var relays = new Dictionary<int, HashSet<int>>();
        int[] near = _world.Options.D2d.Relays == D2dRelays.None ? [] : [.. _devices.Where(device => Reaches(from, device))];
        while (far.Count > 0 && near.Length > 0)
        {
            var best = near.MaxBy(relay => far.Count(member => Reaches(relay, member)) / (1.0 + _passedOn.GetValueOrDefault(relay)));
            HashSet<int> reached = [.. far.Where(member => Reaches(best, member))];
            if (reached.Count == 0)
            {
                break;
            }

            relays.Add(best, reached);
            _passedOn[best] = _passedOn.GetValueOrDefault(best) + 1;
            far.ExceptWith(reached);
        }

        return relays;
    }

    /// <summary>True for a D2D link of the episode; it breaks when its ends go too far apart.</summary>
    private bool Reaches(int from, int to) => _d2d is not null && _d2d.InRange(from).Contains(to)
        && (_world.DevicePositions.AreFixed || _world.DevicePositions.Between(from, to) <= _world.Options.D2d.RangeMetres);

    /// <summary>Members that have left the cell are reached through their new base station and the backbone.</summary>
    private void Relay(int from, int to, long sizeBits, Action arrived)
    {
        if (from == to)
        {
            arrived();
            return;
        }

        _traffic.BackboneBits += sizeBits;
        _world.Backbone.Send(_world.BackboneNode(from), _world.BackboneNode(to), sizeBits, new CallbackHandler(arrived), 0);
    }

    /// <summary>Late votes can outlive their episode, and by then their sender or receiver may have left.</summary>
    private bool IsAttached(int device) => _world.CellOf(device) != CellularNetwork.Nowhere;

    private void SendDown(IReadOnlyList<int> devices, long sizeBits, Action<int> receiver)
    {
        var multicasts = _world.Options.Radio.Downlink == DownlinkMode.Multicast;
        foreach (var here in devices.Where(IsAttached).GroupBy(_world.CellOf))
        {
            int[] members = [.. here];
            _traffic.DownlinkBits += multicasts ? sizeBits : sizeBits * members.Length;
            Relay(_cell, here.Key, sizeBits, () => _world.Cellular.Distribute(
                here.Key, members, sizeBits, new ReceiverFilter([.. members], receiver), 0));
        }
    }
}
