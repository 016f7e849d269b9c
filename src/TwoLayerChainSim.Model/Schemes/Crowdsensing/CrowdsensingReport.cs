using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>The results of an episode that only the crowdsensing scheme reports.</summary>
internal sealed record CrowdsensingReport
{
    /// <summary>Number of negotiations between devices and edge servers about the sale of a sensing datum.</summary>
    public int Negotiations { get; init; }

    /// <summary>
    /// Number of negotiations that the device ended because the offer was late, missing or unprofitable.
    /// </summary>
    public int Refusals { get; init; }

    /// <summary>Number of sensing data items that devices submitted.</summary>
    public int DataSubmitted { get; init; }

    /// <summary>Number of samples in the submitted items.</summary>
    public int SamplesSubmitted { get; init; }

    /// <summary>Number of samples that the task's edge servers hold in total.</summary>
    public int SamplesHeld { get; init; }

    /// <summary>
    /// Total duration of all negotiations, each from the device's first message to the offer or timeout.
    /// </summary>
    public SimDuration NegotiationTime { get; init; }

    /// <summary>Number of submitted updates that had a bad signature, were replayed, or were duplicates.</summary>
    public int InvalidUpdates { get; init; }

    /// <summary>Number of edge servers that had not responded to the leader by the deadline.</summary>
    public int MissingUpdates { get; init; }

    /// <summary>Time that the leader spent verifying signatures, including those of invalid submissions.</summary>
    public SimDuration VerificationTime { get; init; }

    /// <summary>Tokens that edge servers paid to devices for data.</summary>
    public Tokens SensingPayment { get; init; }

    /// <summary>
    /// The settlement of the episode, which is one round of the payment game; null if no block was decided.
    /// </summary>
    public SettlementReport? Settlement { get; init; }
}

/// <summary>The settlement of one round between its leader and the requestor.</summary>
/// <remarks>The two play a repeated game: the leader may withhold the model, and the requestor the payment.</remarks>
/// <param name="Billed">The amount due for the round, W in Hu et al. 2021.</param>
/// <param name="Paid">The part of that amount that the requestor paid.</param>
/// <param name="Game">The moves and payoffs of this round of the game.</param>
/// <param name="Mix">
/// The requestor's mixed strategy for the next round. It has two probabilities of paying in full: one if the leader
/// delivers the model, and one if the leader withholds it.
/// </param>
/// <param name="LongRun">
/// The expected payoffs per round if the requestor keeps that strategy forever. It is null if they depend on how the
/// game began, as when each player copies the other's moves.
/// </param>
internal sealed record SettlementReport(
    Tokens Billed, Tokens Paid, PaymentRound Game, RequestorMix Mix, LongRunPayoffs? LongRun)
{
    /// <summary>True if the leader cooperated, that is, delivered the model to the requestor.</summary>
    /// <remarks>An outcome names the leader's move, then the requestor's: c for cooperate, d for defect.</remarks>
    public bool IsDelivered => Game.Outcome is PaymentOutcome.Cc or PaymentOutcome.Cd;
}

/// <summary>Typed access to the crowdsensing report, which an episode stores in <c>Own</c>.</summary>
internal static class CrowdsensingEpisodes
{
    extension(EpisodeReport report)
    {
        /// <summary>The crowdsensing results of a finished episode; null in other schemes.</summary>
        public CrowdsensingReport? Crowdsensing => report.Own as CrowdsensingReport;
    }

    extension(Episode episode)
    {
        /// <summary>The crowdsensing results of the running episode so far; null in other schemes.</summary>
        public CrowdsensingReport? Crowdsensing
        {
            get => episode.Own as CrowdsensingReport;
            set => episode.Own = value;
        }
    }
}
