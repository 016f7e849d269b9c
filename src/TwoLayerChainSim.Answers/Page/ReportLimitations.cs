using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.BladeFl;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>Limitations of a study that follow from its runs and results, such as too few replications.</summary>
internal static class ReportLimitations
{
    /// <summary>The difference up to which scores count as equal.</summary>
    private const double MinGap = GridVerdict.SimilarScores / 100;

    /// <summary>Names the designs in which attackers copy updates that nobody sends them in time.</summary>
    public static string DescribeOverhearing(IEnumerable<ObservedPoint> points)
    {
        string[] designs =
        [
            .. points.Where(point => point is { HasUpdateAttack: true, Scheme.IgnoresAttacks: false }
                    && MisbehaviourCatalog.FindAttack(point.Attacks.UpdateAttack).NeedsOthers && !SharesUpdates(point))
                .Select(point => point.Label).Distinct(),
        ];
        return designs is []
            ? string.Empty
            : $"In {Phrases.Join(designs)}, attackers are assumed to overhear the updates that they copy.";

        static bool SharesUpdates(ObservedPoint point) => point.Scheme.Name == BladeFlScheme.Entry.Name
            || (point.Scheme.Name == TwoLayerScheme.Entry.Name
                && point.Run.Scenario.FewerVoters is null);
    }

    /// <summary>Returns whether only some designs use clean reference data, in their check or their rule.</summary>
    public static bool HaveUnequalChecks(IEnumerable<PlannedRun> runs) =>
        SelectExposed(runs).DistinctBy(UsesCleanData).Count() > 1;

    /// <summary>
    /// Returns a caveat if attacked designs differ in their scores, and only some use clean reference data (validation
    /// samples). Such data give a scheme an advantage that is not due to its design.
    /// </summary>
    /// <param name="findScore">Gives a run's final score; null if it has none.</param>
    public static IEnumerable<string> DescribeUnequalChecks(
        IEnumerable<PlannedRun> runs, Legend legend, Func<PlannedRun, double?> findScore)
    {
        PlannedRun[] attacked = [.. SelectExposed(runs).Where(run => CountAttackers(run) != (0, 0))];
        bool HasGap(IEnumerable<PlannedRun> equallyAttacked)
        {
            var scores = equallyAttacked.ToLookup(UsesCleanData, findScore);
            return scores[true].Average() - scores[false].Average() is < -MinGap or > MinGap;
        }

        // The row of the checked FLchain already shows what the check is worth.
        if (!HaveUnequalChecks(attacked) || attacked.Any(run => run.Design == BuiltInVariants.FlChainCheckedId)
            || !attacked.GroupBy(CountAttackers).Any(HasGap))
        {
            return [];
        }

        var designsByUseOfCleanData = attacked
            .Select(run => (Label: legend.Label(run.Key.Scheme), UsesCleanData: UsesCleanData(run)))
            .Distinct()
            .ToLookup(design => design.UsesCleanData, design => design.Label);

        // A sweep over the check has the same design on both sides.
        string[] withData = [.. designsByUseOfCleanData[true]], without = [.. designsByUseOfCleanData[false]];
        var filtered = Phrases.Join(withData.Select(one => without.Contains(one) ? $"{one} in some runs" : one));
        var unfiltered = Phrases.Join(without.Select(one => withData.Contains(one) ? $"{one} in the others" : one));
        return
        [
            $"Not like for like: clean reference data check the updates of {filtered}, "
                + $"but not those of {unfiltered}. Much of a gap can come from the check.",
        ];
    }

    /// <summary>Returns notes about small samples and missing values in the rows of summary.csv.</summary>
    public static IEnumerable<string> List(IReadOnlyList<SummaryRow> summary)
    {
        if (summary.Any(row => row.IsOfOneRun))
        {
            yield return "Some numbers come from one replication and have no confidence interval.";
        }

        if (summary.Any(row => row.Metric == Metrics.Completed && row.Estimate.Mean is null or < 1))
        {
            yield return "Some planned replications gave no value; means over the others may be biased.";
        }
    }

    /// <remarks>Idealised schemes that ignore attacks need no defence.</remarks>
    private static IEnumerable<PlannedRun> SelectExposed(IEnumerable<PlannedRun> runs) => runs.Where(run =>
        run.ReportsScores && !run.IsAside && !SchemeCatalog.Find(run.Scenario.Settings.Scheme).IgnoresAttacks);

    private static bool UsesCleanData(PlannedRun run) => run.Scenario.Settings.UsesValidationSets;

    private static (double Devices, int Sites) CountAttackers(PlannedRun run)
    {
        var attacks = run.Scenario.Settings.World.Attacks;
        return (attacks.MaliciousFraction, attacks.MaliciousMecNodes);
    }
}
