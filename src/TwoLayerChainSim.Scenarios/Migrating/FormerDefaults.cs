using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Deriving;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Migrating;

/// <summary>The defaults up to 0.11.0, on which a config.yaml of those releases relies.</summary>
/// <remarks>Such a file has no auto. It either states a derived value, or leaves its key out.</remarks>
internal static partial class FormerDefaults
{
    private static readonly string[] OfAllEnvironments =
    [
        "environment=feng2022", "compare.designs=[]", "compare.defence=same", "consensus.leader=turns",
        "aggregation.reference-memory=0", "two-layer.cross-chain=aggregate", "attacks.malicious-votes=true",
        "backbone.sites=first", "backbone.server-site=", "backbone.largest-component=false",
        "backbone.missing-position=refuse", "attacks.label-attack=flip", "learning.validation-samples=300",
    ];

    /// <summary>The keys and options with which a scenario replaced the model of its environment.</summary>
    private static readonly string[] ModelWords =
        ["learning.model", "learning.hidden-units", "model-size", "parameters", Flag.TaskSizesKey, "learning.program"];

    /// <summary>The keys that stay stated, because a command would choose other values for them.</summary>
    private static readonly string[] StudyKeys =
    [
        Flag.Environment.Key, Flag.Sites.Key, Flag.Devices.Key, Flag.Episodes.Key, ScenarioSettings.ReplicationsKey,
        "learning.mode", CompareSettings.DesignsKey, DesignNames.Key,
    ];

    private static readonly string[] CheckKeys = [DefenceValues.CommonCheckKey, DefenceValues.TwoLayerCheckKey];

    /// <summary>The origin of a former default that a file states, although its user never chose it.</summary>
    public static ValueOrigin Origin { get; } = new("the defaults of 0.11.0");

    /// <summary>Lists the former values of the keys that a file lacks.</summary>
    /// <param name="varied">The keys and options that its axes and variants set.</param>
    public static IEnumerable<(string Key, string Value)> List(
        string? environment, Predicate<string> isStated, IReadOnlySet<string> varied)
    {
        var hasOwnModel = ModelWords.Append(Flag.Parameters.Key).Any(key => isStated(key) || varied.Contains(key));

        // One value cannot stand for several environments, so each of those has all of today's values.
        string[] ofEnvironment = varied.Contains(Flag.Environment.Key)
            ? []
            : [.. ListRadio(environment), .. ListModel(environment, hasOwnModel)];
        return
            from setting in OfAllEnvironments.Concat(ofEnvironment)
            let value = ScenarioOverride.Parse(setting)
            where !isStated(value.Key)
            select (value.Key, value.Value);
    }

    /// <summary>Lists the keys whose values a search of plan began with. Stated, they would end that search.</summary>
    public static string[] ListSearchedKeys(StoredConfig stored)
    {
        var assumed = stored.Comments.Select(line => AssumptionMark().Match(line).Groups["key"].Value).ToHashSet();
        List<string> keys = [.. assumed.Intersect(["plan.vary", "plan.devices", Flag.Sites.Key, Flag.Shards.Key])];
        var searchesSize = keys.Contains("plan.devices") || keys.Contains(Flag.Sites.Key);
        return searchesSize ? [.. keys, Flag.Devices.Key] : [.. keys];
    }

    /// <summary>Makes each key auto that nobody chose and that would get its value anyway.</summary>
    /// <remarks>The key then follows an option such as <c>--environment</c>.</remarks>
    public static void ReopenKeys(KeyBinder binder, StoredConfig stored, DiagnosticList diagnostics)
    {
        if (diagnostics.HasErrors)
        {
            return;
        }

        var chosen = stored.FindComments("# Chosen ").SelectMany(line => line.Split(", "))
            .Select(ScenarioKeys.GetCurrentName).Concat(StudyKeys).ToHashSet();
        var layers = new ScenarioLayers(binder, new DiagnosticList(), stored);
        if (!layers.CheckValues())
        {
            return;
        }

        var stated = layers.Draft.Values.Where(value => value.Stated is not null).ToArray();
        var needed = ScenarioReduction.Reduce(stated, isKept: key => !AutoKeys.Contains(key) || chosen.Contains(key));
        foreach (var key in stated.Select(value => value.Key.Path).Where(key => needed[key].Stated is null))
        {
            binder.Unbind(key);
        }

        bool IsFormer(ScenarioOverride one) =>
            !chosen.Contains(one.Key) && layers.Draft[one.Key].Value.Yaml == one.Value;
        binder.BindResolved(
            from one in OfAllEnvironments.Select(ScenarioOverride.Parse).Where(IsFormer)
            where needed[one.Key].Stated is not null
            select layers.Draft[one.Key] with { Origin = Origin });

        binder.BindResolved(
            from key in CheckKeys.Where(key => IsReplacedByDefence(layers.Draft, key)).Append(Variant.Key)
            where needed[key].Stated is not null && layers.Draft.IsSet(key)
            select layers.Draft[key] with { Origin = Origin });

        // The former values of one environment say nothing about another.
        var environment = layers.Draft.Settings.Environment;
        var former = ListRadio(environment).Concat(ListModel(environment, hasOwnModel: false));
        foreach (var (key, _, _) in former.Select(ScenarioOverride.Parse).Where(IsFormer))
        {
            binder.TieToEnvironment(key);
        }
    }

    /// <summary>Returns whether a stored value acts only in the commands that read it up to 0.11.0.</summary>
    public static bool IsKept(ResolvedValue value) => value.Origin == Origin;

    /// <summary>Lets a comparison apply <c>compare.defence</c>, which other commands ignored up to 0.11.0.</summary>
    public static void ReopenChecks(ScenarioLayers layers)
    {
        foreach (var key in CheckKeys.Where(key => IsKept(layers.Draft[key])))
        {
            layers.Unset(key);
        }
    }

    private static bool IsReplacedByDefence(ResolvedScenario scenario, string checkKey) =>
        scenario.Settings.Compare.Defence switch
        {
            CompareDefence.Same => checkKey == DefenceValues.CommonCheckKey && scenario.HasDefault(checkKey),
            var defence => defence == CompareDefence.None,
        };

    private static string[] ListModel(string? environment, bool hasOwnModel)
    {
        if (environment is null or "feng2022")
        {
            return [];
        }

        string[] model = environment == "cross-silo"
            ? ["learning.parameters=25557032", "learning.operations=4089000000"]
            : ["learning.parameters=1663370", "learning.operations=12273152"];
        string[] churn = environment == "cross-silo" ? [] : ["movement.churn=0.08"];
        return hasOwnModel ? churn : [.. churn, .. model];
    }

    private static string[] ListRadio(string? environment)
    {
        string[] shannon = ["radio.rate-model=shannon", "radio.neighbour-load=0"];
        return environment switch
        {
            "metro-5g" or "wide-area" =>
                [.. shannon, "radio.uplink-bandwidth=12.5 MHz", "radio.downlink-bandwidth=10.7 MHz"],
            "rural-lte" =>
            [
                .. shannon, "radio.uplink-bandwidth=0.43 MHz", "radio.downlink-bandwidth=1.04 MHz",
                $"network.cell-radius={ScenarioKeys.Get("network.cell-radius").Default}",
            ],
            "campus" => shannon,
            _ => [],
        };
    }

    [GeneratedRegex(@"^# (Assumed: (?<key>[a-z.-]+)=|The (?<key>\S+) was assumed\.)")]
    private static partial Regex AssumptionMark();
}
