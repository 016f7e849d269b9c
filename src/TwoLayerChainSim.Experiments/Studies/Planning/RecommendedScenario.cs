using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>The scenario of a plan's advice, with which the other commands repeat its delay.</summary>
internal static class RecommendedScenario
{
    public const string FileName = "recommended.yaml";

    public static void Write(ResultFolder folder, PlanStudy study, PlanState state, PlanCandidate advice)
    {
        var planned = study.ScenarioOf(advice);
        var (world, scheme) = (planned.Settings.World, planned.Settings.Scheme);
        var rival = scheme == TwoLayerScheme.Entry.Name ? FlChainScheme.Entry.Name : TwoLayerScheme.Entry.Name;
        var runs = study.SurveysShards
            ? new ShardSurvey(study, state.Candidates).EstimateDelay(advice).Count
            : Math.Min(advice.Samples.Count, ShardSurvey.MaxRuns);
        ScenarioOverride[] changes =
        [
            new("name", "recommended"), new("replications", $"{Math.Max(1, runs)}"), new(DesignNames.Key, scheme),
            new(Flag.Designs.Key, $"[{scheme}, {rival}]"), Flag.AsPublished.Set("own"),
            .. world.Load is { Tasks: > 0 } load && load.TaskCells == world.MecNodes
                ? [new(FlagTranslator.TaskCellsKey, "0")]
                : Array.Empty<ScenarioOverride>(),
        ];

        // A config.yaml writes every key, and the sections of commands would change the deployment.
        var values =
            from value in planned.Changed(changes).Values
            let key = value.Key.Path
            let isOfCommand = value.Key.Section is "plan" or "compare" or "sweep" or "map" or "stress"
                && key != "compare.capped-committee"
            let isNeeded = DependentDefaults.Keys.Contains(key) || ScenarioTemplate.GetComment(key) is not ""
                || !planned.HasDefault(key)
            where changes.Any(change => change.Key == key) || (!isOfCommand && isNeeded)
            select value;
        PortableScenario.Write(
            folder, FileName, "The advice of plan, for run, compare, why, stress and explore.", values,
            ScenarioTemplate.GetComment);
    }
}
