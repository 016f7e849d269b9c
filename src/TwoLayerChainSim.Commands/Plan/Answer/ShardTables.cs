using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Plan.Answer.Figures;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The table of a <see cref="SurveyDecision"/>: shards.csv and its displayed form.</summary>
internal sealed class ShardTables(PlanStudy study, SurveyDecision survey, PlanCandidate? chosen)
{
    private const string Name = "shards";

    /// <summary>The cells of the longest bar, beside which the other columns still fit a line.</summary>
    private const int BarCells = 19;

    private const int MaxBriefRows = 6;

    /// <summary>The columns on safety that shards.csv and plan.csv share.</summary>
    public static Column<PlanCandidate>[] SafetyColumns { get; } =
    [
        new("compromised_sites", "integer", "The compromised sites that the risk assumes.",
            row => row.Safety?.Compromised),
        new("capture_risk", "number", "Probability that they and any failed sites break some chain.",
            row => row.Safety?.Risk.Probability),
        new("capture_risk_kind", "string", "exact, or upper-bound if too many chains overlap.",
            row => row.Safety is null ? null : row.Safety.Risk.IsUpperBound ? "upper-bound" : "exact"),
        new("sites_to_break_one", "integer", "The fewest chosen sites that break a chain.",
            row => row.Safety?.SitesToBreakOne),
        new("sites_to_halt", "integer", "The fewest that leave a chain without a quorum.",
            row => row.Safety?.Thresholds.Halt),
        new("sites_to_fork", "integer", "The fewest that make it decide two different blocks.",
            row => row.Safety?.Thresholds.Fork),
        new("sites_to_forge", "integer", "The fewest that make it decide an invalid block.",
            row => row.Safety?.Thresholds.Forge),
    ];

    private static Column<PlanCandidate>[] ThresholdColumns { get; } =
    [
        new("Halt", row => row.Safety?.Thresholds.Halt),
        new("Fork", row => row.Safety?.Thresholds.Fork),
        new("Forge", row => row.Safety?.Thresholds.Forge),
    ];

    private static Column<PlanCandidate>[] ExactLoadColumns { get; } =
    [
        new("transactions_bound", "number", "Transactions per second that the shards can check.",
            row => FindBound(row)),
        new("transactions_committed", "number", "Transactions per second that they committed.",
            row => row.Samples.Average(run => run.Transactions?.Committed)),
        new("confirmation_latency_s", "number", "Mean time until a transaction is committed.", row => FindLatency(row)),
        new("transactions_overloaded", "integer", "1 if they cannot keep up.", row => row.IsOverloaded ? 1 : 0),
    ];

    public ResultTable Exact => ResultTable.Of(
        Name, "Delay, throughput and safety by number of shards",
        [
            new("shards", "integer", "The number of shards.", row => row.Shards),
            new("advice", "string", "use, unsafe, left out, or empty.", row => Judge(row)),
            new("runs", "integer", "The runs behind the means.", row => survey.EstimateDelay(row).Count),
            .. CreateColumns("delay_s", "Mean duration of an episode.", row => survey.EstimateDelay(row)),
            .. CreateColumns("episodes_per_hour", "Episodes of all tasks together.", survey.EstimateEpisodesPerHour),
            new("updates_per_s", "number", "Updates aggregated per second, all tasks together.",
                row => survey.EstimateUpdatesPerSecond(row).Mean),
            .. SafetyColumns,
            CreatePrecisionColumn(survey),
            new("reason", "string", "Why it is refused or left out.", row => PlanWords.DescribeReason(row)),
            .. study.HasTotalLoad ? ExactLoadColumns : [],
        ],
        survey.Rows);

    public ResultTable Rounded
    {
        get
        {
            Column<PlanCandidate>[] speed =
            [
                new("Episode (s)", row => survey.EstimateDelay(row) switch
                {
                    _ when survey.GetStatus(row).HasFailed() => survey.GetStatus(row).ToWords(),
                    _ when row.IsOverloaded => null,
                    var delay when survey.IsRough(row) && !study.IsQuick => $"{PlanWords.FormatRough(delay)} (rough)",
                    { Mean: not null } delay => EstimateText.FormatForTable(delay),
                    _ => null,
                }),
                new("Episodes/h", row => survey.EstimateEpisodesPerHour(row).Mean is { } episodes
                    ? PlanWords.Number(RoundToThreeDigits(episodes))
                    : null),
            ];
            Column<PlanCandidate>[] load =
            [
                new("Bound (1/s)", row => FindBound(row) is { } bound ? TransactionText.FormatRate(bound) : null),
                new("Latency (s)", row => FindLatency(row) is { } time ? EstimateText.Significant(time, 2) : null),
                speed[0],
            ];
            Column<PlanCandidate>[] updates =
            [
                new("Updates/s", row => survey.EstimateUpdatesPerSecond(row).Mean is { } rate
                    ? PlanWords.Number(RoundToThreeDigits(rate))
                    : null),
            ];
            var showsLearning = survey.Runs > 0 && !study.HasTotalLoad;
            var down = survey.Rows.Max(row => row.Safety?.Down);
            var sites = Phrases.Count([CompromisedSites.Count(study.Scenario.Settings)], "random site")
                + (down > 0 ? $" and {down} down" : string.Empty);
            Column<PlanCandidate>[] risk =
                [new("Risk", row => row.Safety is { } own ? PlanWords.FormatRisk(own.Risk) : null)];
            string?[] title =
            [
                chosen?.Size?.Words,
                survey.Runs > 0 ? PlanWords.NameOutage(study) : null,
                survey.Runs > 1 ? "means ± 95 % intervals" : null,
                showsLearning ? "rates of all tasks" : null,
                study.HasTotalLoad ? NameBound() : null,
                study.HasAttackers ? $"risk with {sites}" : null,
            ];
            return ResultTable.Of(
                Name, Phrases.Capitalise(string.Join("; ", title.OfType<string>().DefaultIfEmpty("shards"))),
                [
                    new("Shards", row => row.Shards),
                    .. showsLearning ? speed : [],
                    .. study.HasTotalLoad ? load.Take(survey.Runs > 0 ? load.Length : 1) : [],
                    .. study.HasAttackers ? risk : [],
                    new("Sites to break one", row => row.Safety?.SitesToBreakOne),
                    new("Advice", row => Advise(row)),
                    .. showsLearning ? updates : [], // A narrow terminal drops the last columns first.
                ],
                study.HasTotalLoad ? ListRowsNearAdvice() : survey.Rows);
        }
    }

    /// <summary>The table of the short answer, which has only what decides the advice.</summary>
    public ResultTable Brief
    {
        get
        {
            var rows = ListDecidingRows();
            var delays = rows.Where(survey.HasWorked).ToDictionary(row => row.Key, GetMean);
            var formatDelay = PlanWords.CreateTimeFormat(delays.Values);
            List<Column<PlanCandidate>> columns = [new("Shards", row => row.Shards)];
            if (study.HasTotalLoad)
            {
                columns.Add(new("Transactions/s", row => DescribeRate(row)));
            }

            if (delays.Count > 0)
            {
                var heading = study.HasTargets ? "Mean episode" : "Episode";
                columns.Add(new(heading, row => survey.HasWorked(row) ? formatDelay(GetMean(row)) : null));
            }

            var asksForSafety = PlanAssumptions.AsksForSafety(study.Scenario);
            if (delays.Count > 1 && !study.HasTotalLoad && !study.HasTargets && !asksForSafety)
            {
                var cellSeconds = delays.Values.Max() / BarCells;
                columns.Add(new("", row => DrawBar(delays.GetValueOrDefault(row.Key) / cellSeconds)));
            }

            columns.AddRange(asksForSafety ? ThresholdColumns : []);
            columns.AddRange(asksForSafety && !study.HasAttackers ? [] : [CreateSafetyColumn(study, "shard")]);
            columns.Add(new("", row => Remark(row)));
            var title = chosen?.Size is { } size ? $"With {size.Words}" : string.Empty;
            title = delays.Count > 0 ? PlanWords.AddOutage(study, title) : title;
            if (asksForSafety)
            {
                title = "Compromised sites that halt a shard, fork it or forge a block"
                    + (title.Length > 0 ? $"; episodes with {PlanWords.NameOutage(study)}" : string.Empty);
            }

            return ResultTable.Of(Name, title, [.. columns], rows) with { ListsAskedValues = study.HasShardList };
        }
    }

    /// <summary>Creates the column of a short answer on the safety of a shard or a chain.</summary>
    public static Column<PlanCandidate> CreateSafetyColumn(PlanStudy study, string noun)
    {
        if (!study.HasAttackers)
        {
            return new($"Sites that break a {noun}", row => row.Safety?.SitesToBreakOne);
        }

        return new($"Risk that a {noun} breaks", row => row.Safety switch
        {
            null => null,
            { Risk.Probability: 0 } => "0 %",
            var safety => PlanWords.FormatRisk(safety.Risk),
        });
    }

    public Figure? Draw() => ShardFigure.Build(study, survey, chosen);

    /// <summary>Appends the survey's tables and figure to a report.</summary>
    public ReportContent AddTo(ReportContent content) => content with
    {
        Figures = Draw() is { } figure ? [.. content.Figures, figure] : content.Figures,
        Tables = content.Tables.Append(Exact, Rounded),
    };

    public static Column<PlanCandidate> CreatePrecisionColumn(SurveyDecision survey) => new(
        "precision", "string", "rough if the delay rests on fewer than three runs; otherwise empty.",
        row => survey.IsRough(row) ? "rough" : string.Empty);

    private static Column<PlanCandidate>[] CreateColumns(
        string name, string meaning, Func<PlanCandidate, Estimate> estimate) =>
    [
        new(name, "number", meaning, row => estimate(row).Mean),
        new($"{name}_ci95_low", "number", "Lower end of its 95 % interval.", row => estimate(row).Low),
        new($"{name}_ci95_high", "number", "Upper end of that interval.", row => estimate(row).High),
    ];

    private string NameBound() =>
        study.Scenario.Settings.World.Chain.HasBlockPeriod ? "bound on transactions" : "bound on checked transactions";

    private static double? FindBound(PlanCandidate row) =>
        row.Load is { Bound: < double.PositiveInfinity } load ? load.Bound : null;

    /// <summary>Gives the measured rate. The bound ignores the links, so only a row without runs has it.</summary>
    private static string? DescribeRate(PlanCandidate row)
    {
        var overload = row.Samples.Select(run => run.Transactions).Prepend(row.Load?.Overload)
            .Select(OverloadRate.Find).OfType<OverloadRate>().FirstOrDefault();
        if (overload is not null)
        {
            return $"{overload.PerSecond:N0}";
        }

        if (row.Samples.Any(run => run.Transactions is not null && !run.HasStopped))
        {
            return $"≥ {row.Load!.Offered:N0}";
        }

        return FindBound(row) is { } bound ? $"≤ {bound:N0}" : null;
    }

    private static double? FindLatency(PlanCandidate row) =>
        row.IsOverloaded ? null : row.Samples.Average(run => run.Transactions?.LatencySeconds);

    private static string DrawBar(double cells) => new('█', (int)Math.Round(cells));

    private static double RoundToThreeDigits(double value) =>
        double.Parse(value.ToString("G3", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    private double GetMean(PlanCandidate row) => survey.EstimateDelay(row).Mean!.Value;

    /// <summary>Lists the user's numbers of shards, or else those up to the first unsafe one and the fastest.</summary>
    private PlanCandidate[] ListDecidingRows()
    {
        if (study.HasShardList)
        {
            return [.. survey.Rows];
        }

        var advised = chosen ?? survey.Recommended;
        var safe = survey.Rows.TakeWhile(row => !row.IsUnsafe || row.Shards < advised?.Shards).Count();
        var rows = survey.Rows.Take(safe + 1).Where(row => survey.HasDelay(row) || Advise(row).Length > 0).ToList();
        var fastest = study.HasTotalLoad ? null : survey.Rows.Where(survey.IsMeasured).MinBy(GetMean);
        rows.AddRange(fastest is null || rows.Contains(fastest) ? [] : [fastest]);

        // The rows that are furthest from the advice give way.
        var centre = advised is null ? rows.Count : rows.FindIndex(row => row.Key == advised.Key);
        var kept = rows.OrderBy(row => (row != fastest, Math.Abs(rows.IndexOf(row) - centre))).Take(MaxBriefRows);
        return [.. kept.OrderBy(row => row.Shards)];
    }

    private string Remark(PlanCandidate row) => row switch
    {
        _ when row == chosen => PlanWords.Use,
        _ when survey.GetStatus(row).HasFailed() => survey.GetStatus(row).ToWords(),

        // The column of the risk already shows that such a row is unsafe.
        { Reason: PlanReason.TooRisky, IsOverloaded: false } when survey.HasDelay(row) => RemarkOnRuns(row),
        _ => Advise(row) is [_, ..] advice ? advice : RemarkOnRuns(row),
    };

    private string RemarkOnRuns(PlanCandidate row) =>
        survey.EstimateDelay(row).Count == 1 && survey.Runs > 1 ? "(time from one run)" : string.Empty;

    /// <summary>Returns the displayed advice, which has more words than that of shards.csv.</summary>
    private string Advise(PlanCandidate row) => row switch
    {
        _ when row == chosen => Judge(row),
        { IsOverloaded: true } => TransactionText.Overloaded,
        { IsUnsafe: true } => "unsafe",
        { Reason: PlanReason.TooFewSites } => "impossible",
        { IsCloseCall: true } => PlanWords.CloseCall,
        { Verdict: PlanVerdict.Refused } when study.Targets.Length == 1 => "late",
        _ => Judge(row),
    };

    private string Judge(PlanCandidate row) => row switch
    {
        _ when row == chosen => "use",
        { Reason: PlanReason.TooRisky } => "unsafe",
        { Verdict: PlanVerdict.LeftOut } => "left out",
        _ => string.Empty,
    };

    /// <summary>Keeps the table short enough to be printed whole. plan.csv has all rows.</summary>
    private IEnumerable<PlanCandidate> ListRowsNearAdvice()
    {
        const int MaxRows = 12;
        var end = (chosen ?? survey.Recommended) is { } advice
            ? survey.Rows.Count(row => row.Shards <= advice.Shards) + 1
            : survey.Rows.Count(row => !row.IsUnsafe) + 1;
        return study.HasShardList ? survey.Rows : survey.Rows.Take(Math.Max(MaxRows, end)).TakeLast(MaxRows);
    }
}
