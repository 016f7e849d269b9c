namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>The results of an episode that only the BLADE-FL scheme reports.</summary>
/// <param name="DepositLeft">Tokens that the contract holds after the episode, including forfeited stakes.</param>
/// <param name="IsMinerMalicious">True if a malicious client mined the block.</param>
internal sealed record BladeFlReport(double DepositLeft, bool IsMinerMalicious)
{
    /// <summary>The scheme's metrics, read from this record in <see cref="EpisodeReport.Own"/>.</summary>
    public static SchemeMetrics Rows { get; } = new(
        Title: "Contract and mining",
        Shown:
        [
            Metrics.Aggregated,
            Metrics.Payment,
            new Metric<EpisodeReport>(
                "deposit_left", "token",
                "Funds that the contract holds for later episodes, including forfeited stakes.",
                report => (report.Own as BladeFlReport)?.DepositLeft) { IsAdditive = true },
            new Metric<EpisodeReport>(
                "mined_by_malicious", "1", "Share of blocks that malicious clients mined.",
                report => (report.Own as BladeFlReport)?.MaliciousBlocks)
            {
                HasMean = true,
                IsShare = true,
            },
        ],
        Others: []);

    /// <summary>The episode's one block, counted as 1 or 0, so that the mean over episodes is a share.</summary>
    private int MaliciousBlocks => IsMinerMalicious ? 1 : 0;
}
