using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>The fault of one replica in a campaign scenario.</summary>
internal sealed record ReplicaFaultRecord([property: Between(0, 63)] int Replica, MisbehaviourEntry Kind)
{
    /// <summary>The misbehaviours that change how a single replica acts, as opposed to network faults.</summary>
    public static ImmutableArray<MisbehaviourEntry> Kinds { get; } =
        [.. MisbehaviourCatalog.Entries.Where(entry => entry.Behaviour is not null)];

    /// <summary>Start time in µs. Default 0.</summary>
    public long StartUs { get; init; }

    /// <summary>End time in µs; <see cref="PartitionPeriod.Never"/> (the default) for a permanent fault.</summary>
    [Between(0, PartitionPeriod.Never)]
    public long StopUs { get; init; } = PartitionPeriod.Never;

    /// <summary>Delay of a late replica's messages in µs. Default 0.</summary>
    public long DelayUs { get; init; }

    /// <summary>True for a crash in which messages and timers wait instead of being lost. Default false.</summary>
    public bool Pause { get; init; }

    /// <summary>
    /// Number of inputs (messages and timers) after which a crash begins. With 0 (the default), it begins at
    /// <see cref="StartUs"/>.
    /// </summary>
    [Between(0, int.MaxValue)]
    public int AfterInputs { get; init; }

    /// <summary>
    /// Number of sent messages after which a crash begins, counted per receiver, so that it can interrupt a broadcast.
    /// Default 0: unused.
    /// </summary>
    [Between(0, int.MaxValue)]
    public int AfterOutputs { get; init; }

    /// <summary>
    /// The form of the misbehaviour, from 0 to 7. Default 0. Each <see cref="Kind"/> defines its own forms; "mutant",
    /// for example, has eight.
    /// </summary>
    [Between(0, 7)]
    public int Variant { get; init; }

    /// <summary>True for every fault except a crash.</summary>
    public bool IsByzantine => Kind != CrashedReplica.Entry;

    /// <summary>True for a permanent crash.</summary>
    public bool IsPermanentCrash => !IsByzantine && StopUs == PartitionPeriod.Never;

    /// <summary>Returns the fault as the model's <see cref="FaultSpec"/>.</summary>
    public FaultSpec ToSpec() => new()
    {
        Kind = Kind,
        Window = new FaultWindow(
            Start: Microseconds.ToTime(StartUs),
            End: StopUs == PartitionPeriod.Never ? FaultWindow.Never : Microseconds.ToTime(StopUs)),
        Delay = Microseconds.ToDuration(DelayUs),
        Pauses = Pause,
        AfterInputs = AfterInputs,
        AfterOutputs = AfterOutputs,
        Variant = Variant,
    };
}
