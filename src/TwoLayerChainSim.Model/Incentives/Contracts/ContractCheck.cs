using static System.FormattableString;

namespace TwoLayerChainSim.Model.Incentives.Contracts;

/// <summary>
/// Exhaustive check of a contract, a menu with one item (CPU frequency and reward) for each type of worker.
/// </summary>
/// <remarks>
/// The conditions are those of Kang et al. 2019. Individual rationality (IR), Eq. (18): no type loses by its own item.
/// Incentive compatibility (IC), Eq. (19): no type gains by another item. Frequencies and rewards do not decrease with
/// the type, and the budget and the time limit T_max are kept.
/// </remarks>
internal static class ContractCheck
{
    /// <summary>Relative tolerance for rounding errors.</summary>
    private const double RelativeTolerance = 1e-9;

    /// <summary>
    /// Returns one message per violated condition, with types numbered from 1; empty for a valid contract.
    /// </summary>
    public static IReadOnlyList<string> Violations(IReadOnlyList<ContractItem> items, ContractOptions options)
    {
        var tolerance = RelativeTolerance * items.Max(item => Math.Abs(item.Reward));
        var violations = new List<string>();
        for (var n = 0; n < items.Count; n++)
        {
            var ownUtility = options.WorkerUtility(n, items[n]);

            // A global iteration consists of the worker's local iterations of training and the sending of its update.
            // A global iteration must be shorter than the time limit. A single local iteration is checked too, because
            // the model's number of local iterations is a real number that can be below 1.
            var globalTime = options.Time(n, items[n].Frequency);
            var localTime = options.IterationCycles / items[n].Frequency;
            Check(ownUtility >= -tolerance, $"IR: type {n + 1} would lose {-ownUtility:g6}");
            Check(
                globalTime < options.LongestTime,
                $"type {n + 1} would need {globalTime:g6}, T_max is {options.LongestTime}");
            Check(
                localTime <= options.LongestTime * (1 + RelativeTolerance),
                $"a local iteration of type {n + 1} would take {localTime:g6}, T_max is {options.LongestTime}");
            var (frequency, reward) = items[n];
            var isInOrder = n == 0
                || (frequency >= items[n - 1].Frequency && reward >= items[n - 1].Reward - tolerance);
            Check(
                isInOrder,
                $"order: type {n + 1} has frequency {frequency:g6} and reward {reward:g6}, less than type {n}");
            for (var m = 0; m < items.Count; m++)
            {
                var gain = options.WorkerUtility(n, items[m]) - ownUtility;
                Check(gain <= tolerance, $"IC: type {n + 1} would gain {gain:g6} by choosing the item of type {m + 1}");
            }
        }

        var paid = options.Workers * items.Select((item, n) => options.Types[n].Share * item.Reward).Sum();
        Check(
            paid <= options.Budget * (1 + RelativeTolerance),
            $"budget: rewards are {paid:g10}, the budget is {options.Budget}");
        return violations;

        void Check(bool holds, FormattableString violation)
        {
            if (!holds)
            {
                violations.Add(Invariant(violation));
            }
        }
    }
}
