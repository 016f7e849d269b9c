using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>The question of how many shards a deployment needs, and whether it meets a deadline.</summary>
/// <remarks>
/// With <c>plan.devices</c>, the <see cref="PlanAssumptions"/> fill what the user left open. Without it, the scenario's
/// own deployment is planned as it is.
/// </remarks>
internal sealed class OperatorQuestion(Question question, ScenarioLayers layers)
{
    public const string Example = "plan --sites 20 --model-size 2MB --environment public-lte --deadline 1min";

    private const string TargetsKey = "plan.targets";
    private const string VaryKey = "plan.vary";
    private const string DeadlineQuantity = "delay p95";

    private const int MinSites = PlanSettings.MinSites;
    private const int MaxSites = 1000;

    /// <summary>The search takes the first of equally priced candidates, so these rates need no price.</summary>
    private const string LeastBackhaul = "['backbone.rate="
        + "1 Mbit/s,2 Mbit/s,5 Mbit/s,10 Mbit/s,20 Mbit/s,50 Mbit/s,100 Mbit/s,200 Mbit/s,500 Mbit/s,"
        + "1 Gbit/s,2 Gbit/s,5 Gbit/s,10 Gbit/s,20 Gbit/s,50 Gbit/s,100 Gbit/s']";

    private static readonly int[] ShardCounts = [1, 2, 3, 4, 5, 6, 8, 12, 20, 50];

    private readonly FlagTranslator _flags = new(question, layers, question.Sets);

    private ResolvedScenario Draft => layers.Draft;

    private PlanSettings Plan => Draft.Settings.Plan;

    private WorldOptions World => Draft.Settings.World;

    /// <summary>Returns whether the scenario sets any part of an operator's question.</summary>
    public static bool IsAsked(ResolvedScenario scenario)
    {
        var plan = scenario.Settings.Plan;
        return plan.Devices != 0 || plan.Sites != 0 || plan.Outages != 0 || plan.ModelSizeBits != 0
            || plan.Deadline > SimDuration.Zero;
    }

    /// <summary>Expands the question in a scenario's keys. Other scenarios stay as they are.</summary>
    /// <exception cref="InputException">The question is incomplete or contradicts the scenario.</exception>
    public static ScenarioReadResult Expand(ScenarioReadResult read) => read.Scenario is { } asked && IsAsked(asked)
        ? asked.WithChanges([], [], layers => new OperatorQuestion(new Question(), layers).Expand())
        : read;

    /// <summary>Adds the keys of the section <c>plan</c> that record the flags.</summary>
    public static Question MoveFlagsToKeys(Question question)
    {
        var rate = question.Flags.TryGetValue(Flag.Backhaul, out var text) ? Spelling.MatchCase(text, ["least"]) : null;
        if (rate is not (null or "least" or [>= '0' and <= '9', ..]))
        {
            throw Question.Reject(Flag.Backhaul, rate, "least, or a rate such as 100Mbit/s");
        }

        question = question.SplitDeadlines();
        var bits = question.Parameters is { } count ? $"{ChainOptions.ModelBits(count)} bit" : null;
        (Flag Flag, string Key, object? Value)[] values =
        [
            (Flag.Sites, "plan.sites", question.Sites),
            (Flag.Devices, "plan.devices", question.Devices.Cast<int?>().FirstOrDefault()),
            question.Has(Flag.ModelSize)
                ? (Flag.ModelSize, "plan.model-size", question.TaskSizes is [_] ? question.Flags[Flag.ModelSize] : bits)
                : (Flag.Parameters, "plan.model-size", bits),
            (Flag.Backhaul, VaryKey, rate == "least" ? LeastBackhaul : null),
            (Flag.Tasks, Flag.Tasks.Key, question.Tasks),
            (Flag.Compromised, CompromisedSites.Key, question.Has(Flag.Compromised) ? 0 : null),
        ];
        var keys = values.Where(one => one.Value is not null).Select(one => question.Sets(one.Key)
            ? throw new InputException($"{one.Flag.Option} and --set {one.Key} set the same key; keep one")
            : one.Flag.Set(one.Value!) with { Key = one.Key });
        return question with
        {
            Keys = [.. question.Keys, .. keys],
            Flags = rate == "least" ? question.Flags.Remove(Flag.Backhaul) : question.Flags,
        };
    }

    /// <summary>Applies the flags, and expands the question if there is one.</summary>
    public void Apply()
    {
        var hasOwnPlan = !Plan.Targets.IsEmpty || (!Plan.Vary.IsEmpty && Draft[VaryKey].Origin.Source != "--backhaul");
        var hasDeployment = question.File is not null || Draft.Settings.Compare.HasDesigns;
        var lacksDevices =
            !hasDeployment && Plan.Devices == 0 && (IsAsked(Draft) ? World.DeviceFile is null : !hasOwnPlan);
        if (lacksDevices && Plan.Deadline == SimDuration.Zero)
        {
            throw new InputException(IsAsked(Draft) || World.BackboneFile is not null
                ? "plan also needs the number of devices (--devices), or a deadline for which it finds the most "
                    + "devices that fit (--deadline 1min)"
                : $"plan needs a scenario file or a question, such as: twolayerchain {Example}");
        }

        if (IsAsked(Draft) || !hasOwnPlan)
        {
            Expand(seeksCapacity: lacksDevices);
        }
        else
        {
            _flags.ApplyLearning(World.DeviceCount);
        }

        if (question.Shards is { } shards)
        {
            var axes = Plan.Vary.Where(axis => axis.Split('=', '+')[0].Trim() != Flag.Shards.Key)
                .DefaultIfEmpty($"{Flag.Shards.Key}={shards}");
            layers.Set(Flag.Shards.Set(shards), ScenarioOverride.OfList(VaryKey, axes, Flag.Shards.Option));
        }

        if (question.Compromised is { } compromised)
        {
            LimitRisk(compromised);
        }
    }

    private void Expand(bool seeksCapacity = false)
    {
        const string Origin = PlanAssumptions.Origin;
        if (!Draft.Settings.Compare.HasDesigns && DeviceFile.Load(Draft) is { } list)
        {
            layers.Assume(Origin, ("plan.devices", $"{list.Devices.Length}"));
        }

        var isAsItIs = Plan.Devices == 0 && !seeksCapacity;
        if (!isAsItIs || question.Has(Flag.Network))
        {
            _flags.AssumeNetwork(Origin);
        }

        var sites = Plan.Sites > 0 ? Plan.Sites
            : isAsItIs || Draft.IsWritten(Flag.Sites.Key) ? World.MecNodes
            : World.BackboneFile is null ? 0
            : BackboneFile.CountSites(Draft);

        // The default number of sites is too small for a plan, so the user must give one.
        sites = isAsItIs && Plan.Sites == 0 && sites < MinSites && !Draft.IsWritten(Flag.Sites.Key) ? 0 : sites;
        Validate(Draft, sites);
        Derive("plan.sites", Flag.Sites.Key, sites);
        if (Plan.ModelSizeBits > 0)
        {
            Derive("plan.model-size", Flag.Parameters.Key, Question.CountParameters(Plan.ModelSizeBits));
        }

        _flags.SizeTasks();
        if (isAsItIs)
        {
            Derive(Flag.Sites.Key, "plan.sites", sites);
            layers.Assume(Origin, question.Has(Flag.Tasks) ? [(FlagTranslator.TaskCellsKey, "0")] : []);
            _flags.ShardByArea(Origin);
            _flags.ApplyLearning(World.DeviceCount);
        }
        else
        {
            DivideDevices();
            _flags.RequireValidValues();
            _flags.ApplyLearning(CountDevices());
            PlanAssumptions.Apply(question, layers);
        }

        layers.Assume(Origin, ("learning.mode", "timing-only"), ("plan.runs", seeksCapacity ? "2000" : "800"));
        layers.Set(Plan.Vary.IsEmpty ? [ScenarioOverride.OfList(VaryKey, [WriteAxis(sites)], Origin)] : []);
        string[] ofTasks = [.. AssignDeadlines()];
        var targets = ListTargets(Draft).Concat(ofTasks);
        Derive("plan.deadline", TargetsKey, ScenarioOverride.OfList(TargetsKey, targets).Value);
    }

    /// <summary>Returns the axis of the survey.</summary>
    private string WriteAxis(int sites)
    {
        // A shard needs 3f + 1 sites to survive the outage of f of them.
        var design = new PlanDesign(Draft);
        var maxShards = design.HasShards ? sites / Math.Max(MinSites, (3 * Plan.Outages) + 1) : 1;
        int[] counts = [.. ShardCounts.Where(count => count <= maxShards)];
        var layouts = Draft.Former.PlanTriesFewLayouts ? counts.Take(2).Union(counts.TakeLast(1)) : counts;
        var byArea = layouts.Select(count => $"{count}+area");
        return World.Load.HasUnequalTasks && design.SharesChains
            ? $"gmuc.shards+gmuc.chains={string.Join(',', byArea)},1+task"
            : $"gmuc.shards={string.Join(',', counts)}";
    }

    /// <summary>Returns a target for each task if <c>--deadline</c> is a list. A shorter list repeats.</summary>
    private IEnumerable<string> AssignDeadlines()
    {
        var times = question.Deadlines;
        if (times.Length > World.Tasks)
        {
            throw new InputException(
                $"--deadline: found {times.Length} times; allowed: at most one per task; add --tasks {times.Length}");
        }

        if (times.Distinct().Count() > 1 && !World.Load.HasUnequalTasks)
        {
            _flags.Warn(Question.Deadline, "the tasks have the same model, so the shortest deadline holds for all");
        }

        return Enumerable.Range(0, !times.IsEmpty && World.Load.HasUnequalTasks ? World.Tasks : 0)
            .Select(task => PlanTarget.AssignTo(task, $"{DeadlineQuantity} <= {times[task % times.Length]}"));
    }

    private void DivideDevices()
    {
        layers.Assume(PlanAssumptions.Origin, [.. FlagTranslator.AreaShards, (Flag.Tasks.Key, "1")]);
        var hasOwnCells = World.Load.Tasks > 1 && Draft.IsWritten(FlagTranslator.TaskCellsKey);
        Derive("plan.sites", FlagTranslator.TaskCellsKey, hasOwnCells ? World.Load.TaskCells : World.MecNodes);
        if (Plan.Devices == 0)
        {
            AssumeFewestDevices();
        }

        if (World.DeviceFile is null)
        {
            Derive("plan.devices", Flag.Devices.Key, _flags.DivideDevices(Plan.Devices));
        }
    }

    /// <summary>Gives each task one device per site, from which the search for the capacity starts.</summary>
    private void AssumeFewestDevices()
    {
        if (question.Attackers.Any(one => one is { IsShare: false, Value: > 0 }))
        {
            throw new InputException(
                $"{Flag.Attackers.Option}: without --devices, plan varies the devices, so give a share, such as 10%");
        }

        layers.Unset("plan.devices");
        layers.Assume(
            PlanAssumptions.Origin, ("plan.devices", $"{Math.Max(World.MecNodes, World.Tasks * World.CellsPerTask)}"));
    }

    /// <summary>Counts the simulated devices, which rounding can make more than <c>plan.devices</c>.</summary>
    private int CountDevices() =>
        World.DeviceFile is not null || Draft.Former.PlanSharesUnroundedDevices ? Plan.Devices : World.DeviceCount;

    /// <summary>Sets a value with the origin of its source, so that an error points to what the user wrote.</summary>
    private void Derive(string source, string key, object value) => layers.Set(new ScenarioOverride(
        key, $"{value}", Draft.IsWritten(source) ? $"{Draft[source].Origin}" : PlanAssumptions.Origin));

    private void LimitRisk(Amount compromised)
    {
        var option = Flag.Compromised.Option;
        var variesSites = PlanStudy.IsVaried(Draft, Flag.Sites.Key);
        var count = variesSites && compromised.IsShare
            ? throw new InputException($"{option}: {VaryKey} varies the sites, so give a number, not a share")
            : compromised.ToCount(
                variesSites ? PlanStudy.ListCandidates(Draft).Max(one => one.Settings.World.MecNodes) : World.MecNodes);
        var targets = count > 0 ? CompromisedSites.LimitRisk(Plan.Targets) : Plan.Targets;
        layers.Set(new(CompromisedSites.Key, $"{count}", option), ScenarioOverride.OfList(TargetsKey, targets, option));

        // The attacking sites of a file count as compromised, so they cannot be more than the flag says.
        if (World.Attacks.MaliciousMecNodes > count && !Draft[Flag.Compromised.Key].Origin.IsCommandLine
            && !Draft.Former.PlanKeepsAttackingSitesOfFile)
        {
            layers.Set(Flag.Compromised.Set(count));
        }
    }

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
            || (plan.ByzantineMecNodes > 0 && scenario.IsNewlyChosen(scenario[CompromisedSites.Key]));
        return hasAttackers && new PlanDesign(scenario).ConsensusKey is not null
            ? CompromisedSites.LimitRisk(targets)
            : targets;
    }

    private static void Validate(ResolvedScenario scenario, int sites)
    {
        var plan = scenario.Settings.Plan;
        var variesSitesOrDevices = new[] { Flag.Sites, Flag.Devices }.Any(one => PlanStudy.IsVaried(scenario, one.Key));
        var asksForShards = new PlanDesign(scenario).HasShards
            && PlanStudy.ParseAxes(scenario) is [] or [{ Keys: ["gmuc.shards"] or ["gmuc.shards", "gmuc.chains"] }]
            && plan.Targets.All(PlanTarget.IsCaptureLimit);
        var listedDevices = scenario.Settings.World.DeviceList?.Devices.Length;
        var hasNamedSites = scenario.Settings.World.Learning.Table is { Sites.IsEmpty: false };
        (bool IsWrong, string Key, string Problem)[] rules =
        [
            (sites == 0, "plan.sites", "is missing; give the number of sites, such as --sites 120, or --network FILE"),
            (plan.Deadline == SimDuration.Zero && !asksForShards, "plan.deadline",
                "is missing; say how long an episode may take, such as --deadline 10s. Without it, plan only "
                    + "compares numbers of shards of two-layer or FLchain"),
            (sites is > 0 and < MinSites, "plan.sites",
                $"found {sites}; a chain needs {MinSites} sites to tolerate a faulty one; "
                    + (hasNamedSites ? "plan without --site-column" : $"give --sites {MinSites} or more")),
            (sites > MaxSites, "plan.sites",
                $"the file has {sites} sites, and at most {MaxSites} are allowed; choose a number, such as "
                    + $"--sites 120"),
            (listedDevices is not null && plan.Devices > 0 && listedDevices != plan.Devices, "plan.devices",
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
                Severity.Error, scenario.IsWritten(rule.Key) ? scenario[rule.Key].Origin : new("plan"), rule.Key,
                rule.Problem)),
        ];
        if (errors.Length > 0)
        {
            throw new InputException(errors);
        }
    }
}
