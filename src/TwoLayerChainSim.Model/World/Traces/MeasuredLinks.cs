namespace TwoLayerChainSim.Model.World.Traces;

/// <summary>A transfer at a measured rate, from its request to its arrival.</summary>
internal readonly record struct TimedTransfer(int Device, SimTime RequestedAt, SimTime EndedAt)
{
    public SimDuration Duration => EndedAt - RequestedAt;
}

/// <summary>The measured links between all devices and their sites.</summary>
internal sealed record CellularRates(MeasuredLinks Uplinks, MeasuredLinks Downlinks)
{
    public bool IsDown(int device, SimTime time) => Uplinks.IsDown(device, time) || Downlinks.IsDown(device, time);
}

/// <summary>The measured uplinks or downlinks of all devices, and the time that each has spent on them.</summary>
/// <remarks>Cells may be simulated in parallel, so all state is kept by device.</remarks>
/// <param name="replays">The trace of each device.</param>
/// <param name="factor">The factor on all rates.</param>
/// <param name="bandHz">The bandwidth of a cell. A sender with a part of it gets that part of its rate.</param>
internal sealed class MeasuredLinks(
    DeviceTraces traces, ImmutableArray<TraceReplay> replays, bool isUplink, double factor, double bandHz)
{
    /// <summary>A transfer is slow if its link had less than this share of the typical rate.</summary>
    private const double SlowShare = 0.1;

    /// <summary>About 190 years, which leaves room for a trace's offset before the clock overflows.</summary>
    private const double NeverNanoseconds = 6e18;

    private readonly double _typicalRate = (isUplink ? traces.Uplinks : traces.Downlinks).Typical;
    private readonly LinkUse[] _uses = new LinkUse[replays.Length];

    public bool IsUplink => isUplink;

    /// <summary>The rate of a typical device that is alone in its cell, in bit/s.</summary>
    public double TypicalRate => factor * _typicalRate;

    public DeviceTrace GetTrace(int device) => replays[device].Trace;

    /// <summary>Returns the mean rate of a device that is alone in its cell, in bit/s.</summary>
    public double GetMeanRate(int device) => factor * GetCurve(device).Mean;

    /// <summary>Returns the same without the device's outages.</summary>
    public double GetWorkingRate(int device) => factor * GetCurve(device).MeanWhilePositive;

    /// <summary>Returns true if a device's rate is zero at a time.</summary>
    public bool IsDown(int device, SimTime time) =>
        GetCurve(device).FindWaitUntilPositive(replays[device].ToTraceTime(time)) != 0;

    /// <summary>Returns the part of its rate that a sender gets with a share of the bandwidth.</summary>
    public double ToShare(double shareHz) => shareHz / bandHz;

    /// <summary>Returns the bits that a device's whole rate carries between two times.</summary>
    public double CountBits(int device, SimTime from, SimTime to) =>
        factor * GetCurve(device).Integrate(replays[device].ToTraceTime(from), replays[device].ToTraceTime(to));

    /// <summary>Returns the time at which a device's whole rate has carried some bits.</summary>
    /// <returns><see cref="SimTime.MaxValue"/> if the clock cannot reach it.</returns>
    public SimTime FindEnd(int device, SimTime from, double bits)
    {
        var nanoseconds = GetCurve(device).FindDuration(replays[device].ToTraceTime(from), bits / factor);
        return from.Nanoseconds + nanoseconds < NeverNanoseconds
            ? from + new SimDuration((long)Math.Round(nanoseconds))
            : SimTime.MaxValue;
    }

    /// <summary>Returns the parts of a transfer in which its device had the rate zero, and was offline.</summary>
    public (SimDuration Outage, SimDuration Offline) MeasureOutage(TimedTransfer transfer)
    {
        var replay = replays[transfer.Device];
        var (from, to) = (replay.ToTraceTime(transfer.RequestedAt), replay.ToTraceTime(transfer.EndedAt));
        return (
            new(GetCurve(transfer.Device).MeasureZeroTime(from, to)),
            new(replay.Trace.Online?.MeasureZeroTime(from, to) ?? 0));
    }

    /// <summary>Records a transfer that has arrived.</summary>
    public void Record(TimedTransfer transfer)
    {
        ref var use = ref _uses[transfer.Device];
        var capacityBits = CountBits(transfer.Device, transfer.RequestedAt, transfer.EndedAt);
        if (capacityBits >= SlowShare * TypicalRate * transfer.Duration.TotalSeconds)
        {
            // Simultaneous transfers count once.
            use.OrdinaryTime += transfer.EndedAt - SimTime.Max(transfer.RequestedAt, use.LastEnd);
        }
        else if (transfer.Duration > use.LongestSlow.Duration)
        {
            use.LongestSlow = transfer;
        }

        use.LastEnd = transfer.EndedAt;
    }

    /// <summary>
    /// Returns the longest slow transfer of some devices, and the longest time that one of them spent on other
    /// transfers. The record of these devices then starts again.
    /// </summary>
    /// <param name="since">The time before which no slow transfer counts, because its episode did not wait.</param>
    public (TimedTransfer Slow, SimDuration Ordinary) TakeLongest(IEnumerable<int> devices, SimTime since)
    {
        (TimedTransfer Slow, SimDuration Ordinary) longest = default;
        foreach (var device in devices)
        {
            var (slow, ordinary, _) = _uses[device];
            longest.Slow = slow.RequestedAt >= since && slow.Duration > longest.Slow.Duration ? slow : longest.Slow;
            longest.Ordinary = SimDuration.Max(longest.Ordinary, ordinary);
            _uses[device] = default;
        }

        return longest;
    }

    private StepCurve GetCurve(int device) => (isUplink ? GetTrace(device).Uplink : GetTrace(device).Downlink)!;

    private record struct LinkUse(TimedTransfer LongestSlow, SimDuration OrdinaryTime, SimTime LastEnd);
}
