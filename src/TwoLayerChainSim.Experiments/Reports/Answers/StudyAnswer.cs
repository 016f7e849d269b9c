using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Findings;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The one result of a study, which is rendered short, with details, as JSON and as a page.</summary>
/// <remarks>A command states its verdict. <see cref="Complete"/> adds what every answer must say.</remarks>
/// <param name="Verdict">One or two sentences with the number that matters.</param>
/// <param name="Table">A small table that supports the verdict; null for the study's first table.</param>
internal sealed record StudyAnswer(string Verdict, ResultTable? Table = null)
{
    /// <summary>The maximum number of caveats on the first screen. The others are only counted.</summary>
    public const int MaxCaveats = 3;

    /// <summary>The id of the finding that says what was simulated. A command may supply its own.</summary>
    public const string SetupId = "setup";

    /// <summary>The number of characters, about four lines, of plain sentences that open an answer.</summary>
    private const int MaxOpeningLength = 300;

    /// <summary>The number of characters, about seven lines, beyond which a short answer may cut a verdict.</summary>
    private const int MaxVerdictLength = 560;

    public static StudyAnswer None { get; } = new(string.Empty);

    /// <summary>The heading of a section; empty for the answer that opens a report.</summary>
    public string Question { get; init; } = string.Empty;

    /// <summary>The answers of the further studies, each about its own deployment.</summary>
    public IReadOnlyList<StudyAnswer> Sections { get; init; } = [];

    /// <summary>The parts of an answer to several questions, each about its own deployment; empty for one.</summary>
    /// <remarks>They replace the verdict and the table wherever the answer is laid out.</remarks>
    public IReadOnlyList<StudyAnswer> Blocks { get; private init; } = [];

    /// <summary>True for a section whose verdict the terminal prints without <c>--verbose</c>.</summary>
    public bool IsLeading { get; init; }

    /// <summary>The points on which the verdict rests, if they are not the study's own deployment.</summary>
    public ImmutableArray<ObservedPoint> Points { get; init; } = [];

    /// <summary>Sentences that follow the verdict, with less emphasis.</summary>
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

    /// <summary>The caveats that are too grave to be only counted, whichever block they concern.</summary>
    public IReadOnlyList<Caveat> GraveCaveats => [.. Caveats.Where(caveat => caveat.IsGrave).Take(MaxCaveats)];

    /// <summary>The paragraphs that say what was simulated.</summary>
    public IReadOnlyList<string> Setup => [.. ListTexts(Importance.Setup)];

    public IReadOnlyList<string> FurtherStudies =>
        [.. Sections.Where(one => one.IsLeading).Select(one => one.HeadedVerdict)];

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
        var length = 0;
        var opening = Math.Max(1, sentences.TakeWhile(text => (length += text.Length) <= MaxOpeningLength).Count());
        return new StudyAnswer(sentences.ElementAtOrDefault(0) ?? string.Empty)
        {
            Explanation = [.. sentences.Take(opening).Skip(1)],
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

    /// <summary>Removes the findings that a crowded short answer omits first.</summary>
    public StudyAnswer WithoutOptional() => this with
    {
        Findings = [.. Findings.Where(finding => !finding.IsOptional)],
        Blocks = [.. Blocks.Select(block => block.WithoutOptional())],
    };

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
            Sections = [.. Sections.Select(section => section.AddFacts(section.Points))],
        };

        // A study without a verdict answers with the reason why it has none.
        return answer.Verdict.Length > 0 ? answer : answer with
        {
            Verdict = answer.Caveats is [var reason, ..] ? reason.Text : "No run measured what was asked.",
            IsNotice = points.IsEmpty && answer.Table is null,
        };
    }

    /// <summary>Adds the failures, the deployment and the caveats of some points.</summary>
    private StudyAnswer AddFacts(ImmutableArray<ObservedPoint> points) =>
        points.IsEmpty ? this : OpenWith(StatusText.Describe(points)).AddFindings(points);

    private StudyAnswer OpenWith(string failures)
    {
        if (failures.Length > 0 && failures.Length + Verdict.Length > MaxVerdictLength && !IsLeading)
        {
            return this with { Verdict = failures, Explanation = [Verdict, .. Explanation] };
        }

        return this with { Verdict = $"{failures} {Verdict}".Trim() };
    }

    private StudyAnswer AddFindings(ImmutableArray<ObservedPoint> points) => this with
    {
        Explanation = [.. Explanation, .. ProtocolText.DescribeTolerances(points)],
        Findings =
        [
            .. Findings.Any(one => one.Id == SetupId) ? [] : new[] { SetupText.Describe(points, table: Table) },
            .. Findings,
            .. Caveat.From(CaveatKind.NominalEpsilon, NominalEpsilon.Describe(points)),
            .. DpSgdText.List(points),
            .. FailureAdvice.List(points),
            .. Caveat.From(CaveatKind.Tolerance, ToleranceText.DescribeExcesses(points)),
            .. Caveat.From(CaveatKind.MissedTurn, ProtocolText.DescribeMissedTurns(points)),
            .. Caveat.From(CaveatKind.LeaderTimeout, ProtocolText.DescribeTimeout(points)),
            .. Caveat.From(CaveatKind.ShortTimeout, ProtocolText.DescribeShortTimeouts(points)),
            .. Caveat.From(CaveatKind.ShortTimeout, ProtocolText.DescribeReachedLimits(points)),
            .. Caveat.From(CaveatKind.CompromisedSite, ToleranceText.DescribeBadSite(points)),
            .. Caveat.From(CaveatKind.LessWork, StatusText.DescribeUntrained(points)),
            .. ReferenceDataCaveat.List(points.Where(point => point.HasAttackingDevices)),
            .. ReputationCaveat.List(points),
            .. PaymentCaveats.ListOfBudgets(points),
            .. TraceText.List(points),
            .. Findings.Any(finding => finding.Id == TransactionText.Id) ? [] : TransactionText.List(points),
            .. StudyFinding.From("added", Importance.Setup, SetupText.DescribeAdditions(points)),
            .. StudyFinding.From("faults", Importance.Setup, FaultTimeline.Describe(points)),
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
        Findings = [.. Findings.Select(finding => finding.Reword(vocabulary))],
    };

    /// <summary>Returns whether a table has any value outside the columns that name its rows.</summary>
    private static bool HasValues(ResultTable table) =>
        table.Rows.Any(row => row.Skip(table.KeyColumns).Any(cell => cell.ToString().Length > 0));

    private IEnumerable<string> ListTexts(Importance importance) =>
        Findings.Where(finding => finding.Importance == importance).Select(finding => finding.Text);
}
