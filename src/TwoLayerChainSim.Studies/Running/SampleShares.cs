using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The division of a data set that is too small for the default numbers of samples.</summary>
internal static class SampleShares
{
    public const string Key = DataFiles.SamplesKey;
    public const string Origin = "the size of the data set";

    private const string ValidationKey = "learning.validation-samples";

    /// <summary>Lowers the default number of devices until each has a row of a small table.</summary>
    public static ResolvedScenario FitDevicesToTable(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        var rows = world.Learning.Table?.Data.Train.Count;
        return rows < world.DeviceCount && rows >= world.MecNodes
            ? scenario.Changed([new(Flag.Devices.Key, $"{rows / world.MecNodes}", Origin)])
            : scenario;
    }

    /// <summary>Lowers the samples of devices and validation sets by one factor, unless the user set them.</summary>
    /// <param name="points">The scenarios that will run. The largest decides, so that all have equal shares.</param>
    public static ResolvedScenario Fit(ResolvedScenario scenario, IEnumerable<ResolvedScenario> points)
    {
        var largest = points.Distinct()
            .Where(point => point is { Trains: true, Settings.World.Learning.Data: ImageOrigin.Idx })
            .Where(point => !point.IsSet(Key) && point.Settings.World.Learning.Table is null)
            .MaxBy(point => ScenarioWork.SamplesNeeded(point.Settings.World));
        if (largest is null)
        {
            return scenario;
        }

        var world = largest.Settings.World;
        var reserved = scenario.IsSet(ValidationKey) ? world.MecNodes * world.Learning.ValidationSamples : 0;
        var factor = (Preparation.LoadData(largest).Images.Train.Count - reserved)
            / (ScenarioWork.SamplesNeeded(world) - reserved);
        var shares = new[] { Key, ValidationKey }.Where(key => !scenario.IsSet(key))
            .ToDictionary(key => key, key => Rounding.Down(factor * largest[key].Value.Number));
        return factor >= 1 || shares.Values.Min() < 1
            ? scenario
            : scenario.Changed(shares.Select(share => new ScenarioOverride(share.Key, $"{share.Value}", Origin)));
    }
}
