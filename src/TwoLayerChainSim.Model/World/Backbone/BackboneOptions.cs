using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.World.Transfers;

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

/// <summary>The way in which messages cross the links between sites.</summary>
public enum TransferModel
{
    /// <summary>Each link sends one whole message after another.</summary>
    [Choice("Each link sends one whole message after another, at its full rate", "[P]")]
    StoreAndForward,

    /// <summary>A transfer uses its whole route at once, and shares each link fairly.</summary>
    [Choice("Like TCP, a transfer uses its whole route at once and shares links fairly; votes do not wait",
        "Bertsekas & Gallager 1992, Sec. 6.5.2: max-min fairness")]
    Flows,
}

/// <summary>The choice of a route in a network from a file.</summary>
public enum RouteChoice
{
    /// <summary>Rates are ignored, and only one of several parallel links is used.</summary>
    [Choice("The lowest delay, whatever the rates; only one of several parallel links is used", "[P]")]
    LowestDelay,

    /// <summary>Rates count as well as delays, and parallel links share the traffic.</summary>
    [Choice("The shortest time for the model, from delays and rates; parallel links share the traffic", "[P]")]
    Fastest,
}

/// <summary>Settings of the backbone, the wired links between MEC nodes.</summary>
/// <remarks>
/// The backbone is read from the graph in backbone.file, or built from measured round-trip times between places such as
/// cloud regions, or else is a full mesh with normally distributed delays. Those delays are multiples of the scenario's
/// time unit t.
/// </remarks>
public sealed record BackboneOptions
{
    internal const string TransferKey = "backbone.transfer", RoutesKey = "backbone.routes";

    /// <summary>The condition under which the backbone is a network of links from a file.</summary>
    internal const string WhenFileHasLinks = "backbone.file!=none and backbone.file!=site-list";

    private const string WhenTcpActs = TransferKey + "=flows and delays=all";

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
    [Setting("Other rates or delays for links of backbone.file, such as Graz-Linz=10 Gbit/s or Graz-Linz=2 ms; "
        + "Graz>Linz=1 Gbit/s changes one direction, and Graz-Linz (no. 1)=1 Gbit/s one parallel link",
        "[P]", When = "backbone.file!=none")]
    public ImmutableArray<string> LinkChanges { get; init; } = [];

    /// <summary>The way in which messages cross links.</summary>
    [Setting("How messages cross links; flows by default if backbone.file has links", "[P]")]
    public TransferModel Transfer { get; init; }

    /// <summary>The share of a link's rate that flows can use.</summary>
    [Setting("Share of a link's rate that is left after headers, acknowledgements and losses",
        "[P] fitted to Linux's TCP; headers alone leave 0.94", 0.01, 1, When = WhenTcpActs)]
    public double UsableShare { get; init; } = 0.9;

    /// <summary>True if a flow starts slowly after a pause.</summary>
    [Setting("Whether TCP starts slowly after a pause, as CUBIC does; BBR mostly keeps its rate", "RFC 5681; RFC 6928",
        When = WhenTcpActs)]
    public bool SlowStart { get; init; } = true;

    /// <summary>The choice of routes in a network from a file.</summary>
    [Setting("Which route a message takes; fastest by default if backbone.file has links", "[P]",
        When = WhenFileHasLinks)]
    public RouteChoice Routes { get; init; }

    /// <summary>The most data that one site sends to another per round trip; 0 for no limit.</summary>
    [Setting("Most data that one site sends to another per round trip; 0 B for no limit",
        "[P] tuned or parallel connections; Linux allows one connection 4 MiB", "0 B", "100 GB", Unit = "B")]
    public long TcpWindowBits { get; init; }

    [Setting(
        "Places from backbone.round-trips, which share the MEC nodes equally and number them in this order, so that a "
            + "shard is an area; [] uses all places in that file",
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

    /// <summary>The settings of flows; null for store and forward.</summary>
    internal FlowOptions? Flows => Transfer == TransferModel.Flows ? new(UsableShare, SlowStart) : null;

    /// <summary>Returns the delay distribution that the settings describe.</summary>
    /// <param name="timeUnit">The unit t.</param>
    public DelayDistribution DelayIn(SimDuration timeUnit) =>
        new(new NormalDistribution(DelayMeanUnits, DelayDeviationUnits, Truncation), timeUnit);
}
