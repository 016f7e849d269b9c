namespace TwoLayerChainSim.Commands.Papers.Kim2018;

/// <summary>
/// Closed-form latency of one BlockFL epoch (Kim et al. 2018, arXiv:1808.03949). The defaults are the paper's.
/// </summary>
/// <remarks>
/// "Epoch" is the paper's word for an episode, that is, one global round.
/// In an attempt, all miners wait <see cref="WaitSeconds"/> for updates, race for a block and propagate it. A fork
/// forces another attempt. After a successful attempt, devices download the block and aggregate its updates.
/// Deviation: this model follows the paper's Eq. (4), in which every attempt includes the propagation time. The
/// paper's later Eqs. (6), (7) and (9) omit that time or have a sign error; see <see cref="AsPublished"/>.
/// </remarks>
internal sealed record BlockFlDelayModel
{
    /// <summary>Number of devices N_D. Default 10.</summary>
    public int Devices { get; init; } = 10;

    /// <summary>Number of miners N_M. Default 10.</summary>
    public int Miners { get; init; } = 10;

    /// <summary>Bandwidth of each link in Hz. Default 300 kHz.</summary>
    public double BandwidthHz { get; init; } = 300e3;

    /// <summary>Signal-to-noise ratio of each link in dB. Default 10.</summary>
    public double SnrDb { get; init; } = 10;

    /// <summary>Size of a model update in bits. Default 5 kbit.</summary>
    public double UpdateBits { get; init; } = 5e3;

    /// <summary>Size of a block header in bits. Default 200 kbit.</summary>
    public double HeaderBits { get; init; } = 200e3;

    /// <summary>Clock of a device in Hz; one cycle handles one bit. Default 1 GHz.</summary>
    public double ClockHz { get; init; } = 1e9;

    /// <summary>
    /// Waiting time from the beginning of the epoch to the start of mining, in seconds. Default 0.05.
    /// </summary>
    public double WaitSeconds { get; init; } = 0.05;

    /// <summary>Shannon capacity of a link, in bit/s.</summary>
    public double LinkBitsPerSecond => BandwidthHz * Math.Log2(1 + Math.Pow(10, SnrDb / 10));

    /// <summary>Upload of an update, T_up, in seconds.</summary>
    public double UploadSeconds => UpdateBits / LinkBitsPerSecond;

    /// <summary>Transfer of a block to one miner, T_bp, or to a device, T_dn, in seconds.</summary>
    public double BlockTransferSeconds => (HeaderBits + (UpdateBits * Devices)) / LinkBitsPerSecond;

    /// <summary>Aggregation at a device, T_global, in seconds.</summary>
    public double GlobalUpdateSeconds => UpdateBits * Devices / ClockHz;

    /// <summary>
    /// The sum Σ_bp of a block's transfer times to all other miners, in seconds. Each of them can cause a fork by
    /// finding a block of its own before this one arrives.
    /// </summary>
    public double PropagationSumSeconds => (Miners - 1) * BlockTransferSeconds;

    /// <summary>
    /// The block generation rate per miner that minimises <see cref="EpochSeconds"/>; infinite for one miner.
    /// </summary>
    public double OptimalRateHz => OptimalRate(WaitSeconds + BlockTransferSeconds);

    /// <summary>The formulas as the paper prints them.</summary>
    public PublishedForms AsPublished => new(this);

    /// <summary>Returns the probability that an attempt forks, 1 - exp(-λ·Σ_bp).</summary>
    /// <param name="rateHz">Block generation rate λ per miner, above 0.</param>
    public double ForkProbability(double rateHz) => -double.ExpM1(-rateHz * PropagationSumSeconds);

    /// <summary>Returns the mean number of attempts, exp(λ·Σ_bp).</summary>
    /// <param name="rateHz">Block generation rate λ per miner, above 0.</param>
    public double MeanAttempts(double rateHz) => Math.Exp(rateHz * PropagationSumSeconds);

    /// <summary>Returns the mean time of an epoch by Eq. (4), in seconds.</summary>
    /// <param name="rateHz">Block generation rate λ per miner, above 0.</param>
    public double EpochSeconds(double rateHz) =>
        // (waiting + mean time until some miner finds a block + propagation) × attempts + download + aggregation.
        ((WaitSeconds + (1 / (rateHz * Miners)) + BlockTransferSeconds) * MeanAttempts(rateHz))
        + BlockTransferSeconds + GlobalUpdateSeconds;

    /// <summary>
    /// Returns the rate λ that minimises (fixedSeconds + 1/(λ N_M))·exp(λ Σ_bp); it is the root of a quadratic.
    /// </summary>
    private double OptimalRate(double fixedSeconds)
    {
        var sum = PropagationSumSeconds;
        return sum == 0 ? double.PositiveInfinity : 2 / (sum * (1 + Math.Sqrt(1 + (4 * Miners * fixedSeconds / sum))));
    }

    /// <summary>The formulas as the paper prints them, for comparison.</summary>
    /// <param name="model">The parameters.</param>
    public sealed class PublishedForms(BlockFlDelayModel model)
    {
        /// <summary>
        /// The optimal rate according to the paper's Proposition 1. It has one transfer time T_bp in place of the sum
        /// Σ_bp, so it is the true optimum only for two miners.
        /// </summary>
        public double OptimalRateHz
        {
            get
            {
                var transfer = model.BlockTransferSeconds;
                return 2 / (transfer * (1 + Math.Sqrt(1 + (4 * model.Miners * (1 + (model.WaitSeconds / transfer))))));
            }
        }

        /// <summary>
        /// The rate that minimises the paper's epoch time, Eq. (9), which has no propagation in an attempt.
        /// </summary>
        public double MinimiserOfEpochHz => model.OptimalRate(model.WaitSeconds);

        /// <summary>Returns the mean time of an epoch by Eq. (9), in seconds.</summary>
        /// <param name="rateHz">Block generation rate λ per miner, above 0.</param>
        public double EpochSeconds(double rateHz) =>
            ((model.WaitSeconds + (1 / (rateHz * model.Miners))) * model.MeanAttempts(rateHz))
            + model.BlockTransferSeconds + model.GlobalUpdateSeconds;
    }
}
