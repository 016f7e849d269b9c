using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>A way to fail or to cheat. Each stands in a file of its own, beside the code that does it.</summary>
/// <param name="Meaning">What it does, in a sentence.</param>
/// <param name="Behaviour">How a replica behaves; null where it is not a replica that misbehaves.</param>
public sealed record MisbehaviourEntry(
    string Name, string Meaning, string Source, Func<FaultScene, IReplicaFault>? Behaviour = null)
{
    /// <summary>The source of what only Byzantine replicas do.</summary>
    internal const string Byzantine = "Castro & Liskov 1999: a faulty replica behaves arbitrarily";

    /// <summary>Where validators can be hit.</summary>
    private static readonly ImmutableArray<FaultTarget> AnyValidators =
    [
        FaultTarget.Validators, FaultTarget.MecNodes, FaultTarget.Devices, FaultTarget.MaliciousDevices,
        FaultTarget.MalfunctioningMecNodes, FaultTarget.BestReputed, FaultTarget.Leaders,
    ];

    /// <summary>What it changes in a committee. Default: those that it takes are Byzantine and behave like that.</summary>
    public Action<FaultScene> Apply { get; init; } = scene => scene.MakeByzantine();

    /// <summary>Among whom it may choose, the default first. Default all that vote.</summary>
    public ImmutableArray<FaultTarget> Targets { get; init; } = AnyValidators;

    /// <summary>Parameters that must be given. Default none.</summary>
    public ImmutableArray<string> Needs { get; init; } = [];

    /// <summary>Parameters that may be given. Default none.</summary>
    public ImmutableArray<string> Takes { get; init; } = [];

    /// <summary>True when a validator lies, which a protocol against crashes does not tolerate. Default false.</summary>
    public bool Lies { get; init; }

    /// <summary>True when it is on for whole episodes: those that begin while its time lasts. Default false.</summary>
    public bool LastsEpisodes { get; init; }

    /// <summary>How strong a fault is; at 0 it changes nothing. Default: it has no strength that could be 0.</summary>
    public Func<FaultSpec, double> Strength { get; init; } = _ => 1;

    /// <summary>What Byzantine validators do, where trials of committees have it; empty where they do not. Default empty.</summary>
    public string Verb { get; init; } = "";

    /// <summary>What links do to messages, each by itself.</summary>
    /// <param name="judge">What happens to a message, with the draws of its link.</param>
    internal static MisbehaviourEntry OfLinks(
        string name, string meaning, ImmutableArray<string> needs, Func<FaultSpec, RandomStream, MessageVerdict> judge) =>
        new(name, meaning, "[P] unreliable channels of the asynchronous model")
        {
            Apply = scene =>
            {
                var draws = scene.Draws();
                scene.Judge((from, receiver) => judge(scene.Fault, draws.Of(from, receiver)));
            },
            Targets = [FaultTarget.Links, .. AnyValidators],
            Needs = needs,
            Strength = fault => needs.Contains("probability") ? fault.Probability : fault.Delay.TotalSeconds,
        };

    /// <inheritdoc/>
    public override string ToString() => Name;
}
