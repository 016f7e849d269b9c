using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.SmartContract;

namespace TwoLayerChainSim.Scenarios.Words;

/// <summary>The words of other tools and of the literature, with the terms that come closest here.</summary>
/// <remarks>They only lead to hints, because a close term seldom has exactly the same meaning or unit.</remarks>
internal static class Synonyms
{
    /// <summary>Words, and the <see cref="Term.Id"/> of their terms, the closest first.</summary>
    private static readonly (string Words, string Terms)[] Rows =
    [
        // Deployment
        ("rounds server-rounds global-rounds comm-rounds iterations duration tx-duration", "--episodes episodes"),
        ("clients supernodes users participants parties workers", "--devices network.devices-per-mec"),
        ("nodes servers edge-servers base-stations cells peers organizations", "--sites network.mec-nodes"),
        ("orderers replicas miners committee committee-size nodes-in-shard", "--validators --voters gmuc.validators"),
        ("seeds runs repeats repetitions trials", "--replications replications"),
        ("bandwidth link-rate", "--backhaul backbone.rate radio.uplink-bandwidth"),
        ("topology graph", "--network"),
        ("out out-dir results", "--output"),
        ("jobs parallel cores", "--threads"),
        ("mobility", "movement.model=random-waypoint"),

        // Learning
        ("dataset", "--data"),
        ("resnet resnet-18 resnet-50 mobilenet mobilenet-v2 vgg vit bert lenet transformer flops gflops macs",
            "learning.operations learning.parameters"),
        ("lr eta step-size", "learning.learning-rate"),
        ("epochs local-steps", "learning.local-epochs"),
        ("fraction-fit fraction-train client-fraction clients-per-round participation sampling", "collection.sample"),
        ("strategy aggregator aggregation algorithm", "aggregation.rule"),
        ("fedavg server centralized centralised no-blockchain", "central aggregation.rule=fedavg"),
        ("fedprox mu proximal-mu", "learning.proximal"),
        ("fedmedian", "aggregation.rule=median"),
        ("fedtrimmedavg", "aggregation.rule=trimmed-mean"),
        ("fedasync fedbuff async", "flchain.mode=asynchronous"),
        ("hierarchical hierfavg", "hierarchical-fedavg flchain-edge"),
        ("partitioner partitions", "learning.partition --devices"),
        ("alpha concentration heterogeneity", "learning.dirichlet-alpha"),
        ("classes-per-device pathological", "learning.shards-per-device"),
        ("round-timeout timeout", "collection.deadline consensus.view-timeout"),
        ("quantization quantisation", "compression.bits"),
        ("top-k sparsification", "compression.keep"),
        ("dp differential-privacy noise-multiplier", "privacy.noise=dp-sgd privacy.noise=gaussian"),
        ("privacy-budget", "privacy.epsilon"),
        ("clipping-norm", "privacy.clip"),
        ("min-fit-clients", "collection.minimum"),
        ("secagg secure-aggregation", "privacy.group"),

        // Attacks and faults
        ("malicious malicious-devices adversaries poisoners", "--attackers --compromised attacks.malicious-fraction"),
        ("attacker-share malicious-share", "--attackers"),
        ("poisoning", "--attack"),
        ("sleeper attack-start start-poisoning late late-attack delayed-attack", "attacks.first-episode"),
        ("defence defense robust", "aggregation.rule=median aggregation.check=reference two-layer-robust"),
        ("stragglers slow slow-devices", "faults.kind=slow-device"),
        ("failures faulty offline down", "--crashed movement.churn"),
        ("packet-loss", "faults.kind=loss"),

        // Ledgers
        ("protocol consensus-method consensus-algorithm", "--consensus gmuc.consensus"),
        ("tps tx tx-rate send-rate inject-speed arrival-rate workload", "--transactions transactions.total"),
        ("jitter", "backbone.delay-deviation"),
        ("view-change-time-out election-timeout", "consensus.view-timeout"),
        ("tx-size", "transactions.size"),
        ("block-size max-block-size max-message-count", "gmuc.block-limit gmuc.batch-count"),
        ("block-interval block-time", "consensus.block-period gmuc.batch-time smart-contract.block-period"),
        ("batch-timeout", "gmuc.batch-time"),
        ("timeout-commit", "consensus.block-period"),
        ("ethereum", SmartContractScheme.Entry.Name),
        ("fabric hyperledger", FlChainScheme.Entry.Name),

        // Metrics
        ("tps tx-throughput", "transactions_committed throughput"),
        ("latency time round-time duration speed", "delay confirmation_latency"),
        ("latency rtt ping network-delay", "backbone.delay-mean"),
        ("tx-latency finality", "confirmation_latency"),
        ("success-rate failed-transactions", "transactions_committed transactions_dropped"),
        ("communication overhead bandwidth traffic", "bytes_total bytes_uplink bytes_backbone"),
        ("upload", "bytes_uplink delay_upload"),
        ("download", "bytes_downlink delay_download"),
        ("disk ledger-size", "storage"),
        ("acc test-accuracy", "accuracy"),
        ("test-loss", "loss"),
        ("asr attack-success-rate", "backdoor_success"),
        ("power battery", "energy"),
        ("reward profit earnings", "--incentive --budget income_honest utility_honest"),
        ("time-to-accuracy convergence", "--target-accuracy"),
    ];

    /// <summary>Words that mean the same wherever they are part of a name.</summary>
    public static IReadOnlyDictionary<string, string> OfParts { get; } = new Dictionary<string, string>
    {
        ["backhaul"] = "backbone",
        ["client"] = "device",
        ["phone"] = "device",
        ["round"] = "episode",
        ["tx"] = "transaction",
        ["txn"] = "transaction",
        ["latency"] = "delay",
        ["ratio"] = "share",
        ["fraction"] = "share",
        ["frac"] = "share",
        ["byzantine"] = "malicious",
        ["min"] = "minimum",
        ["max"] = "maximum",
        ["prob"] = "probability",
    };

    /// <summary>The names and other spellings of units, with the symbols that keys and metrics use.</summary>
    public static IReadOnlyDictionary<string, string> OfUnits { get; } = (
        from row in (string[])
        [
            "J joule kj mj kwh wh", "dBm watt milliwatt mw", "dB decibel", "Hz hertz", "MHz megahertz",
            "GHz gigahertz", "s second sec", "ms millisecond", "B byte", "kB kilobyte", "MB megabyte", "GB gigabyte",
            "Mbit/s mbps mbit megabit", "Gbit/s gbps gbit gigabit", "kbit/s kbps", "m metre meter",
            "km kilometre kilometer", "km/h kmh",
        ]
        let words = row.Split(' ')
        from word in words.Skip(1)
        select (Word: word, Symbol: words[0])).ToDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>The words for each term, with the term's position among those of the word.</summary>
    public static ILookup<string, (string Word, int Rank)> ByTerm { get; } = (
        from row in Rows
        from word in row.Words.Split(' ')
        from term in row.Terms.Split(' ').Index()
        select (Id: term.Item, Synonym: (word, term.Index))).ToLookup(entry => entry.Id, entry => entry.Synonym);
}
