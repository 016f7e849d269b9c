using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The length and patience of a plan's runs, and what the scenario leaves to its search.</summary>
internal static class PlanAssumptions
{
    public const string Origin = "chosen by plan";

    /// <summary>The ratio of the tasks' model sizes up to which the largest gets several episodes.</summary>
    private const double MaxSizeRatio = 20;

    public static void Apply(ScenarioLayers layers)
    {
        // A committee that gave up would end its episode early, without a model. Under a load, however, every
        // block of a stopped shard would run through all timeouts, and the other shards would be simulated meanwhile.
        var hasLoad = layers.Draft.Settings.World.Transactions.Total > 0;
        layers.Choose(Origin, hasLoad ? [] : [("consensus.patience", "0")]);
        layers.Choose(Origin, (Flag.Episodes.Key, $"{CountEpisodes(layers.Draft)}"));
    }

    public static bool HasChosenAxes(ResolvedScenario scenario) => scenario.IsSet("plan.vary");

    public static bool HasChosenEnvironment(ResolvedScenario scenario) => scenario.IsSet(Flag.Environment.Key);

    /// <summary>Returns whether runs last until the queues of concurrent tasks are steady.</summary>
    public static bool Settles(ResolvedScenario scenario) => scenario.Settings.World.Load.Tasks > 1
        && IsChosenByPlan(scenario, Flag.Episodes.Key) && !LongOperation.IsLengthened(scenario);

    /// <summary>Returns whether the number of devices is open, so that the plan seeks the most.</summary>
    public static bool SeeksCapacity(ResolvedScenario scenario) =>
        IsChosenByPlan(scenario, "plan.devices") && scenario.Settings.World.DeviceFile is null
        && scenario.Settings.Plan.Deadline > SimDuration.Zero;

    /// <summary>Returns whether a question has no devices, deadline or load, and so is about safety.</summary>
    public static bool AsksForSafety(ResolvedScenario scenario) => IsChosenByPlan(scenario, "plan.devices")
        && scenario.Settings.Plan.Deadline == SimDuration.Zero && scenario.Settings.World.Transactions.Total == 0;

    /// <summary>Returns whether the number of sites is open, so that the plan seeks the fewest.</summary>
    public static bool SeeksSites(ResolvedScenario scenario) =>
        scenario.Settings.Plan is { Sites: 0, Devices: > 0 } && IsChosenByPlan(scenario, "plan.vary")
        && PlanStudy.IsVaried(scenario, Flag.Sites.Key);

    /// <summary>Returns whether reputations, prices, positions, faults or pauses make later episodes differ.</summary>
    public static bool HasUntypicalStart(ResolvedScenario draft) => draft.Settings is not
    {
        Incentive: "none", Faults.IsEmpty: true, World.Movement.Moves: false, World.Chain.HasBlockPeriod: false,
        World.Attacks: { MaliciousFraction: 0, MalfunctioningMecNodes: 0, MaliciousMecNodes: 0 },
    };

    private static int CountEpisodes(ResolvedScenario draft)
    {
        // A much smaller task already runs many episodes during one of the largest.
        var load = draft.Settings.World.Load;
        if (load.SizeRatio > MaxSizeRatio)
        {
            return 1;
        }

        // Concurrent tasks delay each other, so they need a warm-up.
        if (load.Tasks > 1)
        {
            return 5;
        }

        return HasUntypicalStart(draft) ? 8 : 1;
    }

    private static bool IsChosenByPlan(ResolvedScenario scenario, string key) =>
        scenario[key].Overlay == Overlay.Chosen;
}
