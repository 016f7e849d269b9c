using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.World.Wireless;

namespace TwoLayerChainSim.Model.World;

/// <summary>The way a base station sends the same content to several devices.</summary>
public enum DownlinkMode
{
    [Choice("Sent once at the rate of the worst selected device", "[P]")]
    Multicast,

    [Choice("Sent to each selected device", "Kim 2020, Sec. II")]
    Unicast,
}

/// <summary>The path-loss model between a device and a base station.</summary>
public enum CellularPathLoss
{
    [Choice("128.1 + 37.6 log10(d/km) dB at 2 GHz", "3GPP TR 36.814")]
    Macro,

    // The model is for small cells in city streets. The chance of a line of sight falls with the distance.
    [Choice("Urban micro street canyon with line of sight by distance", "3GPP TR 38.901")]
    UrbanMicro,
}

/// <summary>
/// Settings of the cellular radio. All cells have the same bandwidths.
/// </summary>
/// <remarks>
/// Bs means base station. The <em>access delay</em> is a random delay that each cellular transfer has in addition to
/// its transmission time; it is given in multiples of the scenario's time unit t.
/// </remarks>
public sealed record RadioOptions
{
    /// <summary>The condition of a setting that has no effect on devices with cables.</summary>
    internal const string WhenRadio = "network.wired-rate=0";

    private const string NotMeasured = "devices.trace-file!=rates";

    /// <summary>The condition of a setting that only gives the rates between devices and base stations.</summary>
    private const string WhenModelled = $"{WhenRadio} and {NotMeasured}";

    /// <summary>The condition of a setting that gives these rates and those of D2D.</summary>
    private const string WhenAnyModelled = $"{WhenModelled} or d2d.enabled=true";

    private const string Feng = "Feng 2022, Simulation setting";

    [Setting("Uplink spectrum of a cell, also used by D2D", "[P] one LTE carrier, the same for every scheme", "1 kHz",
        "100 GHz", When = WhenAnyModelled)]
    public double UplinkBandwidthHz { get; init; } = 20e6;

    [Setting("Downlink spectrum of a cell", "[P] one LTE carrier, the same for every scheme", "1 kHz", "100 GHz",
        When = WhenModelled)]
    public double DownlinkBandwidthHz { get; init; } = 20e6;

    /// <summary>The formula for the rate of cellular and D2D links.</summary>
    [Setting("Rate of a radio link; with practical, a bandwidth is spectrum x share of time x MIMO layers", Feng,
        When = WhenAnyModelled)]
    public RateModel RateModel { get; init; }

    /// <summary>The share of time in which the neighbouring cells interfere.</summary>
    [Setting("Share of time in which the six nearest cells send on the same carrier", "[P] Feng 2022 mentions none",
        0, 1, When = WhenModelled)]
    public double NeighbourLoad { get; init; }

    [Setting("Transmit power of a base station", Feng, "-50 dBm", "80 dBm", When = WhenModelled)]
    public double BsPowerDbm { get; init; } = 43;

    [Setting("Transmit power of a device, cellular and D2D", Feng, "-50 dBm", "60 dBm", When = WhenRadio)]
    public double DevicePowerDbm { get; init; } = 23;

    [Setting("Spectral density of the thermal noise", "Physics: kT at 290 K", "-250 dBm/Hz", "0 dBm/Hz",
        When = WhenAnyModelled)]
    public double NoiseDensityDbmPerHertz { get; init; } = -174;

    [Setting("Noise figure of a base station", "[P] usual receiver", "0 dB", "60 dB", When = WhenModelled)]
    public double BsNoiseFigureDb { get; init; } = 5;

    [Setting("Noise figure of a device", "[P] usual receiver", "0 dB", "60 dB", When = WhenAnyModelled)]
    public double DeviceNoiseFigureDb { get; init; } = 9;

    [Setting("Path loss between device and base station", "[P] path loss by distance not given by Feng 2022",
        When = WhenModelled)]
    public CellularPathLoss PathLoss { get; init; } = CellularPathLoss.Macro;

    [Setting("Standard deviation of log-normal shadowing, drawn once per link and replication",
        "[P] Feng 2022 mentions none", "0 dB", "30 dB", When = WhenAnyModelled)]
    public double ShadowingDb { get; init; }

    [Setting("Small-scale fading: exponential power gain (Rayleigh)", Feng + ": exponential channel gain",
        When = WhenAnyModelled)]
    public FadingMode Fading { get; init; } = FadingMode.Block;

    [Setting("Time until the gain is redrawn; also the wait after an outage", "[P] pedestrian at 2 GHz",
        "10 us", "100 s", When = "radio.fading!=none")]
    public SimDuration CoherenceTime { get; init; } = SimDuration.FromMilliseconds(10);

    // This applies with one gain per transfer, where a gain near 0 would make a transfer last almost forever.
    [Setting("Gain below which nothing is sent in a coherence time",
        "[P] without an outage rule the mean transfer time is infinite", "-100 dB", "0 dB",
        When = "radio.fading=per-transfer")]
    public double OutageGainDb { get; init; } = -20;

    // There is no such setting for the downlink: its only sender is the base station, which sends first in, first out.
    [Setting("How simultaneous senders share a cell's uplink", "[P]", When = WhenRadio, AlsoNeeds = "delays=all")]
    public Contention Contention { get; init; } = Contention.EqualShare;

    [Setting("How the global model reaches the devices of a cell", "[P]", When = WhenRadio)]
    public DownlinkMode Downlink { get; init; } = DownlinkMode.Multicast;

    // The defaults equal those of the D2D propagation delay, so that neither kind of link has an advantage.
    [Setting("Mean access delay of each transfer by radio or cable (before truncation at 0)",
        "[P] as the propagation delay of D2D, so that neither is favoured", "0 t", "10000 t", Name = "access-mean")]
    public double AccessMeanUnits { get; init; } = 0.5;

    [Setting("Standard deviation of that delay (before truncation at 0)", "[P] as that of D2D", "0 t", "10000 t",
        Name = "access-deviation")]
    public double AccessDeviationUnits { get; init; } = 0.25;

    /// <summary>
    /// The distribution of the access delay; null for none, the default. It is not derived automatically: the caller
    /// sets it to the result of <see cref="AccessIn"/> once the time unit is known.
    /// </summary>
    public DelayDistribution? Access { get; init; }

    /// <summary>True if each device has a cable, whose rates in bit/s are the two bandwidths.</summary>
    internal bool IsWired { get; init; }

    /// <summary>
    /// Returns the access-delay distribution that the settings describe; null if the delay is always 0.
    /// </summary>
    /// <param name="timeUnit">The unit t.</param>
    /// <param name="truncation">The treatment of negative draws.</param>
    public DelayDistribution? AccessIn(SimDuration timeUnit, Truncation truncation) =>
        AccessMeanUnits == 0 && AccessDeviationUnits == 0
            ? null
            : new DelayDistribution(
                new NormalDistribution(AccessMeanUnits, AccessDeviationUnits, truncation), timeUnit);

    /// <param name="devices">The initial devices of the cell.</param>
    internal ChannelOptions CreateUplink(int devices)
    {
        // With dedicated channels (FDMA), each device owns an equal part of the bandwidth.
        var dedicatedShares = Contention == Contention.Dedicated && !IsWired ? Math.Max(1, devices) : 1;
        return Channel(UplinkBandwidthHz / dedicatedShares, Contention);
    }

    internal ChannelOptions CreateDownlink(bool hasSeveralQueues) => hasSeveralQueues
        ? Channel(DownlinkBandwidthHz, Contention.EqualShare) with { SharesPower = true }
        : Channel(DownlinkBandwidthHz, IsWired ? Contention.Dedicated : Contention.Fifo);

    /// <summary>Returns the options of a channel with these fading settings.</summary>
    /// <param name="bandwidthHz">Its bandwidth in Hz.</param>
    /// <param name="contention">How its senders divide the bandwidth.</param>
    public ChannelOptions Channel(double bandwidthHz, Contention contention) => new()
    {
        BandwidthHz = bandwidthHz,
        Contention = contention,
        IsWired = IsWired,
        RateModel = RateModel,
        Fading = RateModel == RateModel.Practical ? FadingMode.None : Fading,
        CoherenceTime = CoherenceTime,
        OutageGain = Decibel.ToRatio(OutageGainDb),
    };
}
