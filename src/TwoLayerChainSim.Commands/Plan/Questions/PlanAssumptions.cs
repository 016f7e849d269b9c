using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The values that <c>plan --devices</c> gives to the keys that the user has not set.</summary>
internal static class PlanAssumptions
{
    public const string Origin = "assumed by plan";

    private const string SitesKey = "backbone.sites";
    private const string AssumedVoters = "4";

    /// <summary>The size of the model if the user chooses none: 100 kB.</summary>
    private const int Parameters = 25_000;

    /// <summary>The ratio of the tasks' model sizes up to which the largest gets several episodes.</summary>
    private const double MaxSizeRatio = 20;

    /// <summary>The keys with which a user chooses a model. An environment brings its own.</summary>
    private static readonly string[] ModelKeys =
        ["environment", "learning.model", "learning.hidden-units", "learning.program", Flag.TaskSizesKey];

    /// <summary>The first row of a key whose condition holds counts.</summary>
    private static readonly AssumedValue[] All =
    [
        new(Flag.Parameters.Key, $"{Parameters}", "a small model", LacksModel),
        new(Flag.Voters.Key, AssumedVoters, $"up to {AssumedVoters} voters"),
        new(Flag.Environment.Key, EnvironmentCatalog.Metro.Name, EnvironmentCatalog.Metro.Name),
        new(Flag.Attackers.Key, "0", "no attackers"),
        new(ScenarioSettings.MalfunctionsKey, "0", "no malfunctions"),
        new("network.placement", "uniform", "evenly spread devices"),
        new("d2d.enabled", "false", "no D2D"),
        new("radio.fading", "ergodic", "mean radio rates", HasShannonRadio),

        // A router sends on all its links at once, but a server's links share its one network card.
        new("backbone.port", "pair", "a port per link", HasRouters),
        new("backbone.port", "shared", "one port per site"),

        // A committee that gave up would end its episode early, without a model. Under a load, however, every
        // block of a stopped shard would run through all timeouts, and the other shards would be simulated meanwhile.
        new("consensus.patience", "0", "chains that never give up",
            draft => draft.Settings.World.Transactions.Total == 0),

        // A much smaller task already runs many episodes during one of the largest.
        AssumeSettling("1", draft => draft.Settings.World.Load.SizeRatio > MaxSizeRatio),

        // Concurrent tasks delay each other, so they need a warm-up.
        AssumeSettling("5", draft => draft.Settings.World.Load.Tasks > 1),
        new(Flag.Episodes.Key, "8", "8 episodes", HasUntypicalStart),
        new(Flag.Episodes.Key, "1", "1 episode"),
    ];

    public static void Apply(Question question, ScenarioLayers layers)
    {
        layers.Assume(Origin, question.Has(Flag.AsPublished) ? [(Flag.Voters.Key, "all")] : []);
        foreach (var (key, value, _, when) in All)
        {
            layers.Assume(Origin, when is null || when(layers.Draft) ? [(key, value)] : []);
        }
    }

    /// <summary>Withdraws those of a config.yaml, because other options or edits change their conditions.</summary>
    public static void WithdrawStored(ScenarioLayers layers)
    {
        var draft = layers.Draft;
        if (draft.Settings.Plan.Devices == 0)
        {
            return;
        }

        // A search for sites is recognised by its axis, and renews that itself.
        string[] shardAxis = IsAssumed(draft, Flag.Sites.Key) ? [] : ["plan.vary"];
        foreach (var key in All.Select(one => one.Key).Union(shardAxis))
        {
            var isAsPublished = key == Flag.Voters.Key && draft[key].Value.Yaml != AssumedVoters;
            if (!isAsPublished && draft[key] is { Layer: ValueLayer.Stored, SetBy: Setter.Assumption, ImpliedBy: null })
            {
                layers.Unset(key);
            }
        }
    }

    /// <summary>Returns whether the total of devices was assumed for the sites of an earlier question.</summary>
    public static bool HasStoredDevices(ResolvedScenario draft) =>
        draft.Settings.Plan.Devices > 0 && draft.Settings.World.DeviceFile is null
        && draft["plan.devices"] is { Layer: ValueLayer.Stored, SetBy: Setter.Assumption };

    /// <summary>Gives a server the sites of <c>run</c>, and any other design the regions that suit shards.</summary>
    public static void AssumeSites(Question question, ScenarioLayers layers)
    {
        var draft = layers.Draft;
        if (!draft.Settings.HasServer)
        {
            AssumeRegions(layers);
        }
        else if (!question.Has(Flag.Network) && draft[SitesKey] is { SetBy: Setter.Assumption, IsOverride: true })
        {
            // In the other commands, only that option spreads the sites.
            layers.Unset(SitesKey);
        }
    }

    /// <summary>Lets the links form the shards of a network without positions, instead of the names.</summary>
    /// <remarks>That renumbers the sites, so it is left out if a fault or a stored study relies on numbers.</remarks>
    private static void AssumeRegions(ScenarioLayers layers)
    {
        var draft = layers.Draft;
        var keepsNumbers = draft.Stored is not null
            || draft.Settings.Faults.Any(
                fault => !fault.Spec.Select.Nodes.IsEmpty || fault.Spec.Between.Any(NodeNames.IsNumber));
        if (draft[SitesKey].SetBy == Setter.Assumption && !keepsNumbers && BackboneFile.LacksPositions(draft))
        {
            layers.Set(new ScenarioOverride(SitesKey, "by-links", Origin) { SetBy = Setter.Assumption });
        }
    }

    /// <summary>Lists the words of the assumptions with which <c>run</c> would not answer the same question.</summary>
    public static IEnumerable<string> ListDifferences(ResolvedScenario scenario)
    {
        var assumed = All.Where(one => IsAssumed(scenario, one.Key) && scenario[one.Key].Value.Yaml == one.Value)
            .Where(one => one.Key != Flag.Episodes.Key || one.Settles == Settles(scenario))
            .ToArray();
        var start = scenario.Name == "plan" ? ScenarioTemplate.Write("plan") : "{}";
        var ofRun = ScenarioReader.OpenText(start, "plan", ".", [], new DiagnosticList());
        ofRun.Set(scenario.Values.ExceptBy(assumed.Select(one => one.Key), value => value.Key.Path));
        var draft = DependentDefaults.Apply(ofRun.Draft);
        var limitsVoters = SeeksCapacity(scenario) || scenario.FewerVoters is not null;
        return
            from one in assumed
            where draft[one.Key].Value.Yaml != one.Value && scenario.Uses(one.Key)
                && !PlanStudy.IsVaried(scenario, one.Key)
                && (one.Key != Flag.Voters.Key || limitsVoters)
            group one by one.Words into same
            select same.Key;
    }

    public static bool HasAssumedModel(ResolvedScenario scenario) =>
        scenario.Settings is { Plan: { ModelSizeBits: 0, Devices: > 0 }, World.Learning.Parameters: Parameters };

    public static bool HasChosenAxes(ResolvedScenario scenario) => !IsAssumed(scenario, "plan.vary");

    public static bool HasChosenEnvironment(ResolvedScenario scenario) => !IsAssumed(scenario, Flag.Environment.Key);

    /// <summary>Returns whether runs last until the queues of concurrent tasks are steady.</summary>
    public static bool Settles(ResolvedScenario scenario) => scenario.Settings.World.Load.Tasks > 1
        && IsAssumed(scenario, Flag.Episodes.Key) && !LongOperation.IsLengthened(scenario);

    /// <summary>Returns whether the user left the number of devices open, so that the plan seeks the most.</summary>
    public static bool SeeksCapacity(ResolvedScenario scenario) =>
        IsAssumed(scenario, "plan.devices") && scenario.Settings.World.DeviceFile is null
        && scenario.Settings.Plan.Deadline > SimDuration.Zero;

    /// <summary>Returns whether the user left the number of sites open, so that the plan seeks the fewest.</summary>
    public static bool SeeksSites(ResolvedScenario scenario) =>
        scenario.Settings.Plan is { Sites: 0, Devices: > 0 } && PlanStudy.IsVaried(scenario, Flag.Sites.Key)
        && IsAssumed(scenario, "plan.vary");

    private static AssumedValue AssumeSettling(string episodes, Predicate<ResolvedScenario> when) =>
        new(Flag.Episodes.Key, episodes, "settled queues", when) { Settles = true };

    private static bool IsAssumed(ResolvedScenario scenario, string key) => scenario[key].SetBy == Setter.Assumption;

    private static bool LacksModel(ResolvedScenario draft) => !ModelKeys.Any(
        key => draft.IsWritten(key) && (key != Flag.Environment.Key || KeepsModelOfEnvironment(draft)));

    /// <remarks>Under a load, a large model takes many transactions to simulate. Only a deadline needs it.</remarks>
    private static bool KeepsModelOfEnvironment(ResolvedScenario draft) => draft.Settings.World.Transactions.Total == 0
        || draft.Settings.Plan.Deadline > SimDuration.Zero;

    private static bool HasRouters(ResolvedScenario draft) =>
        draft.Settings.World.BackboneFile is not null && BackboneFile.FindSiteList(draft) is null;

    private static bool HasShannonRadio(ResolvedScenario draft) =>
        draft.Settings.World.Radio.RateModel == RateModel.Shannon
        && !PlanStudy.ParseAxes(draft).SelectMany(axis => axis.Values)
            .Any(value => value == "practical" || value.StartsWith("public-", StringComparison.Ordinal));

    /// <summary>Returns whether reputations, prices, positions or faults make later episodes differ.</summary>
    public static bool HasUntypicalStart(ResolvedScenario draft) => draft.Settings is not
    {
        Incentive: "none", Faults.IsEmpty: true, World.Movement.Moves: false,
        World.Attacks: { MaliciousFraction: 0, MalfunctioningMecNodes: 0, MaliciousMecNodes: 0 },
    };

    /// <param name="Words">The name of the assumption in an answer.</param>
    private sealed record AssumedValue(string Key, string Value, string Words, Predicate<ResolvedScenario>? When = null)
    {
        /// <summary>True for episodes that only begin a run, which lasts until its queues are steady.</summary>
        public bool Settles { get; init; }
    }
}
