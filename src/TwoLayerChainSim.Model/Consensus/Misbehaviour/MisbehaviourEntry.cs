using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// The catalogue entry of one kind of fault or attack in a committee. Each entry is declared next to its
/// implementation.
/// </summary>
/// <param name="Meaning">A one-sentence description for users.</param>
/// <param name="Source">The publication that describes it; "[P]" marks a choice of this project.</param>
/// <param name="Behaviour">
/// Creates the wrapper that changes how a victim's state machine acts; null for a fault that needs none, such as a
/// network fault.
/// </param>
public sealed record MisbehaviourEntry(
    string Name, string Meaning, string Source, Func<FaultScene, IReplicaFault>? Behaviour = null)
{
    /// <summary>The source cited for Byzantine behaviours.</summary>
    internal const string Byzantine = "Castro & Liskov 1999: a faulty replica behaves arbitrarily";

    /// <summary>All targets that select validators rather than links.</summary>
    internal static readonly ImmutableArray<FaultTarget> AnyValidators =
    [
        FaultTarget.Validators, FaultTarget.MecNodes, FaultTarget.Devices, FaultTarget.MaliciousDevices,
        FaultTarget.MalfunctioningMecNodes, FaultTarget.BestReputed, FaultTarget.Leaders,
    ];

    /// <summary>
    /// The action that applies the fault to a committee. The default wraps each victim in <see cref="Behaviour"/> and
    /// no longer counts its decisions.
    /// </summary>
    public Action<FaultScene> Apply { get; init; } = scene => scene.MakeByzantine();

    /// <summary>The allowed targets; the first is the default target. Default: all targets except links.</summary>
    public ImmutableArray<FaultTarget> Targets { get; init; } = AnyValidators;

    /// <summary>Names of the fields that a scenario must give for this fault, such as "delay". Default none.</summary>
    public ImmutableArray<string> Needs { get; init; } = [];

    /// <summary>Names of the fields that a scenario may give for this fault, such as "pause". Default none.</summary>
    public ImmutableArray<string> Takes { get; init; } = [];

    /// <summary>
    /// True if a validator sends false messages, which a crash-fault-tolerant protocol does not tolerate. Default
    /// false.
    /// </summary>
    public bool Lies { get; init; }

    /// <summary>
    /// True if the fault applies to whole episodes: it covers each episode that begins within the fault's time window.
    /// False (the default) if it applies to each run of a committee that overlaps the window.
    /// </summary>
    public bool LastsEpisodes { get; init; }

    /// <summary>True if every message still arrives, so that no timer is needed to repair the fault.</summary>
    internal bool OnlyDelaysMessages { get; init; }

    /// <summary>True if a hit is a changed message. Otherwise it is a victim's seat in a committee.</summary>
    internal bool CountsOwnHits { get; init; }

    /// <summary>
    /// The function that reads a fault's strength from its settings, e.g. its probability or delay. A fault of strength
    /// 0 is skipped. Default: always 1.
    /// </summary>
    public Func<FaultSpec, double> Strength { get; init; } = _ => 1;

    /// <summary>
    /// The name of the misbehaviour in the command <c>stress</c>, e.g. "equivocate"; empty (the default) if that
    /// command does not offer it.
    /// </summary>
    public string Verb { get; init; } = "";

    /// <summary>Creates the entry of a network fault that treats each message independently.</summary>
    /// <param name="needs">Names of the required parameters.</param>
    /// <param name="judge">
    /// Decides whether a message is passed, held, duplicated or dropped, given the random stream of its link.
    /// </param>
    internal static MisbehaviourEntry CreateLinkFault(
        string name, string meaning, ImmutableArray<string> needs,
        Func<FaultSpec, RandomStream, MessageVerdict> judge) =>
        new(name, meaning, "[P] unreliable channels of the asynchronous model")
        {
            Apply = scene =>
            {
                var linkStreams = scene.Draws();

                scene.Judge((from, receiver) => judge(scene.Fault, linkStreams.Of(from, receiver)));
            },
            Targets = [FaultTarget.Links, .. AnyValidators],
            Needs = needs,
            CountsOwnHits = true,
            OnlyDelaysMessages = needs.Contains("delay"),
            // The strength is the probability or, for a fault without one, the delay.
            Strength = fault => needs.Contains("probability") ? fault.Probability : fault.Delay.TotalSeconds,
        };

    /// <inheritdoc/>
    public override string ToString() => Name;
}
