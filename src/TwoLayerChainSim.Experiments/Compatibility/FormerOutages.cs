namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>The value of <c>network.outages</c> for a study of a release that lacked the key.</summary>
/// <remarks>A study without faults takes the default, so that it equals the same study of today.</remarks>
internal static class FormerOutages
{
    public const string Key = "network.outages";
    public const string FaultsKey = "faults";
    public const string Value = "whole-episodes";
}
