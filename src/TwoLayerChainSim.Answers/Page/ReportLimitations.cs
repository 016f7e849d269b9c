using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.BladeFl;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>Limitations of a study that follow from its runs and results, such as too few replications.</summary>
internal static class ReportLimitations
{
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

    /// <summary>
    /// Returns a caveat if only some of the compared schemes use clean reference data (validation samples), in their
    /// update check or their aggregation rule. Such data give a scheme an advantage that is not due to its design.
    /// </summary>
    public static IEnumerable<string> DescribeUnequalChecks(IEnumerable<PlannedRun> runs, Legend legend)
    {
        // Idealised schemes that ignore attacks need no defence and are left out.
        var designsByUseOfCleanData = runs.Where(run => run.ReportsScores && !run.IsAside)
            .Where(run => !SchemeCatalog.Find(run.Scenario.Settings.Scheme).IgnoresAttacks)
            .Select(run => (Label: legend.Label(run.Key.Scheme), run.Scenario.Settings.UsesValidationSets))
            .Distinct()
            .ToLookup(design => design.UsesValidationSets, design => design.Label);
        if (designsByUseOfCleanData.Count < 2)
        {
            return [];
        }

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
}
