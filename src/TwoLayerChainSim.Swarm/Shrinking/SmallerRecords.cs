using System.Numerics;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Swarm.Shrinking;

/// <summary>
/// A shrinking step for failing scenarios that generates records with fewer replicas or heights (decisions).
/// </summary>
internal static class SmallerRecords
{
    /// <summary>Maximum size of the small committees that are tried before single replicas are removed.</summary>
    private const int SmallReplicas = 4;

    /// <summary>Maximum committee size for which all subsets of replicas are tried.</summary>
    private const int AllChoicesUpTo = 7;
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

        for (var size = 1; size <= Math.Min(SmallReplicas, record.Replicas - 1); size++)
        {
            foreach (var kept in EnumerateSubsets(record.Replicas, size))
            {
                // Renumbered links get other random draws, so other seeds are tried too.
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
            FirstLeader = Math.Max(0, Renumber(record.FirstLeader)),
            SlowReplica = Renumber(record.SlowReplica),
            // The split is the index at which the second cluster begins: the number of kept replicas before it.
            ClusterSplit = Math.Min(kept.Count(replica => replica < record.ClusterSplit), kept.Length - 1),
            Faults = [.. record.Faults.Where(fault => Renumber(fault.Replica) >= 0)
                .Select(fault => fault with { Replica = Renumber(fault.Replica) })],
            Partitions =
            [
                .. record.Partitions.Select(partition => partition with { Side = RenumberSide(partition.Side, kept) }),
            ],
            // These are the record's explicit faults of single messages.
            Decisions =
                [.. record.Decisions.Where(decision => Renumber(decision.From) >= 0 && Renumber(decision.To) >= 0)
                    .Select(decision => decision with { From = Renumber(decision.From), To = Renumber(decision.To) })],
        };
    }

    /// <summary>
    /// Returns sorted subsets of the replicas: all subsets of the size or, in a large committee, only cyclic ranges.
    /// </summary>
    private static IEnumerable<int[]> EnumerateSubsets(int replicas, int size)
    {
        var all = Enumerable.Range(0, replicas);
        if (replicas > AllChoicesUpTo)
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
        record => record with { HoldMaxUs = GetLongestHoldUs(record) },
        record => record with { HealUs = 0 },
    ];

    /// <summary>Returns the candidates, with the largest simplifications first.</summary>
    public static IEnumerable<SwarmRecord> GenerateCandidates(SwarmRecord record)
    {
        var steps = Steps.Select(step => step(record));

        // Try the seeds 0 to 3, if they are smaller than the record's.
        var seeds = Enumerable.Range(0, 4).Where(seed => (ulong)seed < record.Seed)
            .Select(seed => record with { Seed = (ulong)seed });
        var healed = RoundDown(record.HealUs).Select(heal => record with { HealUs = heal });
        var faults = ReplaceEach(record.Faults, Simplify, items => record with { Faults = items });
        var partitions = ReplaceEach(record.Partitions, Simplify, items => record with { Partitions = items });
        var decisions = ReplaceEach(record.Decisions, Simplify, items => record with { Decisions = items });
        return steps.Concat(seeds).Concat(healed).Concat(faults).Concat(partitions).Concat(decisions)
            .Where(candidate => candidate != record);
    }

    /// <summary>
    /// Returns the lowest value of <c>HoldMaxUs</c>, the maximum extra delay of a held message, that covers the
    /// record's held messages. The liveness deadline allows for that delay, so a lower value would report a stall that
    /// is not the protocol's fault.
    /// </summary>
    private static long GetLongestHoldUs(SwarmRecord record) => record.HoldPermille > 0
        ? record.HoldMaxUs
        : record.Decisions
            .Where(decision => decision.Fate == MessageFate.Hold)
            .Select(decision => decision.DelayUs)
            .DefaultIfEmpty()
            .Max();

    /// <summary>Returns simpler faults: silence or a permanent crash first, then smaller parameters.</summary>
    private static IEnumerable<ReplicaFaultRecord> Simplify(ReplicaFaultRecord fault) =>
        new ReplicaFaultRecord[] { new(fault.Replica, SilentReplica.Entry), new(fault.Replica, CrashedReplica.Entry) }
            .Where(_ => fault.Kind != SilentReplica.Entry && !fault.IsPermanentCrash)
            .Concat(Enumerable.Range(0, fault.Variant).Select(variant => fault with { Variant = variant }))
            .Concat(RoundDown(fault.AfterInputs).Select(inputs => fault with { AfterInputs = (int)inputs }))
            .Concat(RoundDown(fault.AfterOutputs).Select(outputs => fault with { AfterOutputs = (int)outputs }))
            .Concat(RoundDown(fault.DelayUs).Select(delay => fault with { DelayUs = delay }))
            .Concat(RoundDown(fault.StartUs).Select(start => fault with { StartUs = start }))
            .Concat(RoundDown(fault.StopUs).Select(stop => fault with { StopUs = stop }));

    private static IEnumerable<PartitionEpisode> Simplify(PartitionEpisode partition) =>
        RoundDown(partition.StartUs).Select(start => partition with { StartUs = start })
            .Concat(RoundDown(partition.StopUs).Select(stop => partition with { StopUs = stop }));

    /// <summary>Returns simpler faults of a message: a plain drop first, then smaller delays.</summary>
    private static IEnumerable<MessageDecision> Simplify(MessageDecision decision) =>
        new[] { decision with { Fate = MessageFate.Drop, DelayUs = 0 } }.Where(_ => decision.Fate != MessageFate.Drop)
            .Concat(RoundDown(decision.DelayUs).Select(delay => decision with { DelayUs = delay }));

    /// <summary>
    /// Returns smaller values to try, e.g. 0, 4000, 4300 and 4320 for 4321. A number up to 100 also gives itself minus
    /// 1. Returns none for 0 and "never".
    /// </summary>
    private static IEnumerable<long> RoundDown(long number)
    {
        if (number is > 0 and < PartitionEpisode.Never)
        {
            yield return 0;
            var unit = 1L;
            while (unit <= number / 10)
            {
                unit *= 10;
            }

            for (; unit > 1; unit /= 10)
            {
                if (number % unit != 0)
                {
                    yield return number / unit * unit;
                }
            }

            if (number <= 100)
            {
                yield return number - 1;
            }
        }
    }

    /// <summary>Returns one record for each simplification of each item of a list.</summary>
    private static IEnumerable<SwarmRecord> ReplaceEach<T>(
        ImmutableArray<T> items, Func<T, IEnumerable<T>> simplify, Func<ImmutableArray<T>, SwarmRecord> createRecord) =>
        from i in Enumerable.Range(0, items.Length)
        from item in simplify(items[i])
        select createRecord(items.SetItem(i, item));
}
