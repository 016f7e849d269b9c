using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Incentives.Shapley;

namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>The function that gives a model's worth to its owner from the total training work X.</summary>
internal enum ModelValue
{
    // Each description is the formula; "value-scale X" means value-scale times X.
    [Choice("value-scale X", "[P]")]
    Linear,

    [Choice("value-scale ln(1 + X / value-reference)", "[P]")]
    Logarithmic,

    [Choice("value-scale (1 - exp(-X / value-reference))", "[P]")]
    Saturating,
}

/// <summary>
/// Parameters of a round of the Stackelberg game, in which a model owner prices the CPU time of clients. The defaults
/// are those of Fig. 2 of Wang et al. 2022 (arXiv:2202.10938).
/// </summary>
/// <remarks>
/// A round is one episode. Work is in GHz min: one minute of computing at 1 GHz. The names "eta" and "xi" are the
/// paper's symbols. A source gives the paper's value in parentheses.
/// </remarks>
internal sealed record StackelbergOptions
{
    private const string Wang = "arXiv:2202.10938";

    [Setting("Budget eta of the round in money", Wang + " (1500)", 1e-6, 1e12)]
    public double Budget { get; init; } = 1500;

    [Setting("Part of the budget for mining, split evenly among the clients", Wang + " (5 a client)", 0, 1e12)]
    public double MiningBudget { get; init; } = 250;

    // The owner's utility is the model's worth minus this weight times the sum of the clients' minutes and payments.
    [Setting("Weight of a minute and of a unit of money against the value of the model", Wang + " (0.1)", 0, 1e6,
        Name = "xi")]
    public double TimeAndMoneyWeight { get; init; } = 0.1;

    /// <summary>
    /// Settings for measuring each client's contribution (its Shapley value), by which the training budget is split.
    /// </summary>
    [Section]
    public ContributionOptions Contribution { get; init; } = new();

    [Setting("How the model owner sets prices", Wang)]
    public LeaderRule Leader { get; init; } = LeaderRule.Exact;

    // At the prices of LeaderRule.Exact a client is indifferent between working and abstaining (on a "knife's edge").
    // The markup makes working strictly better.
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
    /// Returns the worth of a model in money: the increasing function f of Eq. (2), which the paper leaves open. It
    /// affects which clients are selected, never the prices. The linear function with scale 1 matches the range of the
    /// paper's Fig. 2.
    /// </summary>
    /// <param name="workGhzMinutes">Work X of training of all clients, at least 0.</param>
    public double Worth(double workGhzMinutes) => Value switch
    {
        ModelValue.Logarithmic => ValueScale * Math.Log(1 + (workGhzMinutes / ValueReference)),
        ModelValue.Saturating => ValueScale * (1 - Math.Exp(-workGhzMinutes / ValueReference)),
        _ => ValueScale * workGhzMinutes,
    };
}
