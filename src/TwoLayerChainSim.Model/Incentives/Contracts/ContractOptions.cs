using static System.FormattableString;

namespace TwoLayerChainSim.Model.Incentives.Contracts;

/// <summary>
/// Parameters of the contract problem of Kang et al. 2019 ("Incentive mechanism for reliable federated learning"), Table II.
/// Units are those of the paper, which gives numbers only; they have to be consistent with each other.
/// </summary>
public sealed record ContractOptions
{
    private const string Kang = "Kang 2019, Table II";

    /// <summary>The types in order of increasing accuracy. Default: ten of equal share, ε evenly spaced over [0.2, 0.92].</summary>
    public IReadOnlyList<ContractType> Types { get; init; } = EvenTypes(10);

    [Setting("Logarithm of the number log(1/epsilon) of local iterations", "[P] the paper does not say")]
    public IterationLogarithm Logarithm { get; init; } = IterationLogarithm.Base10;

    [Setting("Number of workers", Kang, 1, 1e9)]
    public int Workers { get; init; } = 100;

    [Setting("CPU cycles per sample", Kang, 1e-9, 1e12)]
    public double CyclesPerSample { get; init; } = 5;

    [Setting("Samples per worker", Kang, 1e-9, 1e12)]
    public double Samples { get; init; } = 20;

    [Setting("Time to send an update", Kang, 0, 1e12)]
    public double CommunicationTime { get; init; } = 10;

    [Setting("Energy to send an update", Kang, 0, 1e12)]
    public double CommunicationEnergy { get; init; } = 20;

    [Setting("Time limit of a global iteration", Kang, 1e-9, 1e12)]
    public double LongestTime { get; init; } = 600;

    [Setting("Budget for the rewards of all workers", Kang, 1e-9, 1e15)]
    public double Budget { get; init; } = 10_000;

    [Setting("Energy coefficient of a chip", Kang, 1e-9, 1e12)]
    public double EnergyCoefficient { get; init; } = 2;

    [Setting("Weight of the publisher's satisfaction", Kang, 1e-9, 1e12)]
    public double SatisfactionWeight { get; init; } = 800;

    [Setting("Cost of a unit of reward to the publisher", Kang, 1e-9, 1e12)]
    public double RewardCost { get; init; } = 1;

    /// <summary>Cost μ of a unit of energy to a worker, positive.</summary>
    public double EnergyCost { get; init; } = 1;

    /// <summary>Cycles c s of one local iteration.</summary>
    internal double IterationCycles => CyclesPerSample * Samples;

    /// <summary>Types of equal share with accuracies evenly spaced over a range, a single one in its middle.</summary>
    /// <param name="count">How many, at least 1.</param>
    /// <param name="low">Lowest accuracy, (0, 1).</param>
    /// <param name="high">Highest accuracy, (<paramref name="low"/>, 1).</param>
    public static IReadOnlyList<ContractType> EvenTypes(int count, double low = 0.2, double high = 0.92) =>
        WithShares([.. Enumerable.Repeat(1.0 / count, count)], low, high);

    /// <summary>Types of given shares with accuracies evenly spaced over a range, a single one in its middle.</summary>
    /// <param name="shares">Share of each type, worst data first.</param>
    /// <param name="low">Lowest accuracy, (0, 1).</param>
    /// <param name="high">Highest accuracy, (<paramref name="low"/>, 1).</param>
    public static IReadOnlyList<ContractType> WithShares(IReadOnlyList<double> shares, double low = 0.2, double high = 0.92) =>
        shares.Count == 1
            ? [new(0.5 * (low + high), shares[0])]
            : [.. shares.Select((share, n) => new ContractType(low + ((high - low) * n / (shares.Count - 1)), share))];

    /// <summary>Local iterations log(1/ε) = ψ/θ of a type.</summary>
    /// <param name="type">Number of the type, from 0.</param>
    public double Iterations(int type) => Logarithm switch
    {
        IterationLogarithm.Base10 => -Math.Log10(Types[type].Accuracy),
        IterationLogarithm.Natural => -Math.Log(Types[type].Accuracy),
        IterationLogarithm.Base2 => -Math.Log2(Types[type].Accuracy),
        _ => throw new InvalidOperationException($"no logarithm {Logarithm}"),
    };

    /// <summary>Time T_n = (ψ/θ_n) c s / f + T_com of a global iteration.</summary>
    /// <param name="type">Who works, from 0.</param>
    public double Time(int type, double frequency) =>
        (Iterations(type) * IterationCycles / frequency) + CommunicationTime;

    /// <summary>
    /// Utility U_D = R − μ E of a worker, E = (ψ/θ_n) ζ c s f² + E_com. Eq. (19) prints the θ of the chosen item in the cost of
    /// the worker who chooses: erratum, its lemmas have the worker's own, as here.
    /// </summary>
    /// <param name="type">Who works, from 0.</param>
    /// <param name="item">The item it chose, whosever it is.</param>
    public double WorkerUtility(int type, ContractItem item) => item.Reward
        - (EnergyCost * (CommunicationEnergy + (Iterations(type) * IterationEnergy(item.Frequency))));

    /// <summary>Energy ζ c s f² of one local iteration.</summary>
    public double IterationEnergy(double frequency) => EnergyCoefficient * IterationCycles * frequency * frequency;

    /// <summary>
    /// The frequency that no type may go below: one local iteration takes at most T_max, and the type with most iterations
    /// finishes all of them and the transmission by then (the others follow because frequencies must not decrease).
    /// </summary>
    public double LeastFrequency() => Math.Max(
        IterationCycles / LongestTime, Iterations(0) * IterationCycles / (LongestTime - CommunicationTime));

    /// <summary>What the rewards of all workers come to when everybody works at <see cref="LeastFrequency"/>.</summary>
    public double LeastBudget() => Workers * EnergyCost
        * (CommunicationEnergy + (Iterations(0) * IterationEnergy(LeastFrequency())));

    /// <summary>
    /// The setting that leaves no contract, by its key, with the feasible region; null when none does.
    /// </summary>
    public (string Key, string Allowed)? Objection =>
        LongestTime <= CommunicationTime
            ? ("longest-time", Invariant($"greater than the communication time {CommunicationTime}"))
        : Budget <= LeastBudget() * (1 + 1e-9)
            ? ("budget", Invariant($"greater than {LeastBudget():g6}: what type 1 needs to finish by T_max"))
        : null;
}
