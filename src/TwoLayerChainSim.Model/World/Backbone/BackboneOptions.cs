namespace TwoLayerChainSim.Model.World;

/// <summary>The queueing of messages that leave a backbone node.</summary>
public enum PortSharing
{
    [Choice("Earlier messages on the same link", "[P]")]
    Pair,

    [Choice("All earlier messages from the same node; single-packet messages slip in between",
        "[P] a server has one network card")]
    Shared,
}

/// <summary>Settings of the backbone, the wired links between MEC nodes, when no network file is given.</summary>
/// <remarks>
/// Delays are multiples of the scenario's time unit t. The source "[P]" marks a choice of this project.
/// </remarks>
public sealed record BackboneOptions
{
    private const string Feng = "Feng 2022, Simulation setting: N(2t, 1.1t)";

    [Setting("Mean propagation delay between MEC nodes (before truncation at 0)", Feng, "0 t", "10000 t",
        When = "backbone.file=none or backbone.missing-position=delay-mean and backbone.regions=none and "
            + "backbone.round-trips=none")]
    public double DelayMeanUnits { get; init; } = 2;

    [Setting("Standard deviation of that delay (before truncation at 0)", Feng, "0 t", "10000 t",
        When = "backbone.file=none or backbone.missing-position=delay-mean and backbone.regions=none and "
            + "backbone.round-trips=none")]
    public double DelayDeviationUnits { get; init; } = 1.1;

    [Setting("How to treat a negative delay, here and for D2D", "[P] not stated by Feng 2022")]
    public Truncation Truncation { get; init; } = Truncation.Resample;

    [Setting("Rate of a backbone link, first come first served; link speeds in backbone.file override it",
        "[P] usual wired backhaul", "1 kbit/s", "10000 Gbit/s")]
    public double RateBitsPerSecond { get; init; } = 1e9;

    [Setting(
        "Places from backbone.round-trips, assigned to the MEC nodes in turn and linked directly; [] uses all places "
            + "in that file",
        "[P]", Form = TextForm.Line)]
    public ImmutableArray<string> Regions { get; init; } = [];

    [Setting(
        "CSV matrix of round-trip times in ms, with place names in its first row and column; none uses the AWS regions",
        "cloudping, by libp2p/jvm-libp2p", Form = TextForm.File, Name = "round-trips")]
    public string? RoundTripsFile { get; init; }

    /// <summary>True if the MEC nodes are at named places with measured round-trip times.</summary>
    public bool HasPlaces => RoundTripsFile is not null || !Regions.IsEmpty;

    [Setting("What a MEC node's message queues behind", "[P]")]
    public PortSharing Port { get; init; }

    /// <summary>The propagation delay of a link. Default: the delay settings with the default time unit.</summary>
    public DelayDistribution Delay
    {
        get => field ?? DelayIn(DelayDistribution.UsualUnit);
        init;
    }

    /// <summary>Returns the delay distribution that the settings describe.</summary>
    /// <param name="timeUnit">The unit t.</param>
    public DelayDistribution DelayIn(SimDuration timeUnit) =>
        new(new NormalDistribution(DelayMeanUnits, DelayDeviationUnits, Truncation), timeUnit);
}
