namespace TwoLayerChainSim.Model.Incentives.Contracts;

/// <summary>One or more adjacent worker types to which a contract assigns the same CPU frequency.</summary>
/// <param name="First">Number of the first type, from 0.</param>
/// <param name="Last">Number of the last type.</param>
internal readonly record struct FrequencyBlock(int First, int Last, double Frequency);

/// <summary>
/// The optimisation problem that gives a contract its CPU frequencies: maximise the task publisher's profit within the
/// budget (Kang et al. 2019, Eq. (38)).
/// </summary>
/// <remarks>
/// With a multiplier ν for the budget, the Lagrangian is separable and concave in the frequencies, so each frequency is
/// the root of a decreasing function. Frequencies must not decrease with the worker type. "Ironing" enforces this
/// exactly with the pool-adjacent-violators algorithm.
/// </remarks>
internal sealed class FrequencyProgram
{
    private readonly ContractOptions _options;

    /// <summary>CPU cycles of a global iteration, per type.</summary>
    private readonly double[] _cycles;

    /// <summary>Weight g_n of each type's squared frequency in the total reward, Eq. (37).</summary>
    private readonly double[] _weights;

    public FrequencyProgram(ContractOptions options)
    {
        _options = options;
        var types = options.Types;
        var iterations = Enumerable.Range(0, types.Count).Select(options.Iterations).ToArray();
        _cycles = [.. iterations.Select(count => count * options.IterationCycles)];

        // Eq. (37): g_n = p_n I_n + (I_n − I_{n+1}) Σ_{i>n} p_i, where p_n is the share of type n and I_n its number of
        // local iterations. The second term is the extra reward that keeps the types above n from choosing the offer
        // (frequency and reward) meant for type n.
        // Erratum: the paper defines I_n = ψ/θ_n, with a constant ψ and the data quality θ_n. Its conference version
        // prints 1/θ instead of ψ/θ for I_{n+1}.
        _weights = new double[types.Count];
        double higherShare = 0;
        for (var n = types.Count - 1; n >= 0; n--)
        {
            var step = n + 1 < types.Count ? iterations[n] - iterations[n + 1] : 0;
            _weights[n] = (types[n].Share * iterations[n]) + (step * higherShare);
            higherShare += types[n].Share;
        }
    }

    /// <summary>Finds the optimum: the frequencies at the smallest multiplier that keeps the budget.</summary>
    /// <param name="isIroned">True to keep the frequencies in order; the paper assumes that they always are.</param>
    /// <returns>Blocks in the order of types, and the multiplier ν, 0 where the budget does not bind.</returns>
    public (FrequencyBlock[] Blocks, double Multiplier) Solve(bool isIroned)
    {
        var blocks = SolveBlocks(multiplier: 0, isIroned);
        if (TotalReward(blocks) <= _options.Budget)
        {
            return (blocks, 0);
        }

        // A larger multiplier lowers the rewards. Find the smallest one at which they fit the budget.
        bool ExceedsBudget(double trial) => TotalReward(SolveBlocks(trial, isIroned)) > _options.Budget;
        var (_, multiplier) = Bisection.Of(low: 0, high: 1, ExceedsBudget);
        return (SolveBlocks(multiplier, isIroned), multiplier);
    }

    /// <summary>Returns the total reward of all workers: Eq. (37) without the cost per unit of reward.</summary>
    private double TotalReward(FrequencyBlock[] blocks)
    {
        var weightedSquares = blocks.Sum(block =>
            _weights[block.First..(block.Last + 1)].Sum() * block.Frequency * block.Frequency);
        var trainingEnergy = _options.EnergyCoefficient * _options.IterationCycles * weightedSquares;
        return _options.Workers * _options.EnergyCost * (_options.CommunicationEnergy + trainingEnergy);
    }

    /// <summary>
    /// Solves each type in turn. With ironing, a type whose frequency is below that of the previous block is merged
    /// into that block, and the merged block is solved again.
    /// </summary>
    private FrequencyBlock[] SolveBlocks(double multiplier, bool isIroned)
    {
        var blocks = new List<FrequencyBlock>();
        for (var n = 0; n < _cycles.Length; n++)
        {
            var block = SolveBlock(n, n, multiplier);
            while (isIroned && blocks.Count > 0 && blocks[^1].Frequency > block.Frequency)
            {
                block = SolveBlock(blocks[^1].First, n, multiplier);
                blocks.RemoveAt(blocks.Count - 1);
            }

            blocks.Add(block);
        }

        return [.. blocks];
    }

    /// <summary>
    /// Returns the best common frequency of a range of types. The frequency is at least high enough to finish one local
    /// iteration within the time limit.
    /// </summary>
    private FrequencyBlock SolveBlock(int first, int last, double multiplier) => new(
        first, last, Math.Max(_options.IterationCycles / _options.LongestTime, FindRoot(first, last, multiplier)));

    /// <summary>
    /// Returns the frequency at which the publisher's marginal satisfaction with shorter times equals the marginal cost
    /// of the rewards. The former falls from infinity and the latter rises from 0, so the root is unique.
    /// </summary>
    private double FindRoot(int first, int last, double multiplier)
    {
        var computingTime = _options.LongestTime - _options.CommunicationTime;
        var cost = 2 * (_options.RewardCost + multiplier) * _options.EnergyCost * _options.EnergyCoefficient
            * _options.IterationCycles * _weights[first..(last + 1)].Sum();
        // At this frequency the first type of the range would use up the whole time limit.
        var minimum = _cycles[first] / computingTime;
        var (_, root) = Bisection.Of(minimum, 2 * minimum, frequency => Slope(frequency) > 0);
        return root;

        // The derivative of the Lagrangian. A type's satisfaction is its weight times ln(time left before the limit).
        double Slope(double frequency)
        {
            var slope = -cost * frequency;
            for (var n = first; n <= last; n++)
            {
                slope += _options.Types[n].Share * _options.SatisfactionWeight * _cycles[n]
                    / (frequency * ((frequency * computingTime) - _cycles[n]));
            }

            return slope;
        }
    }
}
