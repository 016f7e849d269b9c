namespace TwoLayerChainSim.Model.Schemes;

/// <summary>Computing power and energy of the devices.</summary>
public sealed record DeviceOptions
{
    [Setting("Slowest processor of a device; speeds are uniform", "Kim 2020, Sec. IV (1 GHz)", "1 kHz", "1000 GHz")]
    public double CpuMinHz { get; init; } = 1e9;

    [Setting("Fastest processor of a device", "[P] usual phone", "1 kHz", "1000 GHz")]
    public double CpuMaxHz { get; init; } = 3e9;

    [SpeedShareSetting("Speeds of processors with their shares, such as [0.63 GHz=53, 1.76 GHz=47], instead of a uniform distribution; "
        + "[] for that", "[P]", Form = TextForm.Line, Before = "[]")]
    public ImmutableArray<string> CpuShares
    {
        get;
        init => (field, Speeds) = (value, [.. value.Select(text => SpeedShare.Parse(text)
            ?? throw new ArgumentException($"'{text}' is not {SpeedShare.Form}", nameof(value)))]);
    } = [];

    /// <summary>The shares as numbers; empty where speeds are uniform.</summary>
    public ImmutableArray<SpeedShare> Speeds { get; private init; } = [];

    [Setting("Devices of a share have speeds uniform within this part of it around it", "[P]", 0, 0.9, Before = "0")]
    public double CpuSpread { get; init; }

    /// <summary>The fastest processor that a device can have, in Hz.</summary>
    public double FastestHz => Speeds.IsEmpty ? CpuMaxHz : Speeds.Max(share => share.Hz) * (1 + CpuSpread);

    /// <summary>
    /// Frequency in Hz at which a device processes a consensus message in the time of <see cref="ChainOptions.ProcessingUnits"/>,
    /// where an incentive sets frequencies: the mean of all devices.
    /// </summary>
    public double ReferenceFrequencyHz => Speeds.IsEmpty
        ? 0.5 * (CpuMinHz + CpuMaxHz)
        : Speeds.Sum(share => share.Hz * share.Weight) / Speeds.Sum(share => share.Weight);

    [Setting("Processor cycles of an arithmetic operation of training, two for a multiply-add; calibrates the time",
        "[P] one operation a cycle", 1e-6, 1e6)]
    public double CyclesPerOperation { get; init; } = 1;

    [Setting("Energy of computing in J is this times cycles times frequency (Hz) squared", "Hieu 2020 (released code)",
        0, 1)]
    public double EnergyCoefficient { get; init; } = 1e-28;

    /// <summary>The frequency of a device in Hz.</summary>
    /// <param name="draw">Uniform in [0, 1).</param>
    public double FrequencyHz(double draw)
    {
        if (Speeds.IsEmpty)
        {
            return CpuMinHz + ((CpuMaxHz - CpuMinHz) * draw);
        }

        var left = draw * Speeds.Sum(share => share.Weight);
        foreach (var share in Speeds)
        {
            if (left < share.Weight)
            {
                return share.Hz * (1 + (CpuSpread * ((2 * left / share.Weight) - 1)));
            }

            left -= share.Weight;
        }

        return Speeds[^1].Hz;
    }
}
