namespace TwoLayerChainSim.Model.Incentives.Contracts;

/// <summary>
/// The optimal contract of Kang et al. 2019, Eqs. (10)-(38): a menu with one item (CPU frequency and reward) for each
/// type of worker.
/// </summary>
/// <remarks>
/// The task publisher pays workers to train. A worker's type is the quality of its data, which the publisher cannot
/// see. Types are ordered by increasing quality. The menu maximises the publisher's profit, given that every worker
/// accepts an item and every type prefers its own. Frequencies must not decrease with the type; "ironing" enforces this
/// by giving adjacent types one common frequency.
/// </remarks>
internal sealed class Contract
{
    private Contract(ContractOptions options, bool isIroned)
    {
        Options = options;

        (Blocks, BudgetMultiplier) = new FrequencyProgram(options).Solve(isIroned);
        var frequencyOfType =
            Blocks.SelectMany(block => Enumerable.Repeat(block.Frequency, block.Last - block.First + 1));
        Items = CreateItems([.. frequencyOfType]);
    }

    /// <summary>The parameters of the contract problem.</summary>
    public ContractOptions Options { get; }

    /// <summary>The item of each type, in the order of types.</summary>
    public IReadOnlyList<ContractItem> Items { get; }

    /// <summary>The groups of adjacent types that share a frequency, in the order of types.</summary>
    public IReadOnlyList<FrequencyBlock> Blocks { get; }

    /// <summary>
    /// Lagrange multiplier ν of the budget: the publisher's gain from one more unit of budget; 0 if the budget does not
    /// bind.
    /// </summary>
    public double BudgetMultiplier { get; }

    /// <summary>True when the publisher would gain from a larger budget.</summary>
    public bool IsBudgetBinding => BudgetMultiplier > 0;

    /// <summary>Rewards of all workers together.</summary>
    public double TotalReward => SumOverWorkers(n => Items[n].Reward);

    /// <summary>Utility of all workers together.</summary>
    public double TotalWorkerUtility => SumOverWorkers(n => Options.WorkerUtility(n, Items[n]));

    /// <summary>Profit of the publisher, Σ N p_n (ω ln(T_max − T_n) − l R_n).</summary>
    /// <remarks>
    /// N is the number of workers; p_n, T_n and R_n are the share, time and reward of type n; ω is the satisfaction
    /// weight, T_max the time limit and l the cost of a unit of reward.
    /// </remarks>
    public double PublisherProfit => SumOverWorkers(n =>
        Options.ComputeSatisfaction(n, Items[n]) - (Options.RewardCost * Items[n].Reward));

    /// <summary>Computes the optimal contract and verifies it with <see cref="ContractCheck"/>.</summary>
    /// <exception cref="ArgumentException">
    /// No contract is feasible, or the result violates a condition; the message lists all violations.
    /// </exception>
    public static Contract Make(ContractOptions options)
    {
        var contract = new Contract(Validate(options), isIroned: true);
        var violations = ContractCheck.Violations(contract.Items, options);
        return violations.Count == 0
            ? contract
            : throw new ArgumentException($"contract: {string.Join("; ", violations)}", nameof(options));
    }

    /// <summary>Computes the contract as the paper does, without ironing and unverified, for comparison.</summary>
    /// <remarks>
    /// The paper assumes that the frequencies come out in order. If they do not, some workers gain by choosing the item
    /// of another type.
    /// </remarks>
    /// <exception cref="ArgumentException">No contract is feasible.</exception>
    public static Contract MakeUnironed(ContractOptions options) => new(Validate(options), isIroned: false);

    /// <summary>
    /// Adds the rewards of Eq. (36) to the frequencies. The first type is paid exactly its cost; each higher type is
    /// paid just enough not to prefer the item below its own.
    /// </summary>
    /// <remarks>
    /// Erratum: Eq. (35) of the paper says that every type is paid exactly its cost; that holds only for the first.
    /// </remarks>
    private ContractItem[] CreateItems(double[] frequencies)
    {
        var items = new ContractItem[frequencies.Length];
        // Every reward covers the energy cost of sending the update. Type n gets the reward of type n - 1 plus an
        // increment. The increment is type n's extra cost of training at frequency n instead of frequency n - 1.
        var reward = Options.EnergyCost * Options.CommunicationEnergy;
        var previousEnergy = 0.0;
        for (var n = 0; n < items.Length; n++)
        {
            var energy = Options.IterationEnergy(frequencies[n]);
            reward += Options.EnergyCost * Options.Iterations(n) * (energy - previousEnergy);
            previousEnergy = energy;
            items[n] = new ContractItem(frequencies[n], reward);
        }

        return items;
    }

    private double SumOverWorkers(Func<int, double> amountOfType) =>
        Options.Workers * Options.Types.Select((type, n) => type.Share * amountOfType(n)).Sum();

    /// <summary>Returns the options, or throws if one of their settings makes every contract infeasible.</summary>
    private static ContractOptions Validate(ContractOptions options) => options.Objection is { } invalid
        ? throw new ArgumentException($"contract: {invalid.Key} must be {invalid.Allowed}", nameof(options))
        : options;
}
