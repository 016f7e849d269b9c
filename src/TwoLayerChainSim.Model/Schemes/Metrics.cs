using TwoLayerChainSim.Model.Schemes.Episodes.Collection;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The metrics that all schemes report.</summary>
/// <remarks>
/// A metric has its own property if other code refers to it; the others appear only in the lists. In names, "lmuc"
/// stands for the local chains and "gmuc" for the global chain.
/// </remarks>
public static class Metrics
{
    /// <summary>Number of classes for which recall is reported.</summary>
    private const int ClassCount = 10;

    /// <summary>The flag that a run finished; it is written for every planned run.</summary>
    public static Metric Completed { get; } =
        new("completed", "1", "Set to 1 for a finished run, 0 for one that was planned but did not finish.");

    /// <summary>Accuracy of the global model.</summary>
    public static Metric<EpisodeReport> Accuracy { get; } = new(
        "accuracy", "1", "Share of the test set that the honest devices' global model classifies correctly.",
        report => report.Accuracy)
    { IsShare = true };

    internal static Metric<EpisodeReport> BalancedAccuracy { get; } = new(
        "balanced_accuracy", "1", "Mean over the classes of the share of correctly classified test samples.",
        report => report.Recall?.Mean)
    { IsShare = true };

    internal static Metric<EpisodeReport> MacroF1 { get; } = new(
        "macro_f1", "1", "Mean over the classes of the built-in model's F1 score on the test set.",
        report => report.MacroF1)
    { IsShare = true };

    /// <summary>Loss of the global model.</summary>
    public static Metric<EpisodeReport> Loss { get; } = new(
        "loss", "1", "Mean cross-entropy of the global model on the test set.", report => report.Loss);

    /// <summary>Success rate of a backdoor in the global model.</summary>
    public static Metric<EpisodeReport> BackdoorSuccess { get; } = new(
        "backdoor_success", "1",
        "Share of the test images of other classes that get the attackers' label when they bear the trigger.",
        report => report.BackdoorSuccess)
    { IsShare = true };

    /// <summary>Length of an episode.</summary>
    public static Metric<EpisodeReport> Delay { get; } = new(
        "delay", "s", "Duration of an episode, until the last selected device holds the new model.",
        report => report.Delay.Total.TotalSeconds)
    { HasMean = true };

    internal static Metric<EpisodeReport> BytesBetweenSites { get; } =
        DefineAmount("bytes_backbone", "B", "Bytes between MEC nodes, on the backhaul.",
            report => report.Effort.BackboneBits / 8.0);

    internal static Metric<EpisodeReport> Upload { get; } = new(
        "delay_upload", "s", "Delay due to sending updates to where they are verified.",
        report => report.Delay.Upload.TotalSeconds)
    { Stage = "Upload" };

    internal static Metric<EpisodeReport> Recovery { get; } = new(
        "delay_recovery", "s", "Delay due to refetching what a malfunctioning MEC node corrupted.",
        report => report.Delay.Recovery.TotalSeconds)
    { Stage = "Recovery" };

    /// <remarks>It declares no stage, because the metrics that do add up to the delay.</remarks>
    internal static Metric<EpisodeReport> ToVoters { get; } = new(
        "delay_to_voters", "s", "Part of delay_upload due to copying updates to a site's voters, by downlink or D2D.",
        report => report.Delay.ToVoters.TotalSeconds)
    { HasMean = true };

    /// <summary>Updates in the aggregate.</summary>
    public static Metric<EpisodeReport> Aggregated { get; } = DefineAmount(
        "updates_aggregated", "1", "Updates that went into the aggregate.", report => report.Counts.Aggregated);

    /// <summary>Energy of the devices.</summary>
    public static Metric<EpisodeReport> Energy { get; } = new(
        "energy", "J", "Energy that all devices spend on training, checks, consensus, mining and radio transmission.",
        report => report.Effort.DeviceEnergyJoules)
    { HasMean = true, IsAdditive = true };

    internal static Metric<EpisodeReport> TotalEnergy { get; } = new(
        "energy_total", "J", "Energy of all devices and MEC nodes: the sum of energy and energy_mec.",
        report => report.Effort.DeviceEnergyJoules + report.Effort.MecEnergyJoules)
    { HasMean = true, IsAdditive = true };

    /// <summary>Traffic on all links.</summary>
    public static Metric<EpisodeReport> BytesTotal { get; } = new(
        "bytes_total", "B", "Bytes on all links: uplink, downlink, D2D and backbone.",
        report => (report.Effort.UplinkBits + report.Effort.DownlinkBits + report.Effort.D2dBits
            + report.Effort.BackboneBits) / 8.0)
    { HasMean = true, IsAdditive = true };

    /// <summary>Growth of the ledgers.</summary>
    public static Metric<EpisodeReport> LedgerBytes { get; } = new(
        "ledger_bytes", "B", "Bytes that the episode added to the ledgers, for one copy of each ledger.",
        report => report.Effort.LedgerBits / 8.0)
    { HasMean = true, IsAdditive = true };

    /// <summary>Disk space of the fullest site. It is in no list here, because it follows all other metrics.</summary>
    internal static Metric<EpisodeReport> Storage { get; } = new(
        "storage", "B",
        "Disk space that the fullest site needs for an audit: its blocks, and the updates and models behind their "
        + "digests.",
        report => report.StorageBits / 8.0)
    { HasMean = true };

    /// <summary>Devices that take part without being selected anew. It follows <see cref="Storage"/>.</summary>
    internal static Metric<EpisodeReport> StillBusy { get; } = new(
        "devices_still_busy", "1",
        "Devices of an asynchronous design whose update of an earlier episode was not yet on the chain.",
        report => report.Counts.StillBusy)
    { HasMean = true, IsAdditive = true };

    /// <summary>Income of the devices.</summary>
    public static Metric<EpisodeReport> Payment { get; } = new(
        "payment", "token", "Total payment to all devices.", report => report.Incentive.Payment.InTokens)
    { HasMean = true, IsAdditive = true };

    /// <summary>Number of devices that declined the incentive's terms.</summary>
    public static Metric<EpisodeReport> Abstaining { get; } = new(
        "devices_abstaining", "1", "Candidates that declined the incentive.",
        report => report.Incentive.Abstaining)
    { HasMean = true, IsAdditive = true };

    /// <summary>Devices that miss their deadline.</summary>
    public static Metric<EpisodeReport> Late { get; } = new(
        "devices_late", "1", "Devices that missed a deadline; their updates are not used.",
        report => report.Incentive.Late)
    { HasMean = true, IsAdditive = true };

    /// <summary>CPU frequency that devices choose.</summary>
    public static Metric<EpisodeReport> TrainingFrequency { get; } = new(
        "training_frequency", "GHz", "Mean CPU frequency at which participating devices train.",
        report => report.Incentive.MeanTrainingHz / 1e9)
    { HasMean = true };

    /// <summary>The columns of the table of episodes on the screen.</summary>
    public static ImmutableArray<Metric<EpisodeReport>> Shown { get; } =
    [
        Accuracy,
        Loss,
        Delay,
        new("delay_train", "s", "Delay due to local training.",
            report => report.Delay.Train.TotalSeconds) { Stage = "Training" },
        Upload,
        new("delay_lmuc", "s", "Delay due to consensus on the local chains.",
            report => report.Delay.LocalChain.TotalSeconds) { Stage = "Local chains" },
        new("delay_cross_chain", "s", "Delay due to transfers between edge servers.",
            report => report.Delay.CrossChain.TotalSeconds) { Stage = "Exchange of updates" },
        Recovery,
        new("delay_gmuc", "s", "Delay due to consensus on the global chain, or the only chain.",
            report => report.Delay.GlobalChain.TotalSeconds) { Stage = "Global chain" },
        new("delay_download", "s", "Delay due to downloading the new global model.",
            report => report.Delay.Download.TotalSeconds) { Stage = "Download" },
        new("delay_restart", "s", "Delay due to forks and restarts.",
            report => report.Delay.Restarts.TotalSeconds) { Stage = "Restarts" },
        DefineAmount("devices_selected", "1", "Devices that took part.", report => report.Counts.Selected),
        DefineAmount("updates_rejected", "1", "Updates that the update check rejected.",
            report => report.Counts.Rejected),
        DefineAmount("view_changes", "1", "View changes in all consensus instances.",
            report => report.Counts.ViewChanges),
    ];

    /// <summary>Additional columns of that table for runs with an incentive mechanism.</summary>
    public static ImmutableArray<Metric<EpisodeReport>> ShownOfIncentives { get; } =
    [
        Energy,
        Payment,
        Abstaining,
        new("devices_renegotiated", "1", "Devices that took part on renegotiated terms.",
            report => report.Incentive.Renegotiated) { HasMean = true, IsAdditive = true },
        Late,
        TrainingFrequency,
        DefineMean("selection_honest", "1", "Share of honest devices that took part.", report =>
            report.Incentive.Honest?.SelectionRate),
        DefineMean("selection_malicious", "1", "Share of malicious devices that took part.",
            report => report.Incentive.Malicious?.SelectionRate),
        DefineMean("income_honest", "token", "Mean income of honest devices, including those that did not take part.",
            report => report.Incentive.Honest?.Income),
        DefineMean(
            "income_malicious", "token", "Mean income of malicious devices, including those that did not take part.",
            report => report.Incentive.Malicious?.Income),
    ];

    /// <summary>The metrics of the one-off set-up, in schemes with a chain of MEC nodes.</summary>
    /// <remarks>
    /// In the set-up, the task is published and the devices register for it. The set-up is reported like an episode,
    /// in which these two steps count as the upload stage.
    /// </remarks>
    public static ImmutableArray<Metric<EpisodeReport>> SetUp { get; } =
    [
        DefineSetUp("setup_delay", "s", "One-off setup time until all devices hold the initial model.",
            report => report.Delay.Total.TotalSeconds),
        DefineSetUp("setup_delay_registration", "s", "Setup time for publishing the task and registering devices.",
            report => report.Delay.Upload.TotalSeconds),
        DefineSetUp("setup_delay_chain", "s", "Setup time for forming the chain and deciding its first block.",
            report => (report.Delay.CrossChain + report.Delay.GlobalChain).TotalSeconds),
        DefineSetUp("setup_delay_download", "s", "Setup time for downloading the initial model.",
            report => report.Delay.Download.TotalSeconds),
        DefineSetUp("setup_bytes", "B", "Bytes sent during setup.",
            report => (report.Effort.UplinkBits + report.Effort.DownlinkBits + report.Effort.BackboneBits) / 8.0,
            isAdditive: true),
        DefineSetUp("setup_messages", "1", "Consensus messages for the first block.",
            report => report.Effort.GlobalChainMessages, isAdditive: true),
    ];

    /// <summary>The metrics that appear only in result files.</summary>
    public static ImmutableArray<Metric<EpisodeReport>> Others { get; } =
    [
        ToVoters,
        TotalEnergy,
        DefineAmount("messages_lmuc", "1", "Consensus messages on the local chains.",
            report => report.Effort.LocalChainMessages),
        DefineAmount("messages_gmuc", "1", "Consensus messages on the global chain, or the only chain.",
            report => report.Effort.GlobalChainMessages),
        DefineAmount("bytes_uplink", "B", "Bytes from devices to base stations.",
            report => report.Effort.UplinkBits / 8.0),
        DefineAmount("bytes_downlink", "B", "Bytes from base stations; a multicast counts once in each cell.", report =>
            report.Effort.DownlinkBits / 8.0),
        DefineAmount("bytes_d2d", "B", "Bytes between devices; a broadcast counts once.",
            report => report.Effort.D2dBits / 8.0),
        BytesBetweenSites,
        BytesTotal,
        LedgerBytes,
        new("energy_mec", "J", "Energy that MEC nodes spend on update checks, consensus and mining.", report =>
            report.Effort.MecEnergyJoules)
        {
            HasMean = true,
            IsAdditive = true,
        },
        DefineAmount("devices_selected_malicious", "1", "Malicious devices that took part.",
            report => report.Counts.SelectedMalicious),
        DefineAmount("updates_rejected_malicious", "1", "Rejected updates that came from malicious devices.",
            report => report.Counts.RejectedMalicious),

        // The next four metrics time the last block of the global chain, or of the only chain. The "first leader" is
        // the leader of the first view.
        DefineDecisionLatency(
            "decided_first",
            "The first member of the global chain, or of the only chain, decided this long after the proposal of its "
            + "last block.",
            times => times.First),
        DefineDecisionLatency(
            "decided_leader", "The first leader of this chain decided this long after the proposal of its last block.",
            times => times.Leader),
        DefineDecisionLatency(
            "decided_quorum", "A quorum of this chain decided this long after the proposal of its last block.",
            times => times.Quorum),
        DefineDecisionLatency(
            "decided_last", "The last member of this chain decided this long after the proposal of its last block.",
            times => times.Last),
        new("client_wait", "s", "Time from a client's request to the last reply that it needs.",
            report => report.Counts.Decided?.Client?.TotalSeconds) { HasMean = true },
        Aggregated,
        new("staleness", "1", "Mean staleness: models published between computing and using an update.",
            report => report.Counts.Staleness) { HasMean = true },
        new("honest_used", "1", "Share of honest devices whose updates were aggregated.",
            report => report.Counts.HonestUsed) { HasMean = true, IsShare = true },
        new("malicious_kept_out", "1", "Share of malicious devices whose updates were kept out.",
            report => report.Counts.MaliciousKeptOut) { HasMean = true, IsShare = true },
        .. CollectionMetrics.All,
        BalancedAccuracy,
        MacroF1,
        BackdoorSuccess,
        .. Enumerable.Range(0, ClassCount).Select(label => new Metric<EpisodeReport>(
            $"recall_{label}", "1",
            $"The global model classifies this share of the test images of class {label} correctly.",
            report => GetRecall(report, label)) { IsShare = true }),
        new("epsilon", "1", "Largest privacy loss of a device so far; nominal per sample, except with dp-sgd.",
            report => report.Privacy?.Largest),
        new("epsilon_mean", "1", "Mean privacy loss of a device so far; nominal per sample, except with dp-sgd.",
            report => report.Privacy?.Mean),
        DefineAmount("forks", "1", "Forks that forced a restart.", report => report.Counts.Forks),

        // MEC nodes relay local blocks. A block that a node corrupts on the way is fetched by another route.
        DefineAmount("refetches", "1", "Local blocks that failed verification after the relay and were refetched.",
            report => report.Counts.Refetches),
        DefineAmount("lost", "1", "Local blocks or decisions lost in the episode.", report => report.Counts.Lost),
        DefineAmount(
            "captured", "1", "Blocks that a coalition forced through, and results that a colluding server forged.",
            report => report.Counts.Captured),
        DefineAmount("handovers", "1", "Handovers between base stations.",
            report => report.Handovers?.Count),
        DefineAmount("updates_lost_handover", "1", "Updates lost in a handover.",
            report => report.Handovers?.UpdatesLost),
        DefineMean("d2d_share", "1", "Share of local-chain messages sent over D2D.",
            report => ComputeD2dShare(report.Counts)),
        DefineAmount("d2d_relayed", "1", "Local-chain messages that a device relayed.",
            report => report.Counts.MessagesRelayed),
    ];

    /// <summary>Defines a metric that answers average over the episodes; files have only the episodes' rows.</summary>
    private static Metric<EpisodeReport> DefineMean(
        string name, string unit, string meaning, Func<EpisodeReport, double?> getValue) =>
        new(name, unit, meaning, getValue) { Summary = RunSummary.Mean };

    /// <summary>Defines a metric like <see cref="DefineMean"/>, whose values add up over the tasks.</summary>
    private static Metric<EpisodeReport> DefineAmount(
        string name, string unit, string meaning, Func<EpisodeReport, double?> getValue) =>
        new(name, unit, meaning, getValue) { Summary = RunSummary.Mean, IsAdditive = true };

    private static Metric<EpisodeReport> DefineSetUp(
        string name, string unit, string meaning, Func<EpisodeReport, double?> getValue, bool isAdditive = false) =>
        new(name, unit, meaning, getValue) { Summary = RunSummary.WholeRun, IsAdditive = isAdditive };

    /// <summary>Returns the recall of one class; null if the model was not evaluated or has no such class.</summary>
    private static double? GetRecall(EpisodeReport report, int label) =>
        report.Recall is { } recall && label < recall.Of.Length ? recall.Of[label] : null;

    private static double? ComputeD2dShare(EpisodeCounts counts)
    {
        var total = counts.MessagesOverD2d + counts.MessagesOverCellular;
        return total > 0 ? (double)counts.MessagesOverD2d / total : null;
    }

    /// <summary>Defines a metric for the time from a block's proposal until some members had decided on it.</summary>
    private static Metric<EpisodeReport> DefineDecisionLatency(
        string name, string meaning, Func<DecisionTimes, SimDuration?> selectTime) => new(
        name, "s", meaning, report => report.Counts.Decided is { } times ? selectTime(times)?.TotalSeconds : null)
        {
            HasMean = true,
        };
}
