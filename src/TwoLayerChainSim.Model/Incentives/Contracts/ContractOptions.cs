using TwoLayerChainSim.Engine.Settings;
using static System.FormattableString;

namespace TwoLayerChainSim.Model.Incentives.Contracts;

/// <summary>
/// Parameters and cost model of the contract problem of Kang et al. 2019 ("Incentive mechanism for reliable federated
/// learning"), Table II.
/// </summary>
/// <remarks>
/// A type is a class of workers with the same data quality. The paper measures this quality by a number ε in (0, 1),
/// the "local accuracy". A higher ε means better data, which need less training: log(1/ε) local iterations per global
/// iteration (one round of federated learning). The lowest type has the worst data. A task publisher offers each type
/// an item: a CPU frequency f and a reward R. The paper gives numbers without units, so any consistent units will do.
/// </remarks>
internal sealed record ContractOptions
{
    private const string Kang = "Kang 2019, Table II";

    /// <summary>
    /// The types in order of increasing accuracy. Default: ten of equal share, ε evenly spaced over [0.2, 0.92].
    /// </summary>
    public IReadOnlyList<ContractType> Types { get; init; } = EvenTypes(count: 10);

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

    // The publisher's satisfaction is this weight times ln(time limit - time taken), so it prefers fast workers.
    [Setting("Weight of the publisher's satisfaction", Kang, 1e-9, 1e12)]
    public double SatisfactionWeight { get; init; } = 800;

    [Setting("Cost of a unit of reward to the publisher", Kang, 1e-9, 1e12)]
    public double RewardCost { get; init; } = 1;

    /// <summary>Cost μ of a unit of energy to a worker, positive.</summary>
    public double EnergyCost { get; init; } = 1;

    /// <summary>CPU cycles of one local iteration.</summary>
    internal double IterationCycles => CyclesPerSample * Samples;

    /// <summary>Creates types of equal share with evenly spaced accuracies; a single type gets the midpoint.</summary>
    /// <param name="count">Number of types, at least 1.</param>
    /// <param name="low">Lowest accuracy, (0, 1).</param>
    /// <param name="high">Highest accuracy, (<paramref name="low"/>, 1).</param>
    public static IReadOnlyList<ContractType> EvenTypes(int count, double low = 0.2, double high = 0.92) =>
        WithShares([.. Enumerable.Repeat(1.0 / count, count)], low, high);

    /// <summary>
    /// Creates types with the given shares and evenly spaced accuracies; a single type gets the midpoint.
    /// </summary>
    /// <param name="shares">Share of each type, worst data first.</param>
    /// <param name="low">Lowest accuracy, (0, 1).</param>
    /// <param name="high">Highest accuracy, (<paramref name="low"/>, 1).</param>
    public static IReadOnlyList<ContractType> WithShares(
        IReadOnlyList<double> shares, double low = 0.2, double high = 0.92) =>
            shares.Count == 1
                ? [new ContractType(0.5 * (low + high), shares[0])]
                :
                [
                    .. shares.Select(
                        (share, n) => new ContractType(low + ((high - low) * n / (shares.Count - 1)), share)),
                ];

    /// <summary>Returns the number log(1/ε) of local iterations of a type.</summary>
    /// <param name="type">Number of the type, from 0.</param>
    public double Iterations(int type) => Logarithm switch
    {
        IterationLogarithm.Base10 => -Math.Log10(Types[type].Accuracy),
        IterationLogarithm.Natural => -Math.Log(Types[type].Accuracy),
        IterationLogarithm.Base2 => -Math.Log2(Types[type].Accuracy),
        _ => throw new InvalidOperationException($"no logarithm {Logarithm}"),
    };

    /// <summary>Returns the time of a global iteration: all local iterations plus sending the update.</summary>
    /// <param name="type">The worker's type, from 0.</param>
    public double Time(int type, double frequency) =>
        (Iterations(type) * IterationCycles / frequency) + CommunicationTime;

    /// <summary>Returns a worker's utility: the reward minus the cost of the energy to train and to send.</summary>
    /// <remarks>
    /// The cost depends on the worker's own type, as in the paper's lemmas. Erratum: Eq. (19) prints the type of the
    /// chosen item instead.
    /// </remarks>
    /// <param name="type">The worker's type, from 0.</param>
    /// <param name="item">The chosen item, which may be meant for another type.</param>
    public double WorkerUtility(int type, ContractItem item) => item.Reward
        - (EnergyCost * (CommunicationEnergy + (Iterations(type) * IterationEnergy(item.Frequency))));

    /// <summary>Returns the publisher's satisfaction with a worker that trains at an item's frequency.</summary>
    internal double ComputeSatisfaction(int type, ContractItem item) =>
        SatisfactionWeight * Math.Log(LongestTime - Time(type, item.Frequency));

    /// <summary>Returns the energy of one local iteration at the given frequency.</summary>
    public double IterationEnergy(double frequency) => EnergyCoefficient * IterationCycles * frequency * frequency;

    /// <summary>Returns the lowest frequency that a contract can ask for.</summary>
    /// <remarks>
    /// Two durations must fit the time limit: one local iteration, and a global iteration of the lowest type. Higher
    /// types need fewer iterations, so they meet the limit at this frequency too.
    /// </remarks>
    public double LeastFrequency() => Math.Max(
        IterationCycles / LongestTime, Iterations(0) * IterationCycles / (LongestTime - CommunicationTime));

    /// <summary>Returns the total reward needed when all workers train at <see cref="LeastFrequency"/>.</summary>
    public double LeastBudget() => Workers * EnergyCost
        * (CommunicationEnergy + (Iterations(0) * IterationEnergy(LeastFrequency())));

    /// <summary>The key of a setting that makes the problem infeasible, and its allowed range; else null.</summary>
    public (string Key, string Allowed)? Objection
    {
        get
        {
            if (LongestTime <= CommunicationTime)
            {
                return ("longest-time", Invariant($"greater than the communication time {CommunicationTime}"));
            }

            // The budget must exceed the least budget by more than a rounding error (a relative 1e-9).
            return Budget <= LeastBudget() * (1 + 1e-9)
                ? ("budget", Invariant($"greater than {LeastBudget():g6}: what type 1 needs to finish by T_max"))
                : null;
        }
    }
}
