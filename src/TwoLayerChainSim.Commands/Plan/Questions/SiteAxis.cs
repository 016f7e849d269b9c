using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The first candidates of a plan that seeks the fewest sites: by sites, and then by shards.</summary>
/// <remarks>A <see cref="SiteScan"/> adds the pairs between these steps.</remarks>
internal sealed class SiteAxis(ResolvedScenario draft, Amount? compromised)
{
    /// <summary>The most sites that are tried, unless the devices need far more.</summary>
    private const int UsualLimit = 200;

    private static readonly int[] ShardCounts = [1, 2, 4, 8, 20];

    private readonly int _devices = draft.Settings.Plan.Devices;
    private readonly int _tasks = Math.Max(1, draft.Settings.World.Load.Tasks);

    /// <remarks>Each task needs a device at each site.</remarks>
    public int MostSites => Math.Clamp(
        Math.Min(_devices / _tasks, Math.Max(UsualLimit, 4 * CountFewestSites())), 1, OperatorRules.MaxSites);

    /// <summary>Returns whether a question without sites has nothing else to choose, and nothing to place.</summary>
    public static bool CanSearch(ResolvedScenario draft) =>
        draft.Settings is { Plan: { Devices: > 0 } plan, World: { DeviceFile: null } world }
        && (plan.Vary.IsEmpty || ListAskedShards(draft).Length > 0)
        && plan.Deadline > SimDuration.Zero && !world.Load.HasUnequalTasks
        && (!draft.IsSet(FlagTranslator.TaskCellsKey) || draft[FlagTranslator.TaskCellsKey].Value.Number == 0);

    /// <summary>Lists every pair that the question of some steps allows, the cheapest first.</summary>
    public static IEnumerable<SitePair> ListAllPairs(ResolvedScenario scenario, SitePair[] steps)
    {
        var (devices, tasks) = (scenario.Settings.Plan.Devices, scenario.Settings.World.Tasks);
        var (fewest, most) = (steps.Min(step => step.Sites), scenario.Settings.World.MecNodes);
        var isAnyAllowed = ListAskedShards(scenario).Length == 0;
        return
            from sites in Enumerable.Range(fewest, most - fewest + 1)
            from shards in Enumerable.Range(1, ShardAxis.CountMost(scenario, sites))
            where isAnyAllowed || steps.Any(step => step.Shards == shards)
            select new SitePair(sites, shards, tasks * Divide(devices, tasks * sites));
    }

    /// <summary>Returns a pair as a value of the axis.</summary>
    public static string WriteValue(ResolvedScenario scenario, SitePair pair) =>
        $"{pair.Sites}+{pair.DevicesPerSite / scenario.Settings.World.Tasks}+{pair.Shards}";

    /// <exception cref="InputException">No number of sites suits the question.</exception>
    public string Write()
    {
        string[] candidates =
        [
            .. from sites in ListSites()
               from shards in ListShards(sites)
               select $"{sites}+{Divide(_devices, _tasks * sites)}+{shards}",
        ];
        if (candidates.Length == 0)
        {
            throw Question.Reject(
                Flag.Shards, string.Join(',', ListAskedShards(draft)),
                $"at most {ShardAxis.CountMost(draft, MostSites)} for this design and these devices");
        }

        return $"{Flag.Sites.Key}+{Flag.Devices.Key}+{Flag.Shards.Key}={string.Join(',', candidates)}";
    }

    /// <summary>Returns the numbers of shards, if those are all that the scenario states as its axes.</summary>
    private static int[] ListAskedShards(ResolvedScenario scenario)
    {
        var vary = scenario["plan.vary"];
        var axis = vary.Stated?.Items is [var only] ? Axis.Parse(only, vary.Origin, "plan.vary") : null;
        return axis?.Key == Flag.Shards.Key
            ? new Question().With(Flag.Shards, string.Join(',', axis.Values)).ShardList
            : [];
    }

    private static int Divide(int total, int parts) => Rounding.Up((double)total / parts);

    private static int CountSites(Flag flag, Amount? amount) => amount is { IsShare: true, Value: > 0 }
        ? throw new InputException(
            $"{flag.Option}: without --sites, plan varies the sites, so give a number, such as 2")
        : (int)(amount?.Value ?? 0);

    /// <summary>Returns the sites that the devices need, and that a chain needs to tolerate its faults.</summary>
    private int CountFewestSites()
    {
        var crashed = Amount.Parse(Flag.Crashed, draft.Settings.Crashed);
        var down = draft.Settings.Plan.Outages + CountSites(Flag.Crashed, crashed);
        var declared = CompromisedSites.AreDeclared(draft.Settings) ? CompromisedSites.Count(draft.Settings) : 0;
        var faulty = down + Math.Max(declared, CountSites(Flag.Compromised, compromised));
        var forFaults = draft.ConsensusKey is null ? faulty + 1 : ShardAxis.CountFewestMembers(draft, faulty);
        return Math.Max(forFaults, Divide(_devices, CapacitySearch.MaxDevicesPerSite));
    }

    /// <summary>Lists round numbers, each reduced to the fewest sites with as many devices per site.</summary>
    private IEnumerable<int> ListSites()
    {
        var fewest = Math.Min(CountFewestSites(), MostSites);
        var round = LeverCatalog.ListWholeNumbers(start: fewest, end: MostSites).Select(sites => (int)sites);
        var reduced = round.Append(MostSites)
            .Select(sites => Divide(_devices, _tasks * Divide(_devices, _tasks * sites)));
        var smallestShard = ShardAxis.CountFewestMembers(draft);
        var forShards = ListAllShards().Select(shards => shards * smallestShard);
        return reduced.Append(fewest).Union(forShards).Where(sites => sites >= fewest && sites <= MostSites).Order();
    }

    private IEnumerable<int> ListAllShards() => ListAskedShards(draft) is [_, ..] asked
        ? asked.Order()
        : ShardCounts.Union(ShardAxis.ListForLoad(draft)).Order();

    private IEnumerable<int> ListShards(int sites) =>
        ListAllShards().Where(shards => shards <= ShardAxis.CountMost(draft, sites));
}
