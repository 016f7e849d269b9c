using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.World;

/// <summary>The path-loss model between two devices.</summary>
public enum D2dPathLoss
{
    [Choice("148 + 40 log10(d/km) dB", "[P] usual D2D model at 2 GHz")]
    DistancePower,

    [Choice("Outdoor to outdoor, WINNER+ B1", "3GPP TR 36.843")]
    WinnerB1,
}

/// <summary>The rule that assigns channels to D2D transmitters.</summary>
public enum D2dScheduling
{
    [Choice("Makes the slowest pair as fast as possible", "Feng 2022; [P] greedy")]
    MinMax,

    [Choice("In turn", "[P]")]
    RoundRobin,

    [Choice("Uniformly at random", "[P]")]
    Random,
}

/// <summary>The spectrum of D2D channels.</summary>
public enum D2dSpectrumUse
{
    [Choice("The cell's uplink band, which narrows while D2D channels are busy", "Feng 2022, D2D resource scheduling")]
    Uplink,

    [Choice("A separate band", "Wi-Fi Direct")]
    Own,
}

/// <summary>The devices that relay messages over a second hop to members out of D2D range.</summary>
public enum D2dRelays
{
    [Choice("Nobody; the base station delivers them", "[P]")]
    None,

    [Choice("The devices that train", "Feng 2022: D2D-assisted LMUC")]
    Members,

    // If two-layer.selected-devices limits the devices that train, the trusted devices left over relay too.
    [Choice("Also trusted devices that two-layer.selected-devices leaves idle",
        "Feng 2022: the others only relay")]
    All,
}

/// <summary>The rule by which a device chooses between D2D and its base station.</summary>
public enum D2dUse
{
    [Choice("D2D for every receiver that it reaches", "Feng 2022: D2D-assisted LMUC")]
    InRange,

    [Choice("The link on which the message is expected to reach all voters first", "[P]")]
    Faster,
}

/// <summary>Settings of D2D communication within an LMUC.</summary>
public sealed record D2dOptions
{
    /// <summary>The source of the two delay settings.</summary>
    private const string DelaySource = "Feng 2022, Simulation setting: N(0.5t, 0.25t)";

    [Setting("Whether LMUC messages may go from device to device", "Feng 2022, D2D-assisted LMUC",
        When = RadioOptions.WhenRadio)]
    public bool Enabled { get; init; } = true;

    [Setting("Which link a device takes where it has both", "[P]", When = "d2d.enabled=true")]
    public D2dUse LinkChoice { get; init; }

    [Setting("Range of a D2D link; devices further apart go through the base station", "[P]", "1 m", "10 km",
        When = "d2d.enabled=true")]
    public double RangeMetres { get; init; } = 100;

    [Setting("Who relays messages over a second hop to devices out of range", "Feng 2022, LMUC creation",
        When = "d2d.enabled=true")]
    public D2dRelays Relays { get; init; } = D2dRelays.None;

    [Setting(
        "D2D channels per cell; in the uplink band, only as many as fit", "[P] the uplink spectrum in parts of 1 MHz",
        1, 10_000, When = "d2d.enabled=true", AlsoNeeds = "delays=all")]
    public int Channels { get; init; } = 20;

    [Setting("Bandwidth of a D2D channel", "[P] the uplink spectrum in parts of 1 MHz", "1 kHz", "10 GHz",
        When = "d2d.enabled=true")]
    public double ChannelBandwidthHz { get; init; } = 1e6;

    [Setting("Which band D2D channels use", "Feng 2022, D2D resource scheduling",
        When = RadioOptions.WhenRadio, AlsoNeeds = "delays=all")]
    public D2dSpectrumUse Spectrum { get; init; }

    [Setting("Path loss between two devices", "[P]", When = "d2d.enabled=true")]
    public D2dPathLoss PathLoss { get; init; } = D2dPathLoss.DistancePower;

    [Setting(
        "Mean D2D propagation delay in an LMUC (before truncation at 0)", DelaySource, "0 t", "10000 t",
        When = "d2d.enabled=true")]
    public double DelayMeanUnits { get; init; } = 0.5;

    [Setting(
        "Standard deviation of that delay (before truncation at 0)", DelaySource, "0 t", "10000 t",
        When = "d2d.enabled=true")]
    public double DelayDeviationUnits { get; init; } = 0.25;

    // Senders on the same channel interfere with each other, so the assignment affects their rates.
    [Setting(
        "How D2D senders get channels under interference", "Feng 2022, D2D resource scheduling",
        When = "d2d.enabled=true", AlsoNeeds = "delays=all")]
    public D2dScheduling Scheduling { get; init; } = D2dScheduling.MinMax;

    /// <summary>
    /// The propagation delay to each receiver. By default it follows the two delay settings, with the default time unit
    /// of 0.1 s (<c>UsualUnit</c>).
    /// </summary>
    public DelayDistribution Propagation
    {
        get => field ?? PropagationIn(DelayDistribution.UsualUnit, Truncation.Resample);
        init;
    }

    /// <summary>
    /// True if the channels need not fit into any band. <c>StatedDelays</c> sets it to make transfers take almost no
    /// time, so that only the delays that Feng et al. 2022 mention remain. Cables need no band either.
    /// </summary>
    internal bool HasUnlimitedSpectrum { get; init; }

    /// <summary>
    /// Returns options whose channels fit into a band. If they do not fit yet, it keeps just enough channels to cover
    /// the band, and narrows them to fill it exactly.
    /// </summary>
    internal D2dOptions FitInto(double bandHz)
    {
        if (HasUnlimitedSpectrum || Channels * ChannelBandwidthHz <= bandHz)
        {
            return this;
        }

        var channels = Math.Max(1, Rounding.Up(bandHz / ChannelBandwidthHz));
        return this with { Channels = channels, ChannelBandwidthHz = bandHz / channels };
    }

    /// <summary>Returns the delay distribution that the settings describe.</summary>
    /// <param name="timeUnit">The unit t.</param>
    /// <param name="truncation">The treatment of negative draws.</param>
    public DelayDistribution PropagationIn(SimDuration timeUnit, Truncation truncation) =>
        new(new NormalDistribution(DelayMeanUnits, DelayDeviationUnits, truncation), timeUnit);
}
