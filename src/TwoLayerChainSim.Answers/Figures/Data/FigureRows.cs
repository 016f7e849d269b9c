using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Figures.Data;

/// <summary>The selection of result rows that one figure shows: one metric, one x axis and one panel.</summary>
/// <remarks>The rows come from metrics.csv (single runs) or summary.csv (means over runs).</remarks>
/// <param name="XKey">The swept key on the x axis; null if the x axis is the episode.</param>
/// <param name="Panel">
/// The values of the other swept keys and the task, e.g. <c>network.mec-nodes = 3, task digits</c>; empty if nothing
/// else varies. Each such combination gets a figure of its own.
/// </param>
internal sealed record FigureRows(Metric Metric, string? XKey, string Panel)
{
    /// <summary>Groups the rows of a metric into panels, in row order, with one curve per scheme.</summary>
    /// <param name="xKey">The swept key on the x axis; null for the episode.</param>
    internal static IReadOnlyList<(FigureRows Rows, IReadOnlyList<Curve> Curves)> GroupIntoPanels(
        IReadOnlyList<SummaryRow> summary, Metric metric, string? xKey)
    {
        var panels = summary
            .Where(row => row.Metric == metric && row.Estimate.Mean is not null)
            .Where(row => GetX(xKey, row.Swept, row.Episode) is not null)
            .GroupBy(row => GetPanel(xKey, row.Swept, row.Task));
        return [.. panels.Select(panel => (new FigureRows(metric, xKey, panel.Key), BuildCurves(panel, xKey)))];
    }

    /// <summary>Returns whether a row of a single run belongs to this selection at the given x value.</summary>
    internal bool IsAt(double x, MetricRow row)
    {
        var (metric, value, episode, task) = row.Measurement;
        return metric == Metric && value is not null && GetX(XKey, row.Run.Swept, episode) == x
            && GetPanel(XKey, row.Run.Swept, task) == Panel;
    }

    /// <summary>Returns each scheme's values at one x position.</summary>
    internal DesignResult[] Collect(MetricTable table, double x) =>
        MetricRanking.Collect(table.GetRows(Metric).Where(row => IsAt(x, row)), Metric);

    /// <summary>Returns one scheme's value in each replication at an x position.</summary>
    internal IReadOnlyDictionary<int, double> GetValues(MetricTable table, double x, string scheme) =>
        Array.Find(Collect(table, x), design => design.Id == scheme)?.Values ?? new Dictionary<int, double>();

    /// <summary>Returns the file name of a figure, with the panel appended if there are several panels.</summary>
    /// <param name="figure">The base name, e.g. <c>fig5b</c>.</param>
    /// <param name="panels">The number of panels.</param>
    public string FileName(string figure, int panels)
    {
        var words = Panel.Split([' ', '=', ','], StringSplitOptions.RemoveEmptyEntries);
        return panels == 1 ? figure : figure + string.Concat(words.Select(word => $"-{word}"));
    }

    /// <summary>Returns the title of a figure, with the panel appended if there are several panels.</summary>
    public string Title(string title, int panels) => panels == 1 || Panel.Length == 0 ? title : $"{title}, {Panel}";

    private static IReadOnlyList<Curve> BuildCurves(IEnumerable<SummaryRow> rows, string? xKey)
    {
        var schemes = rows.GroupBy(row => row.Scheme)
            .OrderBy(scheme => SchemeStyle.Rank(scheme.Key))
            .ThenBy(scheme => scheme.Key, StringComparer.Ordinal);
        return
        [
            .. schemes.Select(scheme => new Curve(scheme.Key, [.. scheme.Select(ToPoint).OrderBy(point => point.X)])),
        ];

        CurvePoint ToPoint(SummaryRow row) =>
            new(GetX(xKey, row.Swept, row.Episode)!.Value, row.Estimate, row.Censored)
            {
                Status = row.Metric.IsShare ? default : row.Status,
            };
    }

    /// <summary>Returns the x value of a row; null if the row does not belong on this axis.</summary>
    private static double? GetX(string? xKey, IReadOnlyList<SweptValue> swept, int? episode)
    {
        if (xKey is null)
        {
            return episode;
        }

        // If a swept key is on the x axis, only rows that describe a whole run are shown. They have no episode number.
        var text = swept.FirstOrDefault(value => value.Key == xKey).Value ?? string.Empty;
        return episode is null ? CsvNumbers.TryParse(text) : null;
    }

    /// <summary>
    /// Returns the text that identifies a row's panel, without the key on the x axis and the purpose.
    /// </summary>
    internal static string GetPanel(string? xKey, IReadOnlyList<SweptValue> swept, string task)
    {
        var parts = swept.Where(value => value.Key != xKey && value.Key != RunPurpose.Column)
            .Select(value => $"{value.Key} = {value.Value}");
        return string.Join(", ", task.Length > 0 ? parts.Append($"task {task}") : parts);
    }
}
