using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>What one episode of one task gave; announced when the episode ends.</summary>
public sealed record EpisodeReport
{
    /// <summary>Number of the task, from 0.</summary>
    public required int Task { get; init; }

    /// <summary>Number of the episode, from 1; 0 for what happens once before.</summary>
    public required int Episode { get; init; }

    /// <summary>Accuracy of the new global model on the test set, [0, 1]; null where nothing is learned.</summary>
    public double? Accuracy { get; init; }

    /// <summary>Mean cross-entropy of the new global model on the test set, in nats; null where nothing is learned.</summary>
    public double? Loss { get; init; }

    /// <summary>Share of the test images of each class that it classifies correctly; null where nothing is learned.</summary>
    public ClassShares? Recall { get; init; }

    /// <summary>When the episode ended.</summary>
    public required SimTime EndedAt { get; init; }

    /// <summary>Its length and how it divides.</summary>
    public required DelayParts Delay { get; init; }

    /// <summary>What it sent and computed.</summary>
    public required Effort Effort { get; init; }

    /// <summary>What happened in it.</summary>
    public required EpisodeCounts Counts { get; init; }

    /// <summary>How devices changed their base stations; null where they neither move nor leave.</summary>
    public HandoverReport? Handovers { get; init; }

    /// <summary>Epsilon spent so far, the largest of a device and the mean of all; null where devices add no noise.</summary>
    public (double Largest, double Mean)? Privacy { get; init; }

    /// <summary>What was agreed on with the devices and paid to them.</summary>
    public required IncentiveReport Incentive { get; init; }

    /// <summary>What happened in it in terms that only its scheme has; null in most.</summary>
    public object? Own { get; init; }
}

/// <summary>The length of an episode along its critical path; the parts add up to the total.</summary>
/// <param name="Collect">Until the last data to train with are bought, in schemes that buy them.</param>
/// <param name="Train">Until the last device finished its training.</param>
/// <param name="Upload">Until the last update reached its MEC node (two-layer: all full devices of the cell too).</param>
/// <param name="LocalChain">Until the last local chain (LMUC) stored its block.</param>
/// <param name="CrossChain">Until the MEC nodes of the shard (or the miners) hold each other's updates.</param>
/// <param name="Recovery">Until the last block, update or model that a malfunctioning MEC node spoiled was fetched another way.</param>
/// <param name="GlobalChain">Until the global block (or the chain's only block) is stored, or the server has aggregated.</param>
/// <param name="Download">Until the last device has the new model.</param>
/// <param name="Restarts">Time lost in attempts that a fork undid.</param>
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
    /// <summary>Length of the episode.</summary>
    public SimDuration Total => Collect + Train + Upload + LocalChain + CrossChain + Recovery + GlobalChain + Download + Restarts;
}

/// <summary>What an episode sent and computed.</summary>
/// <param name="UplinkBits">Bits that devices sent to base stations.</param>
/// <param name="DownlinkBits">Bits that base stations sent; a multicast counts once.</param>
/// <param name="D2dBits">Bits that devices sent to devices; a broadcast counts once.</param>
/// <param name="BackboneBits">Bits between MEC nodes, each message once.</param>
/// <param name="LocalChainMessages">Consensus messages of the local chains.</param>
/// <param name="GlobalChainMessages">Consensus messages of the global chain, or of the only chain.</param>
/// <param name="DeviceEnergyJoules">Energy of all devices: training, judging, consensus, mining and radio transmission.</param>
/// <param name="MecEnergyJoules">Energy that consensus and mining take at the MEC nodes.</param>
public sealed record Effort(
    long UplinkBits,
    long DownlinkBits,
    long D2dBits,
    long BackboneBits,
    long LocalChainMessages,
    long GlobalChainMessages,
    double DeviceEnergyJoules,
    double MecEnergyJoules);

/// <summary>What happened in an episode.</summary>
public sealed record EpisodeCounts
{
    /// <summary>Devices that took part.</summary>
    public int Selected { get; init; }

    /// <summary>Malicious devices among them.</summary>
    public int SelectedMalicious { get; init; }

    /// <summary>Updates that the quality check refused.</summary>
    public int Rejected { get; init; }

    /// <summary>Updates of malicious devices among the refused ones.</summary>
    public int RejectedMalicious { get; init; }

    /// <summary>Updates that went into the aggregate.</summary>
    public int Aggregated { get; init; }

    /// <summary>Share of the honest devices of the task whose updates are among them; null where devices do not train.</summary>
    public double? HonestUsed { get; init; }

    /// <summary>Share of the malicious devices of the task whose updates are not among them; null without such devices.</summary>
    public double? MaliciousKeptOut { get; init; }

    /// <summary>Mean staleness: models published between computing and using an update; null in synchronous rounds.</summary>
    public double? Staleness { get; init; }

    /// <summary>Decisions of chains of MEC nodes for which it had to wait.</summary>
    public int Parts { get; init; }

    /// <summary>When the last block of the global chain, or of the only chain, was decided; null where no committee decides.</summary>
    public DecisionTimes? Decided { get; init; }

    /// <summary>View changes of all consensus instances.</summary>
    public int ViewChanges { get; init; }

    /// <summary>Forks that forced a restart.</summary>
    public int Forks { get; init; }

    /// <summary>Local blocks that failed verification after the relay and were fetched another way.</summary>
    public int Refetches { get; init; }

    /// <summary>Local blocks or instances that were lost for the episode.</summary>
    public int Lost { get; init; }

    /// <summary>Blocks decided as a coalition of validators wanted them.</summary>
    public int Captured { get; init; }

    /// <summary>Messages between members of local chains that went over D2D.</summary>
    public long MessagesOverD2d { get; init; }

    /// <summary>Those of them that a device passed on.</summary>
    public long MessagesRelayed { get; init; }

    /// <summary>Messages between members of local chains that went through the base station.</summary>
    public long MessagesOverCellular { get; init; }
}
