using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The figures, findings and tables of a report. Each command builds its own from the result tables.</summary>
/// <param name="Figures">The figures, the most important first.</param>
/// <param name="Findings">The statements of the answer, in reading order.</param>
internal sealed record ReportContent(IReadOnlyList<Figure> Figures, IReadOnlyList<StudyFinding> Findings)
{
    /// <summary>A report without figures and findings.</summary>
    public static ReportContent Empty { get; } = new([], []);

    /// <summary>The full answer to the user's question: the texts of <see cref="Findings"/>.</summary>
    public IReadOnlyList<string> Answer => [.. Findings.Select(finding => finding.Text)];

    /// <summary>
    /// The verdict and summary table with which <c>ShortAnswer</c>, the one-screen summary, begins. If it is null, they
    /// are derived from <see cref="Findings"/>.
    /// </summary>
    public Conclusion? Conclusion { get; init; }

    /// <summary>
    /// The one-screen summary that opens the page: verdict, table, caveats and setup. It is null if the page has only
    /// the detailed findings.
    /// </summary>
    public ShortAnswer? ShortAnswer { get; init; }

    /// <summary>Findings about a study that did not run as configured, such as failed runs.</summary>
    public IReadOnlyList<StudyFinding> Warnings { get; init; } = [];

    /// <summary>Findings that appear in small print below the answer.</summary>
    public IReadOnlyList<StudyFinding> Remarks { get; init; } = [];

    /// <summary>Intervals and pairwise comparisons behind the answer. Only the page shows them, collapsed.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <summary>
    /// Tables in addition to those of the figures, in two versions. The <c>Exact</c> tables are unrounded and are
    /// written as CSV files. The <c>Digest</c> tables are rounded summaries for people.
    /// </summary>
    public OutcomeTables Tables { get; init; } = new(Exact: [], Digest: []);

    /// <summary>The map of the MEC nodes and devices; null if the page has none.</summary>
    public IReportMap? Map { get; init; }

    /// <summary>The page's interactive replay of recorded episodes; null if the page has none.</summary>
    public EpisodePlayer? Player { get; init; }

    /// <summary>One sentence for each part of the report that could not be computed.</summary>
    public IReadOnlyList<string> LeftOut { get; init; } = [];

    /// <summary>Returns the small print below the answer: the setup, the remarks and a glossary.</summary>
    public IEnumerable<StudyFinding> ListFootnotes(ExperimentFacts facts) =>
    [
        // facts.Setting is a sentence that describes the attackers and the data partition.
        .. StudyFinding.From(SetupSentence.FindingId, Importance.Setup, texts: facts.Setting),
        .. Remarks,
        .. StudyFinding.From("glossary", Importance.Detail, Glossary.Define(Answer)),
    ];

    /// <summary>Returns a copy that also has the table of the compared variants' names.</summary>
    public ReportContent WithLegend(Legend legend) =>
        this with { Tables = Tables with { Exact = [.. Tables.Exact, .. legend.Tables] } };
}
