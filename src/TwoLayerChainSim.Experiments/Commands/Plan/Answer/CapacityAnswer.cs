using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Planning;
using static TwoLayerChainSim.Experiments.Reports.PlanWords;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The report of a <see cref="Capacity"/>: how many devices fit, and what would double them.</summary>
internal sealed class CapacityAnswer(PlanStudy study, PlanState state, Capacity capacity) : ISurveyAnswer
{
    private const string Name = "capacity";

    private readonly PlanCandidate _best = state.Best!;

    /// <summary>The deadline that is the hardest to meet, if the tasks have one each.</summary>
    private readonly PlanTarget _deadline =
        study.Targets.MaxBy(target => PlanTarget.ComputeShareOfLimit([target], capacity.Result.Samples))!;

    private int Devices => study.ScenarioOf(_best).Settings.World.DeviceCount;

    /// <summary>True if no larger number ran, because of a limit of the search, the simulator or the data.</summary>
    private bool IsLowerBound => capacity.IsAtLimit || (capacity.Curve is [.., var last] && last.Devices == Devices);

    private string Outage => study.Scenario.Settings.Plan.Outages > 0
        ? $" and {PlanVariation.Outage(study.Scenario).Words}"
        : string.Empty;

    private string Title => $"Episodes{(_deadline.Task is { } task ? $" of task {task}" : "")} by number of devices, "
        + $"with {Names(_best)}{Outage}";

    public ResultTable Exact => ResultTable.Of(
        Name, Title,
        [
            new("devices", "integer", "The devices of all sites and tasks.", point => point.Devices),
            new("runs", "integer", "The runs with them.", point => point.Samples.Length),
            new("delay_s", "number", "Mean duration of an episode.", point => GetMean(point.Samples)),
            new("delay_p95_s", "number", "Time within which 95 % finish.", point => _deadline.Measure(point.Samples)),
            new("in_time", "number", "Share of the episodes that meet the deadline.",
                point => point.Samples.Average(_deadline.Score)),
        ],
        capacity.Curve);

    public ResultTable Rounded => ResultTable.Of(
        Name, Title,
        [
            new("Devices", point => $"{point.Devices:N0}"),
            new("Mean", point => $"{Number(GetMean(point.Samples))} s"),
            new("95 % within", point => $"{Number(_deadline.Measure(point.Samples))} s"),
            new("In time", point => CountEpisodesInTime(_deadline, point.Samples)),
            new("Advice", point => point.Devices == Devices ? "use"
                : point.Devices < Devices ? ""
                : _deadline.Measure(point.Samples) > _deadline.LimitSeconds ? "late" : "too close to call"),
        ],
        capacity.Curve);

    public string Verdict
    {
        get
        {
            var deadline = _deadline.Task is null ? NameDeadline(study) : "every task's deadline";

            // An estimate leaves room, so the confirmed number is often higher.
            var isExact = !IsLowerBound && _best.Verdict == PlanVerdict.Answer;
            var amount = $"{(isExact ? "up to" : "at least")} {capacity.Result.Step.Words}";
            var setup = new PlanSetup(study, state);
            var design = PlanStudy.IsVaried(study.Scenario, DesignNames.Key)
                ? string.Empty
                : $" in {new PlanDesign(study.Scenario).Name}";
            var claim = $"{amount} meet {deadline}{design} with {Names(_best)}{Outage}{setup.AssumedModel}";
            return _best.Verdict == PlanVerdict.Answer
                ? $"{Phrases.Capitalise(claim)} (95 % confidence).{setup.AllVoting}"
                : $"{OperatorVerdict.Likely} {claim}.";
        }
    }

    /// <summary>Says how many devices fit after a missed deadline; empty if that is unknown.</summary>
    public static string DescribeFewer(Capacity? capacity) => capacity is var (candidate, result)
        ? $"{(result.Status == LeverStatus.Confirmed ? "Up to" : "About")} {result.Step.Words} would fit, "
            + $"with {Names(candidate)}."
        : string.Empty;

    public Figure? Draw() => capacity.Curve.Length < 2 ? null : CurveChart.Create(
        Name, Title, "The time within which 95 % of the episodes finish, and their mean.",
        new FigureAxis("devices", "Devices", Unit: "1"),
        new FigureAxis("delay", "Episode", "s") { Lowest = 0, Includes = [0], TargetName = "deadline" },
        CreateCurve("p95", color: 0, runs => _deadline.Measure(runs)).WithLabel("95 % within"),
        CreateCurve("mean", color: 1, GetMean).WithLabel("Mean")) with
    {
        Targets = [_deadline.LimitSeconds],
        Mark = new FigureMark(Devices, $"{capacity.Result.Step.Words} fit safely"),
        HasSummaryTable = false,
    };

    public StudyAnswer Build() => new(Verdict, Rounded)
    {
        Explanation = [DescribeDoubling()],
        FigureId = Name,
        Findings = [.. new OperatorAnswer(study, state, _best).Caveats],
    };

    private Curve CreateCurve(string name, int color, Func<ImmutableArray<PlanSample>, double> measure) =>
        CurveChart.Curve(
            name, color, CurveLine.Solid, capacity.Curve.Select(one => ((double)one.Devices, measure(one.Samples))));

    private double GetMean(ImmutableArray<PlanSample> runs) => _deadline.ListDelays(runs).Average();

    private string DescribeDoubling()
    {
        string[] ways =
        [
            .. from remedy in state.Advice.Remedies
               where remedy.Status != LeverStatus.Insufficient
               select remedy.Step.Words + (remedy.Status == LeverStatus.Estimated ? " (estimated)" : ""),
        ];
        return ways switch
        {
            [_, ..] => $"Twice as many fit with {string.Join(", or with ", ways)}.",
            _ when IsLowerBound => "More were not simulated; --devices checks a larger number.",
            _ when state.Advice.Remedies.IsEmpty => string.Empty,
            _ => "None of the changes that were tried doubles them.",
        };
    }
}
