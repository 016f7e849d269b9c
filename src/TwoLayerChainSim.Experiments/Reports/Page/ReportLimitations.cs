using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>Limitations of a study that follow from its runs and results, such as too few replications.</summary>
internal static class ReportLimitations
{
    /// <summary>Minimum sample size for a confidence interval that does not rely on normal values.</summary>
    private const int FewReplications = 30;

    /// <summary>Predicates for the sample sizes that need a note: a single replication, and a few.</summary>
    public static ImmutableArray<Func<int, bool>> NotableSampleSizes { get; } = [IsSingle, IsFew];

    /// <summary>
    /// Returns a caveat if only some of the compared schemes validate updates with clean reference data.
    /// </summary>
    public static IEnumerable<string> DescribeUnequalChecks(IEnumerable<PlannedRun> runs)
    {
        var checksByUseOfSamples = runs.Where(run => run.Trains && !run.IsWhatIf).Select(run => run.Scenario.Settings)
            .Select(settings => (Scheme: SchemeCatalog.Find(settings.Scheme), Settings: settings))
            .Where(run => !run.Scheme.IgnoresAttacks)
            .Select(run => (run.Scheme.Name, Check: run.Scheme.Check(run.Settings.World, run.Settings.Schemes)))
            .Distinct()
            .ToLookup(
                used => QualityOptions.HasSamples(used.Check),
                used => $"{SchemeStyle.Get(used.Name).Label} (check: {KeyChoice.Word(used.Check.ToString())})");
        if (checksByUseOfSamples.Count < 2)
        {
            return [];
        }

        var filtered = string.Join(", ", checksByUseOfSamples[true]);
        var unfiltered = string.Join(", ", checksByUseOfSamples[false]);
        return
        [
            $"Not like for like: clean reference data filter the updates of {filtered}, "
                + $"but not those of {unfiltered}. Much of a gap can come from the filter.",
        ];
    }

    /// <summary>Returns notes about small samples and missing values in the rows of summary.csv.</summary>
    public static IEnumerable<string> List(IReadOnlyList<SummaryRow> summary)
    {
        int[] counts = [.. summary.Where(row => row.Metric != Metrics.Completed).Select(row => row.Estimate.Count)];
        if (counts.Any(IsSingle))
        {
            yield return "Some numbers come from one replication and have no confidence interval.";
        }

        if (counts.Any(IsFew))
        {
            yield return
                $"Some intervals come from fewer than {FewReplications} replications and assume near normal values.";
        }

        if (summary.Any(row => row.Metric == Metrics.Completed && row.Estimate.Mean is null or < 1))
        {
            yield return "Some planned replications gave no value; means over the others may be biased.";
        }
    }

    private static bool IsSingle(int replications) => replications == 1;

    private static bool IsFew(int replications) => replications is > 1 and < FewReplications;
}
