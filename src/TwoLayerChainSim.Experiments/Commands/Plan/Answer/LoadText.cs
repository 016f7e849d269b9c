using TwoLayerChainSim.Experiments.Commands.Plan.Questions;
using TwoLayerChainSim.Experiments.Commands.Plan.Search;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Reports.TransactionText;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Answer;

/// <summary>The sentences of a plan on its single background transactions: what carries them, or what would.</summary>
internal sealed class LoadText(PlanStudy study, PlanState state)
{
    /// <summary>The share of the bound that an advised change leaves unused, for the entries of the tasks.</summary>
    private const double Reserve = 0.05;

    private readonly PlanCandidate[] _safe = [.. state.Candidates.Where(row => row.Load is not null && !row.IsUnsafe)];

    private string DuringOutage => LoadScreen.IncludesOutages(study)
        ? $" with {(study.Scenario.Settings.Plan.Outages > 1 ? "up to " : "")}{PlanWords.NameOutage(study)}"
        : "";

    public IEnumerable<string> Explain()
    {
        if (state.Best is { } best)
        {
            var world = study.ScenarioOf(best).Settings.World;
            return [DescribeCarried(world, best.Samples.Select(run => run.Transactions)), DescribeFewerShards(best)];
        }

        if (_safe.Length == 0 || !_safe.All(row => row.IsOverloaded))
        {
            return [];
        }

        // A bound may be far above the capacity, so it counts only if none was measured.
        var strongest = _safe.MaxBy(row => (FindRate(row)?.PerSecond, row.Load!.Bound))!;
        var isLimitedByChecks = strongest.Load!.Offered > (1 - Reserve) * strongest.Load.Bound
            && strongest.Load.Overload?.Bottleneck is null or ChainLimit.Checking;

        // Without a survey or runs, the verdict already gives the limit of the first candidate.
        var isInVerdict = study.Survey == SurveyKind.None && state.Runs == 0 && strongest == state.Candidates[0]
            && (isLimitedByChecks || !strongest.Load.IsBeyondBound);
        var limit = isInVerdict ? string.Empty : DescribeLimit(strongest);
        return isLimitedByChecks
            ? [limit, DescribeSufficientShards(strongest), DescribeCheaperLoad(strongest)]
            : [limit, DescribeOtherLimit(strongest)];
    }

    public IEnumerable<StudyFinding> ListFindings()
    {
        var rows = state.Best is { } best ? [best] : state.Candidates.Where(row => row.Load is not null);
        var headroom = state.Best?.Load?.HigherOverload is { } higher
            ? $"Little headroom: {FormatRate(higher.Offered)} transactions/s overload the advice{DuringOutage}, "
                + $"which then commits about {FormatRate(higher.Committed)}."
            : string.Empty;
        return [.. ListAssumptions(rows.Select(study.ScenarioOf)), .. Caveat.From(CaveatKind.LittleHeadroom, headroom)];
    }

    private static IEnumerable<TransactionReport?> ListReports(PlanCandidate row) =>
        row.Samples.Select(run => run.Transactions).Append(row.Load!.Overload);

    /// <summary>Returns the lowest rate that an overloaded run has shown; null without such a run.</summary>
    private static OverloadRate? FindRate(PlanCandidate row) =>
        ListReports(row).Select(OverloadRate.Find).MinBy(rate => rate?.PerSecond);

    private static string DescribeRate(PlanCandidate row) => FindRate(row) is { } rate
        ? $"{(rate.IsCapacity ? "carry" : "commit")} only about {FormatRate(rate.PerSecond)}"
        : $"check at most {FormatRate(row.Load!.Bound)}";

    private string DescribeLimit(PlanCandidate row) =>
        $"At best, with {PlanWords.Names(row)}, the sites {DescribeRate(row)} of {FormatRate(row.Load!.Offered)} "
        + $"transactions/s{DuringOutage}.";

    /// <summary>Names the limit of fewer shards whose runs were overloaded, although their bound suffices.</summary>
    private string DescribeFewerShards(PlanCandidate best)
    {
        var measured = _safe.Where(row => row.IsOverloaded && row.Shards < best.Shards && FindRate(row)?.PerSecond > 0);
        return measured.MaxBy(row => FindRate(row)!.PerSecond) is { } row
            ? $"With {PlanWords.Names(row)}, the sites {DescribeRate(row)}{DuringOutage}. {DescribeOtherLimit(row)}"
            : string.Empty;
    }

    private string DescribeOtherLimit(PlanCandidate row) =>
        LoadLimitText.Describe(study.ScenarioOf(row), ListReports(row));

    private string DescribeSufficientShards(PlanCandidate strongest)
    {
        if (!study.HasTotalLoad)
        {
            return string.Empty;
        }

        var shards =
            ShardAxis.ListForLoad(study.ScenarioOf(strongest)).FirstOrDefault(count => count > strongest.Shards);
        if (shards == 0)
        {
            return $"Even {ShardAxis.MaxShards} shards could not check them.";
        }

        var opening = $"{shards} shards could check them";
        return state.Candidates.LastOrDefault(row => row.Shards == shards) switch
        {
            { Reason: PlanReason.TooRisky } row =>
                $"{opening}, at a risk of {PlanWords.FormatRisk(row.Safety!.Risk)}.",
            _ when shards * PlanSettings.MinSites > strongest.Sites =>
                $"{opening}, on at least {shards * PlanSettings.MinSites} sites.",
            { IsUnsafe: true } => $"{opening}, but are not safe.",
            _ => $"{opening}; try --shards {shards}.",
        };
    }

    /// <summary>Names the cost and the cross-shard share with which a candidate's bound would suffice.</summary>
    private string DescribeCheaperLoad(PlanCandidate row)
    {
        var world = study.ScenarioOf(row).Settings.World;
        var factor = (1 - Reserve) * row.Load!.Bound / row.Load.Offered;
        var cost = 1e3 * factor * CheckingBound.GetSecondsPerCheck(world);
        var digit = Math.Pow(10, Math.Floor(Math.Log10(cost)) - 1);
        var share = Math.Floor(100 * ((factor * (1 + world.Transactions.GetCrossShare(row.Shards))) - 1));
        var fewerRelays = share >= 0 ? $", or at most {share} % may cross shards" : string.Empty;
        return $"For {PlanWords.Names(row)}, a check must take at most "
            + $"{EstimateText.Significant(digit * Math.Floor(cost / digit), digits: 2)} ms{fewerRelays}.";
    }
}
