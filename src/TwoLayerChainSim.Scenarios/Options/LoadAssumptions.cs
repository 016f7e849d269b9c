using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Options;

/// <summary>The values that <c>--transactions</c> gives to the keys that the user has not set.</summary>
internal static class LoadAssumptions
{
    public const string CostKey = "consensus.entry-processing";
    public const string CrossShardKey = "transactions.cross-shard";

    /// <summary>The time per transaction that gives the published peak of Fabric 2.5, 2,947 per second.</summary>
    public const string FabricCost = "0.33 ms";

    private const string ModeKey = "learning.mode";

    /// <summary>Fabric advises a batch time of at least the count divided by the peak rate.</summary>
    private static readonly (string Key, string Value)[] Chain =
    [
        (CostKey, FabricCost), ("gmuc.batch-count", "500"), ("gmuc.batch-time", "0.2 s"),
        ("transactions.arrivals", "even"),
    ];

    /// <summary>A short study of two-layer, since the work grows with the simulated time.</summary>
    private static readonly (string Key, string Value)[] ShortStudy =
    [
        (Flag.Designs.Key, "[two-layer]"), (ScenarioSettings.ReplicationsKey, "1"), (Flag.Parameters.Key, "25000"),
        (ModeKey, "timing-only"), (Flag.Episodes.Key, "1"),
    ];

    /// <summary>The keys with which a user asks about learning, too.</summary>
    private static readonly string[] LearningKeys = ["learning.data", "learning.program", DataFiles.LabelKey];

    private static readonly string[] ModelKeys = ["learning.model", "learning.hidden-units", Flag.TaskSizesKey];

    /// <summary>Assumes Fabric's checking and block cutter for a load.</summary>
    public static void AssumeChain(ScenarioLayers layers, bool hasLoad)
    {
        var open = Chain.Where(assumed => hasLoad && !layers.Draft.IsChosen(assumed.Key));
        layers.Imply(Flag.Transactions, open, Setter.Assumption);

        // The point without a load has the leaders of those with one.
        if (!hasLoad && layers.Draft.Settings.World.Chain.Leader == LeaderOrder.Auto)
        {
            layers.Imply(Flag.Transactions, [(ChainOptions.LeaderKey, "by-protocol")], Setter.Assumption);
        }
    }

    public static bool IsOfShortStudy(ScenarioKey key) => ShortStudy.Any(assumed => assumed.Key == key.Path);

    /// <summary>Withdraws a saved short study, in which no model could be attacked.</summary>
    public static void TrainForStress(ScenarioLayers layers)
    {
        if (layers.Draft[ModeKey].ImpliedBy is null)
        {
            return;
        }

        // Some of the designs that stress would add cannot carry a load.
        layers.Withdraw([Flag.Transactions], stays: key => !IsOfShortStudy(key) || key.Path == Flag.Designs.Key);
        layers.Assume(Flag.Transactions.Option, (StressSettings.SchemesKey, layers.Draft[Flag.Designs.Key].Value.Yaml));
    }

    /// <summary>Assumes a short study for a load, or withdraws what other options outdate in a saved one.</summary>
    public static void AssumeShortStudy(ScenarioLayers layers, Question question, bool isComparison)
    {
        var (draft, isTyped) = (layers.Draft, question.Transactions > 0);
        bool IsAsked(string key) => draft[key].IsGiven && (isTyped || draft[key].IsOverride)
            && draft[key].Value is not ({ Yaml: "[]" } or { Text: "none" });
        var hasTarget = isComparison && IsAsked(CompareSettings.TargetsKey) && (draft.Trains || !IsAsked(ModeKey));
        var learns = hasTarget || LearningKeys.Any(IsAsked) || (draft.Trains && IsAsked(ModeKey));
        var hasFaults = IsAsked(Flag.Crashed.Key) || question.Has(Flag.Crashed)
            || question.Varied.Contains(Flag.Crashed);
        bool Applies(string key) => key switch
        {
            CompareSettings.DesignsKey => isComparison || draft.Settings.Compare.HasDesigns,

            // The time to a target moves in whole episodes, so one run can be far off.
            ScenarioSettings.ReplicationsKey => (isComparison || !isTyped) && !hasTarget,
            ModeKey => !learns,
            "episodes" => !learns && !hasFaults,
            _ => !LearningKeys.Concat(ModelKeys).Any(IsAsked),
        };

        var assumed = ShortStudy.Where(one => isTyped && Applies(one.Key) && !draft[one.Key].IsGiven);
        layers.Imply(Flag.Transactions, assumed, Setter.Assumption);
        foreach (var (key, _) in ShortStudy.Where(one => draft[one.Key].ImpliedBy is not null && !Applies(one.Key)))
        {
            layers.Withdraw(key);
        }
    }
}
