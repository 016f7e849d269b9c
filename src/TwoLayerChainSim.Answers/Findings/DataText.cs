using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The statements of every answer about the user's data, and the scores of the user's program.</summary>
internal static class DataText
{
    private const int MaxListed = 4;

    private const int MaxNamedClasses = 10;

    /// <param name="notes">The choices that the readers of the data made.</param>
    public static IEnumerable<StudyFinding> List(
        ImmutableArray<ObservedPoint> points, IEnumerable<ReplicationResult> results, IEnumerable<string> notes)
    {
        var trained = points.RemoveAll(point => !point.Run.ReportsScores);
        var score = LearningScore.Choose(trained.Select(point => point.Run.Scenario));
        var byData = trained.Where(point => !point.ProgramLoadsOwnData && GetLearning(point).OwnProfile is not null)
            .ToLookup(point => GetLearning(point).Profile);
        var classes = byData.Where(data => data.Key.HasUnequalClasses)
            .Select(data => DescribeClasses(GetLearning(data.First()), score));
        EncodedTable[] tables = [.. points.Select(point => GetLearning(point).Table).OfType<EncodedTable>().Distinct()];
        var shares = tables.Select(table => ClassList.Describe(table, MaxNamedClasses));
        var isMisleading = score == LearningScore.Plain;
        string[] sentences = [.. byData.Select(DescribeSamples), .. shares, .. isMisleading ? [] : classes, .. notes];
        var warnings = trained.SelectMany(point => GetLearning(point).Table?.AllWarnings ?? [])
            .Concat(tables.SelectMany(table => table.Warnings));
        return
        [
            .. Caveat.From(CaveatKind.DoubtfulData, string.Join(' ', warnings.Distinct())),
            .. Caveat.From(CaveatKind.UnequalClasses, isMisleading ? classes : []),
            .. StudyFinding.From("data", Importance.Setup, string.Join(' ', sentences.Except([""])))
                .Select(data => data with { Brief = string.Join(' ', notes.Except([""])) }),
            .. StudyFinding.From("own-scores", Importance.Setup, DescribeOwnScores(trained, results)),
        ];
    }

    private static LearningOptions GetLearning(ObservedPoint point) => point.Settings.World.Learning;

    private static string DescribeSamples(IGrouping<DataProfile, ObservedPoint> points)
    {
        var (data, learning) = (points.Key, GetLearning(points.First()));
        double[] used = [.. points.SelectMany(point => point.Counts).Select(run => run.Samples).Except([0])];
        if (used is [])
        {
            return string.Empty;
        }

        var noun = learning.Table is null ? "samples" : "rows";
        var key = learning.Partition == PartitionKind.Natural ? "" : $" ({DataFiles.SamplesKey})";
        return used.Min() == data.TrainCount
            ? $"{data.TrainCount:N0} {noun} train, and {data.TestCount:N0} test."
            : $"Trained on {Phrases.FormatRange(used, "N0")} of your {data.TrainCount:N0} {noun}{key}.";
    }

    private static string DescribeClasses(LearningOptions learning, LearningScore score)
    {
        var data = learning.Profile;
        if (score == LearningScore.Plain)
        {
            return "The classes are unequal: always answering the most common has an accuracy of "
                + $"{data.CommonestShare:0.###}.";
        }

        // The sentence before has the shares of a table's classes.
        var cause = learning.Table is null ? $"One class has {100 * data.CommonestShare:0.#} %" : "They are unequal";
        return $"{cause}, so balanced accuracy judges ({data.ChanceLevel:0.##} by guessing).";
    }

    /// <summary>Gives the final value of each score by design, or its range over many points.</summary>
    private static string DescribeOwnScores(IEnumerable<ObservedPoint> points, IEnumerable<ReplicationResult> results)
    {
        var runs = results.ToLookup(result => result.Run.Point);
        var scores =
            from point in points
            where GetLearning(point).ProgramModel is not null
            from run in runs[point.Run.Key.Point]
            from series in run.Measurements.GroupBy(one => one.Metric)
            where ProgramMetrics.Find(series.Key.Name) is not null
            let value = Measurement.GetFinal(series, series.Key)
            where value is not null
            group (Point: point, value!.Value) by series.Key.Name into score
            let means = score.GroupBy(one => one.Point, (point, own) => (point.Label, own.Average(one => one.Value)))
            select $"{score.Key} {FormatMeans([.. means])}";
        return Phrases.JoinFirst(scores) is [_, ..] list ? $"Your program's final scores: {list}." : string.Empty;
    }

    private static string FormatMeans((string Label, double Mean)[] points) =>
        points.Length is > 1 and <= MaxListed && points.DistinctBy(point => point.Label).Count() == points.Length
            ? $"({string.Join(", ", points.Select(point => $"{point.Label} {point.Mean:G3}"))})"
            : Phrases.FormatRange(points.Select(point => point.Mean), "G3");
}
