using TwoLayerChainSim.Answers.Explaining;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Page.Ledger;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>The figures, answer and tables of a report. Each command builds its own from the result tables.</summary>
/// <param name="Figures">The figures, the most important first.</param>
internal sealed record ReportContent(IReadOnlyList<Figure> Figures, StudyAnswer Answer)
{
    public static ReportContent Empty { get; } = new([], StudyAnswer.None);

    /// <summary>Further figures that are written as files, but not shown on the page or in the terminal.</summary>
    public IReadOnlyList<Figure> FilesOnly { get; init; } = [];

    /// <summary>Tables in addition to those of the figures. The exact ones are written as CSV files.</summary>
    public OutcomeTables Tables { get; init; } = OutcomeTables.None;

    /// <summary>The map of the MEC nodes and devices; null if the page has none.</summary>
    public IReportMap? Map { get; init; }

    /// <summary>The page's interactive replay of recorded episodes; null if the page has none.</summary>
    public EpisodePlayer? Player { get; init; }

    /// <summary>The drawing of a run's blocks; null if the page has none.</summary>
    public LedgerSection? Ledger { get; init; }

    /// <summary>One run of each design whose time the verdict compares; empty if it compares none.</summary>
    public IReadOnlyList<PlannedRun> TimedDesigns { get; init; } = [];

    /// <summary>One sentence for each part of the report that could not be computed.</summary>
    public IReadOnlyList<string> LeftOut { get; init; } = [];

    public static ReportContent FromDetails(string id, params IEnumerable<string> sentences) =>
        new(Figures: [], StudyAnswer.None.With(StudyFinding.From(id, Importance.Detail, sentences)));

    /// <summary>Joins the parts of a report in order. The verdict is that of the first part.</summary>
    public static ReportContent Join(params ReportContent[] parts) =>
        parts.DefaultIfEmpty(Empty).Aggregate((first, next) => first with
        {
            Figures = [.. first.Figures, .. next.Figures],
            FilesOnly = [.. first.FilesOnly, .. next.FilesOnly],
            Answer = first.Answer.With(next.Answer.Findings) with
            {
                Sections = [.. first.Answer.Sections, .. next.Answer.Sections],
                Statistics = [.. first.Answer.Statistics, .. next.Answer.Statistics],
            },
            Tables = new(
                [.. first.Tables.Exact, .. next.Tables.Exact], [.. first.Tables.Rounded, .. next.Tables.Rounded]),
            LeftOut = [.. first.LeftOut, .. next.LeftOut],
        });

    /// <summary>Builds a part of a report. If that fails, the part only says why it is missing.</summary>
    /// <param name="subject">The part's name in a sentence, such as <c>the map</c>.</param>
    public static ReportContent TryBuild(string subject, Func<ReportContent> build)
    {
        var optional = new OptionalSections();
        return optional.TryBuild<ReportContent?>(subject, build, null) ?? Empty with { LeftOut = optional.LeftOut };
    }

    /// <summary>Puts a verdict before the findings so far. If it is null or fails, the rest is kept.</summary>
    public ReportContent Conclude(Func<StudyAnswer?> buildVerdict) =>
        Join(TryBuild("the verdict", () => new(Figures: [], buildVerdict() ?? StudyAnswer.None)), this);

    /// <summary>Names the deployment of this part, and its figure if another part draws that.</summary>
    public ReportContent About(ImmutableArray<ObservedPoint> points, string? figureId = null) =>
        this with { Answer = Answer with { Points = points, FigureId = figureId } };

    /// <summary>Turns this part into a section with its first figure. Without a verdict, its details open it.</summary>
    public ReportContent AsSection(string question)
    {
        var section = Answer.Verdict is not "" ? Answer : StudyAnswer.FromSentences(Answer.Details)
            .With(Answer.Findings.Where(finding => finding.Importance != Importance.Detail)) with
        {
            Statistics = Answer.Statistics,
            Points = Answer.Points,
        };
        section = section with { Question = question, FigureId = Answer.FigureId ?? Figures.ElementAtOrDefault(0)?.Id };
        var isEmpty = !section.Sentences.Any() && Figures.Count == 0;
        return this with { Answer = StudyAnswer.None with { Sections = isEmpty ? [] : [section] } };
    }

    public ReportContent With(IEnumerable<StudyFinding> findings) => this with { Answer = Answer.With(findings) };

    /// <summary>Returns a copy that also has the table of the compared variants' names.</summary>
    public ReportContent WithLegend(Legend legend) =>
        this with { Tables = Tables with { Exact = [.. Tables.Exact, .. legend.Tables] } };
}
