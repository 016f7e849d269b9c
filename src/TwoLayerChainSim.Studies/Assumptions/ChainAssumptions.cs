using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes.BladeFl;
using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.Crowdsensing;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.SmartContract;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using static TwoLayerChainSim.Studies.Assumptions.AssumptionCatalog;

namespace TwoLayerChainSim.Studies.Assumptions;

/// <summary>The alternatives to the settings of consensus and of the individual schemes.</summary>
internal static class ChainAssumptions
{
    private const string DesignChoice = "an implementation may choose otherwise";
    private const string Tuning = "an operator would tune it";

    public static IEnumerable<Assumption> All =>
    [
        .. Consensus, .. GlobalChain, .. TwoLayer, .. BlockFl, .. FlChain, .. BladeFl, .. Crowdsensing,
        .. SmartContract,
    ];

    private static Assumption[] Consensus =>
    [
        Scale("consensus.processing", 0.1, 10, "from batched to slow signature checks").AsCost()
            .InWorlds("time per consensus message"),
        Scale("consensus.device-processing", 0.3, 10, "from a new phone to a sensor"),

        Choose("consensus.relay-processing", "a relay may or may not verify messages", "0", "1"),
        Choose("consensus.entry-processing", "members may check each entry of a block", "0 s", "1 ms"),
        Choose("consensus.workers", "servers differ in their number of cores", "1", "4"),
        Scale("consensus.store", 0.1, 10, "from a memory store to a slow disk").AsCost(),
        Choose("consensus.block-period", "many BFT chains pause after each commit", "0 s", "2 s"),
        Scale("consensus.block-header", 0.01, 4, "from a bare header to one with many certificates"),
        Scale("consensus.vote-size", 0.25, 8, "from a compact encoding to votes with certificates"),
        Scale("consensus.signature-size", 0.75, 40, "from BLS to post-quantum signatures"),
        Choose("consensus.early-broadcast", DesignChoice),
        Choose("consensus.fork-policy", DesignChoice),
        Scale("consensus.confirmations", 0, 6, "from no wait to the depth that Bitcoin users wait for"),

        // With the skew 0, all stakes are equal. With 1, the k-th member's stake is proportional to 1/k.
        Choose("consensus.stake-skew", "stakes may be equal or concentrated", "0", "1"),
        Choose("consensus.leader", DesignChoice, "turns", "first"),
        Scale("consensus.view-timeout", 0.3, 3, Tuning),
        Choose("consensus.view-growth", DesignChoice),
        Scale("transactions.rate", 0.3, 3, "background load varies"),
        Scale("transactions.total", 0.3, 3, "background load varies"),
        Choose("transactions.cross-shard", "accounts may be placed by their use or by address", "0", "auto"),
        Choose("transactions.arrivals", DesignChoice),
        Scale("transactions.size", 0.25, 4, "from a payment to a contract call"),
        Scale("transactions.batch-size", 0.2, 4, Tuning),
        Scale("transactions.batch-time", 0.2, 5, Tuning),
    ];

    private static Assumption[] GlobalChain =>
    [
        Choose("gmuc.shard-mec-nodes", "a task may span few or many sites", "2", "4"),
        Scale("gmuc.exchange-interval", 0.2, 2, Tuning),
        Choose("gmuc.chains", DesignChoice),

        // The factors turn the default of 4 members into 7 and 10, which tolerate 2 and 3 Byzantine members.
        Scale("gmuc.members", 1.75, 2.5, "a chain may have to tolerate two or three faults"),
        Scale("gmuc.block-limit", 0.25, 4, Tuning),
        Choose("gmuc.window", DesignChoice, "1", "4"),

        // The count 0 sets no limit on the entries of a block. With the time 0 s, a block does not wait for more.
        Choose("gmuc.batch-count", Tuning, "0", "10")
            with { HasSpecialZero = true },
        Choose("gmuc.batch-time", Tuning, "0 s", "1 s"),
        Choose("gmuc.shared-sending", DesignChoice),
        Choose("gmuc.block-content", DesignChoice),
    ];

    private static Assumption[] TwoLayer =>
    [
        // These two keys act in other schemes too, despite their names.
        Scale("two-layer.mec-cpu", 0.25, 10, "from a small server to one with an accelerator"),
        Choose("two-layer.quality-check", "other published checks", "reference", "roni", "cosine").WithAccuracy(),

        .. RestrictToSchemes(
            [TwoLayerScheme.Entry, TwoLayerScheme.Capped],
            [
                ChooseProtocol("gmuc.consensus"),
                ChooseProtocol("two-layer.lmuc-consensus"),
                Choose("two-layer.lmuc-committee", "all devices or a small committee may vote", "all", "4"),
                Scale("two-layer.lmuc-view-timeout", 0.3, 3, Tuning),
                Choose("two-layer.early-validation", DesignChoice),
                Choose("two-layer.vote-record", DesignChoice),

                // "Both readings" are two interpretations of the two-layer paper (Feng et al. 2022).
                Choose("two-layer.uplink", "the paper allows both readings"),
                Choose("two-layer.cross-chain", "the paper sends every update", "aggregate", "updates"),
                Choose("two-layer.certificate-check", DesignChoice).WithAccuracy(),
                Choose("two-layer.selection-threshold", Tuning, "0", "0.3").WithAccuracy(),
                Choose("two-layer.reference-trainer", "the paper allows both readings"),
                Scale("two-layer.lmuc-mining-rate", 0.1, 10, Tuning),
                .. RestrictToAccuracy(
                    Choose("two-layer.opinions", DesignChoice),
                    Scale("two-layer.probation", 0.4, 2, Tuning),
                    Choose("reputation.uncertainty-weight", Tuning, "0.2", "0.8"),
                    Choose("reputation.freshness", Tuning, "0.5", "1")),
            ]),
        .. RestrictToSchemes([TwoLayerScheme.Capped], Scale("compare.capped-committee", 0.4, 2, Tuning)),
    ];

    private static Assumption[] BlockFl =>
    [
        .. RestrictToSchemes(
            [BlockFlPow.Entry],
            // The value 0 Hz selects the mining rate with the shortest expected episode.
            Choose("blockfl.mining-rate", "the optimal rate or the paper's", "0 Hz", "0.1 Hz")
                with { HasSpecialZero = true },
            Scale("blockfl.wait", 0.1, 10, Tuning)),
        .. RestrictToSchemes([BlockFlPow.Entry, BlockFlBft.Entry], Choose("blockfl.download", DesignChoice)),
        .. RestrictToSchemes(
            [BlockFlBft.Entry], ChooseProtocol("blockfl.consensus"), Choose("consensus.relay", DesignChoice)),
    ];

    private static IEnumerable<Assumption> FlChain => RestrictToSchemes(
        [FlChainScheme.Entry, FlChainScheme.EdgeAveraging],
        ChooseProtocol("flchain.consensus"),
        Choose("flchain.transfer", "the papers differ"),
        Scale("flchain.block-timeout", 0.1, 2, Tuning),
        Scale("flchain.staleness-exponent", 0, 2, Tuning) with { Affects = Affects.Accuracy });

    private static IEnumerable<Assumption> BladeFl => RestrictToSchemes(
        [BladeFlScheme.Entry],
        Scale("blade-fl.peers", 0.5, 2, Tuning),
        Choose("blade-fl.block-time", "the tuned time or a cautious one", "0 s", "10 min")
            with { HasSpecialZero = true });

    private static IEnumerable<Assumption> Crowdsensing => RestrictToSchemes(
        [CrowdsensingFl.Entry],
        ChooseProtocol("crowdsensing.consensus"),
        Scale("crowdsensing.sample-size", 0.1, 10, "from a sensor reading to a photograph"),
        Scale("crowdsensing.message-size", 0.5, 8, "from a compact encoding to signed messages"),
        Scale("crowdsensing.reply-timeout", 0.3, 3, Tuning),
        Scale("crowdsensing.server-cpu", 0.25, 10, "from a small server to one with an accelerator"),
        Scale("crowdsensing.verification", 0.1, 10, "from batched to slow signature checks"));

    private static IEnumerable<Assumption> SmartContract => RestrictToSchemes(
        [SmartContractScheme.Entry],
        Scale("smart-contract.block-period", 0.25, 12, "from a rollup to Ethereum"),
        Choose("smart-contract.block-lead", "from a test node to a network", "0 s", "1 s"),
        Scale("smart-contract.poll", 0.2, 8, Tuning),
        Scale("smart-contract.store-request", 0.1, 10, "from a local store to a public network"),
        Scale("smart-contract.store-rate", 0.05, 5, "from a public network to a cluster"),
        Choose("smart-contract.keep", Tuning, "0.4", "0.8").WithAccuracy());

    private static Assumption ChooseProtocol(string key) => Choose(
        key, "other protocols tolerate as many faults with other message patterns",
        "pbft", ConsensusCatalog.HotStuff, ConsensusCatalog.MysticetiName);
}
