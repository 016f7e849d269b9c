using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The settings of the plain deadline, the unpaid baseline with which incentives are compared.</summary>
internal sealed record PlainDeadlineOptions
{
    // The default, 0.75, is the share of the default devices that are fast enough for the Stackelberg incentive's
    // default deadline (stackelberg.pace).
    [Setting(
        "Share of the candidates that can finish training by the deadline; with 1, a comparison of incentives does "
            + "not add this baseline",
        "[P] stackelberg.pace admits as many of the default devices", 0.0001, 1)]
    public double Share { get; init; } = 0.75;
}
