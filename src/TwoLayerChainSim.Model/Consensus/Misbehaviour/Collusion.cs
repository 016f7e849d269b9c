namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// The misbehaviour "collude": validators follow the protocol, but propose and accept only their coalition's poisoned
/// value.
/// </summary>
internal static class Collusion
{
    public static MisbehaviourEntry Entry { get; } = new(
        "collude",
        "Proposes and accepts only the coalition's poison: the aggregate times minus strength, or a block of "
            + "malicious updates; captures any committee in which it holds a quorum",
        "[P] committee capture")
    {
        Apply = ApplyFault,
        Takes = ["strength"],
        Lies = true,
        Strength = fault => fault.Strength,
        Verb = "collude",
    };

    /// <summary>
    /// Replaces the victims' application with the poisoned one, and stops waiting for their decisions.
    /// </summary>
    private static void ApplyFault(FaultScene scene)
    {
        if (scene.Committee.Poisoned is { } poisoned && scene.Fault.Window.Contains(scene.Committee.Now))
        {
            scene.Change(member => member with { Application = poisoned(scene.Fault.Strength) });
            scene.GiveUp(scene.Replicas, SimTime.Zero);
        }
    }
}
