using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Swarm.Shrinking;

/// <summary>
/// A shrinking step for failing scenarios that replaces several individually dropped messages with one network
/// partition.
/// </summary>
/// <remarks>
/// The partition may drop more messages, but it is a single fault and thus easier to understand. A side of a partition
/// is a bit set of replicas. A record's <c>Decisions</c> are its explicit faults of single messages, not consensus
/// decisions. A <see cref="PartitionEpisode"/> is a partition with its start and stop time.
/// </remarks>
internal static class PartitionsForDrops
{
    /// <summary>
    /// Maximum committee size for which all partitions are tried. In larger committees, one side is a single replica.
    /// </summary>
    private const int AllSidesUpTo = 4;

    /// <summary>
    /// Returns the candidate records, ordered so that the partition that replaces the most drops comes first.
    /// </summary>
    public static IEnumerable<SwarmRecord> GenerateCandidates(SwarmRecord record, SendTimes times) =>
        from cut in FindPartitions(record, times).OrderByDescending(cut => cut.Lost.Count)
        select record with
        {
            Partitions = record.Partitions.Add(cut.Episode),
            Decisions = record.Decisions.RemoveRange(cut.Lost),
        };

    /// <summary>
    /// Returns every partition that covers at least two of the record's dropped messages, together with these messages.
    /// Each period from one such message's send time to another's is tried.
    /// </summary>
    private static IEnumerable<(PartitionEpisode Episode, List<MessageDecision> Lost)> FindPartitions(
        SwarmRecord record, SendTimes times)
    {
        var drops = record.Decisions
            .Where(decision => decision.Fate == MessageFate.Drop)
            .Select(decision => (Decision: decision, At: times.GetSendTimeUs(decision)))
            .Where(drop => drop.At is not null)
            .ToList();
        foreach (var (side, isOneWay) in EnumerateSides(record.Replicas))
        {
            var partition = new PartitionEpisode(StartUs: 0, StopUs: 0, isOneWay, side);
            var lost = drops.Where(drop => partition.Cuts(drop.Decision.From, drop.Decision.To)).ToList();
            ImmutableArray<long> instants = [.. lost.Select(drop => drop.At!.Value).Distinct().Order()];
            for (var first = 0; first < instants.Length; first++)
            {
                for (var last = first; last < instants.Length; last++)
                {
                    var start = instants[first];
                    var stop = instants[last] + 1;
                    var within =
                        lost.Where(drop => drop.At >= start && drop.At < stop).Select(drop => drop.Decision).ToList();
                    if (within.Count > 1)
                    {
                        yield return (partition with { StartUs = start, StopUs = stop }, within);
                    }
                }
            }
        }
    }

    /// <summary>
    /// Returns the partitions to try. A one-way partition drops only the messages that leave its side. A two-way
    /// partition is the same for a side and its complement, so it is returned only for the side that contains replica
    /// 0.
    /// </summary>
    private static IEnumerable<(ulong Side, bool IsOneWay)> EnumerateSides(int replicas)
    {
        var all = (1UL << replicas) - 1;
        var singles = Enumerable.Range(0, replicas).Select(replica => 1UL << replica);
        var sides = replicas <= AllSidesUpTo
            ? Enumerable.Range(1, (int)all - 1).Select(side => (ulong)side)
            : singles.Concat(singles.Select(single => all & ~single));
        return sides.SelectMany(side => (side & 1) != 0
            ? new[] { (side, false), (side, true) }
            : [(side, true)]);
    }
}

/// <summary>An observer that records the send time of each message, by link and sequence number.</summary>
internal sealed class SendTimes(int replicas) : ICommitteeObserver
{
    private readonly Dictionary<(int From, int To, int Number), long> _times = [];

    /// <summary>Number of messages sent on each link, by sender and then receiver.</summary>
    private readonly int[] _sent = new int[replicas * replicas];

    /// <summary>
    /// Returns the send time in µs of the message that a decision concerns; null if it was never sent.
    /// </summary>
    public long? GetSendTimeUs(MessageDecision decision) =>
        _times.TryGetValue((decision.From, decision.To, decision.Number), out var time) ? time : null;

    public void Sent(SimTime now, int receiver, in ConsensusMessage message)
    {
        var number = _sent[(message.From * replicas) + receiver]++;
        _times[(message.From, receiver, number)] = Microseconds.FromTime(now);
    }
}
