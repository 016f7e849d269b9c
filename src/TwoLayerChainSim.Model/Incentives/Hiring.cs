namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The rule by which a budget chooses among the willing devices.</summary>
internal enum Hiring
{
    [Choice(
        "Skips devices that do not fit. The order is drawn for each episode if the game sets the prices, and is by "
            + "rising price per sample under the contract alone",
        "[P]")]
    FillBudget,

    [Choice("By rising price per sample, up to the first device that does not fit", "[P]")]
    CheapestFirst,
}
