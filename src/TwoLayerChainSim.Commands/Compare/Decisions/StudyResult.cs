using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Compare.Decisions;

/// <summary>The result of one <see cref="NamedStudy"/>, which the text and the figures of a comparison read.</summary>
internal sealed class StudyResult
{
    /// <param name="prepared">The runs of all studies, with the facts that their programs reported.</param>
    public StudyResult(
        NamedStudy study, IEnumerable<PlannedRun> prepared, MetricTable table, IReadOnlyList<SummaryRow> summary,
        Legend legend)
    {
        string Locate(Func<string, string> getValue) => string.Join(',', table.SweptKeys.Select(getValue));
        var keys = study.Runs.Select(run => run.Key).ToHashSet();
        var places = keys.Select(run => (run.Scheme, Locate(run.GetSweptValue))).ToHashSet();
        Study = study;
        Runs = [.. prepared.Where(run => keys.Contains(run.Key))];
        Table = new MetricTable(table.SweptKeys, table.Rows.Where(row => keys.Contains(row.Run)))
        {
            Score = table.Score,
        };
        Summary = [.. summary.Where(row => places.Contains((row.Scheme, Locate(row.GetSweptValue))))];

        var rows = Table.Rows.ToLookup(row => row.Run);
        Points =
        [
            .. Runs.OrderBy(run => legend.Rank(run.Key.Scheme))
                .GroupBy(run => Locate(run.Key.GetSweptValue))
                .Select(point => new PointResult(point, [.. point.SelectMany(run => rows[run.Key])]))
                .Where(point => point.Designs.Length > 0)
                .OrderBy(point => point.Settings.World.DeviceCount),
        ];
    }

    public NamedStudy Study { get; }

    /// <summary>The metric of a built-in study, in which the judging score takes the place of accuracy.</summary>
    public Metric Metric => Study.Metric == Metrics.Accuracy ? Table.Score.Metric : Study.Metric;

    public PlannedRun[] Runs { get; }

    /// <summary>The study's rows of metrics.csv.</summary>
    public MetricTable Table { get; }

    /// <summary>The study's rows of summary.csv.</summary>
    public SummaryRow[] Summary { get; }

    public LearningCurves Curves => field ??= new(Runs, Summary, Table.Score);

    /// <summary>The values of the axis at which a run finished, the smallest deployment first.</summary>
    public PointResult[] Points { get; }
}
