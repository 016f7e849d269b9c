namespace TwoLayerChainSim.Model.Schemes;

/// <summary>Computing power and energy of the devices.</summary>
public sealed record DeviceOptions
{
    [Setting("Slowest device processor; speeds are drawn uniformly", "Kim 2020, Sec. IV (1 GHz)", "1 kHz", "1000 GHz")]
    public double CpuMinHz { get; init; } = 1e9;

    [Setting("Fastest device processor", "[P] usual phone", "1 kHz", "1000 GHz")]
    public double CpuMaxHz { get; init; } = 3e9;

    [SpeedShareSetting("Processor speeds and their shares, such as [0.63 GHz=53, 1.76 GHz=47]; [] draws speeds uniformly", "[P]",
        Form = TextForm.Line, Before = "[]")]
    public ImmutableArray<string> CpuShares
    {
        get;
        init => (field, Speeds) = (value, [.. value.Select(text => SpeedShare.Parse(text)
            ?? throw new ArgumentException($"'{text}' is not {SpeedShare.Form}", nameof(value)))]);
    } = [];

    /// <summary>The shares as numbers; empty where speeds are uniform.</summary>
    public ImmutableArray<SpeedShare> Speeds { get; private init; } = [];

    [Setting("Relative spread around each speed in devices.cpu-shares; 0.2 is uniform within 20 %", "[P]", 0, 0.9, Before = "0")]
    public double CpuSpread { get; init; }

    /// <summary>The fastest processor that a device can have, in Hz.</summary>
    public double FastestHz => Speeds.IsEmpty ? CpuMaxHz : Speeds.Max(share => share.Hz) * (1 + CpuSpread);

    [Setting("Processor speed at which consensus.processing and mining rates hold; it turns them into cycles for incentives and "
        + "energy. 0 Hz takes the mean of the devices", "[P] middle of 1 to 3 GHz", "0 Hz", "1000 GHz", Before = "0 Hz")]
    public double ConsensusCpuHz { get; init; } = 2e9;

    /// <summary>
    /// Frequency in Hz at which a device processes a consensus message in the time of <see cref="ChainOptions.ProcessingUnits"/>,
    /// where an incentive sets frequencies.
    /// </summary>
    public double ReferenceFrequencyHz => ConsensusCpuHz > 0 ? ConsensusCpuHz
        : Speeds.IsEmpty ? 0.5 * (CpuMinHz + CpuMaxHz)
        : Speeds.Sum(share => share.Hz * share.Weight) / Speeds.Sum(share => share.Weight);

    [Setting("Processor cycles per arithmetic operation in training (a multiply-add is two operations); calibrates training time",
        "[P] one operation a cycle", 1e-6, 1e6)]
    public double CyclesPerOperation { get; init; } = 1;

    [Setting("Computing energy in J is this coefficient times cycles times frequency (Hz) squared", "Hieu 2020 (released code)",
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
