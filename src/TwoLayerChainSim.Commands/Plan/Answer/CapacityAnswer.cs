using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Tables;
using static TwoLayerChainSim.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The report of a <see cref="CapacityResult"/>: how many devices fit, and what would double them.</summary>
internal sealed class CapacityAnswer : PlanAnswer
{
    private const string Name = "capacity";

    private readonly CapacityResult _result;
    private readonly Capacity _capacity;
    private readonly PlanCandidate _best;

    /// <summary>The deadline that is the hardest to meet, if the tasks have one each.</summary>
    private readonly PlanTarget _deadline;

    public CapacityAnswer(PlanStudy study, CapacityResult result)
        : base(study, result)
    {
        _result = result;
        _capacity = result.Capacity;
        _best = result.State.Best!;
        _deadline = study.Targets.MaxBy(target => PlanTarget.ComputeShareOfLimit([target], _capacity.Result.Samples))!;
    }

    public override string EarlyAdvice => DescribeVerdict();

    protected override string Scope => string.Empty;

    protected override ImmutableArray<PlanCandidate> Rows => _result.Shards?.Rows ?? base.Rows;

    protected override IEnumerable<PlanVariation> OfferedChanges =>
        _result.Doubling.Recommended.Take(1).Select(way => way.Step);

    private bool IsConfirmed => _best.Verdict == PlanVerdict.Answer;

    private int Devices => Study.ScenarioOf(_best).Settings.World.DeviceCount;

    /// <summary>True if no larger number ran, because of a limit of the search, the simulator or the data.</summary>
    private bool IsLowerBound => _capacity.IsAtLimit || _capacity.Curve.LastOrDefault().Devices == Devices;

    private bool IsNextStepClose => _capacity.Curve.Any(point => Advise(point.Devices, point.Samples) == CloseCall);

    private string Outage => NameOutage(Study) is { } outage ? $" and {outage}" : string.Empty;

    private string Title => $"Episodes{(_deadline.Task is { } task ? $" of task {task}" : "")} by number of devices, "
        + $"with {Names(_best)}{Outage}";

    private ResultTable Exact => ResultTable.Of(
        Name, Title,
        [
            new("devices", "integer", "The devices of all sites and tasks.", point => point.Devices),
            new("runs", "integer", "The runs with them.", point => point.Samples.Length),
            new("delay_s", "number", "Mean duration of an episode.", point => GetMean(point.Samples)),
            new("delay_p95_s", "number", "Time within which 95 % finish.", point => _deadline.Measure(point.Samples)),
            new("in_time", "number", "Share of the episodes that meet the deadline.",
                point => point.Samples.Average(_deadline.Score)),
        ],
        _capacity.Curve);

    private ResultTable Rounded => ResultTable.Of(
        Name, Title,
        [
            new("Devices", point => $"{point.Devices:N0}"),
            new("Mean episode", point => $"{Number(GetMean(point.Samples))} s"),
            new(SlowEpisode, point => $"{Number(_deadline.Measure(point.Samples))} s"),
            new(OnTime, point => FormatShareOnTime(_deadline, point.Samples)),
            new("Advice", point => Advise(point.Devices, point.Samples)),
        ],
        _capacity.Curve);

    private ResultTable Brief
    {
        get
        {
            var rows = _capacity.Curve
                .Select(point => (point.Devices, point.Samples, Remark: Advise(point.Devices, point.Samples))).ToList();
            if (_result.Doubling.Recommended is [var way, ..])
            {
                rows.Add((rows[^1].Devices, way.Samples, MarkEstimate($"with {SpellOut(way.Step)}", way)));
            }

            var format = CreateTimeFormat(rows.Select(row => _deadline.Measure(row.Samples)), _deadline.LimitSeconds);
            return ResultTable.Of(
                Name, Title,
                [
                    new("Devices", row => $"{row.Devices:N0}"),
                    new(Percentile, row => format(_deadline.Measure(row.Samples))),
                    new("On time", row => FormatShareOnTime(_deadline, row.Samples)),
                    new("", row => row.Remark == "use" ? Use : row.Remark),
                ],
                rows);
        }
    }

    /// <summary>Says how many devices fit after a missed deadline; empty if that is unknown.</summary>
    public static string DescribeFewer(Capacity? capacity) => capacity is var (candidate, result)
        ? $"{(result.Status == LeverStatus.Confirmed ? "Up to" : "About")} {result.Step.Words}"
            + $"{WorkforceText.Qualify(result.Samples)} would fit, with {Names(candidate)}."
        : string.Empty;

    protected override ReportContent Build(Func<ImmutableArray<Figure>> drawCandidates)
    {
        var assumptions = _result.Assumptions.Select(effect => Findings.DescribeAssumption(effect));
        var answer = new StudyAnswer(DescribeVerdict(), Rounded)
        {
            BriefTable = Brief with { Note = DescribeLimitOfVoters() },
            Explanation = [IsConfirmed ? Confirmed : string.Empty, DescribeDoubling()],
            FigureId = Name,
            Findings =
            [
                .. new SearchFindings(Study, _result).ListMissingConfirmation(),
                .. AdviceCaveats.List(Study, _best, _result.Doubling, shown: 1),
                .. Findings.ListForSurvey(assumptions),
            ],
        };
        var content = new ReportContent(Draw() is { } figure ? [figure] : [], answer)
        {
            Tables = Tables.With(_result.Assumptions, _result.Doubling).Append(Exact, Rounded),
        };
        if (_result.Shards is null)
        {
            return content;
        }

        var shards = new ShardTables(Study, _result.Shards, _best);
        answer = answer with { Table = shards.Rounded, BriefTable = shards.Brief };
        return shards.AddTo(content with { Answer = answer });
    }

    private string DescribeVerdict()
    {
        // An estimate leaves room, so the confirmed number is often higher.
        var bound = IsConfirmed && !IsLowerBound ? "up to" : "at least";
        var deadline = _deadline.Task is null ? NameDeadline(Study) : "every task's deadline";
        var devices = $"{bound} {_capacity.Result.Step.Words}";
        var claim = Workforce.Length > 0 ? $"a pool of {devices} meets {deadline}" : $"{devices} meet {deadline}";

        // With an outage, the shards would be a fourth number. The table names them.
        var condition = NameOutage(Study) is { } outage && IsAboutShards(_best) ? outage : Names(_best) + Outage;
        var (opening, doubt) = (Phrases.Capitalise(claim), IsConfirmed ? string.Empty : Likely);
        var more = IsConfirmed && IsNextStepClose ? " More are too close to tell." : string.Empty;
        return ChooseFitting($"{opening} with {condition}{doubt}.{more}", $"{opening}{doubt}.{more}");
    }

    /// <summary>Explains a search that ended early because all devices vote; otherwise empty.</summary>
    private string DescribeLimitOfVoters() =>
        _capacity.IsAtLimit && CrowdedSites.CountVoters(Study.ScenarioOf(_best)) == CrowdedSites.MaxVoters
            ? $"The search ends at {CrowdedSites.MaxVoters} voters per site, since more are slow to simulate. "
                + $"--devices checks a larger number, and {KeyAdvice.Name(Flag.Voters, Study.Scenario)} lets fewer "
                + "vote."
            : string.Empty;

    private string Advise(int devices, ImmutableArray<PlanSample> runs)
    {
        if (devices <= Devices)
        {
            return devices == Devices ? "use" : string.Empty;
        }

        return _deadline.Measure(runs) > _deadline.LimitSeconds ? "late" : CloseCall;
    }

    private Figure? Draw() => _capacity.Curve.Length < 2 ? null : CurveChart.Create(
        Name, Title, "The time within which 95 % of the episodes finish, and their mean.",
        new FigureAxis("devices", "Devices", Unit: "1"),
        new FigureAxis("delay", "Episode", "s") { Lowest = 0, Includes = [0], TargetName = "deadline" },
        Style.Mark(CreateCurve("p95", color: 0, runs => _deadline.Measure(runs)).WithLabel("95th percentile")),
        CreateCurve("mean", color: 1, GetMean).WithLabel("Mean")) with
    {
        Targets = [_deadline.LimitSeconds],
        Mark = new FigureMark(Devices, $"{_capacity.Result.Step.Words} fit safely"),
        HasSummaryTable = false,
    };

    private Curve CreateCurve(string name, int color, Func<ImmutableArray<PlanSample>, double> measure) =>
        CurveChart.Curve(
            name, color, CurveLine.Solid, _capacity.Curve.Select(one => ((double)one.Devices, measure(one.Samples))));

    private double GetMean(ImmutableArray<PlanSample> runs) => _deadline.ListDelays(runs).Average();

    private string DescribeDoubling()
    {
        var ways = _result.Doubling.Recommended;
        if (ways.Length > 0)
        {
            var changes = string.Join(", or with ", ways.Select(way => SpellOut(way.Step)));
            return ways[0].Status == LeverStatus.Confirmed
                ? $"Twice as many fit with {changes}."
                : $"Twice as many probably fit with {changes}. To confirm that, {NameWayToConfirm(Study, State)}.";
        }

        if (IsLowerBound)
        {
            return "More were not simulated; --devices checks a larger number.";
        }

        if (_result.Doubling.Remedies.FirstOrDefault(remedy => remedy.IsCloseCall) is { } close)
        {
            return $"Twice as many may just fit with {SpellOut(close.Step)}.";
        }

        return _result.Doubling.Remedies.IsEmpty ? string.Empty : "None of the changes that were tried doubles them.";
    }
}
