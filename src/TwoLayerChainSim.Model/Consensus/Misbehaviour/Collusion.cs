namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// The misbehaviour "collude": validators follow the protocol, but propose and accept only their coalition's poisoned
/// value. That value is a block of malicious updates, or the honest aggregate multiplied by -strength.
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
    /// Replaces the application of each colluding validator with the poisoned one. The consensus run then does not wait
    /// for the decisions of these validators, from its start on.
    /// </summary>
    private static void ApplyFault(FaultScene scene)
    {
        var createPoisonedApplication = scene.Committee.Poisoned;
        if (createPoisonedApplication is not null && scene.Fault.Window.Contains(scene.Committee.Now))
        {
            scene.Change(member => member with { Application = createPoisonedApplication(scene.Fault.Strength) });
            scene.GiveUp(scene.Replicas, from: SimTime.Zero);
        }
    }
}
