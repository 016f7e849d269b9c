using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers;

/// <summary>The one result of a study, which is rendered short, with details, as JSON and as a page.</summary>
/// <remarks>A command states its verdict. <see cref="Complete"/> adds what every answer must say.</remarks>
/// <param name="Verdict">
/// The result in the user's words. Its first two lines are the <see cref="Headline"/>, and have at most three numbers.
/// </param>
/// <param name="Table">The table of table.csv, which supports the verdict; null for the study's first table.</param>
internal sealed record StudyAnswer(string Verdict, ResultTable? Table = null)
{
    /// <summary>The id of the finding that says what was simulated. A command may supply its own.</summary>
    public const string SetupId = "setup";

    /// <summary>The number of characters, about four lines, of plain sentences that open an answer.</summary>
    private const int MaxOpeningLength = 300;

    private const int MaxWarnings = 2;
    private const int HeadlineLines = 2;
    private const int LineWidth = 80;

    public static StudyAnswer None { get; } = new(string.Empty);

    /// <summary>The heading of a section; empty for the answer that opens a report.</summary>
    public string Question { get; init; } = string.Empty;

    /// <summary>The answers of the further studies, each about its own deployment.</summary>
    public IReadOnlyList<StudyAnswer> Sections { get; init; } = [];

    /// <summary>The parts of an answer to several questions, each about its own deployment; empty for one.</summary>
    /// <remarks>They replace the verdict and the table wherever the answer is laid out.</remarks>
    public IReadOnlyList<StudyAnswer> Blocks { get; private init; } = [];

    /// <summary>A smaller table for the short answer and the top of the page; null for <see cref="Table"/>.</summary>
    public ResultTable? BriefTable { get; init; }

    /// <summary>True if the sentences after the headline are the answer's substance, as in <c>why</c>.</summary>
    public bool ShowsExplanation { get; init; }

    /// <summary>True if the verdict itself says which designs failed, so that their causes only follow it.</summary>
    public bool NamesFailures { get; init; }

    /// <summary>True for a section that the user asked for, which the short answer therefore counts.</summary>
    public bool IsLeading { get; init; }

    /// <summary>The points on which the verdict rests, if they are not the study's own deployment.</summary>
    public ImmutableArray<ObservedPoint> Points { get; init; } = [];

    /// <summary>Sentences that follow the verdict in <c>--verbose</c>, JSON and the report.</summary>
    public IReadOnlyList<string> Explanation { get; init; } = [];

    /// <summary>The id of the figure that belongs beside the verdict; null for the report's first figure.</summary>
    public string? FigureId { get; init; }

    /// <summary>The commands that repeat the verdict, or answer the next question.</summary>
    public IReadOnlyList<FollowUp> FollowUps { get; init; } = [];

    /// <summary>All statements besides the verdict, in reading order.</summary>
    public IReadOnlyList<StudyFinding> Findings { get; init; } = [];

    /// <summary>Intervals and pairwise comparisons. Only the page shows them, collapsed.</summary>
    public IReadOnlyList<string> Statistics { get; init; } = [];

    /// <summary>True if there is no result, and the text says what to do next. It is never shortened.</summary>
    public bool IsNotice { get; init; }

    /// <summary>Everything that could make the verdict wrong, the most serious first.</summary>
    /// <remarks>The first finding of every kind precedes the second of any, so that no kind hides another.</remarks>
    public IReadOnlyList<Caveat> Caveats =>
    [
        .. Findings.OfType<Caveat>()
            .Where(caveat => caveat.Text != Verdict)
            .DistinctBy(caveat => caveat.Text)
            .GroupBy(caveat => caveat.Kind)
            .SelectMany(kind => kind.Index())
            .OrderBy(entry => entry.Index)
            .ThenBy(entry => entry.Item.Kind)
            .Select(entry => entry.Item),
    ];

    /// <summary>The caveats of the short answer: the gravest two. An input without effect is always named.</summary>
    public IReadOnlyList<Caveat> Warnings
    {
        get
        {
            var caveats = Caveats;
            var isOfInput = caveats.ToLookup(caveat => caveat.NamesUnusedInput);
            var gravest = isOfInput[false].Take(Math.Max(1, MaxWarnings - isOfInput[true].Count()));
            return [.. caveats.Intersect(gravest.Concat(isOfInput[true]))];
        }
    }

    /// <summary>The first sentences of the verdict that fit two lines; at least one.</summary>
    public string Headline => string.Join(' ', Phrases.SplitSentences(Verdict).Take(CountHeadlineSentences()));

    /// <summary>The rest of the verdict, and the explanation.</summary>
    public IEnumerable<string> AfterHeadline =>
        Phrases.SplitSentences(Verdict).Skip(CountHeadlineSentences()).Concat(Explanation);

    /// <summary>The table below the headline.</summary>
    public ResultTable? ShownTable => BriefTable ?? Table;

    /// <summary>The few lines of the short answer that say what was simulated.</summary>
    public string Setting => string.Join(' ', Findings.Where(finding => finding.Importance == Importance.Setup)
        .OrderBy(finding => finding.Id != SetupId)
        .Select(finding => ShowsExplanation && finding.Brief.Length == 0 ? finding.Text : finding.Brief)
        .Except([string.Empty]));

    /// <summary>The paragraphs that say what was simulated.</summary>
    public IReadOnlyList<string> Setup => [.. ListTexts(Importance.Setup)];

    private string HeadedVerdict => IsLeading ? $"{Question}{(Question.EndsWith('?') ? "" : ":")} {Verdict}" : Verdict;

    public IReadOnlyList<string> Details =>
        [.. ListTexts(Importance.Detail).Where(text => text != Verdict && !Explanation.Contains(text))];

    /// <summary>All statements in the order of the long form.</summary>
    public IEnumerable<string> Sentences =>
        ((string[])[HeadedVerdict, .. Explanation, .. Caveats.Select(caveat => caveat.Text), .. Setup, .. Details])
            .Concat(Sections.SelectMany(section => section.Sentences))
            .Where(text => text.Length > 0);

    /// <summary>Creates an answer from plain sentences. Those that do not fit its opening are details.</summary>
    public static StudyAnswer FromSentences(IReadOnlyList<string> sentences)
    {
        var opening = CountLeading(sentences, text => text.Length <= MaxOpeningLength);
        return new StudyAnswer(sentences.ElementAtOrDefault(0) ?? string.Empty)
        {
            Explanation = [.. sentences.Take(opening).Skip(1)],
            ShowsExplanation = true,
            Findings = [.. StudyFinding.From("answer", Importance.Detail, sentences.Skip(opening))],
        };
    }

    /// <summary>Joins at least one block into an answer that has all their verdicts and findings.</summary>
    public static StudyAnswer FromBlocks(IReadOnlyList<StudyAnswer> blocks) =>
        new(string.Join(' ', blocks.Select(block => block.Verdict)))
        {
            Blocks = blocks,
            Table = blocks.Select(block => block.Table).FirstOrDefault(table => table is not null),
            FigureId = blocks[0].FigureId,
            Points = [.. blocks.SelectMany(block => block.Points)],
            Findings = [.. blocks.SelectMany(block => block.Findings)],
        };

    public StudyAnswer With(params IEnumerable<StudyFinding> findings) =>
        this with { Findings = [.. Findings, .. findings] };

    /// <summary>Moves the details of some kinds into a section, if there are any.</summary>
    public StudyAnswer MoveToSection(string question, string? figureId, params string[] ids)
    {
        var isMoved = Findings.ToLookup(one => one.Importance == Importance.Detail && ids.Contains(one.Id));
        var section = FromSentences([.. isMoved[true].Select(finding => finding.Text)]);
        return !isMoved.Contains(true) ? this : this with
        {
            Findings = [.. isMoved[false]],
            Sections = [.. Sections, section with { Question = question, FigureId = figureId }],
        };
    }

    /// <summary>Applies the rules of every command (docs/guides/results.md), and fills the missing parts.</summary>
    /// <param name="points">The points of the study's own deployment.</param>
    /// <param name="tables">The study's rounded tables, the most important first.</param>
    public StudyAnswer Complete(ImmutableArray<ObservedPoint> points, IEnumerable<ResultTable> tables)
    {
        var answer = AddFacts(Points.IsEmpty ? points : Points) with
        {
            Table = Table ?? tables.FirstOrDefault(HasValues),
            Blocks = [.. Blocks.Select(block => block.AddFacts(block.Points))],
            Sections = [.. Sections.Select(section => section.AddFacts(section.Points, hasHeadline: false))],
        };

        // A study without a verdict answers with the reason why it has none.
        return answer.Verdict.Length > 0 ? answer : answer with
        {
            Verdict = answer.Caveats is [var reason, ..] ? reason.Text : "No run measured what was asked.",
            IsNotice = points.IsEmpty && answer.Table is null,
        };
    }

    public static bool FitsHeadline(string text) =>
        Phrases.Wrap(Phrases.BindUnits(text), LineWidth).Count <= HeadlineLines;

    /// <summary>Counts the first sentences that fit together; at least 1.</summary>
    private static int CountLeading(IReadOnlyList<string> sentences, Predicate<string> fits)
    {
        bool Fit(int count) => fits(string.Join(' ', sentences.Take(count)));
        return Math.Max(1, Enumerable.Range(1, sentences.Count).TakeWhile(Fit).Count());
    }

    private int CountHeadlineSentences() => CountLeading(Phrases.SplitSentences(Verdict), FitsHeadline);

    /// <summary>Adds the failures, the deployment and the caveats of some points.</summary>
    private StudyAnswer AddFacts(ImmutableArray<ObservedPoint> points, bool hasHeadline = true) =>
        points.IsEmpty ? this : OpenWithFailures(points, hasHeadline).AddFindings(points);

    /// <summary>Names the failures first. Causes that would displace the verdict become the first warning.</summary>
    private StudyAnswer OpenWithFailures(ImmutableArray<ObservedPoint> points, bool hasHeadline)
    {
        var failures = StatusText.Describe(points);
        if (failures.Length == 0 || NamesFailures)
        {
            return this with { Explanation = [.. Explanation.Prepend(failures).Except([string.Empty])] };
        }

        var first = Phrases.SplitSentences(Verdict).FirstOrDefault();

        // The cause of the only design's failure is the answer, and may displace the verdict.
        var opensWithCause =
            points.Length == 1 && points[0].Status.HasFailed() && FitsHeadline(Phrases.SplitSentences(failures)[0]);
        if (!hasHeadline || ShowsExplanation || opensWithCause || FitsHeadline($"{failures} {first}"))
        {
            return this with { Verdict = $"{failures} {Verdict}".Trim() };
        }

        var opened = this with { Verdict = $"{StatusText.Summarise(points)} {Verdict}".Trim() };
        var sentences = Phrases.SplitSentences(failures);
        var count = CountLeading(sentences, text => text.Length <= MaxOpeningLength);
        return opened.With(Caveat.From(
            CaveatKind.FailedDesign, string.Join(' ', sentences[..count]), string.Join(' ', sentences[count..])));
    }

    private StudyAnswer AddFindings(ImmutableArray<ObservedPoint> points) => this with
    {
        Explanation = [.. Explanation, .. ProtocolText.DescribeTolerances(points)],
        Findings =
        [
            .. Findings.Any(one => one.Id == SetupId) ? [] : new[] { SetupText.Describe(points) },
            .. Findings,
            .. Caveat.From(CaveatKind.NominalEpsilon, NominalEpsilon.Describe(points)),
            .. DpSgdText.List(points),
            .. FailureAdvice.List(points),
            .. ToleranceText.ListViolations(points),
            .. Caveat.From(CaveatKind.MissedTurn, ProtocolText.DescribeMissedTurns(points)),
            .. Caveat.From(CaveatKind.MissedTurn, RecoveryText.Describe(points)),
            .. Caveat.From(CaveatKind.LeaderTimeout, ProtocolText.DescribeTimeout(points)),
            .. Caveat.From(CaveatKind.ShortTimeout, ProtocolText.DescribeShortTimeouts(points)),
            .. Caveat.From(CaveatKind.ShortTimeout, ProtocolText.DescribeReachedLimits(points)),
            .. Caveat.From(CaveatKind.CompromisedSite, ToleranceText.DescribeBadSite(points)),
            .. Caveat.From(CaveatKind.CompromisedSite, RecoveryText.DescribeWorstCase(points)),
            .. Caveat.From(CaveatKind.LessWork, StatusText.DescribeUntrained(points)),
            .. ReferenceDataCaveat.List(points.Where(point => point.HasAttackingDevices)),
            .. ReputationCaveat.List(points),
            .. PaymentCaveats.ListOfBudgets(points),
            .. TraceText.List(points),
            .. Findings.Any(finding => finding.Id == TransactionText.Id) ? [] : TransactionText.List(points),
            .. BlockText.List(points, Findings),
            .. AdditionText.List(points),
            .. SetupText.ListIncentive(points, Findings),
            .. StudyFinding.FromSetting("faults", FaultTimeline.Describe(points)),
            .. Findings.Any(one => one.Id == ValidatorText.Id) ? [] : ValidatorText.List(points),
            .. StudyFinding.From("attacks", Importance.Detail, AttackText.Describe(points)),
            .. StudyFinding.From("variant", Importance.Setup, SetupText.DescribeVariants(points)),
            .. SetupText.ListOwnVoters(points),
        ],
    };

    public StudyAnswer Reword(Vocabulary vocabulary) => this with
    {
        Question = vocabulary.RewordSentences(Question),
        Blocks = [.. Blocks.Select(block => block.Reword(vocabulary))],
        Sections = [.. Sections.Select(section => section.Reword(vocabulary))],
        Verdict = vocabulary.RewordSentences(Verdict),
        Explanation = [.. Explanation.Select(vocabulary.RewordSentences)],
        Table = Table is null ? null : vocabulary.Reword(Table),
        BriefTable = BriefTable is null ? null : vocabulary.Reword(BriefTable),
        Findings = [.. Findings.Select(finding => finding.Reword(vocabulary))],
    };

    /// <summary>Returns whether a table has any value outside the columns that name its rows.</summary>
    private static bool HasValues(ResultTable table) =>
        table.Rows.Any(row => row.Skip(table.KeyColumns).Any(cell => cell.ToString().Length > 0));

    private IEnumerable<string> ListTexts(Importance importance) =>
        Findings.Where(finding => finding.Importance == importance).Select(finding => finding.Text);
}
