using System.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees.Checking;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>The outcome of one fault-injection scenario, relative to the faults that the protocol tolerates.</summary>
internal enum SwarmVerdict
{
    /// <summary>No violation occurred, and all replicas that had to decide did so.</summary>
    SafeLive,

    /// <summary>
    /// No violation occurred but progress stopped, with more replicas faulty or partitioned than tolerated.
    /// </summary>
    StalledAsExpected,

    /// <summary>A checker noticed a violation, and more replicas were Byzantine than are tolerated.</summary>
    BrokenAsExpected,

    /// <summary>A checker noticed a violation although faults were within the bound.</summary>
    Violation,

    /// <summary>
    /// A decision missed the deadline that follows from the protocol's timeouts, although the faults were within the
    /// tolerated bound.
    /// </summary>
    NotLive,

    /// <summary>A limit on events or messages was reached.</summary>
    Limit,

    /// <summary>The simulator or a replica threw an exception.</summary>
    Crash,

    /// <summary>
    /// The run tested nothing, because no replica decided. It had more faults than tolerated, so it was allowed to
    /// stall, but a quorum was still possible.
    /// </summary>
    Unknown,
}

/// <summary>The result of running and checking one record.</summary>
internal sealed record SwarmResult
{
    public required SwarmVerdict Verdict { get; init; }

    /// <summary>The violations that the checkers found, in order.</summary>
    public required ImmutableArray<Violation> Violations { get; init; }

    /// <summary>The reason for a failed or stalled run; otherwise empty.</summary>
    public string Reason { get; init; } = "";

    public required long Events { get; init; }

    /// <summary>Number of decisions by correct replicas.</summary>
    public required int Decisions { get; init; }

    /// <summary>Hash over all events that an observer sees; equal records have equal hashes.</summary>
    public required ulong TraceHash { get; init; }

    /// <summary>The rare situations that occurred, as a bit set indexed by <see cref="SwarmProbe"/>.</summary>
    public required ulong Probes { get; init; }

    /// <summary>All dropped, held and duplicated messages; empty unless the run's options asked for them.</summary>
    public ImmutableArray<MessageFault> MessageFaults { get; init; } = [];

    /// <summary>True if the scenario's faults can explain the verdict, so that it shows no bug.</summary>
    public bool IsAsExpected => Verdict is
        SwarmVerdict.SafeLive or SwarmVerdict.StalledAsExpected or SwarmVerdict.BrokenAsExpected
            or SwarmVerdict.Unknown;

    /// <summary>
    /// The identity of a failure, without run-specific numbers: the checker and rule of the first violation, or else
    /// the verdict.
    /// </summary>
    public string Signature => Violations.IsEmpty ? $"{Verdict}" : $"{Violations[0].Checker}: {Violations[0].Clause}";
}

/// <summary>The outcomes that a scenario allows, derived by counting its faults.</summary>
/// <param name="MayBreak">True if more replicas are Byzantine than tolerated, so that safety may be lost.</param>
/// <param name="MayStall">
/// True if more replicas are faulty or cut off than tolerated, so that progress may stop.
/// </param>
/// <param name="MustStall">True if no quorum exists from the start, so that nothing can be decided.</param>
/// <param name="Awaited">The bit set of the replicas that must decide.</param>
internal sealed record SwarmExpectation(bool MayBreak, bool MayStall, bool MustStall, ulong Awaited)
{
    public static SwarmExpectation Derive(SwarmRecord record, FaultModel model, CommitteeProtocol protocol)
    {
        // All sets of replicas are bit sets.
        var all = ulong.MaxValue >> (64 - record.Replicas);
        var byzantine = 0UL;
        var crashed = 0UL;
        var silent = 0UL;
        foreach (var fault in record.Faults)
        {
            var bit = 1UL << fault.Replica;
            byzantine |= fault.IsByzantine ? bit : 0;
            crashed |= fault.IsPermanentCrash ? bit : 0;
            silent |= IsSilentFromTheStart(fault) ? bit : 0;
        }

        // After a permanent partition, only the side with more live replicas must decide.
        var live = all & ~byzantine & ~crashed;
        var permanent = record.Partitions.FirstOrDefault(partition => partition.StopUs == PartitionPeriod.Never);
        var inside = permanent is null ? all : permanent.Side & all; // Without a partition, all are on one side.
        var outside = all & ~inside;
        var majoritySide = Count(inside & live) > Count(outside & live) ? inside : outside;
        var awaited = majoritySide & live;

        // The largest number of replicas that can ever vote together. Only a permanent partition that exists from the
        // start keeps the two sides apart throughout.
        var voters = permanent is { StartUs: 0 }
            ? Math.Max(Count(inside & ~silent), Count(outside & ~silent))
            : Count(all & ~silent);

        var tolerated = protocol.Faults(record.Replicas);

        // A protocol that is designed only for crashes tolerates no Byzantine replica.
        var mayBreak = Count(byzantine) > (model == FaultModel.Byzantine ? tolerated : 0);
        return new SwarmExpectation(
            MayBreak: mayBreak,
            MayStall: mayBreak || record.Replicas - Count(awaited) > tolerated,
            MustStall: voters < protocol.Quorum(record.Replicas),
            Awaited: awaited);

        static int Count(ulong replicas) => BitOperations.PopCount(replicas);
    }

    /// <summary>Returns true if the fault keeps its replica from ever sending a message.</summary>
    private static bool IsSilentFromTheStart(ReplicaFaultRecord fault) =>
        fault is { StartUs: 0, StopUs: PartitionPeriod.Never, AfterInputs: 0, AfterOutputs: 0 }
        && (fault.IsPermanentCrash || fault.Kind == SilentReplica.Entry);
}
