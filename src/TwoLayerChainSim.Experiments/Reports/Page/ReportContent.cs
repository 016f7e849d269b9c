using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The figures, answer and tables of a report. Each command builds its own from the result tables.</summary>
/// <param name="Figures">The figures, the most important first.</param>
internal sealed record ReportContent(IReadOnlyList<Figure> Figures, StudyAnswer Answer)
{
    public static ReportContent Empty { get; } = new([], StudyAnswer.None);

    /// <summary>Tables in addition to those of the figures. The exact ones are written as CSV files.</summary>
    public OutcomeTables Tables { get; init; } = OutcomeTables.None;

    /// <summary>The map of the MEC nodes and devices; null if the page has none.</summary>
    public IReportMap? Map { get; init; }

    /// <summary>The page's interactive replay of recorded episodes; null if the page has none.</summary>
    public EpisodePlayer? Player { get; init; }

    /// <summary>One sentence for each part of the report that could not be computed.</summary>
    public IReadOnlyList<string> LeftOut { get; init; } = [];

    /// <summary>Puts a verdict before the findings so far. If it is null or fails, the rest is kept.</summary>
    public ReportContent Conclude(Func<StudyAnswer?> buildVerdict)
    {
        var optional = new OptionalSections();
        var verdict = optional.TryBuild("the verdict", buildVerdict, fallback: null) ?? StudyAnswer.None;
        return this with
        {
            Answer = verdict.With(Answer.Findings) with { Statistics = Answer.Statistics },
            LeftOut = [.. LeftOut, .. optional.LeftOut],
        };
    }

    /// <summary>Returns a copy that also has the table of the compared variants' names.</summary>
    public ReportContent WithLegend(Legend legend) =>
        this with { Tables = Tables with { Exact = [.. Tables.Exact, .. legend.Tables] } };
}
