namespace TwoLayerChainSim.Model.Schemes.World;

/// <summary>
/// The labels for an episode's delays other than message transfers. The command <c>why</c> uses them to explain where
/// the time went.
/// </summary>
/// <remarks>
/// In a label, <c>{0}</c> stands for the number of the device or MEC node. <c>With</c> names the resource that was
/// occupied, so that the explanation can add up the delays by resource.
/// </remarks>
internal static class EpisodeCauses
{
    private const string Processor = "the processor of device {0}";

    /// <summary>The time to store a block, if the block does not queue at a MEC node's shared store.</summary>
    public static Cause Stored { get; } = new("a block was stored", With: "the storing of blocks");

    /// <summary>The wait of a committee that cannot decide because the network is down.</summary>
    public static Cause NobodyConnected { get; } = new("nobody reached anybody");

    internal static Cause NobodyOnline { get; } = new("no device was online");

    internal static Cause WaitedForTasks { get; } = new("a block waited for more tasks");

    internal static Cause WaitedForTransactions { get; } = new("a block waited for more transactions");

    internal static Cause WaitedForPeriod { get; } = new("a chain paused after its last commit");

    /// <summary>The waits that end at a given time, so that a rerun must not shorten them.</summary>
    internal static ImmutableArray<Cause> FixedWaits { get; } =
        [NobodyConnected, NobodyOnline, WaitedForTasks, WaitedForTransactions, WaitedForPeriod];

    internal static Cause WaitedToMine { get; } =
        new("the miners waited before mining", With: "the miners' wait (blockfl.wait)");

    public static Cause Interrupted { get; } = new("a transfer ran until an outage ended it");

    public static Cause Trained(int device) => new("device {0} trained", device, With: Processor);

    /// <summary>The time for which a malicious device waits for other devices' updates, instead of training.</summary>
    public static Cause Waited(int device) =>
        new("device {0} waited to copy the updates of others", device, With: "the waiting of device {0}");

    /// <summary>
    /// The timeout that passes when a malicious device does not upload a decided block. The next device then takes its
    /// turn.
    /// </summary>
    public static Cause BlockWithheld(int device) =>
        new("device {0} kept the certified block to itself", device, With: "device {0}, whose timer ran");

    /// <summary>The time that a device spends on the update check of updates.</summary>
    public static Cause Judged(int device) => new("device {0} judged updates", device, With: Processor);

    public static Cause Aggregated(int device) =>
        new("device {0} verified and aggregated updates", device, With: Processor);

    public static Cause PreparedMasks(int device) => new("device {0} prepared its masks", device, With: Processor);

    public static Cause Unmasked(int cell) =>
        new("MEC node {0} removed masks", cell, With: "the processor of MEC node {0}");

    public static Cause Processed(int cell) =>
        new("MEC node {0} validated and aggregated updates", cell, With: "the processor of MEC node {0}");

    public static Cause ReferenceTrained(int cell) =>
        new("MEC node {0} trained the reference", cell, With: "the processor of MEC node {0}");

    /// <summary>The time that a block spends in a MEC node's store, which all chains of that node share.</summary>
    public static Cause StoredAt(int cell) =>
        new("MEC node {0} stored blocks", cell, With: "the store of MEC node {0}");

    public static Cause Relayed(int cell) =>
        new("MEC node {0} relayed messages", cell, With: "the relay of MEC node {0}");

    /// <summary>The reason, for <c>Because</c>, why an update is forwarded between MEC nodes.</summary>
    public static Cause Moved(int device) => new("because device {0} had moved to another cell", device);

    /// <summary>The reason, for <c>Because</c>, why a transfer is repeated: a MEC node's data failed a check.</summary>
    public static Cause NotVerified(int cell) => new("because what MEC node {0} relayed did not verify", cell);

    public static Cause WentDown(int cell) => new("because MEC node {0} had gone down", cell);

    /// <summary>Awaits work that has just started and labels its duration with the reason why it was needed.</summary>
    public static async Task Because(this Simulator simulator, Cause reason, Task work)
    {
        var startStep = simulator.Causes?.Current;
        await work;
        simulator.Causes?.Note(reason, startStep!);
    }
}
