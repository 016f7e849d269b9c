using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>
/// The settings for paying a crowdsensing task (Hu et al. 2021, Sec. IV-D). For each block, its leader and the
/// requestor play a round of a repeated game: the leader cooperates by delivering the model, and the requestor by
/// paying in full.
/// </summary>
public sealed record SettlementOptions
{
    [Setting("How the leader of a block plays against the requestor", "Hu 2021, Sec. IV-D")]
    public LeaderPolicy Leader { get; init; } = LeaderPolicy.ZeroDeterminant;

    /// <summary>
    /// The parameters of the leader's zero-determinant strategy, which enforces a linear relation between the two
    /// players' long-run payoffs.
    /// </summary>
    [Section]
    public ZeroDeterminantOptions ZeroDeterminant { get; init; } = new();

    // After each block, the requestor adapts its probabilities of paying in full.
    [Setting("How the requestor adapts after a block", "[P] not given by Hu 2021")]
    public RequestorPolicy Requestor { get; init; } = RequestorPolicy.LongRunGradient;

    [Setting("Step size of the adaptation", "[P]", 1e-9, 10)]
    public double AdaptationRate { get; init; } = 0.02;

    [Setting("Initial probability that the requestor pays in full after the leader cooperated", "[P]", 0, 1)]
    public double FirstQ1 { get; init; } = 0.5;

    [Setting("Initial probability that the requestor pays in full after the leader defected", "[P]", 0, 1)]
    public double FirstQ2 { get; init; } = 0.5;

    // The bill is the total that the requestor owes for a block: training, aggregation and the block itself.
    [Setting("Share of the bill that a defecting requestor pays", "[P] not given by Hu 2021", 0, 1)]
    public double DefectionShare { get; init; }

    [Setting("Tokens the requestor starts with", "[P]", 0.001, 9_000_000)]
    public double Budget { get; init; } = 100_000;

    /// <summary>The flat rates paid for training, aggregation and producing a block.</summary>
    [Section]
    public TaskRates Rates { get; init; } = new();
}
