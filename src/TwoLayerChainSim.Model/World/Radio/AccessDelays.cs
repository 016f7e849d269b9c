namespace TwoLayerChainSim.Model.World.Radio;

/// <summary>The random time that each message spends in the operator's access network after its transmission.</summary>
/// <param name="distribution">The distribution of that time; null if it is always zero.</param>
internal sealed class AccessDelays(
    Simulator simulator, DelayDistribution? distribution, Topology topology, RandomStreams streams)
{
    private readonly RandomStream?[] _streams = new RandomStream?[topology.Devices.Length];

    /// <summary>Draws the access delay of a device's next message.</summary>
    public SimDuration Draw(int device) => distribution is null
        ? SimDuration.Zero
        : distribution.Sample(
            _streams[device] ??= streams.Stream("cellular-access", topology.Devices[device].StableId));

    public DelayAwaitable Wait(int device) => simulator.Delay(Draw(device), Describe(device));

    /// <summary>Wraps a handler so that it runs after the device's access delay.</summary>
    public IEventHandler Delay(int device, IEventHandler done) =>
        distribution is null ? done : new DelayedHandler(this, device, done);

    /// <summary>Wraps a handler so that it runs after the longest access delay among some devices.</summary>
    public IEventHandler DelayUntilLast(IReadOnlyList<int> devices, IEventHandler done) =>
        new LastArrival(this, devices, done);

    /// <summary>Calls a handler after a device's access delay.</summary>
    public void Deliver(int device, IEventHandler done, long token)
    {
        if (distribution is null)
        {
            done.Handle(token);
        }
        else
        {
            simulator.After(Draw(device), Describe(device), done, token);
        }
    }

    /// <summary>Returns the label of an access delay for reports.</summary>
    private static Cause Describe(int device) =>
        new("a message passed the access network of device {0}", device, With: "the access network of device {0}");

    private void DeliverAfterLongest(IReadOnlyList<int> devices, IEventHandler done, long token)
    {
        var latest = SimDuration.Zero;
        var causes = simulator.Causes;
        foreach (var device in devices)
        {
            var delay = Draw(device);
            delay = causes?.Changed(Describe(device), delay) ?? delay;
            causes?.Expect(causes.Current, causes.Now + delay, Describe(device));
            latest = SimDuration.Max(latest, delay);
        }

        simulator.After(latest, done, token);
    }

    private sealed class DelayedHandler(AccessDelays delays, int device, IEventHandler done) : IEventHandler
    {
        public void Handle(long token) => delays.Deliver(device, done, token);
    }

    private sealed class LastArrival(AccessDelays delays, IReadOnlyList<int> devices, IEventHandler done)
        : IEventHandler
    {
        public void Handle(long token) => delays.DeliverAfterLongest(devices, done, token);
    }
}

/// <summary>A handler that notifies the receiver for each device, after that device's access delay.</summary>
internal sealed class DownlinkArrival(AccessDelays delays, IReadOnlyList<int> devices, IReceiver receiver)
    : IEventHandler
{
    public IReceiver Receiver => receiver;

    public void Handle(long token)
    {
        var arrived = new ReceiverAdapter(receiver, token);
        for (var i = 0; i < devices.Count; i++)
        {
            delays.Deliver(devices[i], arrived, devices[i]);
        }
    }

    /// <summary>Notifies the receiver for one of the devices, if they get the message at different times.</summary>
    public void HandleOne(int device, long token) =>
        delays.Deliver(device, new ReceiverAdapter(receiver, token), device);
}
