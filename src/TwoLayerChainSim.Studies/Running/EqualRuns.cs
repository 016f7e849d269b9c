using System.Runtime.CompilerServices;
using System.Text;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The recognition of runs that one simulation can serve, whichever studies they belong to.</summary>
internal static class EqualRuns
{
    /// <summary>The keys of the section <c>compare</c> that a run reads. The others only select runs.</summary>
    private static readonly string[] ReadByRuns = ["compare.capped-committee", CompareSettings.TargetsKey];

    private static readonly ConditionalWeakTable<ResolvedScenario, string> Hashes = [];

    /// <summary>Returns a value that is equal for runs that differ at most in their number of episodes.</summary>
    public static (string Settings, int Replication, bool SkipsSetUp) Identify(PlannedRun run) =>
        (Identify(run.Scenario), run.Key.Replication, run.SkipsSetUp);

    /// <summary>Returns a text that is equal for scenarios that differ at most in their episodes and runs.</summary>
    public static string Identify(ResolvedScenario scenario) => Hashes.GetValue(scenario, Hash);

    /// <summary>Groups runs so that each one is all or the start of the first in its group.</summary>
    public static IEnumerable<PlannedRun[]> Group(IEnumerable<PlannedRun> runs) =>
        from run in runs
        let settings = run.Scenario.Settings
        group run by run.Trials is null && settings.IsBuiltIn
            ? (Identify(run), DependsOnLength(settings) ? settings.Episodes : 0)
            : (object)run.Key
        into equal
        select equal.OrderByDescending(run => run.Scenario.Settings.Episodes).ToArray();

    /// <summary>A privacy budget is spread over all episodes, and concurrent work goes on after the last one.</summary>
    private static bool DependsOnLength(ScenarioSettings settings) =>
        settings.World is not { Tasks: 1, Load.Tasks: 0, Transactions.Rate: 0, Privacy.Noise: PrivacyNoise.None }
        || settings.World.Movement.Model == MovementModel.Trace
        || settings.Schemes.FlChain.Mode != FlChainMode.Synchronous;

    /// <remarks>Unlike the hash of config.yaml, this one tells files and folders apart by their paths.</remarks>
    private static string Hash(ResolvedScenario scenario) => FileHash.Compute(Encoding.UTF8.GetBytes(string.Join(
        '\n',
        from value in scenario.Values
        where value.Key.Path is not ("episodes" or "replications") && scenario.IsReadByRuns(value.Key)
            && (value.Key.Section != "compare" || ReadByRuns.Contains(value.Key.Path))
            && (value.Key.Path != Flag.Validators.Key || scenario.Settings.World.Gmuc.Validators is not null)
        select $"{value.Value.Yaml}\n{value.Value.Text}")));
}
