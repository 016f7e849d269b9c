using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Commands.Papers.Wang2022;

/// <summary>
/// The parameters of the experiments of Wang et al. 2022 (Sec. 5.1). Each client both trains a model and mines blocks.
/// The model's owner pays it per minute of each activity. Work is in GHz min: one minute of computing at 1 GHz.
/// </summary>
internal sealed record WangSetting
{
    /// <summary>The citation of the paper.</summary>
    public const string Paper = "arXiv:2202.10938 (Wang et al. 2022)";

    /// <summary>Work of training μ in GHz min. Default 10, that of Figs. 2 and 6.</summary>
    public double Training { get; init; } = 10;

    /// <summary>Work of mining ψ in GHz min. Default 5; the paper does not state it.</summary>
    public double Mining { get; init; } = 5;

    /// <summary>
    /// Chip constant ρ: the energy for one GHz min of work at q GHz costs ρ q² units of money. Default 0.01.
    /// </summary>
    public double ChipConstant { get; init; } = 0.01;

    /// <summary>Deadline T in min. Default 15.</summary>
    public double DeadlineMinutes { get; init; } = 15;

    /// <summary>Budget η of a round. Default 1500.</summary>
    public double Budget { get; init; } = 1500;

    /// <summary>Upper bound R_m on one client's payment for mining. Default 5.</summary>
    public double MiningBound { get; init; } = 5;

    /// <summary>Weight ξ of time and payments against the model's worth in the owner's utility. Default 0.1.</summary>
    public double Weight { get; init; } = 0.1;

    /// <summary>Greatest number of clients. Default 50.</summary>
    public int Clients { get; init; } = 50;

    /// <summary>The work, deadline and chip of one client.</summary>
    public ClientWork Client => new()
    {
        TrainingGhzMinutes = Training,
        MiningGhzMinutes = Mining,
        DeadlineMinutes = DeadlineMinutes,
        ChipConstant = ChipConstant,
    };

    /// <summary>
    /// Returns the bounds on one client's payments for training and for mining, if the given number of clients share
    /// the budget equally. Training gets what the mining bound leaves of a client's share.
    /// </summary>
    public PaymentBounds EqualBounds(int clients) => new((Budget / clients) - MiningBound, MiningBound);

    /// <summary>
    /// Returns one client's contribution to the model owner's utility, Eq. (2): the worth that it adds to the model,
    /// taken to equal its training work, minus its weighted time and payment.
    /// </summary>
    /// <param name="reply">The client's response to the prices, with its training and mining times.</param>
    /// <param name="paid">The owner's payment to the client. The payment in the reply is ignored.</param>
    public double OwnerUtility(ClientWork client, ClientReply reply, double paid) =>
        client.TrainingGhzMinutes - (Weight * (reply.TrainingMinutes + reply.MiningMinutes + paid));

    /// <summary>
    /// Returns one client's contribution to the model owner's utility, using the payment in its reply.
    /// </summary>
    public double OwnerUtility(ClientWork client, ClientReply reply) => OwnerUtility(client, reply, reply.Payment);

    /// <summary>Returns a client's utility, with a rounding error around 0 replaced by 0.</summary>
    public static double ClientUtility(ClientReply reply) =>
        Math.Abs(reply.Utility) < 1e-9 * reply.Payment ? 0 : reply.Utility;

    internal static FigureAxis TrainingPrice { get; } = new("training_price", "Unit price of training", "money/min");

    internal static FigureAxis MiningPrice { get; } = new("mining_price", "Unit price of mining", "money/min");

    internal static FigureAxis TrainingWork { get; } = new("training_work", "Work of training", "GHz-min");

    internal static FigureAxis MiningWork { get; } = new("mining_work", "Work of mining", "GHz-min");

    internal static FigureAxis Frequency { get; } = new("frequency", "CPU frequency", "GHz");

    internal static FigureAxis Utility { get; } = new("utility", "Utility", "money");

    /// <summary>
    /// Returns evenly spaced values for a figure's x axis. They exclude 0 and end with <paramref name="last"/>.
    /// </summary>
    internal static double[] Positions(double last, int count) =>
        [.. Enumerable.Range(1, count).Select(i => last * i / count)];
}
