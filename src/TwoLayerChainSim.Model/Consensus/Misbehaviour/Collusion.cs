namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// The misbehaviour "collude": validators follow the protocol, but propose and accept only their coalition's poisoned
/// value. That value is a block of malicious updates, or the honest aggregate multiplied by -strength. The strength is
/// a field of the fault in the scenario.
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
        // The optional parameters in a scenario.
        Takes = ["strength"],
        // The validators send false messages, which a protocol that tolerates only crashes cannot withstand.
        Lies = true,
        // A fault of strength 0 is skipped.
        Strength = fault => fault.Strength,
        // The name of this misbehaviour in the command "stress".
        Verb = "collude",
    };

    /// <summary>
    /// Replaces the application of each colluding validator with the poisoned one. The consensus run then does not wait
    /// for the decisions of these validators, from its start on.
    /// </summary>
    private static void ApplyFault(FaultScene scene)
    {
        // The factory is null if the committee has nothing to poison.
        var createPoisonedApplication = scene.Committee.Poisoned;
        if (createPoisonedApplication is not null && scene.Fault.Window.Contains(scene.Committee.Now))
        {
            scene.Change(member => member with { Application = createPoisonedApplication(scene.Fault.Strength) });
            scene.GiveUp(scene.Replicas, from: SimTime.Zero);
        }
    }
}
