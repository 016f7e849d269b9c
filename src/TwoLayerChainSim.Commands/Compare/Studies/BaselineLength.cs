namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The default number of episodes of a comparison with the baselines.</summary>
/// <remarks>A baseline takes more steps per episode than a federation, so a short run would favour it.</remarks>
internal static class BaselineLength
{
    /// <summary>The length at which tables of some thousand rows have settled (docs/guides/table.md).</summary>
    public const int SettledEpisodes = 100;

    /// <summary>The work of a run, in training steps on one row of a small table. It takes a few seconds.</summary>
    private const double MaxWork = 5e6;

    /// <summary>The size of a model that doubles the time of a training step.</summary>
    private const double ParametersPerStep = 1e4;

    /// <summary>The work of simulating one device in an episode.</summary>
    private const double StepsPerDevice = 100;

    private const int Multiple = 10;

    /// <summary>Returns the episodes for a scenario that leaves them open; null to keep its own.</summary>
    /// <remarks>The time that a user's program needs is unknown, so its studies are not made longer.</remarks>
    public static int? Choose(ResolvedScenario scenario)
    {
        var settings = scenario.Settings;
        if (!scenario.Trains || !settings.World.Learning.Program.IsNone || !ComparisonTerms.HasBaselines(scenario))
        {
            return null;
        }

        var affordable = Math.Min(SettledEpisodes, MaxWork / EstimateWork(settings.World));
        var episodes = Multiple * (int)(affordable / Multiple);
        return episodes > settings.Episodes ? episodes : null;
    }

    private static double EstimateWork(WorldOptions world)
    {
        var learning = world.Learning;
        var stepsPerSample = 1 + (learning.CreateModel().ParameterCount / ParametersPerStep);
        var training = stepsPerSample * learning.SamplesPerDevice * learning.Training.LocalEpochs;
        return world.DeviceCount * (StepsPerDevice + training);
    }
}
