namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>
/// The work, deadline and CPU of one client in a round of the Stackelberg game of Wang et al. 2022 (arXiv:2202.10938).
/// The client first trains and then mines, both before the deadline.
/// </summary>
/// <remarks>
/// Frequencies q are in GHz, durations t in minutes, and work w in GHz min (6e10 cycles), so q = w / t.
/// </remarks>
internal readonly record struct ClientWork
{
    /// <summary>Work of training μ in GHz min, at least 0: iterations times cycles per sample times samples.</summary>
    public required double TrainingGhzMinutes { get; init; }

    /// <summary>Work of mining ψ in GHz min, at least 0. Training and mining must not both be 0.</summary>
    public required double MiningGhzMinutes { get; init; }

    /// <summary>Deadline T in min, positive.</summary>
    public required double DeadlineMinutes { get; init; }

    /// <summary>Chip constant ρ in money / (GHz^3 min), positive: energy costs ρ q^2 per GHz min of work.</summary>
    public required double ChipConstant { get; init; }

    /// <summary>
    /// Highest CPU frequency in GHz, positive. By default there is no limit, as in Problem 1 of the paper.
    /// </summary>
    public double FrequencyMaxGhz { get; init; } = double.PositiveInfinity;

    /// <summary>A further limit in min on the training alone. The paper has none.</summary>
    internal double TrainingLimitMinutes { get; init; } = double.PositiveInfinity;

    /// <summary>Creates a client without a frequency limit.</summary>
    public ClientWork()
    {
    }

    /// <summary>
    /// A message that explains why the work is infeasible and gives the allowed range; null if it is feasible.
    /// </summary>
    public string? Problem
    {
        get
        {
            if (TrainingGhzMinutes + MiningGhzMinutes == 0)
            {
                return "works are 0 and 0 GHz min, must be at least 0 and not both 0";
            }

            var shortest = (TrainingGhzMinutes + MiningGhzMinutes) / FrequencyMaxGhz;
            return DeadlineMinutes >= shortest
                ? null
                : string.Create(
                    CultureInfo.InvariantCulture,
                    $"deadline is {DeadlineMinutes} min, must be at least {shortest:g6} to do "
                    + $"{TrainingGhzMinutes} + {MiningGhzMinutes} GHz min at up to {FrequencyMaxGhz} GHz");
        }
    }

    /// <summary>Returns the energy cost of training in <paramref name="minutes"/>: ρ μ q^2 = ρ μ^3 / t^2.</summary>
    /// <param name="minutes">Duration of the training, positive when there is work.</param>
    public double TrainingCost(double minutes) => Cost(TrainingGhzMinutes, minutes);

    /// <summary>Returns the energy cost of mining in <paramref name="minutes"/>: ρ ψ q^2 = ρ ψ^3 / t^2.</summary>
    /// <param name="minutes">Duration of the mining, positive when there is work.</param>
    public double MiningCost(double minutes) => Cost(MiningGhzMinutes, minutes);

    /// <summary>
    /// Returns the shortest duration at which the payment covers the energy, p t ≥ ρ w^3 / t^2, within the frequency
    /// limit. Infinite when there is work and the price is 0.
    /// </summary>
    /// <param name="pricePerMinute">The price p, at least 0.</param>
    internal double ShortestPaidMinutes(double workGhzMinutes, double pricePerMinute) => workGhzMinutes == 0
        ? 0
        : Math.Max(workGhzMinutes * Math.Cbrt(ChipConstant / pricePerMinute), workGhzMinutes / FrequencyMaxGhz);

    /// <summary>
    /// Returns the shortest duration at which the energy costs at most <paramref name="bound"/>, within the frequency
    /// limit. Infinite when there is work and the bound is 0.
    /// </summary>
    /// <param name="bound">The upper bound R on the payment, at least 0. The payment must cover the energy.</param>
    internal double ShortestAffordableMinutes(double workGhzMinutes, double bound) => workGhzMinutes == 0
        ? 0
        : Math.Max(Math.Sqrt(ChipConstant * Cube(workGhzMinutes) / bound), workGhzMinutes / FrequencyMaxGhz);

    /// <summary>Returns the price per minute that exactly covers the energy of the work: ρ (w / t)^3.</summary>
    internal double PriceAtCost(double workGhzMinutes, double minutes) =>
        workGhzMinutes == 0 ? 0 : ChipConstant * Cube(workGhzMinutes / minutes);

    internal static double Cube(double value) => value * value * value;

    private double Cost(double work, double minutes) =>
        work == 0 ? 0 : ChipConstant * work * (work / minutes) * (work / minutes);
}
