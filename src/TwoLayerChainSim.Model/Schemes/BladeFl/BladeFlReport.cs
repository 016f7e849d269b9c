namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>What an episode of BLADE-FL gave beside what all schemes report.</summary>
/// <param name="DepositLeft">Tokens that the contract holds after it, also those of stakes that were lost.</param>
/// <param name="IsMinerMalicious">Whether a malicious client found the block.</param>
internal sealed record BladeFlReport(double DepositLeft, bool IsMinerMalicious)
{
    /// <summary>The rows of the catalogue of metrics.</summary>
    public static SchemeMetrics Rows { get; } = new(
        "Contract and mining",
        [
            Metrics.Aggregated,
            Metrics.Payment,
            new("deposit_left", "token", "Funds that the contract holds for later episodes, including forfeited stakes.",
                report => (report.Own as BladeFlReport)?.DepositLeft),
            new("mined_by_malicious", "1", "Share of blocks that malicious clients mined.",
                report => report.Own is BladeFlReport own ? own.IsMinerMalicious ? 1 : 0 : null)
            {
                HasMean = true,
                IsShare = true,
            },
        ],
        []);
}
