namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Options that several tests need in place of a default.</summary>
internal static class OptionSets
{
    /// <summary>A model of 6.65 MB, whose training takes over a minute and costs 0.18 tokens.</summary>
    public const string LargeModel = "--parameters 1663370 --set learning.operations=12273152";

    public const string Averaging = "--set two-layer.cross-chain=aggregate";

    public const string FalseVotes = "--set attacks.malicious-votes=true";
}
