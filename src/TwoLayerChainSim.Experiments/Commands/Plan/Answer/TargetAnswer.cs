using TwoLayerChainSim.Experiments.Commands.Plan.Questions;
using TwoLayerChainSim.Experiments.Commands.Plan.Results;
using TwoLayerChainSim.Experiments.Commands.Plan.Search;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using static TwoLayerChainSim.Experiments.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Answer;

/// <summary>The report of a <see cref="TargetResult"/>: the cheapest candidate that meets all targets.</summary>
/// <param name="shards">The survey that preceded the search; null for none.</param>
internal sealed class TargetAnswer(PlanStudy study, PlanResult result, SurveyDecision? shards)
    : PlanAnswer(study, result)
{
    private readonly SearchFindings _search = new(study, result);

    protected override ReportContent Build(Func<ImmutableArray<Figure>> drawCandidates)
    {
        var evidence = State.Best is { } best ? [_search.DescribeBest(best)] : _search.DescribeRefused();
        var verdict = string.Join(' ', evidence.Take(1).Prepend(DescribeChoice()));
        var table = Study.HasShardList ? Tables.Rounded : Tables.ExcerptAround(State.Best ?? State.Candidates[0]);
        var answer = new StudyAnswer(verdict, table).With(_search.List());
        var content = new ReportContent(drawCandidates(), answer) { Tables = Tables.All };
        return shards is null ? content : new ShardTables(Study, shards, State.Answer).AddTo(content);
    }

    private string DescribeChoice()
    {
        var isAnyOpen = State.Open.Length > 0;
        if (State.Answer is { } answer)
        {
            var option = isAnyOpen ? "the cheapest option so far" : "the cheapest option";
            return $"Use {FullName(answer)}: {option} that meets every target{Setup.ModelSize} (95 % confidence).";
        }

        if (State.Best is { } best)
        {
            return $"Best so far, not confirmed: {FullName(best)}{Setup.ModelSize}.";
        }

        if (isAnyOpen)
        {
            return $"No candidate meets all targets{Setup.ModelSize} so far.";
        }

        if (State.Runs == 0)
        {
            return $"No candidate meets all targets ({DescribeReason(State.Candidates[0])}).";
        }

        return $"No candidate meets all targets{Setup.ModelSize} (95 % confidence).";
    }
}
