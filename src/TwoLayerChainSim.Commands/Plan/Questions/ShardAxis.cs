using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The numbers of shards that a plan compares.</summary>
internal static class ShardAxis
{
    public const int MaxShards = 100;

    /// <summary>The gain in capacity below which more shards count as no help.</summary>
    public const double SmallGain = 0.1;

    private const int MaxWithoutGaps = 12;

    private static readonly int[] ShardCounts = [1, 2, 3, 4, 5, 6, 8, 12, 20, 50];

    /// <summary>Returns the axis of a survey for which the user lists no numbers.</summary>
    public static string WriteDefault(ResolvedScenario draft, int sites)
    {
        if (draft.Settings.World.Transactions is { Total: > 0, ShardWeights.IsEmpty: false } load)
        {
            // A list of weights says nothing about another number of shards.
            return $"gmuc.shards={load.ShardWeights.Length}";
        }

        var maxShards = CountMost(draft, sites);
        var counts = ShardCounts.Union(ListForLoad(draft));
        if (ListForLoad(draft).FirstOrDefault() is > 0 and var fewest)
        {
            // Links may limit a load far below its bound, so any larger number may be the first to carry it.
            counts = counts.Union(Enumerable.Range(1, MaxWithoutGaps).Append(maxShards).Where(count => count > fewest));
        }

        counts = counts.Order().Where(count => count <= maxShards);
        if (draft.Settings.World is not { Load.HasUnequalTasks: true, Transactions.Total: 0 }
            || !new PlanDesign(draft).SharesChains)
        {
            return $"gmuc.shards={string.Join(',', counts)}";
        }

        var byArea = counts.Select(count => $"{count}+area");
        return $"gmuc.shards+gmuc.chains={string.Join(',', byArea)},1+task";
    }

    /// <summary>Returns the most shards that some sites can form.</summary>
    public static int CountMost(ResolvedScenario draft, int sites) =>
        new PlanDesign(draft).HasShards ? Math.Clamp(sites / CountFewestMembers(draft), 1, MaxShards) : 1;

    /// <summary>Returns the fewest sites of a shard that survives the question's outages.</summary>
    public static int CountFewestMembers(ResolvedScenario draft) =>
        CountFewestMembers(draft, draft.Settings.Plan.Outages);

    /// <summary>Returns the fewest sites of a chain that tolerates f faulty ones: 3f + 1, or 2f + 1 for Raft.</summary>
    public static int CountFewestMembers(ResolvedScenario draft, int faulty)
    {
        var byzantine = (3 * faulty) + 1;
        var protocol = draft.SiteProtocol;
        var fewest = Enumerable.Range(1, byzantine).FirstOrDefault(n => protocol?.Faults(n) >= faulty, byzantine);
        return Math.Max(PlanSettings.MinSites, fewest);
    }

    /// <summary>Lists the first few numbers of shards whose bound exceeds a total load; none without one.</summary>
    /// <param name="efficiency">The share of its bound that a shard reaches.</param>
    public static IEnumerable<int> ListForLoad(ResolvedScenario scenario, double efficiency = 1)
    {
        var world = scenario.Settings.World;
        if (world.Transactions.Total == 0 || scenario.ConsensusKey is not { } key)
        {
            return [];
        }

        var needed = world.Transactions.Total / efficiency;
        var listed = world.Transactions.ShardWeights.Length;
        return Enumerable.Range(1, MaxShards)
            .Where(shards => listed == 0 || shards == listed)
            .Where(shards => CheckingBound.Compute(world, scenario[key].Value.Text, shards) > needed)
            .Take(3);
    }

    /// <summary>Returns the fewest shards that relieve the hot one nearly as well as the most shards do.</summary>
    public static int CountUseful(TransactionOptions load)
    {
        double ComputeBusiestShare(int shards) =>
            load.GetPeakWeight(shards) * (1 + load.GetCrossShare(shards)) / shards;

        var least = ComputeBusiestShare(MaxShards);
        return Enumerable.Range(1, MaxShards).First(shards => ComputeBusiestShare(shards) < (1 + SmallGain) * least);
    }

    /// <summary>Lists the numbers of shards of an axis that exceed an operator's sites.</summary>
    public static int[] ListExcess(ResolvedScenario scenario, Axis axis)
    {
        if (axis.Key != Flag.Shards.Key || !OperatorQuestion.IsAsked(scenario))
        {
            return [];
        }

        var excess = axis.Values.Select(text => int.TryParse(text, out var shards) ? shards : 0)
            .Where(shards => shards > scenario.Settings.World.MecNodes).ToArray();

        // Without any possible number, the validation of the points reports the error.
        return excess.Length < axis.Values.Length ? excess : [];
    }

    /// <summary>Creates the row of a number that exceeds the sites, with the other values of a possible one.</summary>
    public static PlanCandidate CreateExcessCandidate(PlanCandidate possible, int shards)
    {
        var first = possible.Key;
        string Replace(string key, string value) => key == Flag.Shards.Key ? $"{shards}" : value;
        SweptValue[] swept = [.. first.Swept.Select(one => new SweptValue(one.Key, Replace(one.Key, one.Value)))];
        var run = new RunKey(first.Scenario, first.Scheme, swept, replication: 0, first.Seed);
        return new PlanCandidate(run, possible.Price, possible.Asked)
        {
            Verdict = PlanVerdict.LeftOut,
            Reason = PlanReason.TooFewSites,
            Shards = shards,
            Choices = [.. possible.Choices.Select(one => (one.Key, Replace(one.Key, one.Value)))],
        };
    }
}
