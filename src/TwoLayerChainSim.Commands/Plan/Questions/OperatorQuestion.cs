using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Plan.Questions;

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
    public const string DeadlineQuantity = "delay p95";

    private readonly FlagTranslator _flags = new(question, layers, question.Sets);

    private ResolvedScenario Draft => layers.Draft;

    private PlanSettings Plan => Draft.Settings.Plan;

    private WorldOptions World => Draft.Settings.World;

    private bool HasDeadline => Plan.Deadline > SimDuration.Zero;

    /// <summary>Returns whether the scenario sets any part of an operator's question.</summary>
    public static bool IsAsked(ResolvedScenario scenario)
    {
        var plan = scenario.Settings.Plan;
        return plan.Devices != 0 || plan.Sites != 0 || plan.Outages != 0 || plan.ModelSizeBits != 0
            || plan.Deadline > SimDuration.Zero;
    }

    /// <summary>Expands the question in a scenario's keys. Other scenarios stay as they are.</summary>
    /// <exception cref="InputException">The question is incomplete or contradicts the scenario.</exception>
    public static ScenarioReadResult Expand(ScenarioReadResult read)
    {
        if (read.Scenario is not { } asked || !IsAsked(asked))
        {
            return read;
        }

        return asked.WithChanges([], [], layers => new OperatorQuestion(new Question(), layers).Expand());
    }

    /// <summary>Applies the flags, and expands the question if there is one.</summary>
    public void Apply()
    {
        _flags.ChooseConsensus();
        new AttackFlags(question, layers, _flags).ChooseAttack();
        var hasOwnAxes = !Plan.Vary.IsEmpty && Draft[VaryKey].Source.Flag != Flag.Backhaul;
        var hasOwnPlan = hasOwnAxes || !Plan.Targets.IsEmpty;
        var lacksDevices = LacksDevices(hasOwnPlan);

        // Neither the risk of compromised sites nor the shards for a load depend on the devices.
        if (lacksDevices && !HasDeadline && !question.Has(Flag.Compromised) && question.Transactions is not > 0)
        {
            throw new InputException(DescribeMissingQuestion());
        }

        if (IsAsked(Draft) || !hasOwnPlan)
        {
            Expand(lacksDevices);
        }
        else
        {
            _flags.ApplyLearning(World.DeviceCount);
            _flags.OfferTransactions();
            _flags.Crash();
        }

        if (question.Has(Flag.Shards) && !PlanAssumptions.SeeksSites(Draft))
        {
            ApplyShards();
        }

        if (question.Compromised is { } compromised)
        {
            LimitRisk(compromised);
        }
    }

    /// <summary>Replaces any axis of shards by the number or the list of the flag.</summary>
    private void ApplyShards()
    {
        var flag = Flag.Shards;
        var others = Plan.Vary.Where(axis => Flag.GetKey(axis.Split('=', '+')[0].Trim()) != flag.Key);
        var listed = $"{flag.Key}={string.Join(',', question.ShardList.Order())}";
        if (question.Shards is { } only)
        {
            layers.Set(flag.Set(only), ScenarioOverride.OfList(VaryKey, others.DefaultIfEmpty(listed), flag.Option));
            return;
        }

        if (question.Sets(flag.Key))
        {
            throw new InputException($"{flag.Option} and --set {flag.Key} set the same key; keep one");
        }

        var design = new PlanDesign(Draft);
        if (!design.HasShards && !PlanStudy.IsVaried(Draft, DesignNames.Key))
        {
            throw new InputException($"{flag.Option}: {design.Name} has no shards to compare; leave the option out");
        }

        layers.Set(ScenarioOverride.OfList(VaryKey, others.Append(listed), flag.Option));
    }

    private bool LacksDevices(bool hasOwnPlan)
    {
        var hasDeployment = question.File is not null || Draft.Settings.Compare.HasDesigns;
        if (hasDeployment || Plan.Devices != 0)
        {
            return false;
        }

        return IsAsked(Draft) ? World.DeviceFile is null : !hasOwnPlan;
    }

    private string DescribeMissingQuestion()
    {
        if (!IsAsked(Draft) && World.BackboneFile is null)
        {
            return $"plan needs a scenario file or a question, such as: twolayerchain {Example}";
        }

        return "plan also needs the number of devices (--devices), or a deadline for which it finds the most "
            + "devices that fit (--deadline 1min)";
    }

    private void Expand(bool lacksDevices = false)
    {
        const string Origin = PlanAssumptions.Origin;
        if (!Draft.Settings.Compare.HasDesigns && DeviceFile.Load(Draft) is { } list)
        {
            layers.Assume(Origin, ("plan.devices", $"{list.Devices.Length}"));
        }

        var isAsItIs = Plan.Devices == 0 && !lacksDevices;
        if (!isAsItIs || question.Has(Flag.Network))
        {
            _flags.AssumeNetwork(Origin);
            PlanAssumptions.AssumeSites(question, layers);
        }

        _flags.OfferTransactions();
        _flags.SizeTasks();
        var sites = ChooseSites(isAsItIs);
        if (Plan.ModelSizeBits > 0)
        {
            Derive("plan.model-size", Flag.Parameters.Key, Question.CountParameters(Plan.ModelSizeBits));
        }

        _flags.Crash();
        if (isAsItIs)
        {
            KeepDeployment(sites);
        }
        else
        {
            DivideDevices();
            _flags.RequireValidValues();
            _flags.ApplyLearning(CountDevices());
            PlanAssumptions.Apply(question, layers);
        }

        var runs = lacksDevices || PlanAssumptions.SeeksSites(Draft) ? "2000" : "800";
        layers.Assume(Origin, ("learning.mode", "timing-only"), ("plan.runs", runs));
        if (Plan.Vary.IsEmpty)
        {
            var axis = ShardAxis.WriteDefault(Draft, sites);
            layers.Set(ScenarioOverride.OfList(VaryKey, [axis], Origin) with { SetBy = Setter.Assumption });
        }

        string[] ofTasks = [.. AssignDeadlines()];
        var targets = ListTargets(Draft).Concat(ofTasks);
        Derive("plan.deadline", TargetsKey, ScenarioOverride.OfList(TargetsKey, targets).Value);
    }

    /// <summary>Sets the sites to plan for. If the plan seeks the fewest, they are the most that it tries.</summary>
    private int ChooseSites(bool isAsItIs)
    {
        // The candidates of a stored search do not suit a changed question.
        if (Draft[Flag.Sites.Key].SetBy == Setter.Assumption && (Plan.Sites > 0 || !question.Flags.IsEmpty))
        {
            layers.Unset(Flag.Sites.Key);
            layers.Unset(VaryKey);
            if (Draft[Flag.Shards.Key].SetBy == Setter.Assumption)
            {
                layers.Unset(Flag.Shards.Key);
            }
        }

        if (CountSites(isAsItIs) == 0 && SiteAxis.CanSearch(Draft))
        {
            var axis = new SiteAxis(question, Draft);
            layers.Assume(PlanAssumptions.Origin, (Flag.Sites.Key, $"{axis.MostSites}"));
            layers.Set(ScenarioOverride.OfList(VaryKey, [axis.Write()], "plan") with { SetBy = Setter.Assumption });

            // A stored question tells by this assumption that the user has listed no shards, so that any may be tried.
            if (!question.Has(Flag.Shards))
            {
                layers.Assume(PlanAssumptions.Origin, (Flag.Shards.Key, "1"));
            }
        }

        var sites = CountSites(isAsItIs);
        OperatorRules.Validate(Draft, sites);
        if (!PlanAssumptions.SeeksSites(Draft))
        {
            Derive("plan.sites", Flag.Sites.Key, sites);
        }

        return sites;
    }

    /// <summary>Returns the number of sites to plan for; 0 if the user must still give one.</summary>
    private int CountSites(bool isAsItIs)
    {
        if (Plan.Sites > 0)
        {
            return Plan.Sites;
        }

        if (isAsItIs || Draft.IsWritten(Flag.Sites.Key))
        {
            return World.MecNodes;
        }

        return World.BackboneFile is null ? 0 : BackboneFile.CountSites(Draft);
    }

    private void KeepDeployment(int sites)
    {
        Derive(Flag.Sites.Key, "plan.sites", sites);
        if (question.Has(Flag.Tasks))
        {
            layers.Assume(PlanAssumptions.Origin, (FlagTranslator.TaskCellsKey, "0"));
        }

        _flags.ShardByArea(PlanAssumptions.Origin);
        _flags.ApplyLearning(World.DeviceCount);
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

        if (times.IsEmpty || !World.Load.HasUnequalTasks)
        {
            return [];
        }

        return Enumerable.Range(0, World.Tasks)
            .Select(task => PlanTarget.AssignTo(task, $"{DeadlineQuantity} <= {times[task % times.Length]}"));
    }

    private void DivideDevices()
    {
        layers.Assume(PlanAssumptions.Origin, [.. FlagTranslator.AreaShards, (Flag.Tasks.Key, "1")]);
        if (PlanAssumptions.SeeksSites(Draft))
        {
            Derive("plan.sites", FlagTranslator.TaskCellsKey, 0);
            Derive("plan.devices", Flag.Devices.Key, FlagTranslator.CountPerCell(World, Plan.Devices));
            return;
        }

        var hasOwnCells = World.Load.Tasks > 1 && Draft.IsWritten(FlagTranslator.TaskCellsKey);
        Derive("plan.sites", FlagTranslator.TaskCellsKey, hasOwnCells ? World.Load.TaskCells : World.MecNodes);
        if (Plan.Devices == 0 || PlanAssumptions.HasStoredDevices(Draft))
        {
            AssumeDevices();
        }

        if (World.DeviceFile is null)
        {
            Derive("plan.devices", Flag.Devices.Key, _flags.DivideDevices(Plan.Devices));
        }
    }

    /// <summary>Assumes the default devices or, to start a search for the capacity, one per site and task.</summary>
    private void AssumeDevices()
    {
        if (HasDeadline && question.Attackers.Any(one => one is { IsShare: false, Value: > 0 }))
        {
            throw new InputException(
                $"{Flag.Attackers.Option}: without --devices, plan varies the devices, so give a share, such as 10%");
        }

        var cells = Math.Max(World.MecNodes, World.Tasks * World.CellsPerTask);
        var perCell = HasDeadline ? 1 : World.DevicesPerMec;
        layers.Unset("plan.devices");
        layers.Assume(PlanAssumptions.Origin, ("plan.devices", $"{(long)cells * perCell}"));
    }

    /// <summary>Counts the simulated devices, which rounding can make more than <c>plan.devices</c>.</summary>
    private int CountDevices() =>
        World.DeviceFile is not null || PlanAssumptions.SeeksSites(Draft) ? Plan.Devices : World.DeviceCount;

    /// <summary>Sets a value with the origin of its source, so that an error points to what the user wrote.</summary>
    private void Derive(string source, string key, object value) => layers.Set(new ScenarioOverride(
        key, $"{value}", Draft.IsWritten(source) ? $"{Draft[source].Origin}" : PlanAssumptions.Origin));

    private void LimitRisk(Amount compromised)
    {
        var option = Flag.Compromised.Option;
        var sites = World.MecNodes;
        if (PlanStudy.IsVaried(Draft, Flag.Sites.Key))
        {
            if (compromised.IsShare)
            {
                throw new InputException($"{option}: {VaryKey} varies the sites, so give a number, not a share");
            }

            sites = PlanStudy.ListCandidates(Draft).Max(one => one.Settings.World.MecNodes);
        }

        var count = compromised.ToCount(sites);
        var targets = count > 0 ? CompromisedSites.LimitRisk(Plan.Targets) : Plan.Targets;
        layers.Set(new(CompromisedSites.Key, $"{count}", option), ScenarioOverride.OfList(TargetsKey, targets, option));

        // The attacking sites of a file count as compromised, so they cannot be more than the flag says.
        if (World.Attacks.MaliciousMecNodes > count && !Draft[Flag.Compromised.Key].IsOverride)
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
            || (plan.ByzantineMecNodes > 0 && scenario[CompromisedSites.Key].IsNewlyChosen);
        if (hasAttackers && scenario.ConsensusKey is not null)
        {
            targets = CompromisedSites.LimitRisk(targets);
        }

        return targets;
    }
}
