using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Studies.IncentiveAxes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The caveats of studies that compare payments or vary a budget.</summary>
internal static class PaymentCaveats
{
    /// <summary>Returns a caveat if a report shows the tokens of several incentives.</summary>
    /// <remarks>No exchange rate follows from the settings: the contract's rewards ignore the simulated work.</remarks>
    public static IEnumerable<StudyFinding> CheckCurrencies(IEnumerable<PlannedRun> runs, IEnumerable<Metric> shown)
    {
        var paying = runs.Select(run => run.Scenario.Settings.Incentive).Where(IncentiveCatalog.Pays).Distinct();
        if (paying.Count() > 1 && shown.Any(metric => metric.Unit == Metrics.Payment.Unit))
        {
            yield return new Caveat(
                CaveatKind.Currency,
                "Each incentive has its own currency, so do not compare or rank their tokens. The metric payment_ratio "
                    + "can be compared; see docs/model/incentives.md.");
        }
    }

    /// <summary>Returns a caveat for each swept budget whose values all give the same payments.</summary>
    public static IEnumerable<StudyFinding> CheckBudgets(
        IReadOnlyList<PlannedRun> runs, MetricTable table, string[] axes)
    {
        foreach (var axis in axes.Where(IsBudget))
        {
            string[] incentives = [axis.Split('.')[0], CombinedIncentive.Entry.Name];
            var affected = runs.Where(run => incentives.Contains(run.Scenario.Settings.Incentive))
                .Select(run => run.Key).ToHashSet();
            var rows = table.Rows.Where(row => affected.Contains(row.Run)).ToLookup(row => row.Measurement.Metric.Name);
            var (otherAxes, payments) = (axes.Except([axis]).ToArray(), rows[Metrics.Payment.Name]);

            // The runs of a replication share their random numbers, so only the budget can change an episode's pay.
            var episodes = payments.ToLookup(
                row => (Swept.GetPoint(row.Run, otherAxes), row.Run.Replication, row.Measurement with { Value = null }),
                row => row.Measurement.Value);
            var most = payments.Where(row => row.Measurement.Episode is null).Max(row => row.Measurement.Value) ?? 0;
            if (most > 0 && episodes.All(paid => paid.Count() > 1 && paid.Min() == paid.Max()))
            {
                var hasAbstainers = rows[Metrics.Abstaining.Name].Any(row => row.Measurement.Value > 0);
                yield return new Caveat(CaveatKind.IdleBudget, Describe(axis, most, hasAbstainers));
            }
        }
    }

    private static string Describe(string axis, double mostTokens, bool hasAbstainers)
    {
        // In the game, every swept budget may be too small for the same devices.
        var (scope, values) =
            hasAbstainers && axis != ContractBudget ? (" for devices that take part", "more widely") : ("", "lower");
        var hint = axis == GameBudget ? $", with a lower {MiningBudget}" : "";
        return $"{axis} never binds{scope}: all its values pay the same, on average at most "
            + $"{EstimateText.Significant(mostTokens, digits: 3)} tokens per episode. Sweep {values}{hint}.";
    }
}
