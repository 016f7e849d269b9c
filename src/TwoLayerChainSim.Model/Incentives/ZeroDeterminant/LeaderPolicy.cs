#pragma warning disable CS1591 // Attributes say what choices and settings are.

namespace TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

/// <summary>How leaders play the payment game.</summary>
public enum LeaderPolicy
{
    [Choice("Enforces leader's payoff - 6 = chi (requestor's payoff - 6)", "Hu 2021, Theorem IV.2")]
    ZeroDeterminant,

    [Choice("Does what the requestor did: the zero-determinant strategy of chi 1 and phi 1/5", "Hu 2021, Fig. 7")]
    TitForTat,

    [Choice("Repeats what paid and changes what did not", "Hu 2021, Fig. 7")]
    WinStayLoseShift,

    [Choice("Always publishes the model", "[P]")]
    AlwaysCooperate,

    [Choice("Never publishes the model", "[P]")]
    AlwaysDefect,

    [Choice("Tosses a coin", "[P]")]
    Random,
}

/// <summary>The strategies that the policies of leaders stand for.</summary>
public static class LeaderStrategies
{
    /// <summary>
    /// The memory-one strategy of leaders with this policy: the probability that a leader, who moves first in each
    /// round, cooperates given the outcome of the last round.
    /// </summary>
    /// <param name="zeroDeterminant">Slope and scale of the zero-determinant strategy.</param>
    public static PerOutcome Strategy(
        this LeaderPolicy policy, PaymentGameOptions game, ZeroDeterminantOptions zeroDeterminant) => policy switch
        {
            LeaderPolicy.TitForTat => new(1, 0, 1, 0),
            LeaderPolicy.WinStayLoseShift => new(1, 0, 0, 1),
            LeaderPolicy.AlwaysCooperate => new(1, 1, 1, 1),
            LeaderPolicy.AlwaysDefect => new(0, 0, 0, 0),
            LeaderPolicy.Random => new(0.5, 0.5, 0.5, 0.5),
            _ => zeroDeterminant.Strategy(game),
        };
}
