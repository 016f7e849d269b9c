using TwoLayerChainSim.Model.Schemes.World.Devices;
using TwoLayerChainSim.Model.World.Wireless;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The traffic and energy of an episode, including what the radio network counts over the whole run.</summary>
/// <param name="devices">The task's devices. The meter must be created when the episode starts.</param>
internal sealed class EffortMeter(SimulatedWorld world, IReadOnlyList<int> devices)
{
    private readonly SimTime _startedAt = world.Simulator.Now;
    private readonly SimDuration _airtimeBefore = world.UplinkAirtime(devices);
    private readonly double _receivingSecondsBefore = world.Cellular.Receptions?.SumSeconds(devices) ?? 0;
    private readonly long _copiedBitsBefore = CountCopiedBits(world, devices);
    private SimTime? _releasedAt;

    /// <summary>Ends the time in which the devices draw idle power for the episode.</summary>
    public void ReleaseDevices() => _releasedAt = world.Simulator.Now;

    /// <summary>Returns the effort of the episode after it has ended.</summary>
    public Effort Measure(TrafficMeter traffic, EnergyMeter energy, int awakeDevices)
    {
        var awakeSeconds = awakeDevices * ((_releasedAt ?? world.Simulator.Now) - _startedAt).TotalSeconds;
        var radioJoules = world.Options.IsWired ? 0 : CountRadioJoules(traffic.D2dAirtime);
        var radioAndIdleJoules = radioJoules + (energy.IdleWatts * awakeSeconds);
        return new Effort(
            traffic.UplinkBits,
            traffic.DownlinkBits + CountCopiedBits(world, devices) - _copiedBitsBefore,
            traffic.D2dBits,
            traffic.BackboneBits,
            traffic.LocalChainMessages,
            traffic.GlobalChainMessages,
            energy.DeviceJoules + radioAndIdleJoules,
            energy.MecJoules)
        {
            LedgerBits = traffic.LedgerBits,
            WaitingWatts = energy.IdleWatts * awakeDevices,
        };
    }

    private static long CountCopiedBits(SimulatedWorld world, IReadOnlyList<int> devices) =>
        world.Cellular.Roaming?.CountCopiedBits(devices) ?? 0;

    private double CountRadioJoules(SimDuration d2dAirtime)
    {
        const double wattsPerMilliwatt = 1e-3;
        var transmitWatts = Decibel.ToRatio(world.Options.Radio.DevicePowerDbm) * wattsPerMilliwatt;
        var uplinkAirtime = world.UplinkAirtime(devices) - _airtimeBefore;
        var airtime = uplinkAirtime.TotalSeconds + d2dAirtime.TotalSeconds;

        // Receptions are timed only for the measured power model, which includes the whole phone.
        return world.Cellular.Receptions is { } receptions
            ? (MeasuredHardware.GetSendingWatts(transmitWatts) * airtime)
                + (MeasuredHardware.ReceivingWatts * (receptions.SumSeconds(devices) - _receivingSecondsBefore))
            : transmitWatts * airtime;
    }
}
