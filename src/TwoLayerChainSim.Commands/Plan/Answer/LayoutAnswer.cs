using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Tables;
using static TwoLayerChainSim.Answers.Formatting.EstimateText;
using static TwoLayerChainSim.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The report of a <see cref="LayoutResult"/>: which chains to use for tasks with unequal models.</summary>
internal sealed class LayoutAnswer : PlanAnswer
{
    private const string Name = "layouts";
    private const double DeadlineShare = 0.95;

    private readonly LayoutResult _result;
    private readonly SurveyDecision _survey;

    public LayoutAnswer(PlanStudy study, LayoutResult result)
        : base(study, result)
    {
        _result = result;
        _survey = result.Survey;
    }

    private PlanCandidate[] Worked => field ??= [.. _survey.Rows.Where(_survey.HasWorked)];

    private ResultTable Exact => ResultTable.Of<(PlanCandidate Row, int Task)>(
        Name, "Delay of each task and safety by layout",
        [
            new("layout", "string", "The chains of the sites.", one => Names(one.Row)),
            new("task", "integer", "The number of the task.", one => one.Task),
            new("parameters", "integer", "The size of its model.",
                one => Study.Scenario.Settings.World.Load.FindParameters(one.Task)),
            new("delay_s", "number", "Mean duration of its episodes.", one => Delay(one).Mean),
            new("delay_s_ci95_low", "number", "Lower end of its 95 % interval.", one => Delay(one).Low),
            new("delay_s_ci95_high", "number", "Upper end of that interval.", one => Delay(one).High),
            new("delay_p95_s", "number", "Time within which 95 % of them finish.",
                one => SurveyDecision.GetQuantile(one.Row, [one.Task], DeadlineShare)),
            new("delay_max_s", "number", "The longest of them.",
                one => SurveyDecision.GetQuantile(one.Row, [one.Task], share: 1)),
            new("episodes", "integer", "The timed episodes of all runs.",
                one => one.Row.Samples.Sum(run => run.OfTask(one.Task).Delays.Length)),
            .. ShardTables.SafetyColumns.Append(ShardTables.CreatePrecisionColumn(_survey))
                .Select(column => new Column<(PlanCandidate Row, int Task)>(
                    column.Name, column.Type, column.Description, one => column.Cell(one.Row))),
        ],
        Worked.SelectMany(_ => _survey.Sizes.SelectMany(tasks => tasks).Order(), (row, task) => (row, task))) with
    {
        KeyColumns = 2,
    };

    protected override ReportContent Build(Func<ImmutableArray<Figure>> drawCandidates)
    {
        var table = BuildRounded();
        List<string> explanation = [CapacityAnswer.DescribeFewer(_result.FewerDevices)];
        List<StudyFinding> findings = [.. ListCaveats()];
        var shown = State.Best ?? _survey.Recommended;
        if (shown is not null)
        {
            explanation.AddRange([DescribeEvidence(shown), DescribeHoldUp(shown)]);
            findings.AddRange(StudyFinding.From("task-window", Importance.Setup, DescribeCoverage(shown)));
        }

        findings.AddRange(Study.HasTargets ? new SearchFindings(Study, _result).List() : Findings.ListForSurvey());
        var verdict = shown is null ? DescribeNoAdvice() : DescribeVerdict(shown);
        var answer = new StudyAnswer(verdict, table)
        {
            BriefTable = BuildBrief(),
            Explanation = explanation,
            FigureId = Name,
            Findings = findings,
        };
        return new ReportContent(Worked.Length < 2 ? [] : [Draw()], answer)
        {
            Tables = Tables.All.Append(Exact, table),
        };
    }

    private ResultTable BuildRounded()
    {
        List<Column<PlanCandidate>> columns =
        [
            new("Layout", row => NameRow(row)),
            .. _survey.Sizes.Select(
                tasks => new Column<PlanCandidate>(Label(tasks), row => FormatDelay(row, tasks, Seconds))),
            new("Sites", row => row.Safety?.SitesToBreakOne),
        ];
        if (Study.HasAttackers)
        {
            columns.Add(new("Risk", row => row.Safety is { } safety ? FormatRisk(safety.Risk) : null));
        }

        columns.Add(new("Advice", row => Advise(row)));
        var measure = Study.HasTargets ? "95 % of episodes" : "Mean episode";
        var title = $"{measure} by model; Sites: the fewest that break a chain";
        return ResultTable.Of(Name, title, [.. columns], State.Candidates);
    }

    private ResultTable BuildBrief()
    {
        Column<PlanCandidate> CreateColumn(IGrouping<int, int> tasks)
        {
            var format = CreateTimeFormat(Worked.Select(row => Measure(row, tasks)));
            return new(Label(tasks), row => FormatDelay(row, tasks, format));
        }

        return ResultTable.Of(
            Name, $"{(Study.HasTargets ? "95 % of episodes end within" : "Mean episode")}, by the size of the model",
            [
                new("Layout", row => NameRow(row)),
                .. _survey.Sizes.Select(CreateColumn),
                new("", row => row == State.Best ? Use : Advise(row)),
                ShardTables.CreateSafetyColumn(Study, "chain"),
            ],
            State.Candidates);
    }

    private string NameRow(PlanCandidate row)
    {
        var name = Phrases.Capitalise(Names(row));
        return _survey.IsRough(row) ? $"{name} (rough)" : name;
    }

    private string FormatDelay(PlanCandidate row, IEnumerable<int> tasks, Func<double, string> format)
    {
        if (Worked.Contains(row))
        {
            return format(Measure(row, tasks));
        }

        return row.Samples.Count > 0 ? "failed" : string.Empty;
    }

    private string Advise(PlanCandidate row) => row switch
    {
        _ when row == State.Best => "use",
        { IsUnsafe: true } => "unsafe",
        { Reason: PlanReason.TooFewSites } => "impossible",
        { Verdict: PlanVerdict.LeftOut } => "left out",
        { Verdict: PlanVerdict.Refused } when Study.HasTargets => "late",
        _ => string.Empty,
    };

    private Figure Draw() => CurveChart.WithBars(CurveChart.Create(
        Name, "Episode of each task by layout",
        $"The mean duration of an episode, relative to that with {Names(Worked[0])}.",
        new FigureAxis("layout", "Layout", Unit: "1") { Names = [.. Worked.Select(row => Names(row))] },
        new FigureAxis("relative_delay", $"Episode, relative to {Names(Worked[0])}", Unit: "1"),
        _survey.Sizes.Take(SchemeStyle.Colors.Count).Select((tasks, i) => CurveChart.Curve(
            Label(tasks), i, CurveLine.Solid,
            Worked.Select((row, x) => (x + 1.0, GetMean(row, tasks) / GetMean(Worked[0], tasks))))))) with
    {
        HasSummaryTable = false,
    };

    private IEnumerable<StudyFinding> ListCaveats()
    {
        if (!Worked.SelectMany(row => row.Samples).All(run => run.IsEveryTaskTimed))
        {
            yield return new Caveat(CaveatKind.TaskWindow, TaskReport.PartialWindow);
        }
    }

    private Estimate Delay((PlanCandidate Row, int Task) one) => _survey.EstimateDelay(one.Row, [one.Task]);

    private double GetMean(PlanCandidate row, IEnumerable<int> tasks) => _survey.EstimateDelay(row, tasks).Mean!.Value;

    private static string Label(IGrouping<int, int> tasks) => ScenarioWork.FormatModelSize(tasks.Key);

    private double Measure(PlanCandidate row, IEnumerable<int> tasks) =>
        Study.HasTargets ? SurveyDecision.GetQuantile(row, tasks, DeadlineShare) : GetMean(row, tasks);

    private string DescribeNoAdvice()
    {
        if (_survey.Safe.IsEmpty)
        {
            return $"No layout works ({DescribeReason(State.Candidates[0])}).";
        }

        return "No recommendation: not every safe layout has a run that worked.";
    }

    private string DescribeVerdict(PlanCandidate shown)
    {
        if (!Study.HasTargets)
        {
            return _survey.ComputeExcess(shown) <= SurveyDecision.SimilarDelayRatio
                ? $"Use {Names(shown)}: no safe layout is much faster for any task."
                : $"Use {Names(shown)}: it is the best compromise, since no safe layout is fast for every task.";
        }

        if (State.Best is null)
        {
            return $"No layout meets every deadline{(State.Open.Length == 0 ? string.Empty : SoFar)}.";
        }

        return $"Use {Names(shown)}: every task meets its deadline{(State.Answer is null ? Likely : string.Empty)}.";
    }

    /// <summary>Says how certain the verdict on the deadlines is, and which of them are missed.</summary>
    private string DescribeEvidence(PlanCandidate shown)
    {
        var isConfirmed = Study.HasTargets && (State.Answer is not null || State.Open.Length == 0);
        var certainty = isConfirmed ? Confirmed : string.Empty;
        var missed = Study.Targets.Where(target => shown.Samples.Average(target.Score) < target.Least).ToArray();
        if (State.Best is not null || missed.Length == 0)
        {
            return certainty;
        }

        var names = missed.Select(target => $"'{target.Text}' ({Measured(target, shown)})");
        return $"{certainty} With {Names(shown)}, the runs miss {Phrases.JoinFirst(names)}.".TrimStart();
    }

    /// <summary>Says how much the other tasks slow down the one with the smallest model.</summary>
    private string DescribeHoldUp(PlanCandidate shown)
    {
        var smallest = _survey.Sizes[0];
        string Describe(PlanCandidate row) => $"{Seconds(GetMean(row, smallest))} on average and up to "
            + $"{Seconds(SurveyDecision.GetQuantile(row, smallest, share: 1))} with {Names(row)}";
        var alone = _result.SecondsAlone is { } seconds ? $"{Seconds(seconds)} alone, and beside the others " : "";
        var rows = Worked.Take(1).Append(shown).Distinct();
        return $"The task of {Label(smallest)} takes {alone}{string.Join("; ", rows.Select(Describe))}.";
    }

    private string DescribeCoverage(PlanCandidate row) => TaskReport.DescribeCoverage(_survey.Sizes.Select(
        tasks => (tasks.Key, row.Samples.Average(run => tasks.Average(task => run.OfTask(task).Delays.Length)))));
}
