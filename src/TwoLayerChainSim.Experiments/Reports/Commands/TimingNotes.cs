using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The statements of a comparison about what its timing runs covered, and what they left unused.</summary>
internal sealed class TimingNotes(MetricTable table, ResolvedScenario scenario, Legend legend)
{
    /// <summary>The share of messages below which D2D counts as almost unused.</summary>
    private const double MinD2dShare = 0.05;

    private const double FarBehindFactor = 1.5;

    private static readonly Metric D2dShare = MetricCatalog.Find("d2d_share");

    /// <param name="verdictRuns">The runs at the size for which the verdict is.</param>
    public IEnumerable<StudyFinding> List(IReadOnlyCollection<PlannedRun> verdictRuns)
    {
        // A missing design could have been the fastest, unless it is far behind in a smaller city.
        var farBehind = (
            from row in table.GetRows(Metrics.Delay)
            where RunPurpose.Of(row.Run) == RunPurpose.City
            group row by row.Run.GetSweptValue(CityStudy.DevicesColumn) into size
            let ranking = new Ranking(MetricRanking.Collect(size, Metrics.Delay), RankingScale.Delay)
            from design in ranking.Designs
            where design.Mean > FarBehindFactor * ranking.Designs[0].Mean
            select design.Id).ToHashSet();
        var omitted = Comparison.ListTooCostly(scenario).DistinctBy(run => (run.Purpose, run.Key.Scheme))
            .ToLookup(run => run.Purpose == RunPurpose.City && farBehind.Contains(run.Key.Scheme));
        string[] setup = [DescribeEpisodes(verdictRuns), .. DescribeTooCostly(omitted[true])];
        return
        [
            .. StudyFinding.From("too-costly", Importance.Caveat, DescribeTooCostly(omitted[false])),
            .. StudyFinding.From("d2d-unused", Importance.Caveat, DescribeUnusedD2d(verdictRuns)),
            .. StudyFinding.From("timing", Importance.Setup, string.Join(' ', setup).Trim()),
        ];
    }

    private static string DescribeEpisodes(IReadOnlyCollection<PlannedRun> runs)
    {
        // The comparison switches malfunctions off, but a variant may set them again.
        var hasMalfunctions = runs.Select(run => new ObservedPoint(Label: "", run, Counts: []))
            .Any(point => point.HasMalfunction && !point.Scheme.IgnoresAttacks);
        var run = runs.First();
        var episodes = Phrases.Count([run.Scenario.Settings.Episodes - run.WarmUpEpisodes], "episode");
        return run.WarmUpEpisodes == 0
            ? string.Empty
            : $"Timed: {episodes} after a warm-up of {run.WarmUpEpisodes}"
                + (hasMalfunctions ? "." : ", without malfunctions.");
    }

    private IEnumerable<string> DescribeTooCostly(IEnumerable<PlannedRun> runs) =>
        from run in runs
        let world = run.Scenario.Settings.World
        let limit = run.Purpose == RunPurpose.City
            ? $"from {world.MecNodes} sites on"
            : $"with {world.DevicesPerMec} devices per node (compare.delay-devices forces it)"
        group legend.Label(run.Key.Scheme) by limit into designs
        select $"Too costly to simulate {designs.Key}: {Phrases.Join(designs)}.";

    private string DescribeUnusedD2d(IEnumerable<PlannedRun> verdictRuns)
    {
        var points = verdictRuns.Where(run => run.Scenario.Settings.World.D2d.Enabled)
            .Select(run => run.Key.Point).ToHashSet();
        var rows = table.GetRows(D2dShare).Where(row => points.Contains(row.Run.Point));
        if (MetricRanking.Collect(rows, D2dShare).MaxBy(design => design.Mean) is not { Mean: < MinD2dShare } most)
        {
            return string.Empty;
        }

        var percent = most.Mean < 0.01 ? "under 1" : EstimateText.Significant(100 * most.Mean, digits: 1);
        return $"D2D carries {percent} % of local messages; it helps in cells without multicast.";
    }
}
