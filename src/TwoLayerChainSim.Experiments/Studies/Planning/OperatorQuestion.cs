using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Environments;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Model.Schemes;
using static System.FormattableString;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>Turns devices, sites and a deadline into a whole scenario, assuming whatever the user has not written.</summary>
internal static class OperatorQuestion
{
    private const string Nodes = "network.mec-nodes", PerSite = "network.devices-per-mec", Parameters = "learning.parameters";
    private const string Deadline = "delay p95";
    private const int LeastSites = 4;

    private static readonly int[] ShardCounts = [1, 2, 3, 4, 5, 6, 8, 12, 20, 50];
    private static readonly string[] ModelKeys = ["learning.model", "learning.hidden-units", "learning.program"];

    private static readonly (string Key, string Value)[] Always =
    [
        ("environment", EnvironmentCatalog.Metro.Name), ("learning.mode", "timing-only"), ("network.placement", "uniform"),
        ("load.tasks", "1"), ("gmuc.chains", "area"), ("gmuc.shared-sending", "true"), ("two-layer.lmuc-committee", "4"),
        ("d2d.enabled", "false"), ("radio.fading", "ergodic"), ("attacks.malicious-fraction", "0"),
        ("attacks.malfunctioning-mec-nodes", "0"), ("plan.runs", "600"),
        ("consensus.patience", "0"), // A committee that gave up would end its episode early, without a model.
    ];

    private static readonly (string Key, string Value)[] WithNetwork =
        [("backbone.sites", "spread"), ("backbone.largest-component", "true"), ("backbone.missing-position", "median-of-neighbours")];

    public static bool IsAsked(ResolvedScenario scenario) => scenario.Settings.Plan is var plan
        && (plan is not { Devices: 0, Sites: 0, Outages: 0, ModelSizeBits: 0 } || plan.Deadline > SimDuration.Zero);

    /// <summary>The scenario that a question stands for; expanding it again changes nothing. Other scenarios stay as they are.</summary>
    /// <exception cref="InputException">The question is incomplete or contradicts the scenario.</exception>
    public static ScenarioReadResult Expand(ScenarioReadResult read)
    {
        if (read.Scenario is not { } scenario || !IsAsked(scenario))
        {
            return read;
        }

        var (plan, world) = (scenario.Settings.Plan, scenario.Settings.World);
        scenario = world.BackboneFile is null ? scenario : WithReadableNetwork(scenario);
        var sites = plan.Sites > 0 ? plan.Sites
            : IsWritten(scenario, Nodes) ? world.MecNodes
            : world.BackboneFile is null ? 0 : BackboneFile.Load(scenario).Places.Count();
        Check(scenario, sites);
        var tasks = Math.Max(1, world.Load.Tasks);
        var cells = tasks > 1 && IsWritten(scenario, "load.task-cells") ? world.Load.TaskCells : sites;
        var shards = ShardCounts.Where(count => count == 1 || sites / count >= Math.Max(LeastSites, (3 * plan.Outages) + 1));
        var targets = plan.Targets.Where(target => !target.StartsWith(Deadline, StringComparison.Ordinal))
            .Prepend($"{Deadline} <= {scenario["plan.deadline"].Value.Yaml}")
            .Select(target => $"'{target.Replace("'", "''", StringComparison.Ordinal)}'");
        List<ScenarioOverride> values =
        [
            From("plan.sites", Nodes, $"{sites}"), From("plan.sites", "load.task-cells", $"{cells}"),
            From("plan.devices", PerSite, $"{((plan.Devices - 1) / (tasks * cells)) + 1}"),
            From("plan.deadline", "plan.targets", $"[{string.Join(", ", targets)}]"),
            .. Assumed(scenario, Always),

            // A router of a real network sends on all its links at once; a server in a full mesh has one network card.
            .. Assumed(
                scenario, ("backbone.port", world.BackboneFile is null ? "shared" : "pair"), ("episodes", tasks > 1 ? "5" : "1"),
                ("plan.vary", $"['gmuc.shards={string.Join(',', shards)}']")),
            .. plan.ModelSizeBits > 0
                ? [From("plan.model-size", Parameters, $"{((plan.ModelSizeBits - 1) / ChainOptions.ModelBits(1)) + 1}")]
                : ModelKeys.Any(key => IsWritten(scenario, key)) ? [] : Assumed(scenario, (Parameters, "25000")),
        ];
        return Valid(scenario.With(values));

        ScenarioOverride From(string source, string key, string value) => new(key, value, $"{scenario[source].Origin}");
    }

    /// <summary>An expanded question as the title of its report.</summary>
    public static string Title(ResolvedScenario scenario) =>
        Invariant($"A plan for {scenario.Settings.Plan.Devices:N0} devices on {scenario.Settings.World.MecNodes:N0} sites");

    /// <summary>What the answer to an expanded question rests on, in a sentence.</summary>
    public static string Setup(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        var devices = world.Tasks * world.CellsPerTask * world.DevicesPerMec;
        string Text(string key) => scenario[key].Value.Yaml;
        string[] parts =
        [
            Invariant($"{devices:N0} devices on {world.MecNodes} sites in {(world.Tasks == 1 ? "one task" : $"{world.Tasks} tasks")}"),
            $"a model of {Size(ScenarioWork.Parameters(world.Learning))}",
            $"radio and phones of {Text("environment")}",
            world.BackboneFile is { } file ? Network(scenario, Path.GetFileName(file))
                : world.HasNetwork ? $"links between regions at {Text("backbone.rate")}"
                : $"links of {Text("backbone.delay-mean")} and {Text("backbone.rate")}",
            $"{Text("gmuc.consensus")} among the sites",
            $"{Text("two-layer.lmuc-committee")} devices validate in each cell",
            world.D2d.Enabled ? "D2D links" : "no D2D links",
            world.Attacks is { MaliciousFraction: 0, MalfunctioningMecNodes: 0 } ? "no attackers" : "the scenario's attackers",
        ];
        return $"Assumed: {string.Join("; ", parts)}. config.yaml lists every value, and --set changes any.";
    }

    /// <summary>The size of a model, for people.</summary>
    public static string Size(double parameters) => parameters * ChainOptions.ModelBits(1) / 8e3 is var kilobytes && kilobytes < 1000
        ? Invariant($"{kilobytes:0.#} kB")
        : Invariant($"{kilobytes / 1000:0.##} MB");

    private static string Network(ResolvedScenario scenario, string name)
    {
        var world = scenario.Settings.World with { BackboneGraph = BackboneFile.Load(scenario) };
        return Invariant($"the {world.BackboneGraph.Places.Count()} connected nodes of {name}, whose slowest link has ")
            + Invariant($"{world.BackboneGraph.Links.Select(link => link.RateBitsPerSecond).DefaultIfEmpty().Min() / 1e6:0.###} Mbit/s; ")
            + (world.HasCellsAtSites ? "cells at their sites" : "cells on a grid");
    }

    /// <summary>A node without a position lies among its neighbours; where none has one, links have the environment's delay.</summary>
    private static ResolvedScenario WithReadableNetwork(ResolvedScenario scenario)
    {
        var placed = Valid(scenario.With(Assumed(scenario, WithNetwork))).Scenario!;
        try
        {
            BackboneFile.Precedence(placed);
            return placed;
        }
        catch (InputException)
        {
            // Any other error comes again when the file is loaded.
            return Valid(placed.With(Assumed(scenario, ("backbone.missing-position", "delay-mean")))).Scenario!;
        }
    }

    private static void Check(ResolvedScenario scenario, int sites)
    {
        var plan = scenario.Settings.Plan;
        (bool IsWrong, string Key, string Problem)[] rules =
        [
            (plan.Devices == 0, "plan.devices", "is missing; give the number of devices, such as --devices 8000"),
            (sites == 0, "plan.sites", "is missing; give the number of sites, such as --sites 120, or --network FILE"),
            (plan.Deadline == SimDuration.Zero, "plan.deadline", "is missing; say how long an episode may take, such as --deadline 10s"),
            (sites is > 0 and < LeastSites, "plan.sites", $"found {sites}; a chain needs {LeastSites} sites to tolerate a faulty one"),
            (plan.Devices > 0 && plan.Devices < sites, "plan.devices", $"found {plan.Devices}; each of the {sites} sites needs a device"),
            (sites >= LeastSites && 3 * plan.Outages >= sites, "plan.outages",
                $"found {plan.Outages}; a chain of {sites} sites survives at most {(sites - 1) / 3} outages"),
            (plan.Vary.Any(axis => axis.Contains(Nodes, StringComparison.Ordinal) || axis.Contains(PerSite, StringComparison.Ordinal)),
                "plan.vary", "plan.devices fixes the sites and their devices; to vary them, ask with plan.targets instead"),
        ];
        ScenarioDiagnostic[] errors =
        [
            .. rules.Where(rule => rule.IsWrong).Select(rule => new ScenarioDiagnostic(
                Severity.Error, IsWritten(scenario, rule.Key) ? scenario[rule.Key].Origin : new("plan"), rule.Key, rule.Problem)),
        ];
        if (errors.Length > 0)
        {
            throw new InputException(errors);
        }
    }

    private static ScenarioReadResult Valid(ScenarioReadResult read) =>
        read.Scenario is null ? throw new InputException(read.Diagnostics) : read;

    private static bool IsWritten(ResolvedScenario scenario, string key) => scenario[key].Origin != ValueOrigin.Default;

    private static IEnumerable<ScenarioOverride> Assumed(ResolvedScenario scenario, params (string Key, string Value)[] values) =>
        values.Where(one => !IsWritten(scenario, one.Key)).Select(one => new ScenarioOverride(one.Key, one.Value, "assumed by plan"));
}
