using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Swarm;

/// <summary>
/// The deadline by which a live protocol must make its next decision, derived from its timeouts and the network's
/// delays.
/// </summary>
/// <remarks>
/// The deadline counts from the last decision or from the time at which the network has healed (the global
/// stabilization time, GST), whichever is later. It allows for f+3 views with doubling timeouts: the current view, f+1
/// failed leaders and one correct leader. It adds three message delays and the longest extra delay of a held message.
/// The doubling starts from the largest current timeout of a correct replica, but from at least twice the time that the
/// messages of one view need. That minimum also covers earlier views whose timeouts are too short to succeed, because
/// doubling timeouts sum to less than the next one.
/// </remarks>
/// <param name="faults">
/// The number f of tolerated faults. If leaders are drawn at random, it is increased by the number of further faulty
/// leaders that may follow each other.
/// </param>
internal sealed class LivenessClock(SwarmRecord record, int faults)
{
    /// <summary>
    /// Number of message delays in the longest view of any protocol: a view change, its answer, and the eight hops of
    /// basic HotStuff.
    /// </summary>
    private const int HopsMax = 10;

    /// <summary>
    /// Upper limit of a wait, about thirty years. The simulator's 64-bit nanosecond clock can hold eight such waits in
    /// a row.
    /// </summary>
    private const double MaxWaitSeconds = 1e9;

    /// <summary>The timeout that each replica set last.</summary>
    private readonly SimDuration[] _timers = new SimDuration[record.Replicas];

    /// <summary>The time from which no network fault or outage obstructs the replicas that must decide.</summary>
    public SimTime Healed { get; } = Microseconds.ToTime(GetHealTimeUs(record));

    public SimTime Deadline { get; private set; }

    /// <summary>Wraps a replica's context so that this clock sees its timeouts.</summary>
    public IReplicaContext Watch(IReplicaContext context, int replica) =>
        new TimerRecordingContext(this, context, replica);

    /// <summary>Recomputes the deadline after the network has healed or a replica has decided.</summary>
    /// <param name="messagesInFlight">Number of messages sent but not yet delivered or lost.</param>
    public void Restart(SimTime now, long messagesInFlight)
    {
        // A processor's queue holds at most the messages in flight and those of one view, which a Byzantine replica
        // may send twice.
        var queueLength = messagesInFlight + (2 * HopsMax * record.Replicas);

        // The longest time for one message: its travel plus its wait in the receiver's queue.
        var hop = Microseconds.ToDuration(record.LongestDelayUs + (record.ProcessingUs * queueLength));
        var firstTimeout = SimDuration.Max(_timers.Max(), hop * (2 * HopsMax));

        // The sum of f+3 doubling timeouts.
        var viewSeconds = firstTimeout.TotalSeconds * ((1L << (faults + 3)) - 1);
        var wait = SimDuration.FromSeconds(Math.Min(MaxWaitSeconds, viewSeconds))
            + (hop * 3)
            + Microseconds.ToDuration(record.HoldMaxUs);
        Deadline = SimTime.Max(now, Healed) + wait;
    }

    /// <summary>
    /// Returns the latest of these times: the end of random message faults, the end of each temporary partition or
    /// crash, and the start of a permanent partition.
    /// </summary>
    private static long GetHealTimeUs(SwarmRecord record)
    {
        var partitionEnds = record.Partitions.Where(partition => partition.StopUs != PartitionEpisode.Never)
            .Select(partition => partition.StopUs);
        var recoveries = record.Faults.Where(fault => fault is { IsByzantine: false, IsPermanentCrash: false })
            .Select(fault => fault.StopUs);
        var permanentPartitionStarts = record.Partitions.Where(partition => partition.StopUs == PartitionEpisode.Never)
            .Select(partition => partition.StartUs);
        return partitionEnds.Concat(recoveries).Concat(permanentPartitionStarts).Append(record.HealUs).Max();
    }

    private sealed class TimerRecordingContext(LivenessClock clock, IReplicaContext inner, int replica)
        : ReplicaContextDecorator(inner)
    {
        public override void SetTimer(int timer, SimDuration delay)
        {
            clock._timers[replica] = delay;
            base.SetTimer(timer, delay);
        }
    }
}
