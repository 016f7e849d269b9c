namespace TwoLayerChainSim.Model.World;

/// <summary>The choice of which earlier messages a message must wait for when it leaves a backbone node.</summary>
public enum PortSharing
{
    // Each pair of linked nodes has its own queue per direction.
    [Choice("Earlier messages on the same link", "[P]")]
    Pair,

    // All links of a node share one queue. A message that fits into one packet does not wait in it.
    [Choice("All earlier messages from the same node; single-packet messages slip in between",
        "[P] a server has one network card")]
    Shared,
}

/// <summary>Settings of the backbone, the wired links between MEC nodes.</summary>
/// <remarks>
/// The backbone is read from the graph in backbone.file, or built from measured round-trip times between places such as
/// cloud regions, or else is a full mesh with normally distributed delays. Those delays are multiples of the scenario's
/// time unit t.
/// </remarks>
public sealed record BackboneOptions
{
    /// <summary>The source of the default delay, a normal distribution with mean 2t and deviation 1.1t.</summary>
    private const string Feng = "Feng 2022, Simulation setting: N(2t, 1.1t)";

    /// <summary>
    /// The condition under which links have the normally distributed delay. That delay applies to a full mesh, which is
    /// built if there is no file or the file only lists base-station positions (<c>site-list</c>). It can also apply to
    /// a file's link if the position of one of its nodes is unknown. It never applies with measured round trips.
    /// </summary>
    private const string WhenDelayIsNormal =
        "backbone.file=none|site-list or backbone.missing-position=delay-mean and backbone.regions=none and "
        + "backbone.round-trips=none";

    [Setting("Mean propagation delay between MEC nodes (before truncation at 0)", Feng, "0 t", "10000 t",
        When = WhenDelayIsNormal)]
    public double DelayMeanUnits { get; init; } = 2;

    [Setting("Standard deviation of that delay (before truncation at 0)", Feng, "0 t", "10000 t",
        When = WhenDelayIsNormal)]
    public double DelayDeviationUnits { get; init; } = 1.1;

    [Setting("How to treat a negative delay, here and for D2D", "[P] not stated by Feng 2022")]
    public Truncation Truncation { get; init; } = Truncation.Resample;

    [Setting("Rate of a backbone link, or of all links of a MEC node together if backbone.port is shared; link speeds "
        + "in backbone.file override it",
        "[P] usual wired backhaul", "1 kbit/s", "10000 Gbit/s")]
    public double RateBitsPerSecond { get; init; } = 1e9;

    /// <summary>Rates and delays that replace those of some links of the network file.</summary>
    [Setting("Other rates or delays for links of backbone.file, such as Graz-Linz=10 Gbit/s or Graz-Linz=2 ms",
        "[P]", When = "backbone.file!=none", Before = "[]", SinceRevision = 7)]
    public ImmutableArray<string> LinkChanges { get; init; } = [];

    /// <summary>The most data that one site sends to another per round trip; 0 for no limit.</summary>
    [Setting("Most data that one site sends to another per round trip; 0 B for no limit",
        "[P] tuned or parallel connections; Linux allows one connection 4 MiB", "0 B", "100 GB", Unit = "B",
        Before = "0 B", SinceRevision = 4)]
    public long TcpWindowBits { get; init; }

    // MEC node 0 is at the first place, node 1 at the second, and so on, starting over at the end of the list.
    [Setting(
        "Places from backbone.round-trips, assigned to the MEC nodes in turn and linked directly; [] uses all places "
            + "in that file",
        "[P]", Form = TextForm.Line)]
    public ImmutableArray<string> Regions { get; init; } = [];

    // The value "none" selects the built-in matrix. It holds the measurements of the service cloudping between AWS
    // regions, copied from the repository libp2p/jvm-libp2p.
    [Setting(
        "CSV matrix of round-trip times in ms, with place names in its first row and column; none uses the AWS regions",
        "cloudping, by libp2p/jvm-libp2p", Form = TextForm.File, Name = "round-trips")]
    public string? RoundTripsFile { get; init; }

    /// <summary>True if the MEC nodes are at named places with measured round-trip times.</summary>
    public bool HasPlaces => RoundTripsFile is not null || !Regions.IsEmpty;

    [Setting("Whether a MEC node sends on all its links at once, or they share one line", "[P]")]
    public PortSharing Port { get; init; }

    /// <summary>
    /// The distribution of a link's propagation delay. Unless set, it follows from the mean and deviation above with
    /// the default time unit of 0.1 s.
    /// </summary>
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
