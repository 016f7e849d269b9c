using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The results of one episode of one task, published when the episode ends.</summary>
public sealed record EpisodeReport
{
    /// <summary>Number of the task, from 0.</summary>
    public required int Task { get; init; }

    /// <summary>
    /// Number of the episode, from 1. The number 0 marks the set-up, which publishes the task and registers its devices
    /// before the first episode.
    /// </summary>
    public required int Episode { get; init; }

    /// <summary>Accuracy of the new global model on the test set, in [0, 1]; null in timing-only runs.</summary>
    public double? Accuracy { get; init; }

    /// <summary>
    /// Mean cross-entropy of the new global model on the test set, in nats; null in timing-only runs.
    /// </summary>
    public double? Loss { get; init; }

    /// <summary>For each class, the share of its test images classified correctly; null in timing-only runs.</summary>
    public ClassShares? Recall { get; init; }

    /// <summary>
    /// Share of the test images with the backdoor's trigger that the new global model assigns to the attackers' label.
    /// Images that truly have this label do not count. Null if no backdoor is simulated.
    /// </summary>
    public double? BackdoorSuccess { get; init; }

    /// <summary>The extra metrics that a user's training program reported; null if there are none.</summary>
    internal IReadOnlyList<(string Name, double Value)>? ProgramScores { get; init; }

    internal double? MacroF1 { get; init; }

    /// <summary>The result of each site on its own test rows; null unless a table names the sites.</summary>
    internal IReadOnlyDictionary<int, EvaluationResult>? SiteScores { get; init; }

    /// <summary>Simulated time at which the episode ended.</summary>
    public required SimTime EndedAt { get; init; }

    /// <summary>The episode's duration, divided into stages.</summary>
    public required DelayParts Delay { get; init; }

    /// <summary>The episode's traffic and energy.</summary>
    public required Effort Effort { get; init; }

    /// <summary>The bits by which the fullest keeper of a ledger has grown; null without a ledger.</summary>
    internal long? StorageBits { get; init; }

    /// <summary>The episode's counts of devices, updates and consensus events.</summary>
    public required EpisodeCounts Counts { get; init; }

    /// <summary>The handovers between base stations; null if devices neither move nor go offline.</summary>
    public HandoverReport? Handovers { get; init; }

    /// <summary>The effects of <c>CollectionOptions</c>; null if all these settings have their defaults.</summary>
    internal CollectionReport? Collection { get; init; }

    /// <summary>The effects of reputations and payments; null without both.</summary>
    internal DeviceSummary? Devices { get; init; }

    /// <summary>
    /// The differential-privacy loss ε so far: maximum and mean over the devices. Null if they add no noise.
    /// </summary>
    public (double Largest, double Mean)? Privacy { get; init; }

    /// <summary>The mean numbers of other parties that received a raw update; null if they are not recorded.</summary>
    internal (double Devices, double Nodes)? Exposure { get; init; }

    /// <summary>The result of the <see cref="LabelProbe"/> so far; null without one.</summary>
    internal (double Guessed, double Blind)? LabelLeak { get; init; }

    /// <summary>The outcome of secure aggregation; null without it.</summary>
    internal MaskingReport? Masking { get; init; }

    /// <summary>
    /// The terms that the incentive mechanism agreed with the devices, and the payments made to them.
    /// </summary>
    public required IncentiveReport Incentive { get; init; }

    /// <summary>A scheme-specific report; null for most schemes.</summary>
    public object? Own { get; init; }

    /// <summary>Returns the report without what only the test of a trained model gives.</summary>
    internal EpisodeReport WithoutScores() => this with
    {
        Accuracy = null,
        Loss = null,
        Recall = null,
        BackdoorSuccess = null,
        MacroF1 = null,
        SiteScores = null,
    };
}

/// <summary>The duration of an episode, divided into stages along its critical path.</summary>
/// <remarks>
/// Each stage starts where the previous one ends, so the durations add up to the total.
/// </remarks>
/// <param name="Collect">Until the last training data are bought, in schemes that buy data.</param>
/// <param name="Train">Until the last device finished its training.</param>
/// <param name="Upload">Until the last update reached its MEC node and, if there is one, its local committee.</param>
/// <param name="LocalChain">Until the last local chain (LMUC) stored its block.</param>
/// <param name="CrossChain">Until the MEC nodes of the shard (or the miners) hold each other's updates.</param>
/// <param name="Recovery">Until everything that a malfunctioning MEC node corrupted was fetched again.</param>
/// <param name="GlobalChain">
/// Until the global block (or the chain's only block) is stored, or the server has aggregated.
/// </param>
/// <param name="Download">Until the last device has the new model.</param>
/// <param name="Restarts">Time lost in earlier attempts at the episode that ended in a fork of a mined chain.</param>
public sealed record DelayParts(
    SimDuration Collect,
    SimDuration Train,
    SimDuration Upload,
    SimDuration LocalChain,
    SimDuration CrossChain,
    SimDuration Recovery,
    SimDuration GlobalChain,
    SimDuration Download,
    SimDuration Restarts)
{
    /// <summary>The time in which devices fetch and score updates, in schemes in which they do.</summary>
    public SimDuration Scoring { get; init; }

    /// <summary>The part of <see cref="Upload"/> in which only copies for local voters were under way.</summary>
    internal SimDuration ToVoters { get; init; }

    /// <summary>Length of the episode.</summary>
    public SimDuration Total =>
        Collect + Train + Upload + Scoring + LocalChain + CrossChain + Recovery + GlobalChain + Download + Restarts;
}

/// <summary>The traffic and energy of an episode.</summary>
/// <param name="UplinkBits">Bits that devices sent to base stations.</param>
/// <param name="DownlinkBits">Bits that base stations sent; a multicast counts once in each cell.</param>
/// <param name="D2dBits">Bits that devices sent to devices; a broadcast counts once.</param>
/// <param name="BackboneBits">Bits between MEC nodes; a message counts once, however many links it crosses.</param>
/// <param name="LocalChainMessages">Consensus messages of the local chains.</param>
/// <param name="GlobalChainMessages">Consensus messages of the global chain, or of the only chain.</param>
/// <param name="DeviceEnergyJoules">
/// Energy of all devices for training, validation, consensus, mining and radio.
/// </param>
/// <param name="MecEnergyJoules">Energy that update checks, consensus and mining take at the MEC nodes.</param>
public sealed record Effort(
    long UplinkBits,
    long DownlinkBits,
    long D2dBits,
    long BackboneBits,
    long LocalChainMessages,
    long GlobalChainMessages,
    double DeviceEnergyJoules,
    double MecEnergyJoules)
{
    /// <summary>Bits that the episode added to the ledgers, for one copy of each ledger.</summary>
    internal long LedgerBits { get; init; }

    /// <summary>The power that all devices draw while they wait for the global chain.</summary>
    internal double WaitingWatts { get; init; }
}

/// <summary>The counts of devices, updates and consensus events in an episode.</summary>
public sealed record EpisodeCounts
{
    /// <summary>Number of devices that took part.</summary>
    public int Selected { get; init; }

    /// <summary>Number of malicious devices that took part.</summary>
    public int SelectedMalicious { get; init; }

    /// <summary>Number of devices whose earlier update is still pending; null in a synchronous design.</summary>
    internal int? StillBusy { get; init; }

    /// <summary>Number of updates that the update check rejected.</summary>
    public int Rejected { get; init; }

    /// <summary>Number of rejected updates that came from malicious devices.</summary>
    public int RejectedMalicious { get; init; }

    /// <summary>Number of updates that went into the aggregate.</summary>
    public int Aggregated { get; init; }

    /// <summary>
    /// Share of the task's honest devices whose updates were aggregated; null if devices do not train.
    /// </summary>
    public double? HonestUsed { get; init; }

    /// <summary>
    /// Share of the task's malicious devices whose updates were not aggregated; null if there are none.
    /// </summary>
    public double? MaliciousKeptOut { get; init; }

    /// <summary>The attackers' share of the aggregated updates, if the scheme always reports it; else null.</summary>
    internal double? MaliciousShare { get; init; }

    /// <summary>
    /// The mean number of global models that were published between an update's computation and its use; null in
    /// synchronous schemes.
    /// </summary>
    public double? Staleness { get; init; }

    /// <summary>
    /// Number of times that the episode submitted a model to a chain of MEC nodes and waited for the decision. The name
    /// comes from <c>ModelPart</c>, the type of such a submission.
    /// </summary>
    public int Parts { get; init; }

    /// <summary>The longest wait for a chain that was deciding another task's block; null for none.</summary>
    internal ChainWait? ChainWait { get; init; }

    /// <summary>
    /// The latencies of the last decision on the global (or only) chain; null if no committee decided.
    /// </summary>
    public DecisionTimes? Decided { get; init; }

    /// <summary>View changes of all consensus instances.</summary>
    public int ViewChanges { get; init; }

    /// <summary>Forks that forced a restart.</summary>
    public int Forks { get; init; }

    /// <summary>
    /// Local blocks that a MEC node corrupted while relaying them, and that were fetched another way.
    /// </summary>
    public int Refetches { get; init; }

    /// <summary>
    /// Number of lost blocks. A block is lost if consensus on it fails, or if it is a local block that never reaches
    /// the global chain.
    /// </summary>
    public int Lost { get; init; }

    /// <summary>
    /// Number of blocks in which a malicious coalition got its own proposal decided, and of models and cell means that
    /// a colluding MEC node forged.
    /// </summary>
    public int Captured { get; init; }

    /// <summary>Messages between members of local chains that went directly from device to device (D2D).</summary>
    public long MessagesOverD2d { get; init; }

    /// <summary>The number of <see cref="MessagesOverD2d"/> that went through a relaying device.</summary>
    public long MessagesRelayed { get; init; }

    /// <summary>Messages between members of local chains that went through the base station.</summary>
    public long MessagesOverCellular { get; init; }
}

/// <summary>The time for which a model queued for a chain, and the task whose block came before its own.</summary>
internal sealed record ChainWait(SimDuration Time, string Chain, int Task);
