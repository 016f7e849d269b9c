using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids.Forecasts;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The one decision whether a run that only measures times may skip training.</summary>
/// <remarks>
/// A study first applies <see cref="Defer"/>, because its points may be too large for the rules of training.
/// <see cref="Decide"/> then switches training on again for each point whose times need it.
/// </remarks>
internal static class TrainingNeed
{
    public const string ModeKey = "learning.mode";

    /// <summary>The longest run for which <c>UntrainedAgreementTests</c> shows that both modes agree.</summary>
    public const int MaxTestedEpisodes = 10;

    /// <summary>With a third of attackers, votes stall until enough are excluded, so every verdict matters.</summary>
    public const double MaxTestedAttackers = 0.3;

    /// <summary>The sections whose keys can change the verdicts of the update check, or their consequences.</summary>
    private static readonly string[] LearningSections =
        ["learning", "aggregation", "privacy", "compression", "attacks", "reputation"];

    /// <summary>The keys of those sections that may have any value in the tested range.</summary>
    private static readonly string[] FreeKeys =
    [
        ModeKey, Flag.Parameters.Key, "learning.operations", "learning.train-samples", "learning.test-samples",
        "learning.deadline", "aggregation.check", "aggregation.failover", "aggregation.at-edge", Flag.Attackers.Key,
        ScenarioSettings.MalfunctionsKey, AttackSuite.VotesKey,
    ];

    /// <summary>Switches training off for good.</summary>
    public static ScenarioOverride Off { get; } = new(ModeKey, "timing-only");

    /// <summary>Returns the value that switches a scenario's training off until <see cref="Decide"/>.</summary>
    public static ScenarioOverride Defer(ResolvedScenario scenario) => scenario.Trains
        ? new(ModeKey, "timing-only", "only times are needed") { Overlay = Overlay.Provisional }
        : Off;

    /// <summary>Returns whether the user has asked for training, which the point has not got.</summary>
    public static bool IsStillAsked(ResolvedScenario point) => IsDeferred(point) && point[ModeKey].Stated is not null;

    /// <summary>Returns a deferred point with training if it needs that and can have it; else the point.</summary>
    /// <param name="isFree">Tells the scenarios that train anyway, so that their times cost nothing.</param>
    public static ResolvedScenario Decide(ResolvedScenario point, Func<ResolvedScenario, bool>? isFree = null)
    {
        if (!IsDeferred(point))
        {
            return point;
        }

        if (IsStillAsked(point) || (CanMatter(point.Settings) && !IsTested(point)))
        {
            return Train(point) ?? point;
        }

        return isFree is not null && Train(point) is { } trained && isFree(trained) ? trained : point;
    }

    /// <summary>Returns false if a rate of detection would no longer act, or training has an unknown cost.</summary>
    public static bool MayTrain(ResolvedScenario scenario) => !scenario.Settings.HasOwnCode
        && scenario.Settings.World.Attacks
            is not ({ Suspected: > 0 } or { HasFixedDetection: true, MaliciousFraction: > 0 });

    /// <summary>Returns whether the data or the values of updates may decide something that takes time.</summary>
    /// <remarks>Attackers may also ruin the model, and a ruined design is not ranked by speed.</remarks>
    public static bool CanMatter(ScenarioSettings settings) => settings.HasUnequalData
        || settings.World.Attacks is not { MaliciousFraction: 0, MalfunctioningMecNodes: 0, MaliciousMecNodes: 0 }
        || settings.HasOwnCode
        || settings.Incentive != "none"
        || settings.Check != QualityCheck.None
        || SchemeCatalog.Find(settings.Scheme) is { Keys.IsDefault: true } or { Metrics: not null };

    /// <summary>Returns whether a run draws the verdicts of its check outside the range that tests cover.</summary>
    public static bool AssumesExclusions(ResolvedScenario scenario) =>
        !scenario.Trains && scenario.Settings.Check != QualityCheck.None && MayExclude(scenario.Settings)
        && !IsTested(scenario);

    /// <remarks>A check also excludes honest devices if their data differ or the model has stopped learning.</remarks>
    private static bool MayExclude(ScenarioSettings settings) =>
        settings.World.Attacks.MaliciousFraction > 0 || settings.HasUnequalData
        || settings.Episodes > MaxTestedEpisodes;

    private static bool IsDeferred(ResolvedScenario point) => point[ModeKey].Overlay == Overlay.Provisional;

    /// <summary>Returns whether tests show that the times with and without training agree within 3 %.</summary>
    private static bool IsTested(ResolvedScenario scenario) =>
        scenario.Settings is
        {
            IsBuiltIn: true, Incentive: "none", Episodes: <= MaxTestedEpisodes,
            Check: QualityCheck.None or QualityCheck.Reference,
            World.Attacks: { MaliciousFraction: <= MaxTestedAttackers, MalfunctioningMecNodes: <= 1 },
        }
        && scenario.Values.Select(value => value.Key)
            .Where(key => LearningSections.Contains(key.Section) && !FreeKeys.Contains(key.Path))
            .All(key => scenario.HasDefault(key.Path));

    /// <summary>Returns a point with training; null if it may not train, or lacks data or memory.</summary>
    public static ResolvedScenario? Train(ResolvedScenario point)
    {
        if (!MayTrain(point))
        {
            return null;
        }

        var trained = point.With(new ScenarioOverride(ModeKey, "real")).Scenario;
        return trained is not null && SuitsData(trained.Settings.World) && WorkLimits.FitsMemory(trained)
            ? trained
            : null;
    }

    private static bool SuitsData(WorldOptions world)
    {
        var learning = world.Learning;
        if (learning.Table is not { } table)
        {
            return learning.Data != ImageOrigin.Idx
                || ScenarioWork.SamplesNeeded(world) <= learning.OwnProfile?.TrainCount;
        }

        if (world.Attacks.HasBackdoor)
        {
            return false;
        }

        if (table.DeviceCount > 0)
        {
            return world.DeviceCount <= table.DeviceCount;
        }

        // Unless the user set their number, the rows are divided anew for each size.
        var fewestRows = learning.Partition == PartitionKind.LabelShards ? learning.LabelShards.ShardsPerDevice : 1;
        var rowsPerDevice = learning.UsesAllSamples ? fewestRows : learning.SamplesPerDevice;
        var rows = world.HasRowsOfSites
            ? (long)world.MecNodes * table.Sites.Min(site => site.Samples.Length)
            : table.Data.Train.Count;
        return (long)world.DeviceCount * rowsPerDevice <= rows;
    }
}
