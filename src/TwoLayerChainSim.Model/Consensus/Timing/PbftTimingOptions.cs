using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Consensus.Timing;

/// <summary>The hardware that the replicas of the PBFT timing model share.</summary>
internal enum PbftTimingMode
{
    [Choice("Every node has its own processor and uplink", "[P]")]
    Dedicated,

    [Choice("All nodes run on one host with one queue", "Hu 2021, Fig. 6 (a laptop)")]
    SingleHost,

    [Choice("As single-host, and every vote carries the block", "[P] naive code")]
    SingleHostFullVotes,
}

/// <summary>
/// Sizes and speeds of the PBFT round that agrees on a global model (Hu et al. 2021, Fig. 6). The paper gives no
/// absolute times.
/// </summary>
internal sealed record PbftTimingOptions
{
    /// <summary>The source citation of the settings that come from the paper.</summary>
    private const string Hu = "Hu et al. 2021, Fig. 6";

    private const long HeaderBits = 8_000;
    private const long SignatureBits = 512;

    /// <summary>The hardware that the replicas share.</summary>
    public PbftTimingMode Mode { get; init; } = PbftTimingMode.Dedicated;

    [Setting("Size of a local update", Hu + " (300 KB)", "1 B", "10 GB")]
    public long UpdateSizeBits { get; init; } = 2_400_000;

    [Setting("Size of the global model", "[P]", "1 B", "10 GB")]
    public long ModelSizeBits { get; init; } = 2_400_000;

    [Setting("Size of a vote or reply", "[P]", "1 B", "1 MB")]
    public long VoteSizeBits { get; init; } = 4_096;

    [Setting("Rate of an uplink", "[P]", "1 kbit/s", "1000 Gbit/s")]
    public double UplinkBitsPerSecond { get; init; } = 100e6;

    [Setting("Propagation delay", "[P]", "0 s", "10 s")]
    public double PropagationSeconds { get; init; } = 0.005;

    [Setting("Time to verify a signature", "[P]", "0 s", "10 s")]
    public double VerifyTimeSeconds { get; init; } = 0.0002;

    [Setting("Time to handle a received message on a single host", "[P]", "0 s", "10 s")]
    public double HandlingTimeSeconds { get; init; } = 0.002;

    /// <summary>
    /// Returns the size in bits of a block: one signed update per edge server, the global model and a header.
    /// </summary>
    /// <param name="edgeServers">Number E of edge servers (the paper's term for MEC nodes), at least 1.</param>
    public long BlockBits(int edgeServers) =>
        (edgeServers * (UpdateSizeBits + SignatureBits)) + ModelSizeBits + HeaderBits;
}
