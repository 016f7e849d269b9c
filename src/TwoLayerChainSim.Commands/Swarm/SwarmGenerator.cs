using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>The generator of random records from seeds.</summary>
/// <remarks>
/// Each feature is off in half of the records, so that features occur in all combinations (swarm testing: Groce et al.,
/// ISSTA 2012). Times are in µs. The numeric ranges are chosen for variety, not to model a real network.
/// </remarks>
internal sealed class SwarmGenerator(IReadOnlyList<string> protocols)
{
    /// <summary>
    /// The generator's version, to be increased whenever a seed gives a different record than before.
    /// </summary>
    public const int Version = 4;

    /// <summary>The last version that changed the generator's draws. Later ones only add constant fields.</summary>
    private const int VersionOfDraws = 3;

    // Committee sizes to draw from. Repeated values are drawn more often.
    private static readonly int[] Sizes = [1, 2, 3, 4, 4, 4, 4, 4, 5, 6, 7, 7, 10];
    private static readonly int[] LargeSizes = [13, 16, 31];

    /// <summary>One record in this many has a large committee.</summary>
    private const int LargeOneIn = 40;

    /// <summary>Numbers of heights to draw from.</summary>
    private static readonly int[] HeightCounts = [1, 1, 1, 2, 2, 3, 5, 8];

    /// <summary>Maximum checkpoint interval; short, so that runs with few heights have checkpoints.</summary>
    private const int MaxCheckpointInterval = 4;

    /// <summary>
    /// Limit on heights times replicas squared, a rough count of messages. It keeps runs of large committees short.
    /// </summary>
    private const int MaxMessageEstimate = 300;

    /// <summary>All replica faults except the crash.</summary>
    private static readonly MisbehaviourEntry[] ByzantineKinds =
        [.. ReplicaFaultRecord.Kinds.Where(kind => kind != CrashedReplica.Entry)];

    /// <summary>The protocols of the catalogue that decide by a committee.</summary>
    public static IReadOnlyList<string> AllProtocols { get; } =
        [.. ConsensusCatalog.Entries.Where(entry => entry.Committee is not null).Select(entry => entry.Name)];

    public SwarmRecord Draw(ulong seed)
    {
        var draws = new SwarmDraws(new RandomStream(StableHash.Combine(seed, VersionOfDraws)));
        var name = draws.OneOf(protocols);
        var replicas = draws.OneOf(draws.IsRare(LargeOneIn) ? LargeSizes : Sizes);
        var meanDelay = draws.LogUniform(1_000, 1_000_000);
        var maxDelay = meanDelay * draws.NextInt(1, 8);

        // The time by which all temporary faults have ended: from 0 to 299 mean delays.
        var horizon = meanDelay * (draws.LogUniform(1, 300) - 1);
        var maxHeights = Math.Max(1, MaxMessageEstimate / (replicas * replicas));
        var record = new SwarmRecord
        {
            Seed = seed,
            SeedsCommittee = true,
            Protocol = name,
            Replicas = replicas,
            Heights = Math.Min(draws.OneOf(HeightCounts), maxHeights),
            FirstLeader = draws.NextInt(0, replicas - 1),
            Delay = draws.OneOf(Enum.GetValues<DelayShape>()),
            MeanDelayUs = meanDelay,
            MaxDelayUs = maxDelay,
            BaseTimeoutUs = draws.LogUniform(meanDelay / 5, meanDelay * 50),
            ProcessingUs = draws.IsOn() ? draws.LogUniform(1, meanDelay / 4) : 0,
        };
        record = WithTopology(record, draws);
        record = WithNetworkFaults(record, draws, horizon);
        record = WithReplicaFaults(record, draws, horizon);

        return draws.IsOn() ? record with { CheckpointInterval = draws.NextInt(0, MaxCheckpointInterval) } : record;
    }

    /// <summary>
    /// Makes the links unequal in up to three ways: a slow replica, a distant cluster, and asymmetric delays.
    /// </summary>
    private static SwarmRecord WithTopology(SwarmRecord record, SwarmDraws draws)
    {
        var slowReplica = draws.IsOn() ? draws.NextInt(0, record.Replicas - 1) : -1;
        var split = draws.IsOn() ? draws.NextInt(0, record.Replicas - 1) : 0;
        return record with
        {
            SlowReplica = slowReplica,
            SlowFactor = slowReplica < 0 ? 1 : draws.NextInt(2, 8),
            ClusterSplit = split,
            ClusterDelayUs = split == 0 ? 0 : record.MeanDelayUs * draws.NextInt(1, 8),
            BackFactor = draws.IsOn() ? draws.NextInt(2, 4) : 1,
        };
    }

    /// <summary>Draws the network's faults: partitions, and messages that are lost, duplicated or held.</summary>
    private static SwarmRecord WithNetworkFaults(SwarmRecord record, SwarmDraws draws, long horizon) => record with
    {
        HealUs = horizon,
        LossPermille = draws.IsOn() ? draws.NextInt(0, 300) : 0,
        DuplicatePermille = draws.IsOn() ? draws.NextInt(0, 500) : 0,
        HoldPermille = draws.IsOn() ? draws.NextInt(0, 200) : 0,
        HoldMaxUs = record.MeanDelayUs * draws.NextInt(1, 40),
        Partitions = draws.IsOn() && record.Replicas > 1 ? DrawPartitions(record, draws, horizon) : [],
    };

    /// <summary>Draws the periods in which the network is split in two.</summary>
    private static ImmutableArray<PartitionPeriod> DrawPartitions(SwarmRecord record, SwarmDraws draws, long horizon)
    {
        var partitions = ImmutableArray.CreateBuilder<PartitionPeriod>();
        var temporaryCount = draws.NextInt(1, 6);
        for (var i = 0; i < temporaryCount; i++)
        {
            var start = draws.NextLong(0, horizon);

            // One side is a single replica or a random subset, as a bit set.
            var side = draws.IsOn()
                ? 1UL << draws.NextInt(0, record.Replicas - 1)
                : draws.NextBitSet(record.Replicas);
            partitions.Add(
                new PartitionPeriod(start, StopUs: draws.NextLong(start, horizon), IsOneWay: draws.IsOn(), side));
        }

        if (draws.IsRare())
        {
            // One permanent partition.
            var start = draws.IsOn() ? 0 : draws.NextLong(0, horizon);
            partitions.Add(
                new PartitionPeriod(
                    start, PartitionPeriod.Never, IsOneWay: false, draws.NextBitSet(record.Replicas)));
        }

        return partitions.DrainToImmutable();
    }

    private static SwarmRecord WithReplicaFaults(SwarmRecord record, SwarmDraws draws, long horizon)
    {
        var entry = ConsensusCatalog.Find(record.Protocol);
        var tolerated = entry.Committee!.Faults(record.Replicas);

        // The replicas are assigned in this order: Byzantine ones, permanently crashed ones, then recovering ones.
        var order = draws.NextPermutation(record.Replicas);

        // At least one replica stays free of faults.
        var maxFaulty = record.Replicas - 1;
        var byzantineTolerated = entry.FaultModel == FaultModel.Byzantine ? tolerated : 0;

        // A few records have more Byzantine replicas than the protocol tolerates, to cover that case too.
        var exceedsTolerance = draws.IsRare();
        var byzantine =
            exceedsTolerance ? draws.NextInt(byzantineTolerated + 1, maxFaulty) : draws.NextInt(0, byzantineTolerated);
        byzantine = Math.Min(byzantine, maxFaulty);
        var crashed = 0;
        var crashesIgnoreTolerance = draws.IsRare();
        if (crashesIgnoreTolerance)
        {
            crashed = draws.NextInt(0, maxFaulty - byzantine);
        }
        else if (draws.IsOn())
        {
            crashed = draws.NextInt(0, Math.Max(0, tolerated - byzantine));
        }

        var recovering = draws.IsOn() ? draws.NextInt(0, maxFaulty - byzantine - crashed) : 0;

        // In half of the records, all Byzantine replicas get a copy of one fault; replica 0 is a placeholder.
        var sharedFault = draws.IsOn() ? DrawByzantineFault(replica: 0, record, draws, horizon) : null;
        var faults = ImmutableArray.CreateBuilder<ReplicaFaultRecord>();
        foreach (var replica in order.Take(byzantine))
        {
            faults.Add(sharedFault is null
                ? DrawByzantineFault(replica, record, draws, horizon)
                : sharedFault with { Replica = replica });
        }

        foreach (var replica in order.Skip(byzantine).Take(crashed))
        {
            faults.Add(DrawPermanentCrash(replica, draws, horizon));
        }

        foreach (var replica in order.Skip(byzantine + crashed).Take(recovering))
        {
            faults.Add(DrawOutage(replica, CrashedReplica.Entry, draws, horizon) with { Pause = draws.IsOn() });
        }

        return record with { Faults = faults.DrainToImmutable() };
    }

    private static ReplicaFaultRecord DrawByzantineFault(
        int replica, SwarmRecord record, SwarmDraws draws, long horizon)
    {
        var kind = draws.OneOf(ByzantineKinds);

        if (kind == Amnesia.Entry)
        {
            return DrawOutage(replica, kind, draws, horizon);
        }

        return new ReplicaFaultRecord(replica, kind)
        {
            DelayUs = kind.Needs.Contains("delay") ? draws.NextLong(1, record.BaseTimeoutUs * 2) : 0,
            Variant = kind.Takes.Contains("variant") ? draws.NextInt(0, 7) : 0,
        };
    }

    private static ReplicaFaultRecord DrawPermanentCrash(int replica, SwarmDraws draws, long horizon)
    {
        var crash = new ReplicaFaultRecord(replica, CrashedReplica.Entry);

        return draws.NextInt(0, 3) switch
        {
            0 => crash,
            1 => crash with { StartUs = draws.NextLong(1, horizon + 1) },
            2 => crash with { AfterInputs = draws.NextInt(1, 40) },
            _ => crash with { AfterOutputs = draws.NextInt(1, 40) },
        };
    }

    /// <summary>Draws a period in which a replica is down.</summary>
    private static ReplicaFaultRecord DrawOutage(int replica, MisbehaviourEntry kind, SwarmDraws draws, long horizon)
    {
        var start = draws.NextLong(0, horizon);
        return new ReplicaFaultRecord(replica, kind)
        {
            StartUs = start,
            StopUs = draws.NextLong(start, horizon),
            AfterInputs = draws.IsOn() ? draws.NextInt(1, 40) : 0,
        };
    }
}

/// <summary>
/// The generator's random draws. One in ten numbers is forced to a bound of its range, to cover edge cases.
/// </summary>
internal sealed class SwarmDraws(RandomStream stream)
{
    private const int BoundOneIn = 10;

    /// <summary>Returns true with probability 1/2, to switch a feature on.</summary>
    public bool IsOn() => stream.NextInt(2) == 0;

    /// <summary>Returns true with probability 1 / <paramref name="oneIn"/>.</summary>
    public bool IsRare(int oneIn = 10) => stream.NextInt(oneIn) == 0;

    public T OneOf<T>(IReadOnlyList<T> items) => items[stream.NextInt(items.Count)];

    /// <summary>Draws an integer from an inclusive range; <paramref name="low"/> if the range is empty.</summary>
    public int NextInt(int low, int high) => (int)NextLong(low, high);

    /// <summary>Draws an integer from an inclusive range; <paramref name="low"/> if the range is empty.</summary>
    public long NextLong(long low, long high) =>
        TryDrawBound(low, high) ?? low + (long)(stream.NextDouble() * (high - low + 1));

    /// <summary>Draws a log-uniform integer from an inclusive range. A lower bound below 1 counts as 1.</summary>
    public long LogUniform(long low, long high)
    {
        low = Math.Max(1, low);
        return TryDrawBound(low, high) ?? (long)(low * Math.Pow((double)high / low, stream.NextDouble()));
    }

    /// <summary>Draws a subset of the indices below <paramref name="count"/> as a bit set.</summary>
    public ulong NextBitSet(int count) => stream.NextUInt64() >> (64 - count);

    /// <summary>Draws a permutation of the indices below <paramref name="count"/>.</summary>
    public int[] NextPermutation(int count)
    {
        int[] order = [.. Enumerable.Range(0, count)];
        stream.Shuffle<int>(order);
        return order;
    }

    /// <summary>Returns a bound if the range leaves no choice or an edge case is drawn; otherwise null.</summary>
    private long? TryDrawBound(long low, long high)
    {
        if (high <= low)
        {
            return low;
        }

        if (stream.NextInt(BoundOneIn) != 0)
        {
            return null;
        }

        return stream.NextInt(2) == 0 ? low : high;
    }
}
