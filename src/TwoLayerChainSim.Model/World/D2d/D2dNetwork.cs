using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.World.D2d;
using TwoLayerChainSim.Model.World.Radio;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The simulated D2D transport within an LMUC. A broadcast is one transmission at the rate of the worst member in
/// range; each receiver then adds its own propagation delay. Transmitters that take turns on a channel are served first
/// in, first out.
/// </summary>
/// <remarks>
/// A busy D2D channel takes its bandwidth from the cell's uplink, unless D2D has its own band. A device can receive on
/// all channels while it sends. Each pair of devices draws its propagation delays from its own random stream, which is
/// new in every episode. The delays therefore do not depend on other pairs or on earlier episodes.
/// <para>
/// A member is a device of this network. Public methods take device numbers; private ones take member indices.
/// </para>
/// </remarks>
public sealed class D2dNetwork : IEventHandler
{
    /// <summary>
    /// The value of <c>Delivery.To</c> for a broadcast. It stands for all members in range of the sender.
    /// </summary>
    private const int AllHearers = -1;

    private readonly Simulator _simulator;
    private readonly D2dGroup _group;
    private readonly ImmutableArray<int> _members;
    /// <summary>For each member, the indices of the members in its range.</summary>
    private readonly ImmutableArray<ImmutableArray<int>> _hearers;
    private readonly ImmutableArray<RadioPath?> _broadcastPaths;
    private readonly DelayDistribution _propagation;
    private readonly Dictionary<int, int> _memberOf = [];
    /// <summary>For each member, the device numbers of the members in its range.</summary>
    private readonly ImmutableArray<ImmutableArray<int>> _inRange;
    private readonly RadioChannel[] _channels;
    private readonly SimDuration[] _airtimes;
    private readonly Dictionary<(int From, int To), RadioPath> _unicastPaths = [];
    private readonly RandomStream?[][] _delayStreams;
    private readonly Func<int, int, RandomStream> _createDelayStream;

    /// <summary>
    /// The messages that are waiting for their channel or being transmitted. A broadcast takes one slot here, not one
    /// per receiver, to save memory in large committees.
    /// </summary>
    private readonly SlotPool<Delivery> _unsent = new();

    /// <summary>The messages that have been transmitted and are propagating, with one slot per receiver.</summary>
    private readonly SlotPool<Delivery> _deliveries = new();
    private readonly Arrivals _arrivals;

    /// <summary>Creates an idle network.</summary>
    /// <param name="radio">Fading, and the bandwidth of the uplink.</param>
    /// <param name="streams">The random streams of the replication, for the propagation delays.</param>
    /// <param name="uplink">The uplink whose spectrum is used; null if D2D has its own band.</param>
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
        var members = schedule.Group.Members;
        _simulator = simulator;
        _propagation = options.Propagation;
        _arrivals = new Arrivals(this);
        _group = schedule.Group;
        _members = members;
        _hearers = schedule.Group.Hearers;
        _broadcastPaths = schedule.BroadcastPaths;

        var spectrum = uplink is null
            ? null
            : new D2dSpectrum(options.Channels, options.ChannelBandwidthHz / radio.UplinkBandwidthHz, uplink);
        var channelOptions = radio.Channel(options.ChannelBandwidthHz, Contention.Fifo);
        _channels = new RadioChannel[members.Length];
        _airtimes = new SimDuration[members.Length];
        for (var member = 0; member < members.Length; member++)
        {
            _memberOf.Add(members[member], member);

            // Members that must take turns share one RadioChannel, which is created for the first of them.
            var firstSharingMember = schedule.Turns[member];
            _channels[member] = firstSharingMember < member
                ? _channels[firstSharingMember]
                : new RadioChannel(
                    simulator,
                    channelOptions,
                    spectrum?.CreateListener(schedule.Channels[member]),
                    sent: (sender, airtime) => _airtimes[sender] += airtime)
                {
                    Received = (path, airtime) => Receptions?.Add(path, airtime),
                    FollowMovement = _group.MembersMove ? FollowMovement : null,
                };
        }

        _inRange = [.. _hearers.Select(hearers => hearers.Select(member => members[member]).ToImmutableArray())];
        _delayStreams = [.. members.Select(_ => new RandomStream?[members.Length])];
        _createDelayStream =
            (from, to) => streams.Stream("d2d-propagation", GetPairKey(topology, members[from], members[to]), episode);
    }

    /// <summary>The record of the time that devices spend receiving; null, the default, to keep none.</summary>
    internal ReceptionTimes? Receptions { get; init; }

    /// <summary>Returns the devices that a device's broadcasts reach, in the order of the member list.</summary>
    public ImmutableArray<int> InRange(int device) => _inRange[_memberOf[device]];

    /// <summary>Returns true if a member's broadcasts reach another device, which need not be a member.</summary>
    internal bool IsInRange(int device, int other) =>
        _memberOf.TryGetValue(other, out var hearer) && _group.Hears(_memberOf[device], hearer);

    /// <summary>
    /// Returns the members that a device can reach only through the base station, in the order of the member list.
    /// </summary>
    public ImmutableArray<int> OutOfRange(int device)
    {
        var inRange = InRange(device);
        return [.. _members.Where(other => other != device && !inRange.Contains(other))];
    }

    /// <summary>Returns the total duration of a device's completed transmissions.</summary>
    public SimDuration Airtime(int device) => _airtimes[_memberOf[device]];

    /// <summary>Sends one transmission to all members in range; does nothing if there are none.</summary>
    /// <param name="sizeBits">Size in bit, at least 0.</param>
    /// <param name="receiver">Notified of the arrival at each device in range.</param>
    /// <param name="token">Passed to <paramref name="receiver"/>.</param>
    public void Broadcast(int device, long sizeBits, IReceiver receiver, long token)
    {
        var from = _memberOf[device];
        if (_broadcastPaths[from] is { } path)
        {
            Transmit(new Delivery(from, To: AllHearers, receiver, token), path, sizeBits);
        }
    }

    /// <summary>Sends to one member in range.</summary>
    /// <param name="target">The receiving member, in range.</param>
    /// <param name="sizeBits">Size in bit, at least 0.</param>
    /// <param name="token">Passed to <paramref name="receiver"/>.</param>
    public void Send(int device, int target, long sizeBits, IReceiver receiver, long token)
    {
        var from = _memberOf[device];
        var to = _memberOf[target];
        var linkIndex = _hearers[from].IndexOf(to);
        Require.That(linkIndex >= 0, $"device {target} is not in D2D range of device {device}");
        if (!_unicastPaths.TryGetValue((from, to), out var path))
        {
            path = new RadioPath(_broadcastPaths[from]!.Links[linkIndex]);
            _unicastPaths[(from, to)] = path;
        }

        Transmit(new Delivery(from, to, receiver, token), path, sizeBits);
    }

    /// <summary>Aborts the unfinished transmissions of a device.</summary>
    /// <returns>The bits that were not sent.</returns>
    internal long Abort(int device)
    {
        var member = _memberOf[device];
        return _channels[member].Abort(transfer => transfer.Sender == member);
    }

    /// <inheritdoc/>
    void IEventHandler.Handle(long token)
    {
        // A transmission has ended. The token is its slot.
        var sent = _unsent[(int)token];
        _unsent.Remove((int)token);
        if (sent.To != AllHearers)
        {
            Propagate(sent);
            return;
        }

        // Schedule the arrivals from the last hearer to the first. Keep this order: it decides which of two
        // simultaneous arrivals happens first, and so affects the results.
        var hearers = _hearers[sent.From];
        for (var i = hearers.Length - 1; i >= 0; i--)
        {
            Propagate(sent with { To = hearers[i] });
        }
    }

    /// <summary>Gives a transmission its current path. It keeps the former one if nobody hears it any more.</summary>
    private void FollowMovement(ref Transmission transmission)
    {
        var transfer = transmission.Transfer;
        if (_group.UpdateLinks(transfer.Path.Links, _unsent[(int)transfer.Token].Receiver) is [_, ..] links)
        {
            transmission.ChangePath(new RadioPath(links), _simulator.Now);
        }
    }

    /// <summary>Schedules the arrival at one receiver, after the propagation delay of its link.</summary>
    private void Propagate(in Delivery delivery)
    {
        // Draw the delay even for a device that ignores the message, so that later draws do not depend on who listens.
        var stream = _delayStreams[delivery.From][delivery.To] ??= _createDelayStream(delivery.From, delivery.To);
        var delay = _propagation.Sample(stream);
        if (delivery.Receiver.Listens(_members[delivery.To]))
        {
            delay = _simulator.Causes?.Changed(DescribeHop(delivery), delay) ?? delay;
            _simulator.After(delay, _arrivals, _deliveries.Add(delivery));
        }
    }

    /// <summary>Returns the label of a propagation delay for reports.</summary>
    private Cause DescribeHop(in Delivery delivery) => new(
        "a message travelled from device {0} to device {1}",
        _members[delivery.From], _members[delivery.To],
        "the D2D link from device {0} to device {1}");

    private static long GetPairKey(Topology topology, int from, int to) => unchecked((long)StableHash.Combine(
        (ulong)topology.Devices[from].StableId, (ulong)topology.Devices[to].StableId));

    private void Transmit(in Delivery message, RadioPath path, long sizeBits) =>
        _channels[message.From].Start(message.From, path, sizeBits, this, _unsent.Add(message));

    /// <summary>A message between two members, with the handler and the token for reporting its arrival.</summary>
    private readonly record struct Delivery(int From, int To, IReceiver Receiver, long Token);

    /// <summary>The handler for the end of a propagation delay. Its token is a slot of <c>_deliveries</c>.</summary>
    private sealed class Arrivals(D2dNetwork network) : IEventHandler
    {
        public void Handle(long token)
        {
            var delivery = network._deliveries[(int)token];
            network._deliveries.Remove((int)token);
            network._simulator.Causes?.Ended(network.DescribeHop(delivery));
            delivery.Receiver.Received(network._members[delivery.To], delivery.Token);
        }
    }
}
