using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Experiments.Studies.Planning;
using static TwoLayerChainSim.Experiments.Reports.EstimateText;
using static TwoLayerChainSim.Experiments.Reports.PlanWords;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The report of a <see cref="SurveyDecision"/>: which chains to use for tasks with unequal models.</summary>
internal sealed class LayoutAnswer(PlanStudy study, PlanState state) : ISurveyAnswer
{
    private const string Name = "layouts";
    private const double DeadlineShare = 0.95;

    private readonly SurveyDecision _survey = new(study, state.Candidates);

    private PlanCandidate[] Worked => field ??= [.. _survey.Rows.Where(_survey.HasWorked)];

    public ResultTable Exact => ResultTable.Of<(PlanCandidate Row, int Task)>(
        Name, "Delay of each task and safety by layout",
        [
            new("layout", "string", "The chains of the sites.", one => Names(one.Row)),
            new("task", "integer", "The number of the task.", one => one.Task),
            new("parameters", "integer", "The size of its model.",
                one => study.Scenario.Settings.World.Load.FindParameters(one.Task)),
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

    public ResultTable Rounded => ResultTable.Of(
        Name,
        (study.IsEstimate ? "Mean episode" : "95 % of episodes") + " by model; Sites: the fewest that break a chain",
        [
            new("Layout", row => Phrases.Capitalise(Names(row)) + (_survey.IsRough(row) ? " (rough)" : "")),
            .. _survey.Sizes.Select(tasks => new Column<PlanCandidate>(Label(tasks), row =>
                Worked.Contains(row) ? Seconds(Measure(row, tasks)) : row.Samples.Count > 0 ? "failed" : "")),
            new("Sites", row => row.Safety?.Capture.NodesToBreakOne),
            .. study.HasAttackers
                ? [new("Risk", row => row.Safety is { } safety ? FormatRisk(safety.Risk) : null)]
                : Array.Empty<Column<PlanCandidate>>(),
            new("Advice", row => row == state.Best ? "use"
                : row.Verdict == PlanVerdict.LeftOut ? row.Reason == PlanCandidate.TooRisky ? "unsafe" : "left out"
                : row.Verdict == PlanVerdict.Refused && !study.IsEstimate ? "late"
                : ""),
        ],
        state.Candidates);

    public Figure? Draw() => Worked.Length < 2 ? null : CurveChart.WithBars(CurveChart.Create(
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

    public StudyAnswer Build()
    {
        var shown = state.Best ?? _survey.Recommended;
        var isCovered = Worked.SelectMany(row => row.Samples).All(run => run.IsEveryTaskTimed);
        var outages = study.Scenario.Settings.Plan.Outages > 0 ? "The delays are with all sites up." : "";
        return new StudyAnswer(DescribeVerdict(shown), Rounded)
        {
            Explanation = shown is null ? [] : [DescribeHoldUp(shown)],
            FigureId = Name,
            Findings =
            [
                .. StudyFinding.From("task-window", Importance.Caveat, isCovered ? "" : TaskReport.PartialWindow),
                .. StudyFinding.From("outages", Importance.Caveat, outages),
                .. StudyFinding.From("task-window", Importance.Setup, shown is null ? "" : DescribeCoverage(shown)),
            ],
        };
    }

    private Estimate Delay((PlanCandidate Row, int Task) one) => _survey.EstimateDelay(one.Row, [one.Task]);

    private double GetMean(PlanCandidate row, IEnumerable<int> tasks) => _survey.EstimateDelay(row, tasks).Mean!.Value;

    private static string Label(IGrouping<int, int> tasks) => ScenarioWork.FormatModelSize(tasks.Key);

    private double Measure(PlanCandidate row, IEnumerable<int> tasks) =>
        study.IsEstimate ? GetMean(row, tasks) : SurveyDecision.GetQuantile(row, tasks, DeadlineShare);

    private string DescribeVerdict(PlanCandidate? shown)
    {
        if (shown is null)
        {
            return state.Candidates.All(row => row.Verdict == PlanVerdict.LeftOut)
                ? $"No layout works ({state.Candidates[0].Reason})."
                : "No recommendation: not every safe layout has a run that worked.";
        }

        var times = Phrases.Join(_survey.Sizes.Select(tasks => $"{Seconds(Measure(shown, tasks))} for {Label(tasks)}"));
        var advice = $"{Names(shown)}{new PlanSetup(study, state).Voters}";
        if (study.IsEstimate || shown.Verdict == PlanVerdict.Answer)
        {
            return study.IsEstimate ? $"Use {advice}: an episode takes {times}."
                : $"Use {advice}: every task meets its deadline (95 % confidence).";
        }

        var missed = study.Targets.Where(target => shown.Samples.Average(target.Score) < target.Least)
            .Select(target => $"'{target.Text}' ({Measured(target, shown)})");
        var isSettled = state.Candidates.All(row => row.Verdict != PlanVerdict.Open);
        return state.Best is not null ? $"Likely, but not confirmed: every task meets its deadline with {advice}."
            : $"No layout meets every deadline{(isSettled ? " (95 % confidence)" : " so far")}."
                + (missed.Any() ? $" With {Names(shown)}, the runs miss {Phrases.JoinFirst(missed)}." : "");
    }

    /// <summary>Says how much the other tasks slow down the one with the smallest model.</summary>
    private string DescribeHoldUp(PlanCandidate shown)
    {
        var smallest = _survey.Sizes[0];
        string Describe(PlanCandidate row) => $"{Seconds(GetMean(row, smallest))} on average and up to "
            + $"{Seconds(SurveyDecision.GetQuantile(row, smallest, share: 1))} with {Names(row)}";
        var alone = state.SecondsAlone is { } seconds ? $"{Seconds(seconds)} alone, and beside the others " : "";
        var rows = Worked.Take(1).Append(shown).Distinct();
        return $"The task of {Label(smallest)} takes {alone}{string.Join("; ", rows.Select(Describe))}.";
    }

    private string DescribeCoverage(PlanCandidate row) => TaskReport.DescribeCoverage(_survey.Sizes.Select(
        tasks => (tasks.Key, row.Samples.Average(run => tasks.Average(task => run.OfTask(task).Delays.Length)))));
}
