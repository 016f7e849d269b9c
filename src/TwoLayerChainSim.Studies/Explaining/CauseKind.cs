namespace TwoLayerChainSim.Studies.Explaining;

/// <summary>
/// The kinds of activity in the report's animated replay of an episode. Each has a colour and a lane on the timeline.
/// </summary>
internal enum Activity
{
    Training,
    Checking,
    D2D,
    Uplink,
    Backbone,
    Votes,

    // In a scheme with local chains, these two replace Votes.
    LocalVotes,
    GlobalVotes,
    Blocks,
    Downlink,
    Waiting,
    Other,
}

/// <summary>A kind of delay cause, recognised by phrases in the causes' description templates.</summary>
/// <remarks>A test checks that every cause of a built-in scheme has a kind.</remarks>
/// <param name="Noun">The kind's name, as in the report's phrase "mainly because of local training".</param>
/// <param name="Phrases">The phrases of which a cause's template contains at least one.</param>
internal sealed record CauseKind(Activity Activity, string Noun, params ImmutableArray<string> Phrases)
{
    /// <summary>
    /// The kinds of cause. The first match counts, so a more specific phrase must come before a general one.
    /// </summary>
    private static readonly CauseKind[] All =
    [
        new(Activity.Checking, "reference training", "trained the reference"),
        new(Activity.Training, "local training", " trained"),
        new(Activity.Checking, "update checks", "judged updates", " verified "),
        new(Activity.Checking, "secure aggregation", " masks"),
        new(Activity.Checking, "entry checks", "checked entries"),
        new(Activity.D2D, "device-to-device transfers", "sent over D2D", "from device {0} to device {1}"),
        new(Activity.Uplink, "device uploads", "device {0} sent to"),
        new(Activity.Downlink, "transfers from sites to devices", "MEC node {1} sent to"),
        new(Activity.Backbone, "transfers between sites", "{b0} sent to", "{b0} received from"),
        new(Activity.Backbone, "latency between sites", "travelled from {b0}"),
        new(Activity.Backbone, "TCP's slow start", "started slowly"),
        new(Activity.Backbone, "the TCP window", "waited for acknowledgements"),
        new(Activity.Backbone, "lost messages", "was lost"),
        new(Activity.Votes, "vote processing", "processed messages"),
        new(Activity.Votes, "votes in transit", "travelled from {n0}", "held a message"),
        new(Activity.Votes, "votes relayed by sites", "relayed messages"),
        new(Activity.Blocks, "block storage", "stored"),
        new(Activity.Blocks, "mining", "found a block"),
        new(Activity.Blocks, "block propagation", "reached miner", "reached the others"),
        new(Activity.Blocks, "waiting for blocks", "waited for its block", "waited for confirmations"),
        new(Activity.Waiting, "the miners' wait", "waited before mining"),
        new(Activity.Waiting, "the block period", "paused after its last commit"),
        new(Activity.Blocks, "the off-chain store", "off-chain store"),
        new(Activity.Waiting, "interrupted transfers", "an outage ended it"),
        new(Activity.Waiting, "polling", "next poll"),
        new(Activity.Waiting, "cellular access delays", "access network"),

        // Besides timers and deadlines, two waits count as timeouts: a device "kept the certified block to itself", and
        // "nobody reached anybody" because the network was down.
        new(Activity.Waiting, "timeouts", "ran out", "deadline", "block to itself", "nobody reached"),

        // These malicious devices do not train. They wait for the updates of others and copy them.
        new(Activity.Waiting, "devices that wait to copy updates", "waited to copy"),
    ];

    /// <summary>
    /// The kinds of resource that an activity can occupy. A resource has a template too, such as "the processor of
    /// device {0}". Each entry has the start of a template and a name for all resources of that kind.
    /// </summary>
    private static readonly (string Start, string Plural)[] Resources =
    [
        ("the processor of device", "computing on devices"), ("the processor of MEC", "computing on MEC nodes"),
        ("edge server", "training on edge servers"), ("the message processor", "vote processing"),
        ("the way", "vote delivery"), // The path of a message between two committee members.
        ("the radio link", "cellular links"), ("the access network", "cellular access"),
        ("the D2D link", "D2D propagation"),
        ("the D2D radio", "D2D transfers"), ("the link from", "backbone links"),
        ("the transmitter", "backbone transfers"), ("the slow start", "TCP starts"),
        ("the TCP window", "acknowledgements"),
        ("the port", "backbone transfers"), ("the relay", "relaying"),
        ("the stor", "block storage"), // Matches "the store" and "the storing".
        ("the checker", "entry checks"),
        ("the block period", "blocks"), ("the poll interval", "polling"), ("the off-chain store", "off-chain storage"),
    ];

    /// <summary>
    /// Returns the first kind that matches a cause; null for an unknown cause, such as one of a user's scheme.
    /// </summary>
    public static CauseKind? Find(Cause cause) =>
        Array.Find(
            All, kind => kind.Phrases.Any(phrase => cause.What?.Contains(phrase, StringComparison.Ordinal) == true));

    /// <summary>
    /// Returns the name for all resources of a kind, as in the report's phrase "with instant cellular links"; null for
    /// an unknown kind.
    /// </summary>
    public static string? FindPlural(Cause resource) =>
        Array.Find(Resources, known => resource.What!.StartsWith(known.Start, StringComparison.Ordinal)).Plural;
}
