namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>The kind of a client's best response to prices, or the reason why it takes no part.</summary>
/// <remarks>
/// In the Stackelberg game of Wang et al. 2022 (arXiv:2202.10938), a client splits its deadline between training and
/// mining. It is paid per minute of each, and each of the two payments has an upper limit. The client pays for its own
/// energy. Equation numbers refer to that paper.
/// </remarks>
internal enum ReplyKind
{
    /// <summary>
    /// The client trains as fast as it can. Its CPU limits the frequency, and the price must cover the energy, Eq. (8).
    /// This is the solution of Theorem 3.1.
    /// </summary>
    ShortestTraining,

    /// <summary>
    /// The best split of the deadline lies between its two extremes. There, another minute of training gains as much as
    /// another minute of mining, or one of the two payments just reaches its upper limit.
    /// </summary>
    Interior,

    /// <summary>
    /// The client mines as fast as it can. Its CPU limits the frequency, and the price must cover the energy, Eq. (9).
    /// </summary>
    ShortestMining,

    /// <summary>There is nothing to mine.</summary>
    OnlyTraining,

    /// <summary>There is nothing to train.</summary>
    OnlyMining,

    /// <summary>
    /// The client stays out: at the speeds that the prices cover and its CPU allows, it would miss the deadline.
    /// </summary>
    OutOfTime,

    /// <summary>The client stays out: the energy would cost more than the payment.</summary>
    AtALoss,

    /// <summary>
    /// The client stays out: Theorem 3.1, which ignores the CPU limit, asks for more than the maximum frequency.
    /// </summary>
    TooFast,
}

/// <summary>A client's response to given prices: durations, CPU frequencies, payments and utility.</summary>
/// <param name="Kind">The kind of response, or the reason why the client takes no part.</param>
/// <param name="TrainingGhz">CPU frequency qt while training; 0 without work.</param>
/// <param name="MiningGhz">CPU frequency qm while mining; 0 without work.</param>
/// <param name="Utility">
/// Payments less the cost of energy, Eq. (1), in money; at least 0 (to rounding) when the client takes part.
/// </param>
/// <remarks>
/// When the client takes no part, all amounts are 0. The exception is a reply computed by the paper's Theorem 3.1,
/// which may keep the amounts of its infeasible solution.
/// </remarks>
internal readonly record struct ClientReply(
    ReplyKind Kind, double TrainingMinutes, double MiningMinutes, double TrainingGhz, double MiningGhz,
    double TrainingPaid, double MiningPaid, double Utility)
{
    /// <summary>True when the client takes part.</summary>
    public bool TakesPart => Kind is not (ReplyKind.OutOfTime or ReplyKind.AtALoss or ReplyKind.TooFast);

    /// <summary>Sum of the payments for training and mining.</summary>
    public double Payment => TrainingPaid + MiningPaid;

    /// <summary>Creates the reply of a client that takes no part. All amounts are 0.</summary>
    internal static ClientReply Decline(ReplyKind kind) => new(kind, 0, 0, 0, 0, 0, 0, 0);

    /// <summary>Creates a reply that pays training and mining by price times duration, with no upper limit.</summary>
    internal static ClientReply Uncapped(
        ReplyKind kind, ClientWork work, Prices prices, double trainingMinutes, double miningMinutes) =>
        Paid(
            kind, work, trainingMinutes, miningMinutes, prices.TrainingPerMinute * trainingMinutes,
            prices.MiningPerMinute * miningMinutes);

    /// <summary>Creates a reply from durations and payments, and derives the frequencies and the utility.</summary>
    public static ClientReply Paid(
        ReplyKind kind, ClientWork work, double trainingMinutes, double miningMinutes, double trainingPaid,
        double miningPaid) =>
        new(
            kind,
            trainingMinutes,
            miningMinutes,
            TrainingGhz: work.TrainingGhzMinutes == 0 ? 0 : work.TrainingGhzMinutes / trainingMinutes,
            MiningGhz: work.MiningGhzMinutes == 0 ? 0 : work.MiningGhzMinutes / miningMinutes,
            trainingPaid,
            miningPaid,
            Utility: trainingPaid + miningPaid - work.TrainingCost(trainingMinutes) - work.MiningCost(miningMinutes));
}
