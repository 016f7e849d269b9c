using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The power that the energy of a device includes.</summary>
public enum PowerModel
{
    [Choice("The processor by devices.energy-coefficient, and the radiated power", "Li 2020")]
    Radiated,

    [Choice("A whole phone while it computes, sends, receives or waits", "Google's profile of the Pixel 3a, 2019")]
    Measured,

    [Choice("A data-centre GPU while it computes or waits", "NVIDIA A100 SXM: its power limit and idle readings")]
    Accelerator,
}

/// <summary>The settings for the devices' computing power and energy use.</summary>
public sealed record DeviceOptions
{
    private const string WhenDrawn = "devices.trace-file!=speeds";
    private const string WhenMeasured = "devices.trace-file=rates";

    [Setting(
        "CSV table of each device's measured uplink, downlink, processor speed and online times, constant or over time",
        "[P]", Form = TextForm.File)]
    public string? TraceFile { get; internal init; }

    [Setting("Factor on the devices' measured uplink rates", "[P] as measured", 0.001, 1000, When = WhenMeasured)]
    public double UplinkFactor { get; internal init; } = 1;

    [Setting("Factor on the devices' measured downlink rates", "[P] as measured", 0.001, 1000, When = WhenMeasured)]
    public double DownlinkFactor { get; internal init; } = 1;

    [Setting("Slowest device processor; speeds are drawn uniformly", "Kim 2020, Sec. IV (1 GHz)", "1 kHz", "1000 GHz",
        When = WhenDrawn)]
    public double CpuMinHz { get; init; } = 1e9;

    [Setting("Fastest device processor", "[P] usual phone", "1 kHz", "1000 GHz", When = WhenDrawn)]
    public double CpuMaxHz { get; init; } = 3e9;

    // The shares are relative weights. In the example, a device gets 0.63 GHz with a probability of 53 %.
    [SpeedShareSetting(
        "Processor speeds and their shares, such as [0.63 GHz=53, 1.76 GHz=47]; [] draws speeds uniformly", "[P]",
        Form = TextForm.Line, When = WhenDrawn)]
    public ImmutableArray<string> CpuShares
    {
        get;
        init
        {
            field = value;
            Speeds = [.. value.Select(text => SpeedShare.Parse(text)
                ?? throw new ArgumentException($"'{text}' is not {SpeedShare.Form}", nameof(value)))];
        }
    } = [];

    /// <summary>The parsed form of <see cref="CpuShares"/>; empty if speeds are drawn uniformly.</summary>
    public ImmutableArray<SpeedShare> Speeds { get; private init; } = [];

    [Setting(
        "Relative spread around each speed in devices.cpu-shares; 0.2 is uniform within 20 %", "[P]", 0, 0.9,
        When = WhenDrawn, AlsoNeeds = "devices.cpu-shares!=none")]
    public double CpuSpread { get; init; }

    /// <summary>The fastest processor that a device can have, in Hz.</summary>
    public double FastestHz => Speeds.IsEmpty ? CpuMaxHz : Speeds.Max(share => share.Hz) * (1 + CpuSpread);

    /// <summary>The slowest processor that a device can have, in Hz.</summary>
    internal double SlowestHz => Speeds.IsEmpty ? CpuMinHz : Speeds.Min(share => share.Hz) * (1 - CpuSpread);

    [Setting(
        "Processor speed at which consensus.processing and mining rates hold; it turns them into cycles for "
            + "incentives and "
            + "energy. 0 Hz takes the mean of the devices", "[P] middle of 1 to 3 GHz", "0 Hz", "1000 GHz")]
    public double ConsensusCpuHz { get; init; } = 2e9;

    /// <summary>
    /// The processor frequency in Hz for which <see cref="ChainOptions.ProcessingUnits"/> gives the time to process a
    /// consensus message. It is <see cref="ConsensusCpuHz"/> or, if that is 0, the devices' mean frequency.
    /// </summary>
    public double ReferenceFrequencyHz => ConsensusCpuHz > 0 ? ConsensusCpuHz : MeanHz;

    private double MeanHz => Speeds.IsEmpty
        ? 0.5 * (CpuMinHz + CpuMaxHz)
        : Speeds.Sum(share => share.Hz * share.Weight) / Speeds.Sum(share => share.Weight);

    [Setting(
        "Processor cycles per arithmetic operation in training (a multiply-add is two operations); calibrates "
            + "training time",
        "[P] one operation a cycle", 1e-6, 1e6)]
    public double CyclesPerOperation { get; init; } = 1;

    [Setting(
        "Rate at which devices and MEC nodes hash updates; 0 bit/s derives it from their processor speeds",
        "[P] an accelerator hashes no faster than its host", "0 bit/s", "10000 Gbit/s",
        When = "network.overheads=true")]
    public double HashRateBitsPerSecond { get; init; }

    [Setting(
        "Computing energy in J is this coefficient times cycles times frequency (Hz) squared; with "
            + "devices.power=measured or accelerator, 0 takes their power",
        "Hieu 2020 (released code)",
        0, 1)]
    public double EnergyCoefficient { get; init; } = 1e-28;

    [Setting("Which power counts towards the energy of a device", "[P]")]
    public PowerModel Power { get; init; }

    /// <summary>Maps a random number to a device's processor frequency in Hz.</summary>
    /// <param name="draw">A uniform random number in [0, 1).</param>
    public double FrequencyHz(double draw)
    {
        if (Speeds.IsEmpty)
        {
            return CpuMinHz + ((CpuMaxHz - CpuMinHz) * draw);
        }

        // The draw picks a speed by weight. Its position within that weight, scaled to [-1, 1), gives the spread.
        var remainder = draw * Speeds.Sum(share => share.Weight);
        foreach (var share in Speeds)
        {
            if (remainder < share.Weight)
            {
                var position = (2 * remainder / share.Weight) - 1;
                return share.Hz * (1 + (CpuSpread * position));
            }

            remainder -= share.Weight;
        }

        // Only a rounding error can leave a remainder after the last speed.
        return Speeds[^1].Hz;
    }

    /// <summary>Draws the processor frequency of a device, unless the user's list of devices gives it.</summary>
    internal double DrawFrequency(Device device, RandomStreams streams) =>
        device.Listed?.CpuHz ?? FrequencyHz(streams.Stream("cpu-frequency", device.StableId).NextDouble());
}
