using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The repetition of a run without its backdoor, against which the backdoor is judged.</summary>
/// <remarks>A clean model also gives the attackers' label to some marked images, on skewed data to many.</remarks>
/// <param name="threads">The number of threads on which devices train.</param>
internal sealed class BackdoorControl(
    PlannedRun planned, RunFactory factory, int threads, CancellationToken cancellation)
{
    private readonly ScenarioSettings _settings = planned.Scenario.Settings;
    private EpisodeReport[] _reports = [];

    /// <summary>Returns whether the backdoor adds more to the success in an episode than is tolerated.</summary>
    public bool HasSucceededIn(EpisodeReport attacked)
    {
        var clean = RunTo(attacked.Episode).Where(one => (one.Task, one.Episode) == (attacked.Task, attacked.Episode));
        return attacked.BackdoorSuccess - clean.Max(one => one.BackdoorSuccess) > _settings.Stress.MaxBackdoorSuccess;
    }

    /// <summary>Adds the comparison to a result, unless its backdoor is far from a break even without it.</summary>
    public ReplicationResult Complete(ReplicationResult result)
    {
        if (result.Activity is not { MaliciousDevices: > 0 } activity)
        {
            return result;
        }

        // The runs of plan have only their final values.
        int GetEpisode(Measurement value) => value.Episode ?? _settings.Episodes;
        Measurement[] judged = [.. PointStatuses.SelectLast(result.Measurements, Metrics.BackdoorSuccess)];
        if (!judged.Any(value => 2 * value.Value > _settings.Stress.MaxBackdoorSuccess))
        {
            return result;
        }

        var byEpisode = RunTo(judged.Max(GetEpisode)).ToLookup(report => report.Episode);
        double GetClean(Measurement value) => byEpisode[GetEpisode(value)]
            .Where(report => value.Task is "" || value.Task == $"{report.Task}")
            .Average(report => report.BackdoorSuccess) ?? 0;
        var clean = judged.Select(value => value with { Value = GetClean(value) });
        var effect = new BackdoorEffect(
            LargestGain: judged.Max(value => value.Value - GetClean(value)) ?? 0,
            FinalCleanSuccess: Measurement.GetFinal(clean, Metrics.BackdoorSuccess) ?? 0);
        return result with { Activity = activity with { Backdoor = effect } };
    }

    /// <summary>Simulates the clean run up to at least an episode.</summary>
    private EpisodeReport[] RunTo(int episode)
    {
        if (_reports.Any(report => report.Episode >= episode))
        {
            return _reports;
        }

        // A second request gets all episodes, so that the run is not repeated for each.
        var mayStop = _reports is [] && _settings is { IsBuiltIn: true, World.Tasks: 1 };
        var run = factory.Create(planned.Key.Replication, threads, new(_settings.Episodes, RemoveBackdoor));
        var reports = new List<EpisodeReport>();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        run.EpisodeCompleted += report =>
        {
            reports.Add(report);
            if (mayStop && report.Episode == episode)
            {
                stop.Cancel();
            }
        };
        try
        {
            run.Execute(stop.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            // The remaining episodes are not needed.
        }

        return _reports = [.. reports];
    }

    /// <remarks>A program that adds its own trigger does so on every malicious device.</remarks>
    private static WorldOptions RemoveBackdoor(WorldOptions world) => world with
    {
        Attacks = world.Attacks.HasBackdoor && world.Learning.ProgramFacts is not { LoadsOwnData: true }
            ? world.Attacks with { BackdoorShare = 0 }
            : world.Attacks with { MaliciousFraction = 0 },
    };
}
