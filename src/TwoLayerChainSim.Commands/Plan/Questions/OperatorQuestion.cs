using TwoLayerChainSim.Scenarios.Deriving;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The question of how many shards a deployment needs, and whether it meets a deadline.</summary>
/// <remarks>
/// With a deadline, the plan seeks the sites or the devices if they are auto. All that it adds is an overlay, so the
/// stored scenario asks the same question again.
/// </remarks>
internal sealed class OperatorQuestion(Question question, ScenarioLayers layers)
{
    public const string Example = "plan --sites 20 --model-size 2MB --environment public-lte --deadline 1min";

    private const string Origin = PlanAssumptions.Origin;
    private const string DevicesKey = "plan.devices";
    private const string SitesKey = "plan.sites";
    private const string TargetsKey = "plan.targets";
    private const string VaryKey = "plan.vary";
    public const string DeadlineQuantity = "delay p95";

    private readonly FlagTranslator _flags = new(question, layers, question.Sets);

    private ResolvedScenario Draft => layers.Draft;

    private PlanSettings Plan => Draft.Settings.Plan;

    private WorldOptions World => Draft.Settings.World;

    private bool HasDeadline => Plan.Deadline > SimDuration.Zero;

    private bool HasDevices => Plan.Devices > 0 || Draft.IsSet(Flag.Devices.Key) || World.DeviceFile is not null;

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

        return asked.WithChanges([], [], layers => new OperatorQuestion(new() { File = "" }, layers).Expand());
    }

    /// <summary>Applies the flags of a plan, and expands the question unless the scenario has targets.</summary>
    public void Apply()
    {
        PlanGrowth.YieldToOptions(question, layers);
        if (question.Has(Flag.Shards))
        {
            ListShards();
        }

        if (IsAsked(Draft) || Plan.Targets.All(PlanTarget.IsCaptureLimit))
        {
            RequireQuestion();
            Expand();
        }
        else
        {
            LimitRisk(Plan.Targets, TakeCompromised());
        }
    }

    /// <summary>Replaces any axis of shards by the number or the list of the flag.</summary>
    private void ListShards()
    {
        var flag = Flag.Shards;
        var others = Plan.Vary.Where(axis => Flag.GetKey(axis.Split('=', '+')[0].Trim()) != flag.Key);
        var listed = $"{flag.Key}={string.Join(',', question.ShardList.Order())}";
        var design = new PlanDesign(Draft);
        if (question.Shards is null && !design.HasShards && !PlanStudy.IsVaried(Draft, DesignNames.Key))
        {
            throw new InputException($"{flag.Option}: {design.Name} has no shards to compare; leave the option out");
        }

        var axes = question.Shards is null ? others.Append(listed) : others.DefaultIfEmpty(listed);
        layers.Set(ScenarioOverride.OfList(VaryKey, axes, flag.Option));
    }

    private void RequireQuestion()
    {
        // Neither the safety of some sites nor the shards for a load depend on the devices.
        var hasSubject = question.File is not null || HasDevices || HasDeadline || Draft.IsSet(Flag.Sites.Key)
            || IsAsked(Draft) || Draft.IsSet(Shorthands.Compromised) || World.Transactions.Total > 0;
        if (!hasSubject)
        {
            throw new InputException($"plan needs a scenario file or a question, such as: twolayerchain {Example}");
        }
    }

    private void Expand()
    {
        var compromised = TakeCompromised();
        TakeSizes();
        var hasSites = Plan.Sites > 0;

        // A file is a deployment, so its open sizes are searched only if the other size and a deadline ask for that.
        var seeksOtherSize = HasDeadline && hasSites != HasDevices && (hasSites || Plan.Devices > 0);
        var isAsItIs = Plan.Devices == 0 && (HasDevices || (question.File is not null && !seeksOtherSize));
        if (!hasSites && (isAsItIs || (question.File is not null && !HasDeadline)))
        {
            layers.Imply(Flag.Sites.Key, SitesKey, World.MecNodes);
        }

        var sites = ChooseSites(compromised);
        if (isAsItIs)
        {
            _flags.ShardByArea(Origin);
        }
        else
        {
            DivideDevices();
        }

        _flags.RequireValidValues();
        PlanAssumptions.Apply(layers);
        layers.Choose(Origin, ("learning.mode", "timing-only"));
        if (PlanFlags.VariesBackhaul(question) && !question.Names(Flag.Shards.Key) && new PlanDesign(Draft).HasShards)
        {
            var axes = Plan.Vary.Add(ShardAxis.WriteDefault(Draft, sites));
            layers.Set(ScenarioOverride.OfList(VaryKey, axes, Flag.Backhaul.Option));
        }

        if (Plan.Vary.IsEmpty)
        {
            ChooseAxis(ShardAxis.WriteDefault(Draft, sites));
        }

        if (AssignDeadlines().ToArray() is [_, ..] ofTasks)
        {
            layers.Set(ScenarioOverride.OfList(TargetsKey, Plan.Targets.Union(ofTasks), Question.Deadline.Option));
        }

        LimitRisk(ListTargets(Draft), compromised);
    }

    /// <summary>Takes the compromised sites out of the runs, because a plan only computes their risk.</summary>
    private Amount? TakeCompromised()
    {
        const string Key = Shorthands.Compromised;
        if (!Draft.IsSet(Key))
        {
            return null;
        }

        var amount = Amount.Parse(Flag.Compromised, Draft[Key].Value.Text);
        layers.Imply(Key, Key, 0);
        layers.Imply(Key, CompromisedSites.Key, 0);
        return amount;
    }

    /// <summary>Gives the keys of the section <c>plan</c> the sizes that the scenario has in other keys.</summary>
    private void TakeSizes()
    {
        if (Plan.Sites == 0 && Draft.IsSet(Flag.Sites.Key))
        {
            layers.Imply(Flag.Sites.Key, SitesKey, World.MecNodes);
        }

        if (Plan.Devices == 0 && FindTotal() is var (cause, total))
        {
            layers.Imply(cause, DevicesKey, total);
        }

        if (Plan.ModelSizeBits > 0)
        {
            var parameters = Question.CountParameters(Plan.ModelSizeBits);
            if (SizeValues.ScaleOperations(World.Learning, parameters) is { } operations)
            {
                layers.Imply(SizeValues.PlannedModelKey, SizeValues.OperationsKey, operations);
            }

            layers.Imply(SizeValues.PlannedModelKey, Flag.Parameters.Key, parameters);
        }
        else if (Draft.IsSet(Flag.Parameters.Key))
        {
            var bits = ChainOptions.ModelBits(World.Learning.Parameters);
            layers.Imply(Flag.Parameters.Key, SizeValues.PlannedModelKey, $"{bits} bit");
        }
    }

    private (string Cause, int Devices)? FindTotal()
    {
        if (Draft.IsSet(Shorthands.Devices))
        {
            return (Shorthands.Devices, Draft.Settings.TotalDevices);
        }

        if (DeviceFile.Load(Draft) is { } list)
        {
            return (PositionFiles.DeviceKey, list.Devices.Length);
        }

        var ofTable = World.Learning.Table?.DeviceCount ?? 0;
        return ofTable > 0 && Draft[Flag.Devices.Key].Stated is null ? (DataFiles.DeviceKey, ofTable) : null;
    }

    /// <summary>Returns the sites to plan for. If the plan seeks the fewest, they are the most that it tries.</summary>
    private int ChooseSites(Amount? compromised)
    {
        var sites = Plan.Sites;
        if (sites > 0)
        {
            layers.Imply(SitesKey, Flag.Sites.Key, sites);
        }
        else if (SiteAxis.CanSearch(Draft))
        {
            var axis = new SiteAxis(Draft, compromised);
            sites = axis.MostSites;
            layers.Choose(Origin, (Flag.Sites.Key, $"{sites}"));
            ChooseAxis(axis.Write());
        }

        OperatorRules.Validate(Draft, sites);
        return sites;
    }

    private void ChooseAxis(string axis) =>
        layers.Set(ScenarioOverride.OfList(VaryKey, [axis], Origin) with { Overlay = Overlay.Chosen });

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
        const string CellsKey = FlagTranslator.TaskCellsKey;
        layers.Choose(Origin, [.. FlagTranslator.AreaShards, (Flag.Tasks.Key, "1")]);
        if (World.Load.Tasks < 2 || !Draft.IsSet(CellsKey))
        {
            layers.Imply(SitesKey, CellsKey, 0);
        }

        if (Plan.Devices == 0)
        {
            ChooseDevices();
        }

        if (World.DeviceFile is null)
        {
            layers.Imply(DevicesKey, Flag.Devices.Key, SizeValues.DivideDevices(World, Plan.Devices));
        }
    }

    /// <summary>Chooses the default devices or, to start a search for the capacity, one per site and task.</summary>
    private void ChooseDevices()
    {
        var attackers = Amount.Parse(Flag.Attackers, Draft.Settings.Attackers);
        if (HasDeadline && attackers is { IsShare: false, Value: > 0 })
        {
            throw new InputException(
                $"{Flag.Attackers.Option}: without --devices, plan varies the devices, so give a share, such as 10%");
        }

        var cells = Math.Max(World.MecNodes, World.CellsOfAllTasks);
        layers.Choose(Origin, (DevicesKey, $"{(long)cells * (HasDeadline ? 1 : World.DevicesPerMec)}"));
    }

    /// <summary>Lays some targets over those of the scenario, with a limit on the risk of compromised sites.</summary>
    private void LimitRisk(IEnumerable<string> targets, Amount? compromised)
    {
        if (compromised is { } amount)
        {
            var count = amount.ToCount(CountMostSites(amount));
            layers.Imply(Shorthands.Compromised, CompromisedSites.Key, count);
            targets = count > 0 ? CompromisedSites.LimitRisk(targets) : targets;
        }

        var cause = HasDeadline ? Question.Deadline.Key : TargetsKey;
        layers.Imply(cause, TargetsKey, ScenarioOverride.OfList(TargetsKey, targets).Value);
    }

    private int CountMostSites(Amount compromised)
    {
        if (!PlanStudy.IsVaried(Draft, Flag.Sites.Key))
        {
            return World.MecNodes;
        }

        return compromised.IsShare
            ? throw new InputException(
                $"{Flag.Compromised.Option}: {VaryKey} varies the sites, so give a number, not a share")
            : PlanStudy.ListCandidates(Draft).Max(one => one.Settings.World.MecNodes);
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
            || (plan.ByzantineMecNodes > 0 && scenario.IsSet(CompromisedSites.Key));
        return hasAttackers && scenario.ConsensusKey is not null ? CompromisedSites.LimitRisk(targets) : targets;
    }
}
