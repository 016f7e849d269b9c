using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Running.Faults;

/// <summary>The steady state of a load if a lasting fault begins only after the run that has measured it.</summary>
/// <remarks>The row without a load is measured like those with one.</remarks>
internal static class LateOnset
{
    /// <summary>Lays out a run that has all lasting faults; null if the user's has met them, or has no load.</summary>
    public static RecoveryWindow? Find(ResolvedScenario scenario, RunActivity? own)
    {
        var isSteady = scenario.Settings.World.Transactions.Total > 0 || scenario.HasAxis(Flag.Transactions.Key);
        bool IsMissed(FaultSpec fault) => fault.BeginsLater
            && own!.Faults!.Any(hits => hits is { FirstEpisode: 0, HasVictims: true } && hits.Name == fault.Name);
        if (!isSteady || own is not { StopsLater: false, Faults: not null } || !LastingFaults.AreNoticed(scenario)
            || !LastingFaults.List(scenario).Any(IsMissed))
        {
            return null;
        }

        var faults = LastingFaults.Settle(scenario, keep: fault => fault.Ends ? fault.TurnOff() : fault);
        return new(faults, Onset: 0, Rotation: Math.Max(2, scenario.Settings.Episodes));
    }

    /// <summary>Replaces the results of the steady state by those of such a run.</summary>
    public static ReplicationResult Apply(
        ReplicationResult result, PlannedRun planned, RunFactory factory, CancellationToken cancellation)
    {
        if (RecoveredTimes.IsStress(planned) || Find(planned.Scenario, result.Activity) is not { } window)
        {
            return result;
        }

        var change = new RunChange(window.Rotation, window.Apply);
        var further = EndedRun.Execute(
            RecoveredTimes.ChooseFactory(factory).Create(planned.Key.Replication, change: change), cancellation);
        var (run, reports, _) = further;
        if (run.Load is not { } load)
        {
            return result;
        }

        // Without a load, the mean times are already those of the long operation.
        var times = load.TotalLoad is null || further.HasStopped
            ? []
            : TaskMetrics.Collect(run, reports, planned.WarmUpEpisodes).Where(RecoveredTimes.IsReplaced);
        var means = times.Concat(Measurement.Collect(LoadMetrics.All, load)).ToDictionary(Identify);
        var replaced = result.Measurements.Select(one => means.GetValueOrDefault(Identify(one), one));
        var recovery = new Recovery(load.Delays.Length, IsOwn: false, Seconds: 0, OneOffSeconds: 0);
        var activity = further.HasStopped
            ? RecoveredTimes.AddStop(planned.Scenario, result.Activity!, further)
            : result.Activity! with { Recovery = result.Activity.Recovery ?? recovery };
        return result.WithMeasurements([.. replaced]) with
        {
            Activity = activity with { Transactions = run.World.TransactionMeter?.CreateReport() },
        };

        static (string, string, int?) Identify(Measurement one) => (one.Metric.Name, one.Task, one.Episode);
    }
}
