using TwoLayerChainSim.Model.Learning.Aggregation;
using static TwoLayerChainSim.Studies.Assumptions.AssumptionCatalog;

namespace TwoLayerChainSim.Studies.Assumptions;

/// <summary>The alternatives to the settings of the learning task, its attackers and its defences.</summary>
internal static class LearningAssumptions
{
    private const string Tuning = "within the usual range of tuning";

    public static IEnumerable<Assumption> All => [.. Workload, .. Training, .. Attacks, .. Defences];

    private static IEnumerable<string> MeanAndMedian => AggregationCatalog.Entries.Take(2).Select(rule => rule.Name);

    private static Assumption[] Workload =>
    [
        new Assumption("learning.parameters", "from a small classifier to a larger network")
        {
            Factors = [0.25, 4, 0.04], // Low, high, and an additional very small model.
            Companion = "learning.operations", // This key is scaled by the same factor.
            SlowerWhen = SlowerWhen.Higher,
            WorldTitle = "model parameters",
        },
        Scale("learning.operations", 0.15, 4, "dense and convolutional networks differ in work per parameter"),
        Scale("learning.samples-per-device", 0.25, 4, "users collect different amounts of data").AsCost()
            .InWorlds("samples per device"),
        Scale("learning.validation-samples", 0.25, 2, "an operator may have little clean data"),
        Scale("learning.local-epochs", 0.5, 2.5, Tuning).WithAccuracy(),
        Choose("compression.keep", "updates may be sparsified", "1", "0.1").WithAccuracy(),
        Choose("compression.bits", "updates may be quantised", "32", "8").WithAccuracy(),
    ];

    private static IEnumerable<Assumption> Training => RestrictToAccuracy(
        Choose(
            "learning.partition", "devices rarely hold identically distributed data",
            "iid", "dirichlet", "label-shards", "quantity-skew"),
        Scale("learning.dirichlet-alpha", 0.2, 10, "from strong to mild label skew"),
        Scale("learning.shards-per-device", 0.5, 2, "from one class per device to several"),
        Scale("learning.quantity-deviation", 0.5, 2, "from similar to very unequal amounts of data"),
        Scale("learning.learning-rate", 0.3, 2, Tuning),
        Scale("learning.batch-size", 0.5, 2, Tuning),
        Choose("learning.proximal", "FedAvg or FedProx", "0", "0.1"),
        Scale("privacy.clip", 0.5, 2, Tuning),
        Choose("compression.error-feedback", "devices may keep no state between episodes"));

    private static Assumption[] Attacks =>
    [
        Choose("attacks.malicious-fraction", "from no attackers to a large minority", "0", "0.4").WithAccuracy(),
        Choose("attacks.malicious-votes", "attackers may poison data without attacking the vote").WithAccuracy(),
        Choose("attacks.malfunctioning-mec-nodes", "servers may be sound or one may be faulty", "0", "1")
            .WithAccuracy(),

        Choose("attacks.detected", "a weaker check", "0.7"),
        Choose("attacks.detected-first", "a check may or may not work on an untrained model", "0", "0.9"),
        Choose("attacks.suspected", "checks reject honest updates when data are skewed", "0", "0.1"),
        .. RestrictToAccuracy(
            Choose("attacks.label-attack", "the attacker chooses the attack", "flip", "random", "targeted"),
            Choose("attacks.update-attack", "the attacker chooses the attack", "none", "sign-reversal", "noise"),
            Scale("attacks.update-strength", 0.3, 3, "the attacker chooses the strength"),
            Choose("attacks.strike-reputation", "attackers may first build a reputation", "0", "0.6"),
            Choose("attacks.malfunction", "faults differ", "gaussian", "sign-reversal", "drop"),
            Scale("attacks.malfunction-strength", 0.3, 3, "faults differ"),
            Choose("attacks.lying-mec-nodes", "a faulty server may also lie")),
    ];

    private static Assumption[] Defences =>
    [
        Choose("compare.defence", "designs may share a defence or keep their own").WithAccuracy(),

        // The rule affects delay too. With a robust rule, two-layer relays every update instead of each cell's mean.
        Choose("aggregation.rule", "robust rules need every update", [.. MeanAndMedian]).WithAccuracy(),
        .. RestrictToAccuracy(
            Choose("aggregation.failover", "a faulty server may or may not be replaced"),
            Choose("aggregation.mixing", "mixing helps robust rules on skewed data"),
            Scale("aggregation.assumed-malicious", 0.5, 1.5, "the share of attackers is unknown"),
            Choose("aggregation.reference-threshold", Tuning, "-0.2", "0.1"),
            Choose("aggregation.reference-memory", Tuning, "0", "1"),
            Scale("aggregation.norm-bound", 0.75, 2, Tuning),
            Scale("aggregation.roni-tolerance", 0.3, 3, Tuning),
            Choose("aggregation.cosine-threshold", Tuning, "-0.2", "0.2"),
            Shift("aggregation.watermark-snr", 3, Tuning)),
    ];
}
