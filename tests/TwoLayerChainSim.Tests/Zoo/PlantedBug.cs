using TwoLayerChainSim.Commands.Swarm;
using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Tests.Zoo;

/// <summary>A bug planted in a protocol, and the fault-injection campaign that must find it.</summary>
/// <param name="Name">A short description of the bug.</param>
/// <param name="Where">The component in which it is planted.</param>
/// <param name="Signature">The checker and the rule that must report it.</param>
internal sealed record PlantedBug(string Name, string Where, string Signature)
{
    private const int Seed = 2022;

    /// <summary>The factory of the protocol with the bug, for the run of a record.</summary>
    public required Func<SwarmRecord, CommitteeProtocol> Plant { get; init; }

    /// <summary>Name of the protocol. Default "pbft".</summary>
    public string Protocol { get; init; } = "pbft";

    /// <summary>
    /// The function that turns a random record into a directed scenario; null (the default) to use it unchanged.
    /// </summary>
    public Func<SwarmRecord, SwarmRecord>? Direct { get; init; }

    /// <summary>
    /// The code of the faulty replicas, in runs with and without the bug; null (the default) for the code of the
    /// others.
    /// </summary>
    public Func<BugParts, IConsensusProtocol>? Liar { get; init; }

    /// <summary>
    /// Maximum number of replicas in the shrunk record; above the default of 4 only for bugs in non-voting replicas.
    /// </summary>
    public int ReplicasMost { get; init; } = 4;

    /// <summary>Maximum number of scenarios needed to find the bug. Default 3000.</summary>
    public int Budget { get; init; } = 3000;

    /// <summary>Plants a bug as a wrapper around a correct state machine.</summary>
    public static PlantedBug Behind(string name, string signature, Func<BugParts, IConsensusProtocol> create) =>
        Of(name, "messages and actions of", signature, create);

    /// <summary>Plants a bug that overrides a step of the state machine.</summary>
    public static PlantedBug Inside(string name, string signature, Func<BugParts, IConsensusProtocol> create) =>
        Of(name, "state machine of", signature, create);

    /// <summary>Generates the campaign's scenario with the given number, from 0.</summary>
    public SwarmRecord Record(int number)
    {
        var record = new SwarmGenerator([Protocol]).Draw(StableHash.Combine(Seed, (ulong)number));
        return Direct?.Invoke(record) ?? record;
    }

    /// <summary>Runs a record with the bug.</summary>
    public SwarmResult Run(SwarmRecord record) => SwarmRunner.Run(record, With(record));

    /// <summary>Returns the options that put the bug into the run of a record.</summary>
    public SwarmRunOptions With(SwarmRecord record) => new() { ProtocolOverride = WithLiars(record, Plant(record)) };

    /// <summary>Runs a record without the bug.</summary>
    public SwarmResult RunCorrect(SwarmRecord record) => SwarmRunner.Run(
        record, new() { ProtocolOverride = WithLiars(record, ConsensusCatalog.FindCommittee(record.Protocol)) });

    /// <summary>
    /// Finds the first scenario in which the bug causes its expected violation. Without the bug, all scenarios up to
    /// that one must pass.
    /// </summary>
    public (int Number, SwarmRecord Record)? Hunt()
    {
        for (var number = 0; number < Budget; number++)
        {
            var record = Record(number);
            var correct = RunCorrect(record);
            Assert.True(
                correct.IsAsExpected,
                $"{Name}, scenario {number} without the bug: {correct.Signature} {correct.Reason}");
            var result = Run(record);
            if (!result.IsAsExpected && result.Signature == Signature)
            {
                return (number, record);
            }
        }

        return null;
    }

    /// <inheritdoc/>
    public override string ToString() => $"{Protocol}: {Name}";

    private static PlantedBug Of(
        string name, string where, string signature, Func<BugParts, IConsensusProtocol> create) =>
            new(name, where, signature) { Plant = record => Planted(record, create) };

    private static CommitteeProtocol Planted(SwarmRecord record, Func<BugParts, IConsensusProtocol> create) =>
        ConsensusCatalog.FindCommittee(record.Protocol) with
        {
            Create = (settings, context, application) => create(new(record, settings, context, application)),
        };

    private CommitteeProtocol WithLiars(SwarmRecord record, CommitteeProtocol protocol) => Liar is null
        ? protocol
        : protocol with
        {
            Create = (settings, context, application) => record.Faults.Any(fault => fault.Replica == settings.Index)
                ? Liar(new(record, settings, context, application))
                : protocol.Create(settings, context, application),
        };
}
