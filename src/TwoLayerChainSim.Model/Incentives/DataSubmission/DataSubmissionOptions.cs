using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Incentives.DataSubmission;

/// <summary>
/// Parameters of the negotiation between a device and its edge server about one sensing datum (Hu et al. 2021, Sec.
/// IV-B and V-A).
/// </summary>
/// <remarks>
/// The server pays the device two amounts: a "profit", which the server offers, and a "value", which the device asks in
/// return for its loss of privacy. The server earns extra by leaking the datum. Money has no unit.
/// </remarks>
public sealed record DataSubmissionOptions
{
    private const string Hu = "Hu 2021, Sec. V-A";

    [Setting("Reward R of an edge server for processing a sensing datum", Hu, 0, 1e6)]
    public double Reward { get; init; } = 10;

    // The server's extra reward is alpha × θ + beta, where θ is PrivacyLeakage. The crowdsensing scheme draws a
    // separate θ for each device, uniformly from [0, 1].
    [Setting("Slope alpha of the server's extra reward for leaking a datum; leakage is uniform in [0, 1] over devices",
        Hu, 0, 1e6)]
    public double LeakageSlope { get; init; } = 3;

    [Setting("Constant term beta of the reward for leaking", Hu, 0, 1e6)]
    public double LeakageConstant { get; init; } = 2;

    /// <summary>Degree θ to which the server leaks data, [0, 1]; known only to the server. Default 0.5.</summary>
    public double PrivacyLeakage { get; init; } = 0.5;

    [Setting("Highest value a device may ask for a datum", Hu, 1e-6, 1e6)]
    public double MaxValue { get; init; } = 50;

    [Setting("Highest profit a server may offer for a datum", Hu, 1e-6, 1e6)]
    public double MaxProfit { get; init; } = 500;

    [Setting("Cost of sensing a datum", Hu, 0, 1e6)]
    public double SensingCost { get; init; } = 2;

    // "eta xi" is the paper's symbol for this loss. Each unit of value pays the device 1 and costs it this loss, so
    // with a loss of at most 1 it never loses by asking for more.
    [Setting("A device's expected loss eta xi from leakage, per unit of value; up to 1 it asks for the highest value",
        "Hu 2021, Fig. 3 (0 to 225)", 0, 1e6)]
    public double LossPerValue { get; init; } = 4;

    // A datum is submitted with the probability epsilon × value / MaxValue + (1 - epsilon) × profit / MaxProfit.
    [Setting("Weight epsilon of the value in the probability that a datum is submitted", "Hu 2021, Fig. 3", 0, 1)]
    public double ValueWeight { get; init; } = 0.9;

    /// <summary>The datum's worth to the server, K = R + αθ + β.</summary>
    public double Worth => Reward + (LeakageSlope * PrivacyLeakage) + LeakageConstant;
}
