namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>Validators follow the protocol, but judge by what their coalition wants.</summary>
internal static class Collusion
{
    public static MisbehaviourEntry Entry { get; } = new(
        "collude",
        "Proposes and accepts only the coalition's poison: the aggregate times minus strength, or a block of malicious updates; "
        + "captures any committee in which it holds a quorum",
        "[P] committee capture")
    {
        Apply = Hit,
        Takes = ["strength"],
        Lies = true,
        Strength = fault => fault.Strength,
        Verb = "collude",
    };

    private static void Hit(FaultScene scene)
    {
        if (scene.Committee.Poisoned is { } poisoned && scene.Fault.Window.Contains(scene.Committee.Now))
        {
            scene.Change(member => member with { Application = poisoned(scene.Fault.Strength) });
            scene.GiveUp(scene.Replicas, SimTime.Zero);
        }
    }
}
