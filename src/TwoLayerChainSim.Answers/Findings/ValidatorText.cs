using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The sentences on which sites validate, where not all do, and how many of them are faulty.</summary>
internal static class ValidatorText
{
    public const string Id = "validators";

    /// <summary>The most characters, two lines, in which a short answer names validators.</summary>
    private const int MaxNamesLength = 150;

    /// <summary>The most layouts of a study whose validators are named.</summary>
    private const int MaxLayouts = 8;

    public static IEnumerable<StudyFinding> List(ImmutableArray<ObservedPoint> all)
    {
        ObservedPoint[] points = [.. all.Where(point => point.Settings.HasFewValidators)];
        if (points.Length == 0)
        {
            return [];
        }

        var hasOtherDesigns = all.ExceptBy(points.Select(point => point.Label), point => point.Label).Any();
        var owner = hasOtherDesigns ? $" of {Phrases.JoinFirst(points.Select(point => point.Label))}" : string.Empty;
        return [Describe([.. points.Select(point => point.Run.Scenario)], owner, [.. CountFaulty(points)])];
    }

    /// <summary>Names the validators of some scenarios. The short answer does so only for one short list.</summary>
    /// <param name="owner">Words such as " of FLchain"; may be empty.</param>
    public static StudyFinding Describe(ResolvedScenario[] scenarios, string owner = "", params string[] further)
    {
        string[] layouts = [.. scenarios.DistinctBy(ListNumbers).Take(MaxLayouts).Select(NameValidators)];
        var noun = scenarios.All(one => ShardLayout.ListFewValidators(one.Settings.World) is [[_]]) ? "site" : "sites";
        var names = $"Validators{owner}: {noun} {string.Join($"; or {noun} ", layouts)}.";
        string[] brief = layouts.Length == 1 && names.Length <= MaxNamesLength ? [names] : [];
        return new(Id, Importance.Setup, string.Join(' ', [names, .. further]))
        {
            Brief = string.Join(' ', [.. brief, .. further]),
        };
    }

    /// <summary>Returns a sentence such as "2 of the 3 crashed sites are validators."</summary>
    public static string CountAmong(IEnumerable<int> sites, string adjective, IEnumerable<int> validators)
    {
        int? count = validators.Min() == validators.Max() ? validators.Min() : null;
        int? total = sites.Min() == sites.Max() ? sites.Min() : null;
        if (sites.Max() == 1 && count is not null)
        {
            return $"The {adjective} site is {(count == 1 ? "a" : "not a")} validator.";
        }

        if (count is not null && count == total)
        {
            return $"{(count == 2 ? "Both" : $"All {count}")} {adjective} sites are validators.";
        }

        var range = Phrases.FormatRange(validators.Select(number => (double)number));
        var all = $"{total} {adjective}".TrimStart();
        return $"{range} of the {all} sites {(count == 1 ? "is a validator" : "are validators")}.";
    }

    /// <summary>Returns the noun for the members of a vote among sites.</summary>
    public static string NameMember(params IEnumerable<ObservedPoint> points) =>
        points.Any(point => point.Settings.HasFewValidators) ? "validator" : "site";

    /// <summary>Returns a test of whether a site validates in some shard.</summary>
    public static Func<int, bool> FindValidators(ScenarioSettings settings)
    {
        var validators = ShardLayout.OrderFewValidators(settings.World, site: 0).ToHashSet();
        return site => validators.Count == 0 || validators.Contains(site);
    }

    private static IEnumerable<string> CountFaulty(ObservedPoint[] points)
    {
        (int[] Sites, ScenarioSettings Settings)[] crashes =
        [
            .. from point in points
               let outages = BackboneFile.ListFaults(point.Run.Scenario).Where(one => one.Kind == MecOutage.Entry)
               let sites = outages.SelectMany(outage => outage.Select.Nodes).Distinct().ToArray()
               where sites.Length > 0
               select (sites, point.Settings),
        ];
        if (crashes.Length > 0)
        {
            var validators = crashes.Select(crash => crash.Sites.Count(FindValidators(crash.Settings)));
            yield return CountAmong(crashes.Select(crash => crash.Sites.Length), "crashed", validators);
        }

        ObservedPoint[] attacked = [.. points.Where(point => point.Attacks.MaliciousMecNodes > 0)];
        int[] counts = [.. attacked.SelectMany(one => one.Counts, (_, run) => run.CompromisedValidators).OfType<int>()];
        if (counts.Length > 0)
        {
            yield return CountAmong(attacked.Select(point => point.Attacks.MaliciousMecNodes), "compromised", counts);
        }
    }

    private static string ListNumbers(ResolvedScenario scenario) => ListShards(scenario, site => $"{site}");

    private static string NameValidators(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        if (!world.HasNetwork || world.Sites.Rule == SiteRule.Random)
        {
            return ListNumbers(scenario);
        }

        var (graph, hosts) = BackboneFile.LoadSites(scenario);
        return ListShards(scenario, site => $"{site} ({graph.Names[hosts[site]]})");
    }

    private static string ListShards(ResolvedScenario scenario, Func<int, string> name) => string.Join(
        " | ",
        ShardLayout.ListFewValidators(scenario.Settings.World).Select(shard => string.Join(", ", shard.Select(name))));
}
