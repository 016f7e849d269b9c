using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>
/// The deadline by which a live protocol must make its next decision, derived from its timeouts and the network's
/// delays.
/// </summary>
/// <remarks>
/// The deadline counts from the last decision or from the time at which the network has healed (the global
/// stabilization time, GST), whichever is later.
/// </remarks>
/// <param name="faults">The number of consecutive faulty leaders to allow for, usually f.</param>
internal sealed class LivenessClock(SwarmRecord record, int faults)
{
    /// <summary>
    /// Number of consecutive message delays (hops) in the longest view of any protocol: one for the view change, one
    /// for its answer, and eight for the phases of basic HotStuff.
    /// </summary>
    private const int HopsMax = 10;

    /// <summary>
    /// Upper limit of a wait, about thirty years. The simulator's 64-bit nanosecond clock can hold eight such waits in
    /// a row.
    /// </summary>
    private const double MaxWaitSeconds = 1e9;

    /// <summary>The timeout that each replica set last.</summary>
    private readonly SimDuration[] _timeouts = new SimDuration[record.Replicas];

    /// <summary>
    /// The time from which the network no longer changes, and so counts as healed. All temporary faults have ended by
    /// then. A permanent partition never ends, so it only needs to have begun.
    /// </summary>
    public SimTime Healed { get; } = Microseconds.ToTime(GetHealTimeUs(record));

    public SimTime Deadline { get; private set; }

    /// <summary>Wraps a replica's context so that this clock sees its timeouts.</summary>
    public IReplicaContext Watch(IReplicaContext context, int replica) =>
        new TimerRecordingContext(this, context, replica);

    /// <summary>Recomputes the deadline after the network has healed or a replica has decided.</summary>
    /// <param name="messagesInFlight">Number of messages sent but not yet delivered or lost.</param>
    public void Restart(SimTime now, long messagesInFlight)
    {
        // A replica's queue holds at most the messages in flight and those of one view, which a Byzantine replica may
        // send twice.
        var messagesPerView = HopsMax * record.Replicas;
        var queueLength = messagesInFlight + (2 * messagesPerView);

        // The longest time for one message: its travel plus its wait in the receiver's queue.
        var longestHop = Microseconds.ToDuration(record.LongestDelayUs + (record.ProcessingUs * queueLength));
        var longestView = longestHop * HopsMax;

        // Timeouts double from view to view, so the views whose timeouts are too short to succeed take less than twice
        // the longest view in total. Assuming a first timeout of at least that length allows for these views.
        var firstTimeout = SimDuration.Max(_timeouts.Max(), longestView * 2);

        // Allow for the current view, one view per faulty leader, one spare view, and the view that decides.
        var views = faults + 3;

        // The doubling timeouts add up to firstTimeout × (1 + 2 + 4 + ...) = firstTimeout × (2^views - 1).
        var sumOfTimeoutsSeconds = firstTimeout.TotalSeconds * ((1L << views) - 1);

        // Add a safety margin of three hops. A fault may also hold a message back, by at most HoldMaxUs.
        var margin = (longestHop * 3) + Microseconds.ToDuration(record.HoldMaxUs);
        var wait = SimDuration.FromSeconds(Math.Min(MaxWaitSeconds, sumOfTimeoutsSeconds)) + margin;
        Deadline = SimTime.Max(now, Healed) + wait;
    }

    /// <summary>
    /// Returns the latest of these times: the end of random message faults, the end of each temporary partition or
    /// crash, and the start of a permanent partition.
    /// </summary>
    private static long GetHealTimeUs(SwarmRecord record)
    {
        var partitionEnds = record.Partitions.Where(partition => partition.StopUs != PartitionPeriod.Never)
            .Select(partition => partition.StopUs);
        var recoveries = record.Faults.Where(fault => fault is { IsByzantine: false, IsPermanentCrash: false })
            .Select(fault => fault.StopUs);
        var permanentPartitionStarts = record.Partitions.Where(partition => partition.StopUs == PartitionPeriod.Never)
            .Select(partition => partition.StartUs);
        return partitionEnds.Concat(recoveries).Concat(permanentPartitionStarts).Append(record.HealUs).Max();
    }

    private sealed class TimerRecordingContext(LivenessClock clock, IReplicaContext inner, int replica)
        : ReplicaContextDecorator(inner)
    {
        public override void SetTimer(int timer, SimDuration delay)
        {
            clock._timeouts[replica] = delay;
            base.SetTimer(timer, delay);
        }
    }
}
