namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The processors' energy use in one episode. A cycle at frequency f costs κ f² joules, where κ is
/// <see cref="DeviceOptions.EnergyCoefficient"/> (Li et al. 2020).
/// </summary>
internal sealed class EnergyMeter(DeviceOptions options)
{
    /// <summary>Energy used by the devices' processors so far.</summary>
    public double DeviceJoules { get; private set; }

    /// <summary>Energy used by MEC nodes so far, for consensus, mining and training reference updates.</summary>
    public double MecJoules { get; private set; }

    /// <summary>Adds the energy of a computation on a device.</summary>
    public void Compute(double cycles, double frequencyHz) =>
        DeviceJoules += options.EnergyCoefficient * cycles * frequencyHz * frequencyHz;

    /// <summary>Adds the energy of a computation on a MEC node.</summary>
    public void ComputeAtMec(double cycles, double frequencyHz) =>
        MecJoules += options.EnergyCoefficient * cycles * frequencyHz * frequencyHz;

    /// <summary>Adds the energy of processing messages or mining, given as time at the reference frequency.</summary>
    public void Process(double deviceSeconds, double mecSeconds)
    {
        var watts = options.EnergyCoefficient * Math.Pow(options.ReferenceFrequencyHz, 3);
        DeviceJoules += watts * deviceSeconds;
        MecJoules += watts * mecSeconds;
    }
}
