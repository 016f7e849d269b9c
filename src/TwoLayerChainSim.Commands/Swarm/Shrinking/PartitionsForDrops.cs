using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Commands.Swarm.Shrinking;

/// <summary>A shrinking step that replaces several individually dropped messages with one network partition.</summary>
/// <remarks>The partition may drop more messages, but it is a single fault and thus easier to understand.</remarks>
internal static class PartitionsForDrops
{
    /// <summary>
    /// Maximum committee size for which all partitions are tried. In larger committees, only single replicas are cut
    /// off.
    /// </summary>
    private const int MaxReplicasForAllPartitions = 4;

    /// <summary>
    /// Returns copies of the record, in each of which one partition replaces several drops. The copy that replaces the
    /// most drops comes first.
    /// </summary>
    public static IEnumerable<SwarmRecord> GenerateCandidates(SwarmRecord record, SendTimes times) =>
        from candidate in FindPartitions(record, times)
        orderby candidate.ReplacedDrops.Count descending
        select record with
        {
            Partitions = record.Partitions.Add(candidate.Partition),
            MessageFaults = record.MessageFaults.RemoveRange(candidate.ReplacedDrops),
        };

    /// <summary>
    /// Returns every partition that covers at least two of the record's dropped messages, together with these messages.
    /// Each period from one such message's send time to another's is tried.
    /// </summary>
    private static IEnumerable<(PartitionPeriod Partition, List<MessageFault> ReplacedDrops)> FindPartitions(
        SwarmRecord record, SendTimes times)
    {
        var drops = record.MessageFaults
            .Where(fault => fault.Fate == MessageFate.Drop)
            .Select(fault => (Message: fault, SentUs: times.GetSendTimeUs(fault)))
            .Where(drop => drop.SentUs is not null)
            .ToList();
        foreach (var (side, isOneWay) in EnumerateSides(record.Replicas))
        {
            // The period is set below; the links that the partition cuts do not depend on it.
            var partition = new PartitionPeriod(StartUs: 0, StopUs: 0, isOneWay, side);
            var dropsOnCutLinks = drops.Where(drop => partition.Cuts(drop.Message.From, drop.Message.To)).ToList();
            var sendTimesUs = dropsOnCutLinks.Select(drop => drop.SentUs!.Value).Distinct().Order().ToList();
            for (var first = 0; first < sendTimesUs.Count; first++)
            {
                for (var last = first; last < sendTimesUs.Count; last++)
                {
                    var start = sendTimesUs[first];
                    var stop = sendTimesUs[last] + 1; // The end is exclusive, so it lies 1 µs after the last message.
                    var replacedDrops = dropsOnCutLinks
                        .Where(drop => drop.SentUs >= start && drop.SentUs < stop)
                        .Select(drop => drop.Message)
                        .ToList();
                    if (replacedDrops.Count > 1)
                    {
                        yield return (partition with { StartUs = start, StopUs = stop }, replacedDrops);
                    }
                }
            }
        }
    }

    /// <summary>Returns the partitions to try, each as the bit set of the replicas on one side.</summary>
    private static IEnumerable<(ulong Side, bool IsOneWay)> EnumerateSides(int replicas)
    {
        var all = (1UL << replicas) - 1;
        var singles = Enumerable.Range(0, replicas).Select(replica => 1UL << replica);
        var sides = replicas <= MaxReplicasForAllPartitions
            ? Enumerable.Range(1, (int)all - 1).Select(side => (ulong)side)
            : singles.Concat(singles.Select(single => all & ~single));
        foreach (var side in sides)
        {
            // A side and its complement give the same two-way partition, so only one of them is used for it.
            var containsReplicaZero = (side & 1) != 0;
            if (containsReplicaZero)
            {
                yield return (side, IsOneWay: false);
            }

            yield return (side, IsOneWay: true);
        }
    }
}

/// <summary>An observer that records the send time of each message, by link and sequence number.</summary>
internal sealed class SendTimes(int replicas) : ICommitteeObserver
{
    private readonly Dictionary<(int From, int To, int Number), long> _times = [];

    /// <summary>Number of messages sent on each link, by sender and then receiver.</summary>
    private readonly int[] _sent = new int[replicas * replicas];

    /// <summary>Returns the send time in µs of the message that a fault concerns; null if it was never sent.</summary>
    public long? GetSendTimeUs(MessageFault fault) =>
        _times.TryGetValue((fault.From, fault.To, fault.Number), out var time) ? time : null;

    public void Sent(SimTime now, int receiver, in ConsensusMessage message)
    {
        var number = _sent[(message.From * replicas) + receiver]++;
        _times[(message.From, receiver, number)] = Microseconds.FromTime(now);
    }
}
