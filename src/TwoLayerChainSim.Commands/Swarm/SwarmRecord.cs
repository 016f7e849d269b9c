using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>The distribution of message delays, scaled to a given mean.</summary>
internal enum DelayShape
{
    Constant,

    /// <summary>Uniform from 0 to twice the mean.</summary>
    Uniform,

    /// <summary>Normal with a standard deviation of half the mean, clipped at 0.</summary>
    Normal,

    Exponential,

    /// <summary>Log-normal whose logarithm has a standard deviation of 1.</summary>
    LogNormal,

    /// <summary>Pareto with index 1.5, which has infinite variance before the delay is capped.</summary>
    Pareto,
}

/// <summary>
/// The complete description of one fault-injection scenario. The same record always gives the same run.
/// </summary>
/// <remarks>
/// Every random draw depends only on <see cref="Seed"/> and on the replica or message that it concerns. A message is
/// identified by its link and its sequence number. Removing one fault from the record therefore does not change the
/// draws of the others. Times are in whole microseconds. <c>SwarmRecordRules</c> limits replica indices to the replicas
/// that exist.
/// </remarks>
internal sealed record SwarmRecord
{
    /// <summary>Maximum number of replicas; with more, deadlines would overflow the clock.</summary>
    public const int ReplicasMax = 40;

    /// <summary>Maximum allowed value of <see cref="LongestDelayUs"/>: 1000 s.</summary>
    public const long LongestDelayMaxUs = 1_000_000_000;

    public ulong Seed { get; init; }

    /// <summary>
    /// True if <see cref="Seed"/> also decides the committee's own draws: Raft's timeouts and the proposers of proof of
    /// stake. Default false, with which they come from seed 0, as in records that were written without this field.
    /// </summary>
    public bool SeedsCommittee { get; init; }

    public string Protocol { get; init; } = "pbft";

    [Between(1, ReplicasMax)]
    public int Replicas { get; init; } = 4;

    /// <summary>Number of consecutive consensus decisions, from 1 to 64. Default 1.</summary>
    [Between(1, 64)]
    public int Heights { get; init; } = 1;

    /// <summary>The index of the leader of view 0.</summary>
    [Between(0, 1000)]
    public int FirstLeader { get; init; }

    /// <summary>The distribution from which message delays are drawn.</summary>
    public DelayShape Delay { get; init; }

    /// <summary>Mean delay of a message in µs, at least 0. Default 100 ms.</summary>
    public long MeanDelayUs { get; init; } = 100_000;

    /// <summary>The cap in µs on a drawn delay, before slowdown factors apply. Default 400 ms.</summary>
    public long MaxDelayUs { get; init; } = 400_000;

    /// <summary>Index of a replica whose links are slower; -1 for none. Default none.</summary>
    [Between(-1, 1000)]
    public int SlowReplica { get; init; } = -1;

    /// <summary>The delay factor on the slow replica's links, from 1 to 1000. Default 1.</summary>
    [Between(1, 1000)]
    public int SlowFactor { get; init; } = 1;

    /// <summary>
    /// The index that splits the replicas into two clusters: those below it, and all others. Messages between the
    /// clusters take <see cref="ClusterDelayUs"/> longer. The default 0 gives a single cluster.
    /// </summary>
    [Between(0, 1000)]
    public int ClusterSplit { get; init; }

    /// <summary>Additional delay between the two clusters in µs. Default 0.</summary>
    public long ClusterDelayUs { get; init; }

    /// <summary>
    /// The factor on the delay of a message whose receiver has a lower index than its sender, from 1 to 1000. It makes
    /// links asymmetric. The default 1 has no effect.
    /// </summary>
    [Between(1, 1000)]
    public int BackFactor { get; init; } = 1;

    /// <summary>Timeout of the first view in µs, at least 1. Default 3.5 s.</summary>
    [Between(1, LongestDelayMaxUs)]
    public long BaseTimeoutUs { get; init; } = 3_500_000;

    /// <summary>
    /// Heights from one checkpoint to the next in protocols that have them, from 0 for none to 64. Default 16.
    /// </summary>
    [Between(0, 64)]
    public int CheckpointInterval { get; init; } = 16;

    /// <summary>Processing time per received message in µs. Default 0.</summary>
    public long ProcessingUs { get; init; }

    /// <summary>Per mille of messages that are lost before <see cref="HealUs"/>. Default 0.</summary>
    [Between(0, 1000)]
    public int LossPermille { get; init; }

    /// <summary>Per mille of messages that are duplicated before <see cref="HealUs"/>. Default 0.</summary>
    [Between(0, 1000)]
    public int DuplicatePermille { get; init; }

    /// <summary>Per mille of messages that are held (delayed further) before <see cref="HealUs"/>. Default 0.</summary>
    [Between(0, 1000)]
    public int HoldPermille { get; init; }

    /// <summary>Maximum additional delay of a held message in µs. Default 0.</summary>
    public long HoldMaxUs { get; init; }

    /// <summary>
    /// The time in µs from which the network no longer randomly loses, duplicates or holds messages. Default 0.
    /// </summary>
    public long HealUs { get; init; }

    public ImmutableArray<PartitionPeriod> Partitions { get; init; } = [];

    /// <summary>The replica faults, at most one per replica. Default none.</summary>
    public ImmutableArray<ReplicaFaultRecord> Faults { get; init; } = [];

    /// <summary>Longest possible delay of a message in µs, including slowdowns but not the time it is held.</summary>
    public long LongestDelayUs => (MaxDelayUs * SlowFactor * BackFactor) + ClusterDelayUs;

    /// <summary>
    /// Explicit faults of single messages (dropped, held or duplicated), which override the drawn ones for messages
    /// sent before <see cref="HealUs"/>. Default none.
    /// </summary>
    public ImmutableArray<MessageFault> MessageFaults { get; init; } = [];
}

/// <summary>A period in which messages between two sides of the committee are lost.</summary>
/// <param name="StopUs">End in µs; <see cref="Never"/> for a partition that does not heal.</param>
/// <param name="IsOneWay">True if only the messages from the replicas in <c>Side</c> to the others are lost.</param>
/// <param name="Side">The replicas on one side, as a bit set: bit i stands for replica i.</param>
internal sealed record PartitionPeriod(
    long StartUs, [property: Between(0, PartitionPeriod.Never)] long StopUs, bool IsOneWay, ulong Side)
{
    /// <summary>The end time of a permanent fault.</summary>
    public const long Never = long.MaxValue;

    /// <summary>Returns true if the partition drops messages from one replica to another while it is active.</summary>
    public bool Cuts(int from, int receiver)
    {
        var isFromInside = (Side >> from & 1) != 0;
        var isToInside = (Side >> receiver & 1) != 0;
        return IsOneWay ? isFromInside && !isToInside : isFromInside != isToInside;
    }
}

/// <summary>The explicit fault of one message, which is identified by its link and its sequence number.</summary>
/// <param name="Number">Number of earlier messages on the link.</param>
/// <param name="DelayUs">The additional delay of a held message or of a duplicate, in µs.</param>
internal sealed record MessageFault(
    [property: Between(0, 63)] int From,
    [property: Between(0, 63)] int To,
    [property: Between(0, int.MaxValue)] int Number,
    MessageFate Fate,
    long DelayUs = 0);

/// <summary>The consistency rules between the fields of a record.</summary>
internal static class SwarmRecordRules
{
    /// <summary>Returns a message for each rule that the record violates.</summary>
    public static IEnumerable<string> FindProblems(SwarmRecord record)
    {
        var n = record.Replicas;
        var validIndices = string.Create(CultureInfo.InvariantCulture, $"replicas are 0 to {n - 1}");
        if (record.FirstLeader >= n || record.SlowReplica >= n || record.ClusterSplit >= n)
        {
            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"first-leader, slow-replica and cluster-split must be below replicas ({n})");
        }

        if (record.LongestDelayUs > SwarmRecord.LongestDelayMaxUs)
        {
            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"a message may take {record.LongestDelayUs} us; at most {SwarmRecord.LongestDelayMaxUs} us");
        }

        if (record.Faults.Any(fault => fault.Replica >= n))
        {
            yield return $"a fault of a replica that does not exist; {validIndices}";
        }

        if (record.Faults.DistinctBy(fault => fault.Replica).Count() < record.Faults.Length)
        {
            yield return "two faults of one replica";
        }

        if (record.Faults.Count(fault => fault.IsByzantine) >= n)
        {
            yield return "at least one replica must be correct";
        }

        var temporaryCrashes = record.Faults.Where(fault => !fault.IsByzantine && !fault.IsPermanentCrash);
        if (temporaryCrashes.Any(crash => crash.StopUs < crash.StartUs))
        {
            yield return "an outage that ends before it begins";
        }

        var messageFaults = record.MessageFaults;
        if (messageFaults.Any(fault => fault.From >= n || fault.To >= n))
        {
            yield return $"a message between replicas that do not exist; {validIndices}";
        }

        if (messageFaults.DistinctBy(fault => (fault.From, fault.To, fault.Number)).Count() < messageFaults.Length)
        {
            yield return "two decisions about one message";
        }

        // A side may not have a bit at index n or above. Shifting by 64 or more would wrap around.
        if (n < 64 && record.Partitions.Any(partition => (partition.Side >> n) != 0))
        {
            yield return $"a partition of replicas that do not exist; {validIndices}";
        }

        var permanent = record.Partitions.Where(partition => partition.StopUs == PartitionPeriod.Never).ToList();
        if (permanent.Count > 1 || permanent.Exists(partition => partition.IsOneWay))
        {
            yield return "at most one partition may last for ever, and it must cut both ways";
        }
    }
}
