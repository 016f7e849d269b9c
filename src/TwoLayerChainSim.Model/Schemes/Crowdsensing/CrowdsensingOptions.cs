using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Incentives.DataSubmission;

namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>The method that solves the price negotiation between a device and its edge server.</summary>
/// <remarks>
/// For one item of sensing data (a datum), the device is paid the datum's value plus a profit; both have bounds.
/// <see cref="Published"/> uses the closed-form pair of value and profit that the paper prints. If that pair is outside
/// the bounds, the edge server makes no offer.
/// </remarks>
public enum SubmissionSolution
{
    [Choice("The optimum within the bounds of value and profit", "[P] the paper leaves the bounds out")]
    Exact,

    [Choice("The pair as printed; outside the bounds the server stays silent", "Hu 2021, Eq. (4)")]
    Published,
}

/// <summary>
/// The settings of the crowdsensing scheme (Hu et al. 2021), in which edge servers buy sensing data from devices and
/// train on them.
/// </summary>
/// <remarks>The paper gives no sizes or times, so this project chose them.</remarks>
public sealed record CrowdsensingOptions
{
    /// <summary>
    /// The parameters of the negotiation. One of them is the privacy leakage, the degree to which the edge server leaks
    /// the data that it buys. It is replaced by a random value for each device.
    /// </summary>
    [Section]
    public DataSubmissionOptions Submission { get; init; } = new();

    [Setting("How a negotiation is solved", "Hu 2021, Sec. IV-B")]
    public SubmissionSolution Solution { get; init; } = SubmissionSolution.Exact;

    [Setting("Samples per sensing datum", "[P]", 1, 1e6)]
    public int DatumSamples { get; init; } = 10;

    [Setting("Transmitted size of a sample", "[P] 28 x 28 pixels", "0 bit", "1 GB")]
    public long SampleSizeBits { get; init; } = 784 * 8;

    // In a negotiation the device sends its pricing rule, and the edge server answers with an offer.
    [Setting("Transmitted size of a rule or an offer", "[P] two numbers and a signature", "0 bit", "1 MB")]
    public long MessageSizeBits { get; init; } = 128 * 8;

    [Setting("How long a device waits for an offer before giving up", "Hu 2021, Sec. IV-B; [P] length", "0 t",
        "10000 t")]
    public SimDuration ReplyTimeout { get; init; } = SimDuration.FromSeconds(1);

    [Setting("Processor speed of an edge server, for training", "[P]", "1 kHz", "1000 GHz")]
    public double ServerCpuHz { get; init; } = 10e9;

    [Setting("Time to verify the signature of a submitted update",
        "[P] 0.2 ms at t = 0.1 s, as in the PBFT timing model", "0 t", "10000 t", Name = "verification",
        AlsoNeeds = "delays=all")]
    public SimDuration VerificationTime { get; init; } = SimDuration.FromMilliseconds(0.2);

    // A round is an episode. Its leader is the edge server that verifies and aggregates the updates.
    [Setting("How long the leader accepts updates after data collection ends", "[P]", "0.001 t",
        "1000000 t")]
    public SimDuration SubmissionDeadline { get; init; } = SimDuration.FromSeconds(60);

    [Setting("Rounds after which the task is finished", "Hu 2021, Sec. V-C", 1, 1e6)]
    public int MaxRounds { get; init; } = 2_000;

    [ConsensusSetting("Consensus protocol of the edge servers", "Hu 2021, Sec. IV-C: PBFT", ChainLayers.Global)]
    public string Consensus { get; init; } = "pbft";

    // Outsiders are attackers that are not registered for the task.
    [Setting("Updates with a forged signature that reach the leader in each round", "[P] outsiders", 0, 10_000)]
    public int ForgedSubmissions { get; init; }

    [Setting(
        "Updates from the previous round that are replayed to the leader in each round", "[P] outsiders", 0, 10_000)]
    public int ReplayedSubmissions { get; init; }

    [Setting("Tokens an edge server starts with to pay for data", "[P]", 0, 1e6)]
    public double ServerCapital { get; init; } = 1_000;

    /// <summary>The rules by which the requestor pays for the work.</summary>
    [Section("payment-game")]
    public SettlementOptions Settlement { get; init; } = new();
}
