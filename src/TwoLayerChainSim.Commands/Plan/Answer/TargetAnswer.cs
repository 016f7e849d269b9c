using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using static TwoLayerChainSim.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The report of a <see cref="TargetResult"/>: the cheapest candidate that meets all targets.</summary>
/// <param name="shards">The survey that preceded the search; null for none.</param>
internal sealed class TargetAnswer(PlanStudy study, PlanResult result, SurveyDecision? shards)
    : PlanAnswer(study, result)
{
    private readonly PlanResult _result = result;

    protected override ReportContent Build(Func<ImmutableArray<Figure>> drawCandidates)
    {
        if (State.Candidates.All(row => row.Reason == PlanReason.LostServer))
        {
            return new ReportContent([], BuildLostServer()) { Tables = Tables.All };
        }

        var shown = State.Best ?? State.Candidates[0];
        var isConfirmed = State.Answer is not null || (State.Open.Length == 0 && State.Runs > 0);
        var verdict = ChooseFitting(DescribeChoice(Names(shown)), DescribeChoice("the option marked in the table"));
        var answer = new StudyAnswer(verdict, Tables.ExcerptAround(shown, Tables.Rounded))
        {
            BriefTable = Tables.ExcerptAround(shown, Tables.Brief),
            Explanation = isConfirmed ? [Confirmed] : [],
            Findings = [.. new SearchFindings(Study, _result).List()],
        };
        var content = new ReportContent(drawCandidates(), answer) { Tables = Tables.All };
        return shards is null ? content : new ShardTables(Study, shards, State.Answer).AddTo(content);
    }

    private StudyAnswer BuildLostServer()
    {
        var standby = HintUnlessChosen(Study, "network.servers-fail", $"{StatusText.AdviseOnStandby()}. ");
        var advice = new Caveat(CaveatKind.CutOff, $"{standby}A blockchain such as FLchain needs no standby.");
        var table = Tables.ExcerptAround(State.Candidates[0], Tables.Brief);
        return new(DescribeLostServer(Study), table) { Findings = [advice] };
    }

    private string DescribeChoice(string option)
    {
        var isAnyOpen = State.Open.Length > State.CloseCalls.Length;
        if (State.Answer is not null)
        {
            var soFar = isAnyOpen ? " so far" : string.Empty;
            return State.CloseCalls.Length > 0
                ? $"Use {option}: the cheapest option{soFar} that clearly meets every target. {CheaperIsClose}"
                : $"Use {option}: the cheapest option{soFar} that meets every target.";
        }

        if (State.Best is not null)
        {
            return $"Every target is met with {option}{SoFar}.";
        }

        if (State.Runs == 0 && !isAnyOpen)
        {
            return $"No candidate meets all targets ({DescribeReason(State.Candidates[0])}).";
        }

        return $"No candidate meets all targets{(isAnyOpen ? SoFar : string.Empty)}.";
    }
}
