using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Studies.Results;

/// <summary>The gap between a server and a blockchain that the error of simulated flows can explain.</summary>
/// <remarks>Against Linux's TCP, flows are too fast if all sites send to all, and too slow for a server.</remarks>
internal static class TransferError
{
    /// <summary>The error as a share of the exchange between sites.</summary>
    public const double Share = 0.15;

    public static bool Applies(ScenarioSettings one, ScenarioSettings other) =>
        HasFlows(one) && HasFlows(other) && one.HasServer != other.HasServer;

    /// <summary>Returns the gap in seconds, given each design's time for the exchange between sites.</summary>
    public static double Bound(double? oneExchange, double? otherExchange) =>
        Share * Math.Max(oneExchange ?? 0, otherExchange ?? 0);

    public static bool HasFlows(ScenarioSettings settings) =>
        !settings.IsBaseline && settings.World.Backbone.Transfer == TransferModel.Flows;
}
