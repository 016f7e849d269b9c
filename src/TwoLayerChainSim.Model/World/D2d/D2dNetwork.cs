namespace TwoLayerChainSim.Model.World;

/// <summary>
/// Messages between the devices of an LMUC over their scheduled D2D channels. A broadcast is one transmission at the rate of
/// the worst member in range; after it, each receiver has the message after its own propagation delay. Transmitters that take
/// turns on a channel are served first in first out.
/// </summary>
/// <remarks>
/// D2D uses the uplink spectrum of its cell: while a D2D channel is busy, its bandwidth is taken from the uplink. A device can
/// receive on all channels while it sends. Propagation draws are named by the pair and the episode, so they do not depend on
/// how much earlier episodes sent.
/// </remarks>
public sealed class D2dNetwork : IEventHandler
{
    private const int None = -1;
    private readonly Simulator _simulator;
    private readonly ImmutableArray<int> _members;
    private readonly ImmutableArray<ImmutableArray<int>> _hearers;
    private readonly ImmutableArray<RadioPath?> _broadcastPaths;
    private readonly DelayDistribution _propagation;
    private readonly Dictionary<int, int> _memberOf = [];
    private readonly ImmutableArray<ImmutableArray<int>> _inRange;
    private readonly RadioChannel[] _channels;
    private readonly SimDuration[] _airtimes;
    private readonly Dictionary<(int From, int To), RadioPath> _unicastPaths = [];
    private readonly RandomStream?[][] _delays;
    private readonly Func<int, int, RandomStream> _newDelays;
    private readonly SlotPool<Delivery> _deliveries = new();
    private readonly Arrivals _arrivals;

    /// <summary>An idle network.</summary>
    /// <param name="radio">Fading, and the bandwidth of the uplink.</param>
    /// <param name="streams">The streams of the replication; "d2d-propagation" by (pair, episode) is used.</param>
    /// <param name="uplink">The uplink whose spectrum is used; none when D2D has spectrum of its own.</param>
    public D2dNetwork(
        Simulator simulator,
        Topology topology,
        D2dSchedule schedule,
        RadioOptions radio,
        D2dOptions options,
        RandomStreams streams,
        int episode,
        RadioChannel? uplink = null)
    {
        (_simulator, _propagation, _arrivals) = (simulator, options.Propagation, new(this));
        var members = schedule.Group.Members;
        (_members, _hearers, _broadcastPaths) = (members, schedule.Group.Hearers, schedule.BroadcastPaths);
        var spectrum = uplink is null
            ? null
            : new D2dSpectrum(options.Channels, options.ChannelBandwidthHz / radio.UplinkBandwidthHz, uplink);
        var channel = radio.Channel(options.ChannelBandwidthHz, Contention.Fifo);
        (_channels, _airtimes) = (new RadioChannel[members.Length], new SimDuration[members.Length]);
        for (var member = 0; member < members.Length; member++)
        {
            _memberOf.Add(members[member], member);
            var turn = schedule.Turns[member];
            _channels[member] = turn < member
                ? _channels[turn]
                : new(simulator, channel, spectrum?.User(schedule.Channels[member]), (sender, airtime) => _airtimes[sender] += airtime);
        }

        _inRange = [.. _hearers.Select(hearers => hearers.Select(member => members[member]).ToImmutableArray())];
        _delays = [.. members.Select(_ => new RandomStream?[members.Length])];
        _newDelays = (from, to) => streams.Stream("d2d-propagation", Pair(topology, members[from], members[to]), episode);
    }

    /// <summary>The members in range of a device, in order of the group: those that its broadcasts reach.</summary>
    public ImmutableArray<int> InRange(int device) => _inRange[_memberOf[device]];

    /// <summary>The other members, in order of the group: those to be served through the base station.</summary>
    public ImmutableArray<int> OutOfRange(int device)
    {
        var inRange = InRange(device);
        return [.. _members.Where(other => other != device && !inRange.Contains(other))];
    }

    /// <summary>How long a device was on the air in transmissions that ended.</summary>
    public SimDuration Airtime(int device) => _airtimes[_memberOf[device]];

    /// <summary>Sends one transmission to all members in range; nothing when there is none.</summary>
    /// <param name="sizeBits">Size in bit, at least 0.</param>
    /// <param name="receiver">Told what becomes of it at each device in range.</param>
    /// <param name="token">Passed to <paramref name="receiver"/>.</param>
    public void Broadcast(int device, long sizeBits, IReceiver receiver, long token)
    {
        var from = _memberOf[device];
        if (_broadcastPaths[from] is { } path)
        {
            Transmit(from, _hearers[from].AsSpan(), path, sizeBits, receiver, token);
        }
    }

    /// <summary>Sends to one member in range.</summary>
    /// <param name="target">The receiving member, in range.</param>
    /// <param name="sizeBits">Size in bit, at least 0.</param>
    /// <param name="token">Passed to <paramref name="receiver"/>.</param>
    public void Send(int device, int target, long sizeBits, IReceiver receiver, long token)
    {
        var (from, to) = (_memberOf[device], _memberOf[target]);
        var place = _hearers[from].IndexOf(to);
        Require.That(place >= 0, $"device {target} is not in D2D range of device {device}");
        if (!_unicastPaths.TryGetValue((from, to), out var path))
        {
            _unicastPaths[(from, to)] = path = new(_broadcastPaths[from]!.Links[place]);
        }

        Transmit(from, [to], path, sizeBits, receiver, token);
    }

    /// <inheritdoc/>
    void IEventHandler.Handle(long token)
    {
        // The transmission ended: its messages travel on, each with its own delay.
        for (int slot = (int)token, next; slot != None; slot = next)
        {
            var delivery = _deliveries[slot];
            next = delivery.Next;
            var stream = _delays[delivery.From][delivery.To] ??= _newDelays(delivery.From, delivery.To);
            var delay = _propagation.Sample(stream);
            if (!delivery.Receiver.Listens(_members[delivery.To]))
            {
                _deliveries.Remove(slot);
                continue;
            }

            _simulator.After(_simulator.Causes?.Changed(Way(delivery), delay) ?? delay, _arrivals, slot);
        }
    }

    private Cause Way(in Delivery delivery) => new(
        "a message travelled from device {0} to device {1}",
        _members[delivery.From], _members[delivery.To],
        "the D2D link from device {0} to device {1}");

    private static long Pair(Topology topology, int from, int to) => unchecked((long)StableHash.Combine(
        (ulong)topology.Devices[from].StableId, (ulong)topology.Devices[to].StableId));

    private void Transmit(
        int from, ReadOnlySpan<int> receivers, RadioPath path, long sizeBits, IReceiver receiver, long token)
    {
        var last = None;
        foreach (var to in receivers)
        {
            last = _deliveries.Add(new(from, to, receiver, token, last));
        }

        _channels[from].Start(from, path, sizeBits, this, last);
    }

    /// <summary>A message to one receiver of a transmission; <c>Next</c> is the next message of the same transmission.</summary>
    private readonly record struct Delivery(int From, int To, IReceiver Receiver, long Token, int Next);

    private sealed class Arrivals(D2dNetwork network) : IEventHandler
    {
        public void Handle(long token)
        {
            var delivery = network._deliveries[(int)token];
            network._deliveries.Remove((int)token);
            network._simulator.Causes?.Ended(network.Way(delivery));
            delivery.Receiver.Received(network._members[delivery.To], delivery.Token);
        }
    }
}
