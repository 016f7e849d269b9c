using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>What the runs and their numbers themselves say about how far they can be trusted.</summary>
internal static class ReportLimitations
{
    /// <summary>Below this number of replications an interval leans on the assumption that means are normal.</summary>
    private const int FewReplications = 30;

    /// <summary>Numbers of replications of which there is something to say, each a test.</summary>
    public static ImmutableArray<Func<int, bool>> OfCounts { get; } = [count => count == 1, count => count is > 1 and < FewReplications];

    /// <summary>Says where some of the compared runs judge updates by clean samples that others do not have.</summary>
    public static IEnumerable<string> OfChecks(IEnumerable<PlannedRun> runs)
    {
        var judges = runs.Where(run => run.Trains && !run.IsWhatIf).Select(run => run.Scenario.Settings)
            .Select(settings => (Scheme: SchemeCatalog.Find(settings.Scheme), Settings: settings))
            .Where(run => !run.Scheme.IgnoresAttacks)
            .Select(run => (run.Scheme.Name, Check: run.Scheme.Check(run.Settings.World, run.Settings.Schemes)))
            .Distinct()
            .ToLookup(
                judge => QualityOptions.HasSamples(judge.Check),
                judge => $"{SchemeStyle.Of(judge.Name).Label} (check: {KeyChoice.Word(judge.Check.ToString())})");
        return judges.Count < 2 ? [] :
        [
            $"Not like for like: clean reference data filter the updates of {string.Join(", ", judges[true])}, "
                + $"but not those of {string.Join(", ", judges[false])}. Much of a gap can come from the filter.",
        ];
    }

    public static IEnumerable<string> Of(IReadOnlyList<SummaryRow> summary)
    {
        var numbers = summary.Where(row => row.Metric != Metrics.Completed).ToArray();
        (bool IsSo, string Sentence)[] sentences =
        [
            (numbers.Any(row => OfCounts[0](row.Estimate.Count)),
                "Some numbers come from one replication and have no confidence interval."),
            (numbers.Any(row => OfCounts[1](row.Estimate.Count)),
                $"Some intervals come from fewer than {FewReplications} replications and assume near normal values."),
            (summary.Any(row => row.Metric == Metrics.Completed && row.Estimate.Mean is null or < 1),
                "Some planned replications gave no value; means over the others may be biased."),
        ];
        return sentences.Where(one => one.IsSo).Select(one => one.Sentence);
    }
}
