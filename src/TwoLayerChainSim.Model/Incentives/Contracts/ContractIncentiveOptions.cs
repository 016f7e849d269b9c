using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Incentives.Clustering;

namespace TwoLayerChainSim.Model.Incentives.Contracts;

/// <summary>
/// Settings of the contract incentive: the reputation-based contract of Kang et al. 2019, with the block and relay
/// rewards of Feng et al. 2022.
/// </summary>
/// <remarks>
/// Devices are grouped into types by the quality of their data, which the paper calls "local accuracy". A higher
/// accuracy means better data. The task publisher offers each type an item of the contract: a CPU frequency at which to
/// train, and a reward for doing so.
/// </remarks>
internal sealed record ContractIncentiveOptions
{
    private const string Kang = "Kang 2019, Table II";

    private static readonly ContractOptions PaperDefaults = new();

    /// <summary>Settings for clustering devices into types.</summary>
    [Section]
    public ClusteringOptions Clustering { get; init; } = new();

    [Setting("Local accuracy of the lowest type", Kang, 1e-6, 0.999999)]
    public double AccuracyLow { get; init; } = 0.2;

    [Setting("Local accuracy of the highest type", Kang, 1e-6, 0.999999)]
    public double AccuracyHigh { get; init; } = 0.92;

    // A device needs log(1/accuracy) local iterations per episode. This setting selects the base of the logarithm,
    // which the paper does not give.
    [Setting("Logarithm in the local iterations log(1/accuracy) of a type", "[P]; not given")]
    public IterationLogarithm Logarithm { get; init; } = PaperDefaults.Logarithm;

    // A global iteration is one episode. The limit is in the paper's unnamed time unit and must exceed the fixed
    // communication time of 10.
    [Setting("Time limit of a global iteration", Kang, 10.001, 1e9)]
    public double LongestTime { get; init; } = PaperDefaults.LongestTime;

    [Setting("Budget per episode and device under contract", Kang, 1e-6, 1e9)]
    public double BudgetPerDevice { get; init; } = 100;

    // The publisher's satisfaction is this weight times ln(time limit - time taken), so it prefers fast devices.
    [Setting("Weight of the publisher's satisfaction with short times", Kang, 1e-6, 1e9)]
    public double Satisfaction { get; init; } = PaperDefaults.SatisfactionWeight;

    [Setting("Cost of a unit of reward to the publisher", Kang, 1e-6, 1e9)]
    public double RewardCost { get; init; } = PaperDefaults.RewardCost;

    [Setting("Energy per cycle divided by the squared frequency", Kang, 1e-9, 1e9)]
    public double EnergyCoefficient { get; init; } = PaperDefaults.EnergyCoefficient;

    // The contract's frequencies have no unit and are typically 0.5 to 0.7; this setting converts them to Hz.
    // If the devices have measured speeds, the default is instead 1.4 times the frequency of the slowest device.
    // That device can then accept every item, because 0.7 × 1.4 < 1.
    [Setting(
        "CPU frequency per frequency unit of the contract; items of 0.5 to 0.7 then fit devices of 1 to 3 GHz",
        "[P] with measured speeds, 1.4 times that of the slowest device", "1 kHz", "1000 GHz")]
    public double FrequencyUnitHz { get; init; } = 2e9;

    [Setting("Tokens per reward unit of the contract", "[P]", 1e-6, 1e6)]
    public double RewardUnit { get; init; } = 0.01;

    [Setting("An update is neither used nor paid once it takes this multiple of the agreed computing time",
        "[P]", 1, 1e6)]
    public double Patience { get; init; } = 2;

    [Setting(
        "Tokens for the proposer of a local block; changes incomes, not what devices do",
        "Feng 2022, Table 1; [P] value", 0, 1e6)]
    public double BlockReward { get; init; } = 1;

    [Setting(
        "Tokens per megabyte sent to other devices; changes incomes, not what devices do",
        "Feng 2022, Table 1; [P] value", 0, 1e6)]
    public double RelayReward { get; init; } = 1;

    /// <summary>Creates the input from which the optimal items of an episode are computed.</summary>
    /// <param name="shares">The fraction of the devices that belongs to each type, lowest accuracy first.</param>
    /// <param name="devices">The number of devices.</param>
    public ContractOptions ProblemFor(IReadOnlyList<double> shares, int devices) => new()
    {
        Types = ContractOptions.WithShares(shares, AccuracyLow, AccuracyHigh),
        Workers = devices,
        Budget = BudgetPerDevice * devices,
        Logarithm = Logarithm,
        LongestTime = LongestTime,
        SatisfactionWeight = Satisfaction,
        RewardCost = RewardCost,
        EnergyCoefficient = EnergyCoefficient,
    };
}
