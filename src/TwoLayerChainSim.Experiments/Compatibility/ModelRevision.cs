namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>
/// A change of the simulation model after which a stored scenario no longer gives its former results.
/// </summary>
/// <param name="Revision">The first model revision that has the correction.</param>
/// <param name="Subject">A few words that name the corrected part; the changelog has the details.</param>
/// <param name="When">The affected scenarios, as in <see cref="SettingAttribute.When"/>; empty for all.</param>
internal sealed record ModelCorrection(int Revision, string Subject, string When = "")
{
    /// <summary>The first revision that had the corrected output.</summary>
    public int FirstAffected { get; init; }

    /// <summary>True if only the comparison of several points was corrected.</summary>
    public bool NeedsSeveralPoints { get; init; }
}

/// <summary>
/// The revisions of the simulation model, one per release and counted from 0, and the corrections between them.
/// </summary>
internal static class ModelRevision
{
    /// <summary>The revision of this build. It is raised after each release.</summary>
    public const int Current = 10;

    private const string CheckTime = "the computing time of update checks";
    private const string LocalVoters = "the choice of devices and voters in local chains";
    private const string TwoLayer = "scheme=two-layer";
    private const string MissedModels = "the downloads of missed models";
    private const string SlowTimeouts = "the timeouts on slow links";
    private const string AnyTwoLayer = "scheme=two-layer|two-layer-capped";
    private const string Chained = "hotstuff-chained|hotstuff-two-chain";
    private const string AnyChain = "scheme!=vanilla-plain|vanilla-ideal|local|pooled";

    // Of the plain studies, only stress brings attacks with further identities.
    private const string Stress = "compare.designs!=none and attacks.sybil-identities!=1";
    private const string MecNodeTrains =
        $"{TwoLayer} and two-layer.reference-trainer=mec-node and two-layer.quality-check=reference";

    /// <summary>
    /// The corrections that cannot be switched off. Other corrections add a key that can restore the old behaviour.
    /// They are not listed, because an older config.yaml gets that key's <see cref="SettingAttribute.Before"/> value.
    /// </summary>
    public static ImmutableArray<ModelCorrection> Corrections { get; } =
    [
        new(1, CheckTime, $"{TwoLayer} and two-layer.quality-check!=none"),
        new(1, CheckTime, "scheme!=two-layer and aggregation.check!=none"),
        new(1, "the bounds of confidence intervals"),
        new(1, "the privacy noise over many releases", "privacy.noise!=none"),
        new(1, "multicasts under ergodic fading", "radio.fading=ergodic"),
        new(1, "very slow runs in plan", "plan.targets!=none"),
        new(2, "zeros, headings and missing names in latency tables", "backbone.round-trips!=none"),
        new(2, "ports, link choice, processing and energy in measured environments", "environment!=feng2022"),
        new(2, "the updates, weights and operations of learning programs", "learning.program!=none"),

        // The defaults are not affected: 20 channels of 1 MHz fit exactly into the uplink band of 20 MHz.
        new(2, "D2D channels that exceed the uplink band",
            $"{TwoLayer} and d2d.enabled=true "
                + "and radio.uplink-bandwidth!=20 or d2d.channel-bandwidth!=1 or d2d.channels!=20"),
        new(2, "the reference update after a malfunction",
            $"{MecNodeTrains} and attacks.malfunctioning-mec-nodes!=0"),
        new(2, "the validation work that incentives pay for", $"{MecNodeTrains} and incentive!=none"),
        new(3, LocalVoters, "scheme=two-layer-capped"),
        new(3, LocalVoters, $"{TwoLayer} and two-layer.lmuc-committee!=all or two-layer.selected-devices!=all"),

        // An incentive can set deadlines, and make voters abstain.
        new(3, "the count of local blocks that lack voters",
            "scheme=two-layer|two-layer-capped and collection.deadline!=0 or collection.share!=1 "
                + "or collection.drop-out!=0 or learning.deadline!=0 or incentive!=none"),
        new(3, "blocks that hold updates in measured environments",
            "environment!=feng2022 and gmuc.block-content=updates"),
        new(3, "the state between runs, the running statistics and the order of updates of learning programs",
            "learning.program!=none"),
        new(3, "the validation sets of natural partitions", "learning.partition=natural"),
        new(3, "the delays between distant listed sites", "backbone.file=site-list"),
        new(3, "the delays, rates and lengths of links in network files",
            "backbone.file!=none and backbone.file!=site-list"),
        new(3, "processor columns and thousands separators in lists of devices", "network.device-file!=none"),
        new(3, "thousands separators in traces", "movement.model=trace"),
        new(3, "the count of models that a colluding server has captured",
            "scheme=vanilla-plain and attacks.malicious-mec-nodes!=0 and attacks.mec-attack=collude"),
        new(4, "the deployment for which compare tries its what-ifs",
            "compare.what-if!=none and compare.city-sites=none or network.mec-nodes!=3 or network.devices-per-mec!=10"),
        new(4, "the agreement between shards, and the shards of FLchain",
            "gmuc.shards!=1 and gmuc.strategy=cooperation or gmuc.chains=area"),
        new(4, "the paths of moving devices, and their transfers", "movement.model!=none"),
        new(4, "the risk that a chain is captured", "load.tasks!=0"),
        new(4, "the reputations of devices whose MEC node is down",
            "scheme=two-layer|two-layer-capped and faults!=none"),
        new(4, "the initial models of learning programs that split their data at random",
            "learning.program!=none and learning.data=program"),
        new(4, "the means over episodes of counts and traffic in sweeps", "sweep.metrics!=none"),
        new(5, "the positions of devices where cells interfere", "radio.neighbour-load!=0"),
        new(5, "the energy of slowed devices",
            "incentive!=none or faults!=none and devices.power!=radiated and devices.energy-coefficient=0"),
        new(5, "the block time of BLADE-FL", "scheme=blade-fl and blade-fl.block-time=0"),
        new(5, "the handovers of moving devices", "movement.model!=none"),
        new(5, "the risk that a chain breaks during an outage", "plan.outages!=0"),
        new(5, "the number of runs and the mean delay in a survey of shards", "plan.devices!=0"),
        new(5, "the pandas Series that the rules of learning programs return", "learning.program!=none"),
        new(5, "the model that the selection rules of learning programs get", "learning.program!=none"),
        new(5, "the model that a selection rule in C# gets", "device-rules!=built-in"),
        new(5, "the identities that rules see after whitewashing", "attacks.whitewashing=true"),
        new(6, "the downlink and the timed episodes of concurrent tasks", "load.tasks!=0 and load.tasks!=1"),

        new(6, "the energy of mining at an agreed frequency",
            "incentive=stackelberg|combined and scheme=blade-fl or two-layer.lmuc-consensus=pow"),
        new(6, "the limits of stress, and the delays of its rows", Stress),
        new(6, "the samples of devices in runs without training",
            "learning.mode=timing-only and learning.partition=natural|quantity-skew"),
        new(6, "label attacks and Dirichlet partitions on data that lack some classes",
            "learning.data!=generated and attacks.malicious-fraction!=0 or learning.partition=dirichlet"),
        new(6, "the rank of a design with a backdoor",
            "attacks.label-attack=backdoor and attacks.malicious-fraction!=0"),
        new(7, "the noise of DP-SGD on pooled data", "scheme=pooled and privacy.noise=dp-sgd"),
        new(7, "the downloads just before and after an outage", "faults!=none"),
        new(7, "targets of accuracy for a model that guesses or has a backdoor",
            "plan.targets!=none and learning.mode=real"),
        new(7, "the update check and the attack within-bounds under privacy noise",
            "privacy.noise!=none and learning.mode=real"),
        new(7, "the probe of leakage", "privacy.probe=true"),
        new(7, "the rates in lists of devices", "devices.trace-file=rates"),
        new(8, "the payments of a shard that goes down right after its decision",
            "incentive!=none and faults!=none and gmuc.shards!=1 and gmuc.chains=area"),
        new(8, "the judgement of backdoors", "attacks.label-attack=backdoor and attacks.malicious-fraction!=0"),
        new(8, "the attackers' knowledge of updates that were never finished",
            "attacks.update-attack!=none and attacks.malicious-fraction!=0 "
                + "and collection.drop-out!=0 or learning.deadline!=0 or incentive!=none"),
        new(8, "ids in two spellings and day numbers in traces", "devices.trace-file!=none"),
        new(8, "numbers as the headings of tables", "learning.label!=none"),
        new(8, "the voters of robust and tuned designs in variants",
            "compare.variants!=none and compare.overrides!=none"),
        new(8, "the server's site in plan",
            "plan.vary!=none and backbone.file!=none and scheme=vanilla-plain|vanilla-ideal|smart-contract"),
        new(8, "the stopped runs of plan",
            "plan.vary!=none and faults!=none or plan.outages!=0 or attacks.malicious-mec-nodes!=0"),
        new(8, "the attacks and confirmed limits of stress", Stress),
        new(9, "open quotation marks, gaps between spaces, units, accents and pings in input files",
            "backbone.file!=none or backbone.round-trips!=none or network.device-file!=none "
                + "or devices.trace-file!=none or movement.model=trace or learning.label!=none"),
        new(9, "the queues under the stated delays", "delays=stated"),
        new(9, "TCP's slow start over several messages",
            "backbone.transfer=flows and backbone.slow-start=true and delays=all"),
        new(9, "the updates on probation and the mined blocks of attackers",
            $"{AnyTwoLayer} and attacks.malicious-fraction!=0 or attacks.malicious-mec-nodes!=0"),
        new(9, "the contract's rewards for blocks and relaying", $"{AnyTwoLayer} and incentive=contract|combined"),

        // A slow link suffices to change the leader, so no setting rules this correction out.
        new(9, "the proposers, times and digests of blocks", AnyChain) { FirstAffected = 8 },
        new(9, "the outcomes of updates in devices.csv",
            "device-table!=never and collection.drop-out!=0 or attacks.malicious-fraction!=0 or faults!=none "
                + "or attacks.malicious-mec-nodes!=0") { FirstAffected = 4 },
        new(9, "the elected leaders of reduced BFT and DPoS", "consensus.leader=elected"),
        new(9, "the work of leaders that are down",
            "scheme=flchain|flchain-edge|crowdsensing|smart-contract and faults!=none or plan.outages!=0"),
        new(9, "the rejections of a compromised site that sends a mean",
            "attacks.malicious-mec-nodes!=0 and scheme=flchain-edge or aggregation.at-edge=true"),
        new(9, "the update check of asynchronous FLchain", "scheme=flchain and flchain.mode=asynchronous"),
        new(9, "the contract's types among equal reputations", "incentive=contract|combined"),
        new(9, "the advice of plan for a long operation",
            "plan.vary!=none and faults!=none or transactions.arrivals!=batches or backbone.file!=none "
                + "or devices.trace-file!=none or attacks.malicious-mec-nodes!=0 or gmuc.validators!=all "
                + "or backbone.round-trips!=none or plan.outages!=0"),
        new(9, "the bound of plan on a chain's capacity", "plan.vary!=none and consensus.workers!=1"),
        new(9, "the ranking of designs and the tables of lists", "plan.vary=none") { NeedsSeveralPoints = true },
        new(10, "repeated measurements in tables of links", "backbone.file!=none and backbone.file!=site-list"),
        new(10, "units in cells of their own",
            "backbone.file!=none or network.device-file!=none or devices.trace-file!=none"),
        new(10, "the loads of the advice of plan", "plan.targets!=none") { FirstAffected = 7 },
        new(10, MissedModels, "faults!=none or plan.outages!=0 or incentive!=none or scheme=blade-fl"),
        new(10, MissedModels, "scheme=blockfl-bft|blockfl-pow and movement.churn!=0 or devices.trace-file!=none"),
        new(10, MissedModels,
            $"{AnyChain} and attacks.malfunctioning-mec-nodes!=0 "
                + "and attacks.malfunctioning-mec-nodes!=1 or network.mec-nodes=1 or backbone.file!=none "
                + "or network.wired-rate!=0"),
        new(10, "transfers to sites that are down", "faults!=none or plan.outages!=0"),
        new(10, "the wait for devices and servers that are cut off", "faults!=none or plan.outages!=0"),
        new(10, "the worst link and site of plan", "plan.vary!=none and backbone.file!=none"),
        new(10, "the test and the advice of a deadline with sites down", "plan.outages!=0 and plan.targets!=none"),
        new(10, "the outages of shared sites", "faults!=none and load.tasks!=0"),
        new(10, "the downloads and waits of asynchronous FLchain", "scheme=flchain and flchain.mode=asynchronous"),
        new(10, "the blocks of chains without workers", $"{AnyChain} and collection.drop-out!=0 or incentive!=none"),
        new(10, "the traffic of mined blocks and slow sites",
            "scheme=blockfl-pow|blockfl-bft|blade-fl|smart-contract|crowdsensing or two-layer.lmuc-consensus=pow"),

        // A device far from its base station has a slow link whatever the radio's settings.
        new(10, SlowTimeouts, $"{AnyTwoLayer}|blockfl-bft and delays=all"),
        new(10, SlowTimeouts, $"{AnyChain} and backbone.transfer=flows and backbone.slow-start=true and delays=all"),
        new(10, SlowTimeouts, "gmuc.consensus=raft|mysticeti|sailfish or flchain.consensus=raft|mysticeti|sailfish "
            + "or crowdsensing.consensus=raft|mysticeti|sailfish or blockfl.consensus=raft|mysticeti|sailfish"),
        new(10, "the blocks in transit and the timeouts of chained protocols",
            $"gmuc.consensus={Chained} or flchain.consensus={Chained} or crowdsensing.consensus={Chained} "
                + $"or blockfl.consensus={Chained} or two-layer.lmuc-consensus={Chained}"),
        new(10, "withheld local blocks",
            $"{AnyTwoLayer} and two-layer.uplink=certified and attacks.malicious-fraction!=0"),
        new(10, "the start of attacks in crowdsensing", "scheme=crowdsensing and attacks.first-episode!=1"),
        new(10, "the steady state and the relays of transactions",
            "transactions.total!=0 or transactions.rate!=0 and transactions.arrivals!=batches"),
        new(10, "the random faults of several votes in an episode", $"{AnyChain} and faults!=none"),
        new(10, "the blocks of faulty validators", $"{AnyChain} and faults!=none or attacks.malicious-mec-nodes!=0"),
        new(10, "the quorum of devices that are cut off", "scheme=blockfl-bft and faults!=none"),
        new(10, "the outages of a plan with transactions", "transactions.total!=0 and plan.outages!=0"),
        new(10, "the leaders and restarts of chained HotStuff",
            $"gmuc.consensus={Chained} or flchain.consensus={Chained} and transactions.total!=0 or faults!=none"),
        new(10, "the amounts and the loads of concurrent tasks", "load.tasks!=0 and load.tasks!=1"),
        new(10, "the storage of the fullest site", $"{AnyTwoLayer} or faults!=none and {AnyChain}")
        {
            FirstAffected = 7,
        },
        new(10, "the storage of sites that are down", $"{AnyChain} and faults!=none"),
        new(10, "the late faults of concurrent tasks", "load.tasks!=0 and load.tasks!=1 and faults!=none"),
        new(10, "incentives under a deadline for training",
            "incentive=stackelberg|contract|joint|combined and learning.deadline!=0"),
        new(10, "the probation and the lost groups under a budget", $"budget!=0 and {AnyTwoLayer} or privacy.group!=0"),
        new(10, "the ranking of designs that exclude honest devices",
            $"{AnyTwoLayer} or incentive!=none and learning.mode=real") { NeedsSeveralPoints = true },
        new(10, "the search for the fewest sites", "plan.devices!=0 and plan.sites=0 and plan.targets!=none"),
        new(10, "the curves and maps that need training",
            "learning.mode=real and attacks.malicious-fraction=0 and compare.designs!=none or map.x!=none")
        {
            NeedsSeveralPoints = true,
        },
        new(10, "the first episodes and the remedies of plan with attackers",
            "plan.targets!=none and attacks.malicious-fraction!=0 and load.tasks!=0"),
        new(10, "the draws of outages in plan", "plan.outages!=0"),
        new(10, "the sites that break a shard", "plan.vary!=none and faults!=none"),
        new(10, "the wait of miners", "scheme=blockfl-pow and environment!=feng2022 and blockfl.wait!=1"),
        new(10, "the tuned mining rate", "scheme=blockfl-pow and blockfl.mining-rate=0"),
        new(10, "the cost of repeated training", "scheme=blockfl-pow and incentive!=none"),
        new(10, "the places of devices beside compromised sites",
            "attacks.placement=half-cells|fewest-per-cell|one-per-cell and attacks.malicious-mec-nodes!=0"),
        new(10, "the compromised sites in the server's shard",
            "backbone.server-site!=none and attacks.placement!=random and attacks.malicious-mec-nodes!=0"),
        new(10, "the answer on cheating", "incentive!=none and attacks.malicious-fraction!=0")
        {
            NeedsSeveralPoints = true,
        },
        new(10, "the attack keys and the ledger attacks of stress", Stress),
        new(10, "the elections of blocks in flight",
            "consensus.leader=elected and load.tasks!=0 or faults!=none"),
    ];

    /// <summary>
    /// Returns one warning that names the corrections since a stored scenario was written, if any concerns its study.
    /// </summary>
    /// <param name="points">The scenarios that the study simulates.</param>
    public static ScenarioDiagnostic[] WarnOfCorrections(
        ResolvedScenario scenario, IEnumerable<ResolvedScenario> points)
    {
        if (scenario.Stored is not { } stored)
        {
            return [];
        }

        ResolvedScenario[] simulated = [.. points];
        var subjects = string.Join("; ", Corrections
            .Where(correction => correction.Revision > stored.Revision && correction.FirstAffected <= stored.Revision)
            .Where(correction => simulated.Length > 1 || !correction.NeedsSeveralPoints)
            .Where(correction => simulated.Any(new KeyCondition(correction.When).HoldsIn))
            .Select(correction => correction.Subject)
            .Distinct());
        var problem = "an earlier version wrote this file, and the results may differ from its results; "
            + $"corrected since (see CHANGELOG.md): {subjects}";
        return subjects.Length == 0 ? [] : [new(Severity.Warning, new ValueOrigin(stored.File), Key: "", problem)];
    }
}
