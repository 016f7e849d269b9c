using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Environments;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;
using static System.FormattableString;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>
/// Expands a network operator's question into a full scenario. The question (<c>plan --devices --sites --deadline</c>)
/// asks for the cheapest configuration in which so many devices, on so many sites, finish an episode within the
/// deadline. Without a deadline, it asks for a <see cref="ShardSurvey"/>.
/// </summary>
/// <remarks>Keys that the user has not set get assumed values.</remarks>
internal static class OperatorQuestion
{
    /// <summary>The line of config.yaml that lets a rerun time the public network too.</summary>
    public const string AssumedEnvironmentComment = "# The environment was assumed.";

    private const string NodesKey = "network.mec-nodes";
    private const string DevicesPerSiteKey = "network.devices-per-mec";
    private const string TargetsKey = "plan.targets";
    private const string AssumedOrigin = "assumed by plan";
    private const string ParametersKey = "learning.parameters";

    private const string DeadlineQuantity = "delay p95";

    /// <summary>The size of the model if the user chooses none: 100 kB.</summary>
    private const int AssumedParameters = 25_000;

    /// <summary>The size of the smallest chain that tolerates one Byzantine member.</summary>
    private const int MinSites = 4;

    /// <summary>The maximum of <c>network.mec-nodes</c>.</summary>
    public const int MaxSites = 1000;

    /// <summary>The numbers of shards that the plan compares, as far as the sites suffice.</summary>
    private static readonly int[] ShardCounts = [1, 2, 3, 4, 5, 6, 8, 12, 20, 50];

    /// <summary>The keys with which a user chooses a model. An environment brings its own.</summary>
    private static readonly string[] ModelKeys =
        ["environment", "learning.model", "learning.hidden-units", "learning.program"];

    private static readonly (string Key, string Value) TimingOnly = ("learning.mode", "timing-only");

    private static readonly (string Key, string Value)[] CommonAssumptions =
    [
        ("environment", EnvironmentCatalog.Metro.Name), TimingOnly,
        ("network.placement", "uniform"),
        ("load.tasks", "1"),
        ("gmuc.chains", "area"), // Each shard is the chain of one group of sites.
        ("gmuc.shared-sending", "true"), // The sites of a shard divide the sending of a model to other shards.
        ("two-layer.lmuc-committee", "4"), // Four devices vote in each cell.
        ("d2d.enabled", "false"),
        ("attacks.malicious-fraction", "0"),
        ("attacks.malfunctioning-mec-nodes", "0"), ("plan.runs", "800"),
        ("consensus.patience", "0"), // A committee that gave up would end its episode early, without a model.
    ];

    /// <summary>The values assumed in addition when the user gives a network with links.</summary>
    private static readonly (string Key, string Value)[] NetworkAssumptions =
        [
            ("backbone.largest-component", "true"), ("backbone.missing-position", "median-of-neighbours"),
        ];

    /// <summary>The value of <c>plan.vary</c> that asks for the least backhaul: 1 Mbit/s to 100 Gbit/s.</summary>
    /// <remarks>The search takes the first of equally priced candidates, so the rates need no price.</remarks>
    public static string LeastBackhaul { get; } = "['backbone.rate="
        + "1 Mbit/s,2 Mbit/s,5 Mbit/s,10 Mbit/s,20 Mbit/s,50 Mbit/s,100 Mbit/s,200 Mbit/s,500 Mbit/s,"
        + "1 Gbit/s,2 Gbit/s,5 Gbit/s,10 Gbit/s,20 Gbit/s,50 Gbit/s,100 Gbit/s']";

    /// <summary>Returns whether the scenario sets any part of an operator's question.</summary>
    public static bool IsAsked(ResolvedScenario scenario)
    {
        var plan = scenario.Settings.Plan;
        return plan.Devices != 0 || plan.Sites != 0 || plan.Outages != 0 || plan.ModelSizeBits != 0
            || plan.Deadline > SimDuration.Zero;
    }

    /// <summary>
    /// Expands a question into its scenario. Expansion is idempotent and leaves other scenarios unchanged.
    /// </summary>
    /// <exception cref="InputException">The question is incomplete or contradicts the scenario.</exception>
    public static ScenarioReadResult Expand(ScenarioReadResult read)
    {
        if (read.Scenario is not { } scenario || !IsAsked(scenario))
        {
            return read;
        }

        scenario = WithListedDevices(scenario);
        var plan = scenario.Settings.Plan;
        var world = scenario.Settings.World;
        var hasRouters = world.BackboneFile is not null && BackboneFile.FindSiteList(scenario) is null;
        scenario = hasRouters ? WithReadableNetwork(scenario) : scenario;
        var sites = CountSites(scenario);
        Validate(scenario, sites);

        var tasks = Math.Max(1, world.Load.Tasks);
        var hasOwnCells = IsWritten(scenario, "load.task-cells") && scenario["load.task-cells"].Value.Number > 0;
        var cellsPerTask = tasks > 1 && hasOwnCells ? world.Load.TaskCells : sites;
        var devicesPerCell = ((plan.Devices - 1) / (tasks * cellsPerTask)) + 1;

        // A shard needs 3f + 1 sites to survive the outage of f of them.
        var minShardSize = Math.Max(MinSites, (3 * plan.Outages) + 1);
        var hasShards = new PlanDesign(scenario).HasShards;
        var shards = ShardCounts.Where(count => count == 1 || (hasShards && sites / count >= minShardSize));

        List<ScenarioOverride> values =
        [
            Derive(source: "plan.sites", NodesKey, $"{sites}"),
            Derive(source: "plan.sites", "load.task-cells", $"{cellsPerTask}"),
            Derive("plan.deadline", TargetsKey, ScenarioOverride.OfList(TargetsKey, ListTargets(scenario)).Value),
            .. Assume(scenario, CommonAssumptions),

            // In a network file, a router sends on all its links at once: it has a port for each pair of nodes. In a
            // full mesh, a server's links share its one network card.
            // Concurrent tasks delay each other, so their runs need several episodes, the first of which is warm-up.
            .. Assume(
                scenario, ("backbone.port", hasRouters ? "pair" : "shared"),
                ("episodes", tasks > 1 ? "5" : "1"),
                ("plan.vary", $"['gmuc.shards={string.Join(',', shards)}']")),
        ];
        if (world.BackboneFile is not null)
        {
            values.AddRange(Assume(scenario, ("backbone.sites", "spread")));
        }

        var variesRadio = PlanStudy.ParseAxes(scenario).Any(axis => axis.Values.Any(
            value => value == "practical" || value.StartsWith("public-", StringComparison.Ordinal)));
        if (world.Radio.RateModel == RateModel.Shannon && !variesRadio)
        {
            // A radio link always has its mean rate, which suits very large runs.
            values.AddRange(Assume(scenario, ("radio.fading", "ergodic")));
        }

        if (world.DeviceFile is null)
        {
            values.Add(Derive(source: "plan.devices", DevicesPerSiteKey, $"{devicesPerCell}"));
        }

        if (plan.ModelSizeBits > 0)
        {
            var bitsPerParameter = ChainOptions.ModelBits(parameterCount: 1);
            var parameters = ((plan.ModelSizeBits - 1) / bitsPerParameter) + 1;
            values.Add(Derive(source: "plan.model-size", ParametersKey, $"{parameters}"));
        }
        else if (!ModelKeys.Any(key => IsWritten(scenario, key)))
        {
            values.AddRange(Assume(scenario, (ParametersKey, $"{AssumedParameters}")));
        }

        return RequireValid(scenario.With(values));

        // A derived value keeps the origin of its source, so that an error points to what the user wrote. If the user
        // wrote no source, the origin must not be "default", or the next change of the scenario would drop the value.
        ScenarioOverride Derive(string source, string key, string value) =>
            new(key, value, IsWritten(scenario, source) ? $"{scenario[source].Origin}" : AssumedOrigin);
    }

    /// <summary>
    /// Returns the assumption that a scenario with many tasks needs before it is expanded. Without it, the scenario is
    /// rejected for a lack of training samples, although the question trains nothing.
    /// </summary>
    public static IEnumerable<ScenarioOverride> AssumeTimingOnly(ResolvedScenario scenario) =>
        IsAsked(scenario) ? Assume(scenario, TimingOnly) : [];

    /// <summary>Counts the sites of a scenario's list or network, as an expanded question would.</summary>
    public static int CountSitesOfFile(ResolvedScenario scenario) => BackboneFile.CountSites(
        BackboneFile.FindSiteList(scenario) is null ? WithReadableNetwork(scenario) : scenario);

    /// <summary>Returns the report title of an expanded question.</summary>
    public static string Title(ResolvedScenario scenario) =>
        Invariant(
            $"A plan for {scenario.Settings.Plan.Devices:N0} devices on {scenario.Settings.World.MecNodes:N0} sites");

    /// <summary>Returns whether an expanded question has the small model that is assumed if none is given.</summary>
    public static bool HasAssumedModel(ResolvedScenario scenario) =>
        scenario.Settings is { Plan.ModelSizeBits: 0, World.Learning.Parameters: AssumedParameters };

    /// <summary>Returns whether the user chose the environment of an expanded question.</summary>
    public static bool HasChosenEnvironment(ResolvedScenario scenario) => scenario["environment"].Origin.Source switch
    {
        AssumedOrigin => false,
        var file when file == scenario.Stored?.File => !scenario.Stored.Comments.Contains(AssumedEnvironmentComment),
        _ => true,
    };

    /// <summary>Formats the size of a model with this number of parameters in kB or MB.</summary>
    public static string FormatModelSize(double parameters)
    {
        var kilobytes = parameters * ChainOptions.ModelBits(parameterCount: 1) / 8e3; // 1 kB has 8000 bits.
        return kilobytes < 1000 ? Invariant($"{kilobytes:0.#} kB") : Invariant($"{kilobytes / 1000:0.##} MB");
    }

    /// <summary>Takes the number of sites from the question, the scenario or the backbone file; 0 if unknown.</summary>
    private static int CountSites(ResolvedScenario scenario) => scenario.Settings switch
    {
        { Plan.Sites: > 0 and var sites } => sites,
        { World: var world } when IsWritten(scenario, NodesKey) => world.MecNodes,
        { World.BackboneFile: null } => 0,
        _ => BackboneFile.CountSites(scenario),
    };

    /// <summary>Lists the deadline first, then the user's own targets and the accepted risk.</summary>
    private static IEnumerable<string> ListTargets(ResolvedScenario scenario)
    {
        var plan = scenario.Settings.Plan;
        var targets = plan.Targets.Where(target => !target.StartsWith(DeadlineQuantity, StringComparison.Ordinal));
        if (plan.Deadline > SimDuration.Zero)
        {
            targets = targets.Prepend($"{DeadlineQuantity} <= {scenario["plan.deadline"].Value.Yaml}");
        }

        var hasAttackers = CompromisedSites.AreDeclared(scenario.Settings)
            || (plan.ByzantineMecNodes > 0 && scenario.IsChosen(scenario[CompromisedSites.Key]));
        return hasAttackers && new PlanDesign(scenario).ConsensusKey is not null
            ? CompromisedSites.LimitRisk(targets)
            : targets;
    }

    /// <summary>Takes the number of devices from <c>network.device-file</c>, unless the question gives it.</summary>
    private static ResolvedScenario WithListedDevices(ResolvedScenario scenario) =>
        DeviceFile.Load(scenario) is { } list
            ? RequireValid(scenario.With(Assume(scenario, ("plan.devices", $"{list.Devices.Length}")))).Scenario!
            : scenario;

    /// <summary>
    /// Returns the scenario with settings that allow a backbone file to lack the coordinates of some nodes.
    /// </summary>
    /// <remarks>
    /// A node without a position is placed among its neighbours. If that fails, its links get the environment's delay.
    /// </remarks>
    private static ResolvedScenario WithReadableNetwork(ResolvedScenario scenario)
    {
        var placed = RequireValid(scenario.With(Assume(scenario, NetworkAssumptions))).Scenario!;
        try
        {
            // Called only to read the file, which throws if a node cannot be placed.
            BackboneFile.DescribeOverriddenKeys(placed);
            return placed;
        }
        catch (InputException)
        {
            // Any other error is raised again when the file is loaded.
            return RequireValid(placed.With(Assume(scenario, ("backbone.missing-position", "delay-mean")))).Scenario!;
        }
    }

    private static void Validate(ResolvedScenario scenario, int sites)
    {
        var plan = scenario.Settings.Plan;
        var variesSitesOrDevices = plan.Vary.Any(axis => axis.Contains(NodesKey, StringComparison.Ordinal)
            || axis.Contains(DevicesPerSiteKey, StringComparison.Ordinal));
        var asksForShards = new PlanDesign(scenario).HasShards
            && PlanStudy.ParseAxes(scenario) is [] or [{ Key: "gmuc.shards" }]
            && plan.Targets.All(PlanTarget.IsCaptureLimit);
        var listedDevices = scenario.Settings.World.DeviceList?.Devices.Length;
        (bool IsWrong, string Key, string Problem)[] rules =
        [
            (plan.Devices == 0, "plan.devices", "is missing; give the number of devices, such as --devices 8000"),
            (sites == 0, "plan.sites", "is missing; give the number of sites, such as --sites 120, or --network FILE"),
            (plan.Deadline == SimDuration.Zero && !asksForShards, "plan.deadline",
                "is missing; say how long an episode may take, such as --deadline 10s. Without it, plan only "
                    + "compares numbers of shards of two-layer or FLchain"),
            (sites is > 0 and < MinSites, "plan.sites",
                $"found {sites}; a chain needs {MinSites} sites to tolerate a faulty one"),
            (sites > MaxSites, "plan.sites",
                $"the file has {sites} sites, and at most {MaxSites} are allowed; choose a number, such as "
                    + $"--sites 120"),
            (listedDevices is not null && listedDevices != plan.Devices, "plan.devices",
                $"found {plan.Devices}, but network.device-file lists {listedDevices}; leave --devices out"),
            (listedDevices is null && plan.Devices > 0 && plan.Devices < sites, "plan.devices",
                $"found {plan.Devices}; each of the {sites} sites needs a device"),
            (sites >= MinSites && 3 * plan.Outages >= sites, "plan.outages",
                $"found {plan.Outages}; a chain of {sites} sites survives at most {(sites - 1) / 3} outages"),
            (sites > 0 && plan.ByzantineMecNodes > sites, CompromisedSites.Key,
                $"found {plan.ByzantineMecNodes}; allowed: at most the {sites} sites"),
            (variesSitesOrDevices, "plan.vary",
                "plan.devices fixes the sites and their devices; to vary them, ask with plan.targets instead"),
        ];
        ScenarioDiagnostic[] errors =
        [
            .. rules.Where(rule => rule.IsWrong).Select(rule => new ScenarioDiagnostic(
                Severity.Error, IsWritten(scenario, rule.Key) ? scenario[rule.Key].Origin : new("plan"), rule.Key,
                rule.Problem)),
        ];
        if (errors.Length > 0)
        {
            throw new InputException(errors);
        }
    }

    private static ScenarioReadResult RequireValid(ScenarioReadResult read) =>
        read.Scenario is null ? throw new InputException(read.Diagnostics) : read;

    private static bool IsWritten(ResolvedScenario scenario, string key) => scenario[key].Origin != ValueOrigin.Default;

    /// <summary>Returns overrides for the keys that the user has not set.</summary>
    private static IEnumerable<ScenarioOverride> Assume(
        ResolvedScenario scenario, params (string Key, string Value)[] values) =>
            values.Where(assumption => !IsWritten(scenario, assumption.Key))
                .Select(assumption => new ScenarioOverride(assumption.Key, assumption.Value, AssumedOrigin));
}
