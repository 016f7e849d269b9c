using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.SmartContract;

/// <summary>The labels for the delays that only this scheme has; see <see cref="EpisodeCauses"/>.</summary>
internal static class ContractCauses
{
    private const string Blocks = "the block period";

    public static Cause Included { get; } = new("a transaction waited for its block", With: Blocks);

    public static Cause Confirmed { get; } = new("a transaction waited for confirmations", With: Blocks);

    public static Cause Polled { get; } = new("a participant waited for its next poll", With: "the poll interval");

    public static Cause Served { get; } = new("the off-chain store served requests", With: "the off-chain store");
}
