using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The forecast of which runs compute the same updates, so that only the first of them trains.</summary>
/// <remarks>
/// It orders the runs and sizes the cache. An update is reused only if all its inputs are equal, so a wrong forecast
/// costs time, but never changes a result.
/// </remarks>
internal static class SharedTraining
{
    private static readonly string[] TimingSections = ["backbone", "radio", "d2d", "consensus"];

    private static readonly string[] TimingAxes =
    [
        Flag.Shards.Name, Flag.ModelSize.Name, Flag.Parameters.Name, Flag.Parameters.Key, Flag.Voters.Key,
        Flag.Validators.Key, Flag.Environment.Key,
    ];

    public static string NameGroup(RunKey run) =>
        $"{run.Replication} {string.Join(',', run.Swept.Where(swept => !ChangesOnlyTime(swept.Key)))}";

    /// <summary>Counts the parameters in all updates of the largest run whose design is repeated.</summary>
    public static double CountRepeatedParameters(IEnumerable<PlannedRun> runs) => runs
        .Where(run => run.Trains && run.Key.Replication == 0 && run.Scenario.Settings.TrainsAsBuiltIn)
        .GroupBy(run => (run.TrainingGroup, run.Scenario.Settings.Scheme))
        .Where(repeats => repeats.Count() > 1)
        .Select(repeats => CountParameters(repeats.First().Scenario.Settings))
        .DefaultIfEmpty().Max();

    private static bool ChangesOnlyTime(string axis) => TimingAxes.Contains(axis)
        || TimingSections.Contains(axis.Split('.')[0]) || axis.EndsWith("consensus", StringComparison.Ordinal);

    private static double CountParameters(ScenarioSettings settings)
    {
        // Each site also trains a reference update.
        var world = settings.World;
        var trained = (world.Learning with { Parameters = 0, Operations = 0 }).SizeOfModel();
        return (double)trained.ParameterCount * (world.DeviceCount + world.MecNodes) * settings.Episodes;
    }
}
