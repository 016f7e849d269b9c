using TwoLayerChainSim.Engine.Settings;

#pragma warning disable CS1591 // Attributes say what choices and settings are.

namespace TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

/// <summary>The leader's policy in the repeated payment game of Hu et al. 2021.</summary>
/// <remarks>
/// In each round the blockchain leader publishes the model (cooperates) or withholds it (defects); the task's requestor
/// then pays in full or does not.
/// </remarks>
public enum LeaderPolicy
{
    // A zero-determinant strategy enforces a linear relation between the two long-run payoffs, whatever the requestor
    // does. The parameter chi is the slope of that relation, and 6 is the default payoff of mutual cooperation. A
    // second parameter, phi, scales the strategy's probabilities.
    [Choice("Enforces leader's payoff - 6 = chi (requestor's payoff - 6)", "Hu 2021, Theorem IV.2")]
    ZeroDeterminant,

    [Choice("Does what the requestor did: the zero-determinant strategy of chi 1 and phi 1/5", "Hu 2021, Fig. 7")]
    TitForTat,

    // The leader repeats its move if the requestor paid, and switches if it did not.
    [Choice("Repeats what paid and changes what did not", "Hu 2021, Fig. 7")]
    WinStayLoseShift,

    [Choice("Always publishes the model", "[P]")]
    AlwaysCooperate,

    [Choice("Never publishes the model", "[P]")]
    AlwaysDefect,

    [Choice("Tosses a coin", "[P]")]
    Random,
}

/// <summary>Converts a <see cref="LeaderPolicy"/> to probabilities of cooperation.</summary>
internal static class LeaderStrategies
{
    /// <summary>
    /// Returns the policy's memory-one strategy: the probability that the leader cooperates after each outcome of the
    /// previous round. Outcomes name the leader's move first, c for cooperate and d for defect.
    /// </summary>
    /// <param name="zeroDeterminant">Slope and scale of the zero-determinant strategy.</param>
    public static PerOutcome Strategy(
        this LeaderPolicy policy, PaymentGameOptions game, ZeroDeterminantOptions zeroDeterminant) => policy switch
        {
            LeaderPolicy.TitForTat => new PerOutcome(Cc: 1, Cd: 0, Dc: 1, Dd: 0),
            LeaderPolicy.WinStayLoseShift => new PerOutcome(Cc: 1, Cd: 0, Dc: 0, Dd: 1),
            LeaderPolicy.AlwaysCooperate => new PerOutcome(Cc: 1, Cd: 1, Dc: 1, Dd: 1),
            LeaderPolicy.AlwaysDefect => new PerOutcome(Cc: 0, Cd: 0, Dc: 0, Dd: 0),
            LeaderPolicy.Random => new PerOutcome(Cc: 0.5, Cd: 0.5, Dc: 0.5, Dd: 0.5),
            _ => zeroDeterminant.Strategy(game),
        };
}
