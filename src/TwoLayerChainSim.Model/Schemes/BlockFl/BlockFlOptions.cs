using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Schemes.BlockFl;

/// <summary>The data from which a device of BlockFL gets the next global model.</summary>
public enum BlockFlDownload
{
    [Choice("Every update; the device aggregates them itself", "Kim 2020, steps 6 and 7")]
    Updates,

    [Choice("The model that the MEC nodes have aggregated", "[P] as in the other schemes")]
    Model,
}

/// <summary>The settings of BlockFL with proof of work (Kim et al. 2020). The miners are the MEC nodes.</summary>
/// <remarks>An attempt is one pass of training, upload and mining; a fork starts another one.</remarks>
public sealed record BlockFlOptions
{
    [Setting(
        "Blocks that one miner finds per second; 0 Hz takes the rate with the shortest expected episode",
        "Kim 2020, Fig. 3a (0.04 to 0.17 Hz)", "0 Hz", "1 MHz")]
    public double MiningRateHz { get; init; } = 0.1;

    [Setting("Minimum time from the start of an attempt to the start of mining",
        "Kim 2020, Sec. IV (50 ms for updates of 5 kbit); [P] longer for updates of 814 kbit", "0 s", "1 h")]
    public SimDuration Wait { get; init; } = SimDuration.FromSeconds(1);

    [Setting(
        "One malicious miner's share of the hash power; its blocks omit honest updates, and on the longest "
        + "chain it mines in secret; 0 for no such miner", "Nakamoto 2008, Sec. 11", 0, 1)]
    public double AttackerShare { get; init; }

    [Setting("What the devices of blockfl-pow and blockfl-bft download", "Kim 2020",
        When = "scheme=blockfl-pow|blockfl-bft")]
    public BlockFlDownload Download { get; init; }

    /// <summary>Maximum number of attempts before an episode is given up. Default 10,000.</summary>
    public int AttemptsMax { get; init; } = 10_000;
}
