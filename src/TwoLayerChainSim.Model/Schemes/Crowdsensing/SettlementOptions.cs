using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>How the work of a task is paid (Hu et al. 2021, Sec. IV-D): the game between leaders and requestor, and the rates.</summary>
public sealed record SettlementOptions
{
    [Setting("How the leader of a block plays against the requestor", "Hu 2021, Sec. IV-D")]
    public LeaderPolicy Leader { get; init; } = LeaderPolicy.ZeroDeterminant;

    /// <summary>Slope and scale of the zero-determinant strategy.</summary>
    [Section]
    public ZeroDeterminantOptions ZeroDeterminant { get; init; } = new();

    [Setting("How the requestor adapts after a block", "[P] not given by Hu 2021")]
    public RequestorPolicy Requestor { get; init; } = RequestorPolicy.LongRunGradient;

    [Setting("Step size of the adaptation", "[P]", 1e-9, 10)]
    public double AdaptationRate { get; init; } = 0.02;

    [Setting("Initial probability that the requestor pays in full after the leader cooperated", "[P]", 0, 1)]
    public double FirstQ1 { get; init; } = 0.5;

    [Setting("Initial probability that the requestor pays in full after the leader defected", "[P]", 0, 1)]
    public double FirstQ2 { get; init; } = 0.5;

    [Setting("Share of the bill that a defecting requestor pays", "[P] not given by Hu 2021", 0, 1)]
    public double DefectionShare { get; init; }

    [Setting("Tokens the requestor starts with", "[P]", 0.001, 9_000_000)]
    public double Budget { get; init; } = 100_000;

    /// <summary>Flat rates of learning, aggregation and blocks.</summary>
    [Section]
    public TaskRates Rates { get; init; } = new();
}
