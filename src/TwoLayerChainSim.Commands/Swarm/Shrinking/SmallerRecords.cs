using System.Numerics;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Commands.Swarm.Shrinking;

/// <summary>A shrinking step for failing scenarios that generates records with fewer replicas or heights.</summary>
internal static class SmallerRecords
{
    /// <summary>Committees up to this size are tried first, because they would be the largest reduction.</summary>
    private const int SmallCommitteeSize = 4;

    /// <summary>Maximum committee size for which all subsets of replicas are tried.</summary>
    private const int MaxReplicasForAllSubsets = 7;
    private const ulong SeedsToTry = 16;

    /// <summary>
    /// Returns the candidates: first fewer heights, then committees of up to four replicas, then the committee without
    /// one of its replicas.
    /// </summary>
    public static IEnumerable<SwarmRecord> GenerateCandidates(SwarmRecord record)
    {
        for (var heights = 1; heights < record.Heights; heights++)
        {
            yield return record with { Heights = heights };
        }

        for (var size = 1; size <= Math.Min(SmallCommitteeSize, record.Replicas - 1); size++)
        {
            foreach (var kept in EnumerateSubsets(record.Replicas, size))
            {
                // Renumbering changes the random draws and may hide the failure, so other seeds are tried too.
                var smaller = KeepReplicas(record, kept);
                yield return smaller;
                for (var seed = 0UL; seed < SeedsToTry; seed++)
                {
                    yield return smaller with { Seed = seed };
                }
            }
        }

        for (var removed = 0; removed < record.Replicas && record.Replicas > 1; removed++)
        {
            yield return KeepReplicas(
                record, [.. Enumerable.Range(0, record.Replicas).Where(replica => replica != removed)]);
        }
    }

    /// <summary>Returns the record restricted to the given replicas, renumbered from 0.</summary>
    public static SwarmRecord KeepReplicas(SwarmRecord record, int[] kept)
    {
        // A removed replica gets the index -1.
        int Renumber(int replica) => Array.IndexOf(kept, replica);
        return record with
        {
            Replicas = kept.Length,
            // If the first leader is removed, replica 0 leads. If the slow replica is removed, -1 means that none is.
            FirstLeader = Math.Max(0, Renumber(record.FirstLeader)),
            SlowReplica = Renumber(record.SlowReplica),
            ClusterSplit = Math.Min(kept.Count(replica => replica < record.ClusterSplit), kept.Length - 1),
            Faults = [.. record.Faults.Where(fault => Renumber(fault.Replica) >= 0)
                .Select(fault => fault with { Replica = Renumber(fault.Replica) })],
            Partitions =
            [
                .. record.Partitions.Select(partition => partition with { Side = RenumberSide(partition.Side, kept) }),
            ],
            MessageFaults = [.. record.MessageFaults
                .Where(message => Renumber(message.From) >= 0 && Renumber(message.To) >= 0)
                .Select(message => message with { From = Renumber(message.From), To = Renumber(message.To) })],
        };
    }

    /// <summary>
    /// Returns all subsets of the replicas with the given size, each sorted. For a large committee, it returns only the
    /// subsets of consecutive indices, which may wrap around.
    /// </summary>
    private static IEnumerable<int[]> EnumerateSubsets(int replicas, int size)
    {
        var all = Enumerable.Range(0, replicas);
        if (replicas > MaxReplicasForAllSubsets)
        {
            return all.Select(first => Enumerable.Range(0, size).Select(i => (first + i) % replicas).Order().ToArray());
        }

        return Enumerable.Range(0, 1 << replicas)
            .Where(bits => BitOperations.PopCount((uint)bits) == size)
            .Select(bits => all.Where(replica => (bits >> replica & 1) != 0).ToArray());
    }

    /// <summary>Maps a partition's side, a bit set of replicas, to the new indices.</summary>
    private static ulong RenumberSide(ulong side, int[] kept)
    {
        var bits = 0UL;
        for (var newIndex = 0; newIndex < kept.Length; newIndex++)
        {
            bits |= (side >> kept[newIndex] & 1) << newIndex;
        }

        return bits;
    }
}

/// <summary>
/// A shrinking step that generates simpler records: default delays, no random faults, and small round numbers.
/// </summary>
internal static class SimplerRecords
{
    private static readonly SwarmRecord Defaults = new();

    /// <summary>
    /// Each step switches off one feature of the scenario, or resets a group of fields to the defaults.
    /// </summary>
    private static readonly ImmutableArray<Func<SwarmRecord, SwarmRecord>> Steps =
    [
        record => record with { LossPermille = 0, DuplicatePermille = 0, HoldPermille = 0 },
        record => record with { LossPermille = 0 },
        record => record with { DuplicatePermille = 0 },
        record => record with { HoldPermille = 0 },
        record => record with
        {
            Delay = Defaults.Delay, MeanDelayUs = Defaults.MeanDelayUs, MaxDelayUs = Defaults.MaxDelayUs,
            BaseTimeoutUs = Defaults.BaseTimeoutUs,
        },
        record => record with
        {
            Delay = Defaults.Delay,
            MeanDelayUs = Defaults.MeanDelayUs,
            MaxDelayUs = Defaults.MaxDelayUs,
        },
        record => record with { Delay = Defaults.Delay },
        record => record with { BaseTimeoutUs = Defaults.BaseTimeoutUs },
        record => record with { SlowReplica = Defaults.SlowReplica, SlowFactor = Defaults.SlowFactor },
        record => record with { ClusterSplit = Defaults.ClusterSplit, ClusterDelayUs = Defaults.ClusterDelayUs },
        record => record with { BackFactor = Defaults.BackFactor },
        record => record with { ProcessingUs = Defaults.ProcessingUs },
        record => record with { CheckpointInterval = Defaults.CheckpointInterval },
        record => record with { FirstLeader = Defaults.FirstLeader },

        // Lower the limit on holding a message to the longest hold that can still occur.
        record => record with { HoldMaxUs = GetLongestHoldUs(record) },

        // Random message faults end at HealUs, so 0 switches them all off.
        record => record with { HealUs = 0 },
    ];

    /// <summary>Returns the candidates, with the largest simplifications first.</summary>
    public static IEnumerable<SwarmRecord> GenerateCandidates(SwarmRecord record)
    {
        var steps = Steps.Select(step => step(record));

        // Try the seeds 0 to 3, if they are smaller than the record's.
        var seeds = Enumerable.Range(0, 4).Where(seed => (ulong)seed < record.Seed)
            .Select(seed => record with { Seed = (ulong)seed });
        var earlierHealing = GetSmallerValues(record.HealUs).Select(heal => record with { HealUs = heal });
        var faults = ReplaceEach(record.Faults, Simplify, items => record with { Faults = items });
        var partitions = ReplaceEach(record.Partitions, Simplify, items => record with { Partitions = items });
        var messageFaults = ReplaceEach(record.MessageFaults, Simplify, items => record with { MessageFaults = items });
        return steps.Concat(seeds).Concat(earlierHealing).Concat(faults).Concat(partitions).Concat(messageFaults)
            .Where(candidate => candidate != record);
    }

    /// <summary>Returns the longest extra delay that the network can give a message by holding it back.</summary>
    /// <remarks>
    /// <c>HoldMaxUs</c> must not fall below this value. The liveness deadline allows only for <c>HoldMaxUs</c>, so a
    /// message that is held longer would look like a stall of the protocol.
    /// </remarks>
    private static long GetLongestHoldUs(SwarmRecord record) => record.HoldPermille > 0
        ? record.HoldMaxUs
        : record.MessageFaults
            .Where(message => message.Fate == MessageFate.Hold)
            .Select(message => message.DelayUs)
            .DefaultIfEmpty()
            .Max();

    /// <summary>Returns simpler faults: silence or a permanent crash first, then smaller parameters.</summary>
    private static IEnumerable<ReplicaFaultRecord> Simplify(ReplicaFaultRecord fault)
    {
        var hasSimplestKind = fault.Kind == SilentReplica.Entry || fault.IsPermanentCrash;
        ReplicaFaultRecord[] simplerKinds = hasSimplestKind
            ? []
            : [new(fault.Replica, SilentReplica.Entry), new(fault.Replica, CrashedReplica.Entry)];
        return simplerKinds
            .Concat(Enumerable.Range(0, fault.Variant).Select(variant => fault with { Variant = variant }))
            .Concat(GetSmallerValues(fault.AfterInputs).Select(inputs => fault with { AfterInputs = (int)inputs }))
            .Concat(GetSmallerValues(fault.AfterOutputs).Select(outputs => fault with { AfterOutputs = (int)outputs }))
            .Concat(GetSmallerValues(fault.DelayUs).Select(delay => fault with { DelayUs = delay }))
            .Concat(GetSmallerValues(fault.StartUs).Select(start => fault with { StartUs = start }))
            .Concat(GetSmallerValues(fault.StopUs).Select(stop => fault with { StopUs = stop }));
    }

    private static IEnumerable<PartitionPeriod> Simplify(PartitionPeriod partition) =>
        GetSmallerValues(partition.StartUs).Select(start => partition with { StartUs = start })
            .Concat(GetSmallerValues(partition.StopUs).Select(stop => partition with { StopUs = stop }));

    /// <summary>Returns simpler faults of a message: a plain drop first, then smaller delays.</summary>
    private static IEnumerable<MessageFault> Simplify(MessageFault message)
    {
        if (message.Fate != MessageFate.Drop)
        {
            yield return message with { Fate = MessageFate.Drop, DelayUs = 0 };
        }

        foreach (var delay in GetSmallerValues(message.DelayUs))
        {
            yield return message with { DelayUs = delay };
        }
    }

    /// <summary>Returns smaller, rounder values to try, e.g. 0, 4000, 4300 and 4320 for 4321.</summary>
    private static IEnumerable<long> GetSmallerValues(long number)
    {
        if (number <= 0 || number == PartitionPeriod.Never)
        {
            yield break;
        }

        yield return 0;
        var largestPowerOfTen = 1L;
        while (largestPowerOfTen <= number / 10)
        {
            largestPowerOfTen *= 10;
        }

        for (var unit = largestPowerOfTen; unit > 1; unit /= 10)
        {
            if (number % unit != 0)
            {
                yield return number / unit * unit;
            }
        }

        // Small numbers, such as counts of messages, also shrink in steps of one.
        if (number <= 100)
        {
            yield return number - 1;
        }
    }

    /// <summary>Returns one record for each simplification of each item of a list.</summary>
    private static IEnumerable<SwarmRecord> ReplaceEach<T>(
        ImmutableArray<T> items, Func<T, IEnumerable<T>> simplify, Func<ImmutableArray<T>, SwarmRecord> createRecord) =>
        from i in Enumerable.Range(0, items.Length)
        from item in simplify(items[i])
        select createRecord(items.SetItem(i, item));
}
