using TwoLayerChainSim.Model.World.Traces;

namespace TwoLayerChainSim.Model.Schemes.World.Devices;

/// <summary>A transfer that prolonged an episode, because its device had less than a tenth of the usual rate.</summary>
/// <param name="Trace">The id of the device's trace.</param>
/// <param name="IsInOutage">True if the rate was zero for most of the transfer.</param>
/// <param name="WentOffline">True if the trace says that the device was offline for most of the transfer.</param>
internal sealed record SlowTransfer(string Trace, bool IsUplink, double Seconds, bool IsInOutage, bool WentOffline)
{
    /// <summary>True if it fell into a step that <c>collection.deadline</c> limits. A vote is no such step.</summary>
    public bool IsUnderDeadline { get; init; }
}

/// <summary>The waits that measured devices caused in one run.</summary>
/// <param name="Slowest">The longest transfer that prolonged an episode; null if none did.</param>
/// <param name="OrdinarySeconds">The longest time that other devices needed to train and to send an update.</param>
/// <param name="OfflineSeconds">The longest time for which an episode waited because no device was online.</param>
internal sealed record TraceWaits(SlowTransfer? Slowest, double OrdinarySeconds, double OfflineSeconds);

/// <summary>The meter of a run's <see cref="TraceWaits"/>.</summary>
internal sealed class TraceWaitMeter(CellularRates? rates)
{
    /// <summary>The share of its episode from which a slow transfer is reported.</summary>
    private const double NotableShare = 1 / 3.0;

    public TraceWaits Report { get; private set; } = new(Slowest: null, OrdinarySeconds: 0, OfflineSeconds: 0);

    public void AddOffline(SimDuration wait) =>
        Report = Report with { OfflineSeconds = Math.Max(Report.OfflineSeconds, wait.TotalSeconds) };

    /// <summary>Evaluates the transfers of an episode that ends now.</summary>
    /// <param name="training">The longest training time of a device.</param>
    /// <param name="isUnderDeadline">Returns true if <c>collection.deadline</c> would end a transfer.</param>
    public void AddEpisode(
        ImmutableArray<int> devices, SimTime start, SimTime now, SimDuration training, long updateBits,
        Func<TimedTransfer, bool> isUnderDeadline)
    {
        var ordinarySeconds = training.TotalSeconds;
        foreach (var links in rates is null ? [] : new[] { rates.Uplinks, rates.Downlinks })
        {
            var (slow, ordinary) = links.TakeLongest(devices, since: start);
            ordinarySeconds += Math.Max(ordinary.TotalSeconds, updateBits / links.TypicalRate);
            var seconds = slow.Duration.TotalSeconds;
            if (seconds > NotableShare * (now - start).TotalSeconds && seconds > (Report.Slowest?.Seconds ?? 0))
            {
                var (outage, offline) = links.MeasureOutage(slow);
                var transfer = new SlowTransfer(
                    links.GetTrace(slow.Device).Id, links.IsUplink, seconds,
                    IsInOutage: outage.TotalSeconds > seconds / 2, WentOffline: offline.TotalSeconds > seconds / 2);
                Report = Report with { Slowest = transfer with { IsUnderDeadline = isUnderDeadline(slow) } };
            }
        }

        Report = Report with { OrdinarySeconds = Math.Max(Report.OrdinarySeconds, ordinarySeconds) };
    }
}
