using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Run.Answer;

/// <summary>The mean episode of a run and its stages, in words and as tables.</summary>
/// <param name="getMean">Returns the mean of a metric over the runs; null if none measured it.</param>
internal sealed class StageText(Func<Metric, double?> getMean)
{
    public const string Heading = "Stage";

    private const int MaxBriefRows = 6;
    private const double SmallShare = 0.01;
    private const double NearlyAll = 0.9;

    private readonly double _total = getMean(Metrics.Delay) ?? 0;

    private readonly (string Name, double Seconds)[] _stages =
        [.. DelayStage.All.Select(stage => (stage.Label, stage.Measure(getMean))).Where(stage => stage.Item2 > 0)];

    /// <param name="subject">Words such as "An episode of FLchain".</param>
    public string Describe(string subject)
    {
        var time = $"{subject} takes {EstimateText.Seconds(_total)}";
        if (_stages.Length == 0)
        {
            return $"{time}.";
        }

        var (name, seconds) = _stages.MaxBy(stage => stage.Seconds);
        var part = (seconds / _total) switch
        {
            >= NearlyAll => "nearly all of it",
            > 0.5 => "most of it",
            _ => "the largest part of it",
        };
        var isActivity = name.Split(' ')[0].EndsWith("ing", StringComparison.Ordinal);
        return $"{time}, {part} {(isActivity ? "" : "for the ")}{char.ToLowerInvariant(name[0])}{name[1..]}.";
    }

    public ResultTable? BuildTable(int runs) => Build(
        runs == 1 ? "Mean episode of one replication" : $"Mean episode of {runs} replications",
        _stages, EstimateText.Seconds);

    /// <summary>Builds a table in which the shortest stages share one row.</summary>
    public ResultTable? BuildBriefTable()
    {
        var minor = _stages.OrderByDescending(stage => stage.Seconds)
            .Where((stage, rank) => rank >= MaxBriefRows - 1 || stage.Seconds < SmallShare * _total).ToArray();
        (string Name, double Seconds)[] rows = minor.Length > 1
            ? [.. _stages.Except(minor), ("Other stages", minor.Sum(stage => stage.Seconds))]
            : _stages;
        var format = RunTopic.ChooseFormat(rows.Select(stage => stage.Seconds));
        return Build(string.Empty, rows, seconds => $"{seconds.ToString(format, CultureInfo.InvariantCulture)} s");
    }

    private ResultTable? Build(string title, (string Name, double Seconds)[] rows, Func<double, string> format)
    {
        ImmutableArray<Column<(string Name, double Seconds)>> columns =
        [
            new(Heading, stage => stage.Name),
            new("Time", stage => format(stage.Seconds)),
            new("Share", stage => EstimateText.Percent(stage.Seconds / _total)),
        ];
        return rows.Length == 0 ? null : ResultTable.Of("answer", title, columns, rows);
    }
}
