using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Answer.Figures;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using static TwoLayerChainSim.Answers.Formatting.EstimateText;
using static TwoLayerChainSim.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The report of a <see cref="ShardResult"/>: how many shards to use, and what they gain and risk.</summary>
internal sealed class ShardAnswer(PlanStudy study, ShardResult result) : PlanAnswer(study, result)
{
    /// <summary>The smallest saving that is given as a number.</summary>
    private const double MinSaving = 0.01;

    private readonly SurveyDecision _survey = result.Survey;
    private readonly AssumptionEffect? _inPublicNetwork = result.InPublicNetwork;

    private bool HasListedShards => PlanAssumptions.HasChosenAxes(Study.Scenario)
        || (Study.HasTotalLoad && !Study.Scenario.Settings.World.Transactions.ShardWeights.IsEmpty);

    protected override ReportContent Build(Func<ImmutableArray<Figure>> drawCandidates)
    {
        var shards = new ShardTables(Study, _survey, State.Answer);
        var answer = State.Answer is { } best ? BuildAdvice(best) : BuildRefusal();
        var members = State.Answer is { Shards: > 1 } ? Loads?.DescribeShards() : null;
        answer = answer with
        {
            Table = shards.Rounded,
            BriefTable = shards.Brief with { Note = members ?? string.Empty },
            FigureId = ShardFigure.Id,
        };
        answer = answer.With(Findings.ListForSurvey(DescribePublicNetwork()));
        return shards.AddTo(new ReportContent(drawCandidates(), answer) { Tables = Tables.All });
    }

    private StudyAnswer BuildAdvice(PlanCandidate best)
    {
        var answer = new StudyAnswer(Study.HasTotalLoad ? DescribeCarrier(best) : DescribeAdvice(best));
        var kind = _survey.Runs == 1 ? CaveatKind.Unconfirmed : CaveatKind.CloseCall;
        return answer.With(Caveat.From(kind, DescribeDoubt()));
    }

    private StudyAnswer BuildRefusal() => new(DescribeNoAdvice())
    {
        Explanation = _survey.IsNoneSafe ? [DescribeSafety(_survey.Safest!.Safety!, hasAttackers: true)] : [],
    };

    private IEnumerable<StudyFinding> DescribePublicNetwork()
    {
        if (_inPublicNetwork is { } effect)
        {
            // The delay is part of the answer, so its change matters too.
            var ownSeconds = State.Best!.Samples.SelectMany(run => run.Delays).Average();
            yield return Findings.DescribeAssumption(effect, PublicNetwork.IsNotable(effect.Seconds / ownSeconds));
        }
    }

    private string DescribeNoAdvice()
    {
        var fewest = _survey.Rows[0];
        var numbers = fewest.Shards == 1 ? "No number of shards" : "No number of shards that was tried";
        if (_survey.IsNoneSafe)
        {
            var safest = _survey.Safest!;
            if (safest.Safety!.HasFewValidators)
            {
                return $"{Phrases.Count([safest.Safety.Validators], "validator")} cannot keep the chain safe "
                    + $"with {Names(safest)}.";
            }

            return _survey.Rows.Length == 1 && safest.Shards > 1
                ? $"{Names(safest)} are not safe against {CountFaultySites(safest.Safety)}."
                : $"{numbers} is safe against {CountFaultySites(safest.Safety)}.";
        }

        if (_survey.IsAllOverloaded)
        {
            var safe = _survey.Rows.Any(row => row.IsUnsafe) ? "safe " : string.Empty;
            var listed = HasListedShards ? "listed " : string.Empty;
            var limit = new LoadText(Study, State).DescribeLimit();
            return $"Every {safe}{listed}number of shards is overloaded. {limit}".TrimEnd();
        }

        if (_survey.Safe.IsEmpty)
        {
            return $"{numbers} works ({DescribeReason(fewest)}).";
        }

        if (_survey.IsComplete)
        {
            return $"{numbers} works.";
        }

        return "No recommendation: not every safe number of shards has a finished run.";
    }

    private string DescribeCarrier(PlanCandidate best)
    {
        var hasGap = best.Shards > ShardAxis.ListForLoad(Study.ScenarioOf(best)).FirstOrDefault()
            && _survey.Rows.All(row => row.Shards != best.Shards - 1);
        var among = hasGap || HasListedShards ? " listed" : string.Empty;
        var load = TransactionText.FormatRate(Study.ScenarioOf(best).Settings.World.Transactions.Total);
        return $"Use {Names(best)}: the smallest{among} safe number that carries {load} transactions/s.";
    }

    private string DescribeAdvice(PlanCandidate best)
    {
        PlanCandidate[] more =
            [.. _survey.Rows.Where(row => row.Shards > best.Shards && row.Reason != PlanReason.TooFewSites)];
        var fastest = more.Where(_survey.IsMeasured).MinBy(GetMean);
        if (fastest is null || _survey.Safe.Contains(fastest)
            || GetMean(best) <= SurveyDecision.SimilarDelayRatio * GetMean(fastest))
        {
            return $"Use {Names(best)}: an episode takes {FormatDelay(best)}{NameDespiteOutage(Study)}. "
                + DescribeMoreShards(best, more, fastest);
        }

        return fastest.Reason == PlanReason.TooRisky
            ? $"Use {Names(best)}. More are faster, but {CountFaultySites(fastest.Safety!)} could break one."
            : $"Use {Names(best)}. More are faster, but tolerate too few faulty sites.";
    }

    /// <remarks>The savings are those of the table's means, although the advice compares paired runs.</remarks>
    private string DescribeMoreShards(PlanCandidate best, PlanCandidate[] more, PlanCandidate? fastest)
    {
        if (more.Length == 0)
        {
            return Study.HasFewSites ? string.Empty : "More shards were not tried.";
        }

        if (fastest is null)
        {
            return "More shards are not safe.";
        }

        var saved = 1 - (GetMean(fastest) / GetMean(best));
        var saving = saved < MinSaving ? $"less than {Percent(MinSaving)}" : $"at most {Percent(saved)}";
        if (!more.All(_survey.IsMeasured))
        {
            return $"More shards save {saving}, or are not safe.";
        }

        return saved > 0 ? $"More shards save {saving}." : "More shards are no faster.";
    }

    private double GetMean(PlanCandidate row) => _survey.EstimateDelay(row).Mean!.Value;

    private string DescribeDoubt()
    {
        if (_survey.Runs == 1)
        {
            var wayOut = Study.IsQuick ? "; leave out --quick for intervals" : string.Empty;
            return $"Each delay rests on one run{wayOut}.";
        }

        if (_survey.CloseCall is not { } close || _survey.Fastest is not { } fastest)
        {
            return string.Empty;
        }

        return $"A close call: an episode with {Names(close)} takes about a tenth longer than with {Names(fastest)}, "
            + "so another seed may change the advice.";
    }

    private string FormatDelay(PlanCandidate row)
    {
        var delay = _survey.EstimateDelay(row);
        return _survey.IsRough(row) && !Study.IsQuick ? $"about {FormatRough(delay)} s" : $"{FormatMean(delay)} s";
    }
}
