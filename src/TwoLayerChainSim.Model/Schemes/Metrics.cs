namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The metrics of all schemes. Those that figures or other tables name are properties, the others only rows.</summary>
public static class Metrics
{
    /// <summary>Written for every planned run.</summary>
    public static Metric Completed { get; } = new("completed", "1", "A run that finished has 1, one that was planned and did not has 0.");

    /// <summary>Accuracy of the global model.</summary>
    public static Metric<EpisodeReport> Accuracy { get; } = new(
        "accuracy", "1", "The global model of the honest devices classifies this share of the common test set correctly.",
        report => report.Accuracy)
    { IsShare = true };

    /// <summary>Loss of the global model.</summary>
    public static Metric<EpisodeReport> Loss { get; } = new(
        "loss", "1", "The global model has this mean cross-entropy on the common test set.", report => report.Loss);

    /// <summary>Length of an episode.</summary>
    public static Metric<EpisodeReport> Delay { get; } = new(
        "delay", "s", "An episode takes this time until the last selected device holds the new model.",
        report => report.Delay.Total.TotalSeconds)
    { HasMean = true };

    /// <summary>Updates in the aggregate.</summary>
    public static Metric<EpisodeReport> Aggregated { get; } = new(
        "updates_aggregated", "1", "This number of updates went into the aggregate.", report => report.Counts.Aggregated);

    /// <summary>Energy of the devices.</summary>
    public static Metric<EpisodeReport> Energy { get; } = new(
        "energy", "J", "All devices together spend this energy on training, judging, consensus, mining and radio transmission.",
        report => report.Effort.DeviceEnergyJoules)
    { HasMean = true };

    /// <summary>Income of the devices.</summary>
    public static Metric<EpisodeReport> Payment { get; } = new(
        "payment", "token", "All devices together are paid this amount.", report => report.Incentive.Payment.InTokens)
    { HasMean = true };

    /// <summary>Devices that an incentive does not win.</summary>
    public static Metric<EpisodeReport> Abstaining { get; } = new(
        "devices_abstaining", "1", "This number of candidates took no part because of the incentive.",
        report => report.Incentive.Abstaining)
    { HasMean = true };

    /// <summary>Devices that miss their deadline.</summary>
    public static Metric<EpisodeReport> Late { get; } = new(
        "devices_late", "1", "This number of devices missed a deadline, so that their updates are not used.",
        report => report.Incentive.Late)
    { HasMean = true };

    /// <summary>CPU frequency that devices choose.</summary>
    public static Metric<EpisodeReport> TrainingFrequency { get; } = new(
        "training_frequency", "GHz", "The devices that take part train with this CPU frequency on average.",
        report => report.Incentive.MeanTrainingHz / 1e9)
    { HasMean = true };

    /// <summary>The columns of the table of episodes on the screen.</summary>
    public static ImmutableArray<Metric<EpisodeReport>> Shown { get; } =
    [
        Accuracy,
        Loss,
        Delay,
        new("delay_train", "s", "Local training takes this part of the delay.",
            report => report.Delay.Train.TotalSeconds) { Stage = "Training" },
        new("delay_upload", "s", "Bringing updates to the place where they are verified takes this part of the delay.",
            report => report.Delay.Upload.TotalSeconds) { Stage = "Upload" },
        new("delay_lmuc", "s", "The consensus of the local model update chains takes this part of the delay.",
            report => report.Delay.LocalChain.TotalSeconds) { Stage = "Local chains" },
        new("delay_cross_chain", "s", "The exchange between the two layers takes this part of the delay.",
            report => report.Delay.CrossChain.TotalSeconds) { Stage = "Between layers" },
        new("delay_recovery", "s", "Fetching another way what a malfunctioning MEC node spoiled takes this part of the delay.",
            report => report.Delay.Recovery.TotalSeconds) { Stage = "Recovery" },
        new("delay_gmuc", "s", "The consensus of the global model update chain, or of the only chain, takes this part of the delay.",
            report => report.Delay.GlobalChain.TotalSeconds) { Stage = "Global chain" },
        new("delay_download", "s", "The download of the new global model takes this part of the delay.",
            report => report.Delay.Download.TotalSeconds) { Stage = "Download" },
        new("delay_restart", "s", "Forks and restarts cost this part of the delay.",
            report => report.Delay.Restarts.TotalSeconds) { Stage = "Restarts" },
        new("devices_selected", "1", "This number of devices took part.", report => report.Counts.Selected),
        new("updates_rejected", "1", "The quality check refused this number of updates.", report => report.Counts.Rejected),
        new("view_changes", "1", "All consensus instances together changed their view this number of times.",
            report => report.Counts.ViewChanges),
    ];

    /// <summary>Further columns of that table where an incentive brings devices to work.</summary>
    public static ImmutableArray<Metric<EpisodeReport>> ShownOfIncentives { get; } =
    [
        Energy,
        Payment,
        Abstaining,
        new("devices_renegotiated", "1", "This number of devices took part on other terms than those first offered.",
            report => report.Incentive.Renegotiated) { HasMean = true },
        Late,
        TrainingFrequency,
        new("selection_honest", "1", "This share of the honest devices took part.", report => report.Incentive.Honest?.SelectionRate),
        new("selection_malicious", "1", "This share of the malicious devices took part.",
            report => report.Incentive.Malicious?.SelectionRate),
        new("income_honest", "token", "An honest device earns this on average, those that took no part among them.",
            report => report.Incentive.Honest?.Income),
        new("income_malicious", "token", "A malicious device earns this on average, those that took no part among them.",
            report => report.Incentive.Malicious?.Income),
    ];

    /// <summary>What schemes with a chain of MEC nodes need once, before the first episode.</summary>
    public static ImmutableArray<Metric<EpisodeReport>> SetUp { get; } =
    [
        new("setup_delay", "s", "Once, before the first episode, it takes this time until the devices hold the first model.",
            report => report.Delay.Total.TotalSeconds),
        new("setup_delay_registration", "s", "Publishing the task and registering the devices takes this part of it.",
            report => report.Delay.Upload.TotalSeconds),
        new("setup_delay_chain", "s", "Forming the chain and deciding on its first block takes this part of it.",
            report => (report.Delay.CrossChain + report.Delay.GlobalChain).TotalSeconds),
        new("setup_delay_download", "s", "The download of the first model takes this part of it.",
            report => report.Delay.Download.TotalSeconds),
        new("setup_bytes", "B", "Devices, base stations and MEC nodes send this much for it.",
            report => (report.Effort.UplinkBits + report.Effort.DownlinkBits + report.Effort.BackboneBits) / 8.0),
        new("setup_messages", "1", "The consensus on the first block sends this number of messages.",
            report => report.Effort.GlobalChainMessages),
    ];

    /// <summary>Those that stand in files only.</summary>
    public static ImmutableArray<Metric<EpisodeReport>> Others { get; } =
    [
        new("messages_lmuc", "1", "The consensus of the local model update chains sent this number of messages.",
            report => report.Effort.LocalChainMessages),
        new("messages_gmuc", "1", "The consensus of the global model update chain, or of the only chain, sent this number of messages.",
            report => report.Effort.GlobalChainMessages),
        new("bytes_uplink", "B", "Devices sent this much to base stations.", report => report.Effort.UplinkBits / 8.0),
        new("bytes_downlink", "B", "Base stations sent this much; a multicast counts once.", report => report.Effort.DownlinkBits / 8.0),
        new("bytes_d2d", "B", "Devices sent this much to devices; a broadcast counts once.", report => report.Effort.D2dBits / 8.0),
        new("bytes_backbone", "B", "MEC nodes sent this much to each other.", report => report.Effort.BackboneBits / 8.0),
        new("energy_mec", "J", "Consensus and mining take this energy at the MEC nodes.", report => report.Effort.MecEnergyJoules)
        {
            HasMean = true,
        },
        new("devices_selected_malicious", "1", "This number of malicious devices was among those that took part.",
            report => report.Counts.SelectedMalicious),
        new("updates_rejected_malicious", "1", "This number of updates of malicious devices was among those refused.",
            report => report.Counts.RejectedMalicious),
        DecidedAfter("decided_first", "The first member of the global chain, or of the only chain,", times => times.First),
        DecidedAfter("decided_leader", "The first leader of this chain", times => times.Leader),
        DecidedAfter("decided_quorum", "A quorum of this chain", times => times.Quorum),
        DecidedAfter("decided_last", "The last member of this chain", times => times.Last),
        new("client_wait", "s", "The client of this chain waits this long from its request to the last reply that it needs.",
            report => report.Counts.Decided?.Client?.TotalSeconds) { HasMean = true },
        Aggregated,
        new("staleness", "1", "The updates of an asynchronous block were computed from models that were this many blocks old on average.",
            report => report.Counts.Staleness) { HasMean = true },
        new("honest_used", "1", "The updates of this share of the honest devices went into the aggregate.",
            report => report.Counts.HonestUsed) { HasMean = true, IsShare = true },
        new("malicious_kept_out", "1", "The updates of this share of the malicious devices did not go into the aggregate.",
            report => report.Counts.MaliciousKeptOut) { HasMean = true, IsShare = true },
        .. Enumerable.Range(0, 10).Select(label => new Metric<EpisodeReport>(
            $"recall_{label}", "1", $"The global model classifies this share of the test images of class {label} correctly.",
            report => label < report.Recall?.Of.Length ? report.Recall.Of[label] : null) { IsShare = true }),
        new("epsilon", "1", "With the updates sent so far the device that sent most has spent this much privacy.",
            report => report.Privacy?.Largest),
        new("epsilon_mean", "1", "With the updates sent so far a device has spent this much privacy on average.",
            report => report.Privacy?.Mean),
        new("forks", "1", "This number of forks forced a restart.", report => report.Counts.Forks),
        new("refetches", "1", "This number of local blocks failed verification after the relay and was fetched another way.",
            report => report.Counts.Refetches),
        new("lost", "1", "This number of local blocks or decisions was lost for the episode.", report => report.Counts.Lost),
        new("captured", "1", "This number of blocks was decided as a coalition of validators wanted them.",
            report => report.Counts.Captured),
        new("handovers", "1", "Devices changed from one base station to another this number of times.",
            report => report.Handovers?.Count),
        new("updates_lost_handover", "1", "This number of updates was lost because their devices changed the base station.",
            report => report.Handovers?.UpdatesLost),
        new("d2d_share", "1", "This share of the messages of local chains went over D2D.",
            report => report.Counts is { MessagesOverD2d: var near, MessagesOverCellular: var far } && near + far > 0
                ? (double)near / (near + far)
                : null),
        new("d2d_relayed", "1", "This number of messages of local chains went over a device that passed them on.",
            report => report.Counts.MessagesRelayed),
    ];

    private static Metric<EpisodeReport> DecidedAfter(string name, string who, Func<DecisionTimes, SimDuration?> time) => new(
        name, "s", $"{who} decided this long after the proposal of its last block.",
        report => report.Counts.Decided is { } times ? time(times)?.TotalSeconds : null)
    {
        HasMean = true,
    };
}
