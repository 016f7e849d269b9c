using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies.Planning;
using static TwoLayerChainSim.Experiments.Reports.EstimateText;
using static TwoLayerChainSim.Experiments.Reports.PlanWords;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The report of a <see cref="SurveyDecision"/>: how many shards to use, what they gain and risk.</summary>
internal sealed class ShardAnswer(PlanStudy study, PlanState state) : ISurveyAnswer
{
    private readonly SurveyDecision _survey = new(study, state.Candidates);

    /// <summary>The marked candidate. While a deadline awaits its confirmation, there is none.</summary>
    private PlanCandidate? Chosen => state.Best?.Verdict == PlanVerdict.Answer ? state.Best : null;

    public ResultTable Exact => new ShardTables(study, _survey, Chosen).Exact;

    public ResultTable Rounded => new ShardTables(study, _survey, Chosen).Rounded;

    /// <summary>True if the survey is the whole answer: there is no deadline, or no safe candidate for it.</summary>
    public bool HasVerdict => study.IsEstimate || IsNoneSafe;

    private bool IsNoneSafe => _survey.Safe.IsEmpty && _survey.Rows[0].Reason == PlanCandidate.TooRisky;

    public Figure? Draw() => ShardFigure.Build(study, _survey, Chosen);

    /// <summary>Describes the candidates that have a delay and were not shown yet, and adds them to these.</summary>
    public string[] DescribeNewRows(HashSet<RunKey> shown) => state.Candidates.Any(row => row.Trial is not null) ? [] :
    [
        .. _survey.Rows.Where(row => _survey.HasDelay(row) && shown.Add(row.Key)).Select(row =>
            $"So far, {Names(row)}{(_survey.Safe.Contains(row) ? "" : " (unsafe)")}: "
            + $"{Number(_survey.EstimateDelay(row).Mean!.Value)} s per episode."),
    ];

    public StudyAnswer Build()
    {
        var scenario = study.Scenario;
        var outages = scenario.Settings.Plan.Outages > 0 && _survey.Runs > 0
            ? "The delays are with all sites up. With --deadline, the outages are simulated too."
            : string.Empty;
        var isModelAssumed = PlanAssumptions.HasAssumedModel(scenario) && _survey.Runs > 0;
        return new StudyAnswer(DescribeVerdict(), Rounded)
        {
            Explanation = Chosen is null ? [] : [DescribeMoreShards(Chosen)],
            FigureId = ShardFigure.Id,
            Findings =
            [
                .. StudyFinding.From("close-call", Importance.Caveat, DescribeDoubt()),
                .. isModelAssumed ? [OperatorAnswer.AssumedModel] : (StudyFinding[])[],
                .. StudyFinding.From("outages", Importance.Caveat, outages),
            ],
        };
    }

    private string DescribeVerdict()
    {
        var fewest = _survey.Rows[0];
        if (IsNoneSafe)
        {
            var safest = _survey.Rows.Where(row => row.Safety is not null).MinBy(row => row.Safety!.Risk.Probability)!;
            return $"No number of shards{(SurveyDecision.CountShards(fewest) == 1 ? "" : " that was tried")} is safe, "
                + $"not even {SurveyDecision.CountShards(safest)}. "
                + DescribeSafety(safest.Safety!, hasAttackers: true);
        }

        if (Chosen is not { } best)
        {
            return _survey.Safe.IsEmpty
                ? $"No number of shards works ({fewest.Reason})."
                : _survey.IsComplete ? "No number of shards works."
                : "No recommendation: not every safe number of shards has a finished run.";
        }

        var instead = best != fewest && _survey.HasWorked(fewest)
            ? $" instead of {FormatDelay(fewest)} with {Names(fewest)}"
            : string.Empty;
        var safety = study.HasAttackers && best.Safety is { Risk.Probability: 0 }
            ? $", and {CountFaultySites(best.Safety)} cannot break a shard"
            : string.Empty;
        var setup = new PlanSetup(study, state);
        return $"Use {Names(best)}{setup.Voters}: an episode takes {FormatDelay(best)}{instead}{setup.AssumedModel}"
            + $"{safety}.{setup.AllVoting}";
    }

    private string DescribeMoreShards(PlanCandidate best)
    {
        var fastest = _survey.Rows.Where(_survey.IsMeasured).MinBy(row => _survey.ComputeRatio(row, best))!;
        var saved = 1 - _survey.ComputeRatio(fastest, best);
        if (!_survey.Safe.Contains(fastest) && _survey.ComputeRatio(best, fastest) > SurveyDecision.SimilarDelayRatio)
        {
            return $"{Names(fastest)} would save {Percent(saved)}, but are too risky.";
        }

        var more = _survey.Rows.SkipWhile(row => row != best).Skip(1).ToArray();
        var saving = saved < 0.01 ? "less than 1 %" : $"at most {Percent(saved)}";
        return more.Length == 0 ? "More shards were not tried."
            : !more.Any(_survey.IsMeasured) ? "More shards are not safe."
            : more.All(row => _survey.IsMeasured(row) && _survey.ComputeRatio(row, best) >= 1)
                ? "More shards are no faster."
            : !more.All(_survey.IsMeasured) ? $"More shards save {saving}, or are not safe."
            : $"More shards save {saving}.";
    }

    private string DescribeDoubt() => _survey switch
    {
        _ when Chosen is null => string.Empty,
        { Runs: 1 } => "Each delay rests on one run" + (study.IsQuick ? "; leave out --quick for intervals." : "."),
        { CloseCall: { } close, Fastest: { } fastest } =>
            $"A close call: an episode with {Names(close)} takes about a tenth longer than with {Names(fastest)}, "
                + "so another seed may change the advice.",
        _ => string.Empty,
    };

    private string FormatDelay(PlanCandidate row) => _survey.IsRough(row) && !study.IsQuick
        ? $"about {FormatRough(_survey.EstimateDelay(row))} s"
        : $"{EstimateText.FormatMean(_survey.EstimateDelay(row))} s";
}
