using TwoLayerChainSim.Model.Schemes.World.Devices;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The processors' energy use in one episode.</summary>
/// <remarks>
/// A cycle at frequency f costs κ f² joules, where κ is <see cref="DeviceOptions.EnergyCoefficient"/> (Li et al. 2020).
/// Except with <see cref="PowerModel.Radiated"/>, κ = 0 selects the wattages of <see cref="MeasuredHardware"/>.
/// </remarks>
internal sealed class EnergyMeter(WorldOptions options)
{
    private readonly double _coefficient = options.Devices.EnergyCoefficient;

    /// <summary>Energy used by the devices' processors so far.</summary>
    public double DeviceJoules { get; private set; }

    /// <summary>Each device's energy for training and for checking updates; null if nobody reads it.</summary>
    public Dictionary<int, double>? JoulesByDevice { get; set; }

    /// <summary>Energy used by the MEC nodes' processors so far.</summary>
    public double MecJoules { get; private set; }

    /// <summary>The power that a device draws throughout an episode in which it takes part.</summary>
    public double IdleWatts => options.Devices.Power switch
    {
        PowerModel.Measured => MeasuredHardware.IdleWatts,
        PowerModel.Accelerator => MeasuredHardware.AcceleratorIdleWatts,
        _ => 0,
    };

    private bool UsesMeasuredPower => options.Devices.Power != PowerModel.Radiated && _coefficient == 0;

    /// <summary>Adds the energy of a computation on a device.</summary>
    /// <param name="fullSpeedHz">The device's own speed, at which it draws its full measured power.</param>
    public void Compute(int device, double cycles, double frequencyHz, double fullSpeedHz)
    {
        var joules = UsesMeasuredPower
            ? GetComputingWatts(frequencyHz / fullSpeedHz) * cycles / frequencyHz
            : _coefficient * cycles * frequencyHz * frequencyHz;
        DeviceJoules += joules;
        JoulesByDevice?[device] = JoulesByDevice.GetValueOrDefault(device) + joules;
    }

    /// <summary>Adds the energy of a computation on a MEC node.</summary>
    public void ComputeAtMec(double cycles, double frequencyHz) => MecJoules += UsesMeasuredPower
        ? MeasuredHardware.ServerWatts * cycles / frequencyHz
        : _coefficient * cycles * frequencyHz * frequencyHz;

    /// <summary>
    /// Adds the energy of processing messages or mining. The times are those of a processor at the reference frequency.
    /// </summary>
    public void Process(double deviceSeconds, double mecSeconds)
    {
        var watts = _coefficient * Math.Pow(options.Devices.ReferenceFrequencyHz, 3);
        DeviceJoules += (UsesMeasuredPower ? GetComputingWatts(speedShare: 1) : watts) * deviceSeconds;
        MecJoules += (UsesMeasuredPower ? MeasuredHardware.ServerWatts : watts) * mecSeconds;
    }

    /// <summary>Returns a device's power at a frequency, relative to what <see cref="Process"/> assumes.</summary>
    public double GetRelativePower(double frequencyHz, double fullSpeedHz) => UsesMeasuredPower
        ? GetComputingWatts(frequencyHz / fullSpeedHz) / GetComputingWatts(speedShare: 1)
        : Math.Pow(frequencyHz / options.Devices.ReferenceFrequencyHz, 3);

    /// <remarks>There is no profile of the GPU by frequency, so its energy per cycle is taken as constant.</remarks>
    private double GetComputingWatts(double speedShare) => options.Devices.Power == PowerModel.Accelerator
        ? MeasuredHardware.AcceleratorComputingWatts * Math.Min(1, speedShare)
        : MeasuredHardware.GetComputingWatts(speedShare);
}
