using TwoLayerChainSim.Model.Incentives.DataSubmission;

namespace TwoLayerChainSim.Commands.Papers.Hu2021;

/// <summary>Names, axes and parameter ranges shared by the reproductions of Hu et al. 2021.</summary>
internal static class HuSetting
{
    /// <summary>The citation of the paper.</summary>
    public const string Paper = "Hu et al. 2021 (arXiv:2110.08671)";

    /// <summary>
    /// The name of the reading that swaps the server's and the device's curves, as the paper's text seems to do.
    /// </summary>
    public const string Exchanged = "server and device exchanged";

    // The axes of the data submission game.
    public static FigureAxis Utility { get; } = new("utility", "Maximized utility per period", Unit: "1");

    public static FigureAxis Loss { get; } =
        new("loss_per_value", "Loss per unit of value", Unit: "1", IsLogarithmic: true);

    public static FigureAxis Weight { get; } = new("value_weight", "Weight of the value", Unit: "1");

    // The axes of the repeated payment game, in which the requestor cooperates by paying.
    public static FigureAxis Cooperation { get; } =
        new("cooperation", "Cooperation probability of the requestor", Unit: "1")
        {
            Lowest = 0,
            Highest = 1,
        };

    public static FigureAxis Round { get; } = new("round", "Round", Unit: "1");

    /// <summary>Returns a geometric sequence that includes both ends.</summary>
    public static IEnumerable<double> Geometric(double first, double last, int count) =>
        Enumerable.Range(0, count).Select(i => first * Math.Pow(last / first, (double)i / (count - 1)));

    /// <summary>
    /// Draws parameters of the data submission game from wide ranges around the paper's values. The loss per value is
    /// always above 1, where the paper's formulas are defined.
    /// </summary>
    public static DataSubmissionOptions Draw(RandomStream draws)
    {
        double Uniform(double low, double high) => low + (draws.NextDouble() * (high - low));
        return new DataSubmissionOptions
        {
            Reward = Uniform(5, 20),
            LeakageSlope = Uniform(0, 5),
            LeakageConstant = Uniform(0, 5),
            PrivacyLeakage = Uniform(0, 1),
            MaxValue = Math.Pow(10, Uniform(1, 2)),
            MaxProfit = Math.Pow(10, Uniform(1, 3)),
            SensingCost = Uniform(0, 5),
            // 1 plus a log-uniform number from 0.1 to about 32.
            LossPerValue = 1 + Math.Pow(10, Uniform(-1, 1.5)),
            ValueWeight = Uniform(0.05, 1),
        };
    }
}
