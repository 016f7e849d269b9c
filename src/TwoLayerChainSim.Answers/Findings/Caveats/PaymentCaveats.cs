using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using static TwoLayerChainSim.Studies.Grids.IncentiveAxes;

namespace TwoLayerChainSim.Answers.Findings.Caveats;

/// <summary>The caveats of studies that set or vary a budget.</summary>
internal static class PaymentCaveats
{
    /// <summary>Returns a caveat for each swept budget whose values all give the same payments.</summary>
    public static IEnumerable<StudyFinding> CheckBudgets(
        IReadOnlyList<PlannedRun> runs, MetricTable table, string[] axes)
    {
        foreach (var axis in axes.Where(IsBudget))
        {
            string[] incentives = [axis.Split('.')[0], CombinedIncentive.Entry.Name, JointIncentive.Entry.Name];
            var affected = runs.Where(run => incentives.Contains(run.Scenario.Settings.Incentive))
                .Select(run => run.Key).ToHashSet();
            var rows = table.Rows.Where(row => affected.Contains(row.Run)).ToLookup(row => row.Measurement.Metric.Name);

            // Each task has its own budget, so their total says nothing about it.
            var payments = rows[Metrics.Payment.Name].Where(row => row.Measurement.Task.Length > 0).ToArray();
            var otherAxes = axes.Except([axis]).ToArray();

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

    /// <summary>Says what a common budget replaces, and which payments a budget does not limit.</summary>
    public static IEnumerable<StudyFinding> ListOfBudgets(ImmutableArray<ObservedPoint> points)
    {
        ObservedPoint[] pooled = [.. points.Where(point => point.Counts.Any(run => run.Pay?.BudgetForAll is not null))];
        if (pooled.Any(point => IncentiveCatalog.HasGame(point.Settings.Incentive)))
        {
            const string Text = "The publisher hires from one budget. Unlike in the published game, it sets nothing "
                + "aside for mining, and pays regardless of Shapley values and the value of the model.";
            yield return new("budget", Importance.Setup, Text);
        }

        double[] blockRewards =
        [
            .. from point in pooled
               where IncentiveCatalog.HasContract(point.Settings.Incentive)
               where point.Scheme.Reads("two-layer.lmuc-consensus")
               where point.Counts.Any(run => run.Pay?.Refusals.ContainsKey(Refusal.NotHired) == true)
               select point.Settings.Incentives.Contract.BlockReward,
        ];
        if (blockRewards.Any(tokens => tokens > 0))
        {
            var tokens = Phrases.FormatRange(blockRewards, "0.######");
            yield return new(
                "budget", Importance.Setup, $"Each site with workers also costs contract.block-reward ({tokens}).");
        }

        var rewarding = Phrases.JoinFirst(
            from point in pooled
            where point.Settings.Budget is not null && point.Counts.Any(run => run.Pay?.PaidByDesign > 0)
            select point.Label);
        if (rewarding.Length > 0)
        {
            yield return new Caveat(
                CaveatKind.Overspending, $"The budget does not limit the own rewards of {rewarding}.");
        }

        var paying = points.Where(point => point.Settings.PaysByIncentive);
        var runs = paying.SelectMany(point => point.Counts);
        if (Overspending.FindWorst(runs.Select(run => run.Pay?.Overspending)) is var (isOfGame, bill, budget))
        {
            var option = KeyAdvice.Name(Flag.Budget, paying.Select(point => point.Run.Scenario));
            var cause = isOfGame
                ? $"{GameBudget}), which caps only the exact prices"
                : $"{ContractBudget}), since rewards for blocks and relaying come on top";
            yield return new Caveat(
                CaveatKind.Overspending,
                $"A bill of {FormatTokens(bill)} tokens exceeds the budget of {FormatTokens(budget)} ({cause}. "
                    + $"{option} caps the whole bill.");
        }
    }

    public static string FormatTokens(double tokens) => EstimateText.Significant(tokens, digits: 3);

    private static string Describe(string axis, double mostTokens, bool hasAbstainers)
    {
        // In the game, every swept budget may be too small for the same devices.
        var (scope, values) =
            hasAbstainers && axis != ContractBudget ? (" for devices that take part", "more widely") : ("", "lower");
        var hint = axis == GameBudget ? $", or list values in {Flag.Budget.Option}" : "";
        return $"{axis} never binds{scope}: all its values pay the same, on average at most "
            + $"{EstimateText.Significant(mostTokens, digits: 3)} tokens per episode. Sweep {values}{hint}.";
    }
}
