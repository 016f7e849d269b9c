using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The rule by which a budget chooses among the willing devices.</summary>
internal enum Hiring
{
    [Choice(
        "Skips devices that do not fit. The order is drawn for each episode. Under the contract alone, it is by price "
            + "per sample and idle devices move up, unless the owners in the data differ",
        "[P]")]
    FillBudget,

    [Choice("By rising price per sample, up to the first device that does not fit", "[P]")]
    CheapestFirst,
}
