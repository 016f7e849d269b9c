using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using static TwoLayerChainSim.Answers.Findings.TransactionText;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The sentences of a plan on its single background transactions: what carries them, or what would.</summary>
internal sealed class LoadText(PlanStudy study, PlanState state)
{
    private readonly PlanCandidate[] _safe = [.. state.Candidates.Where(row => row.Load is not null && !row.IsUnsafe)];

    /// <summary>The safe candidate that carries the most; null unless all safe ones are overloaded.</summary>
    /// <remarks>A bound may be far above the capacity, so it counts only if none was measured.</remarks>
    private PlanCandidate? Strongest =>
        _safe.All(row => row.IsOverloaded) ? _safe.MaxBy(row => (FindRate(row)?.PerSecond, row.Load!.Bound)) : null;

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

        if (Strongest is not { } strongest)
        {
            return [];
        }

        // Without a survey or runs, the verdict already gives the limit of the first candidate.
        var isInVerdict = study.Survey == SurveyKind.None && state.Runs == 0 && strongest == state.Candidates[0]
            && strongest.Load is { Overload: null } or { IsBeyondBound: false };
        var limit = isInVerdict ? string.Empty : DescribeLimit();
        return strongest.Load!.Cheaper is { } cheaper
            ? [limit, DescribeSufficientShards(strongest), DescribeCheaperLoad(strongest, cheaper)]
            : [limit, DescribeOtherLimit(strongest)];
    }

    public string DescribeLimit() => Strongest is { } row
        ? $"At best, with {PlanWords.Names(row)}, the sites {DescribeRate(row)} of {FormatRate(row.Load!.Offered)} "
            + $"transactions/s{DuringOutage}."
        : string.Empty;

    /// <summary>Says from which number on more shards stop helping; empty without hot transactions.</summary>
    private string DescribeHotShard()
    {
        var load = study.Scenario.Settings.World.Transactions;
        if (load.Total == 0 || load.HotShare == 0)
        {
            return string.Empty;
        }

        var shards = Phrases.Count([ShardAxis.CountUseful(load)], "shard");
        return $"Beyond {shards}, more add under {100 * ShardAxis.SmallGain:0} %, as the hot shard stays the limit.";
    }

    public IEnumerable<StudyFinding> ListFindings()
    {
        var rows = state.Best is { } best ? [best] : state.Candidates.Where(row => row.Load is not null);
        var headroom = state.Best?.Load?.HigherOverload is { } higher
            ? $"Little headroom: {FormatRate(higher.Offered)} transactions/s overload the advice{DuringOutage}, "
                + $"which then commits about {FormatRate(higher.Committed)}."
            : state.Best is null && Strongest is { } strongest
                ? LoadLimitText.DescribePeriod(study.ScenarioOf(strongest).Settings.World)
                : string.Empty;
        ResolvedScenario[] scenarios = [.. rows.Select(study.ScenarioOf)];
        return
        [
            .. ListAssumptions(scenarios), .. BlockText.ListPeriod(scenarios),
            .. Caveat.From(CaveatKind.LittleHeadroom, $"{headroom} {DescribeHotShard()}".Trim()),
        ];
    }

    private static IEnumerable<TransactionReport?> ListReports(PlanCandidate row) =>
        row.Samples.Select(run => run.Transactions).Append(row.Load!.Overload);

    /// <summary>Returns the lowest rate that an overloaded run has shown; null without such a run.</summary>
    private static OverloadRate? FindRate(PlanCandidate row) =>
        ListReports(row).Select(OverloadRate.Find).MinBy(rate => rate?.PerSecond);

    private static string DescribeRate(PlanCandidate row) => FindRate(row) is { } rate
        ? $"{(rate.IsCapacity ? "carry" : "commit")} only about {FormatRate(rate.PerSecond)}"
        : $"{NameBoundedWork(row)} at most {FormatRate(row.Load!.Bound)}";

    private static string NameBoundedWork(PlanCandidate row) => row.Load!.HasBlockPeriod ? "carry" : "check";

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

        if (!study.Scenario.Settings.World.Transactions.ShardWeights.IsEmpty)
        {
            return $"To try other numbers of shards, replace the weights with {LoadAssumptions.HotShareKey}.";
        }

        var efficiency = FindRate(strongest)?.PerSecond / strongest.Load!.Bound ?? 1;
        var shards = ShardAxis.ListForLoad(study.ScenarioOf(strongest), efficiency)
            .FirstOrDefault(count => count > _safe.Max(row => row.Shards));
        if (shards == 0)
        {
            return $"Even {ShardAxis.MaxShards} shards could not {NameBoundedWork(strongest)} them.";
        }

        var opening = $"About {shards} shards could {NameBoundedWork(strongest)} them";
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

    private string DescribeCheaperLoad(PlanCandidate row, CheaperLoad cheaper)
    {
        var cost = $"{EstimateText.Significant(cheaper.CheckMilliseconds, digits: 2)} ms";
        var fewerRelays = $"at most {cheaper.CrossPercent} % may cross shards";
        if (!cheaper.Outcome.IsOverloaded)
        {
            var alternative = cheaper.CrossPercent is null ? string.Empty : $", or {fewerRelays}";
            return $"For {PlanWords.Names(row)}, a check must take at most {cost}{alternative}.";
        }

        return cheaper.CrossPercent is not null
            ? $"For {PlanWords.Names(row)}, {fewerRelays}."
            : $"With {PlanWords.Names(row)} and checks of {cost}, they still commit only about "
                + $"{FormatRate(cheaper.Outcome.Committed)}. "
                + LoadLimitText.Describe(study.ScenarioOf(row), [cheaper.Outcome]);
    }
}
