#pragma warning disable CS1591 // Attributes say what choices and settings are.

using TwoLayerChainSim.Model.Incentives.Shapley;

namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>What a model is worth to its owner by the work X of training that goes into it.</summary>
public enum ModelValue
{
    [Choice("value-scale X", "[P]")]
    Linear,

    [Choice("value-scale ln(1 + X / value-reference)", "[P]")]
    Logarithmic,

    [Choice("value-scale (1 - exp(-X / value-reference))", "[P]")]
    Saturating,
}

/// <summary>Parameters of a round of the Stackelberg game; defaults are those of Fig. 2 of arXiv:2202.10938.</summary>
public sealed record StackelbergOptions
{
    private const string Wang = "arXiv:2202.10938";

    [Setting("Budget eta of the round in money", Wang + " (1500)", 1e-6, 1e12)]
    public double Budget { get; init; } = 1500;

    [Setting("Part of the budget for mining, split evenly among the clients", Wang + " (5 a client)", 0, 1e12)]
    public double MiningBudget { get; init; } = 250;

    [Setting("Weight of a minute and of a unit of money against the value of the model", Wang + " (0.1)", 0, 1e6,
        Name = "xi")]
    public double TimeAndMoneyWeight { get; init; } = 0.1;

    /// <summary>How the contribution of a set of clients is valued.</summary>
    [Section]
    public ContributionOptions Contribution { get; init; } = new();

    [Setting("How the model owner sets prices", Wang)]
    public LeaderRule Leader { get; init; } = LeaderRule.Exact;

    [Setting("Markup on the exact prices", "[P] no knife's edge", 0, 10)]
    public double Margin { get; init; } = 1e-3;

    [Setting("How a client responds to prices", Wang)]
    public ClientRule Client { get; init; } = ClientRule.Exact;

    [Setting("Value of a model as a function of its training work X", "[P]")]
    public ModelValue Value { get; init; } = ModelValue.Linear;

    [Setting("Scale of the value in money", "[P]", 1e-9, 1e12)]
    public double ValueScale { get; init; } = 1;

    [Setting("Reference work of the value in GHz min", "[P]", 1e-9, 1e12)]
    public double ValueReference { get; init; } = 100;

    [Setting("Whether to turn away clients that cost more than they add", "[P]", Name = "selective")]
    public bool IsSelective { get; init; } = true;

    [Setting("Smallest share to which a client's training may be cut; 1 never cuts", "[P]", 0.001, 1)]
    public double WorkShareMin { get; init; } = 1;

    /// <summary>
    /// The worth f(X) of a model in money: the increasing f of Eq. (2), which the paper leaves open. Prices never
    /// depend on it, only who is taken does. The linear one with scale 1 gives the range of the paper's Fig. 2.
    /// </summary>
    /// <param name="workGhzMinutes">Work X of training of all clients, at least 0.</param>
    public double Worth(double workGhzMinutes) => Value switch
    {
        ModelValue.Logarithmic => ValueScale * Math.Log(1 + (workGhzMinutes / ValueReference)),
        ModelValue.Saturating => ValueScale * (1 - Math.Exp(-workGhzMinutes / ValueReference)),
        _ => ValueScale * workGhzMinutes,
    };
}
