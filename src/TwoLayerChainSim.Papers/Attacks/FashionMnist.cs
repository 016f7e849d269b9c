using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Papers.Attacks;

/// <summary>Accuracy with robust rules of aggregation and with FedAvg, where clients flip labels.</summary>
internal sealed class FashionMnist() : Reproduction(
    "attacks/fashion-mnist", "Robust aggregation rules against FedAvg, where clients flip labels",
    "measurements in samuele-lolli/Aggregation-Federated-Learning-Analysis, results/tables (b34cf869)")
{
    private const string Scenario = """
        scheme: vanilla-plain
        episodes: 40
        network: { mec-nodes: 1, devices-per-mec: 10 }
        learning: { samples-per-device: 300, validation-samples: 1, test-samples: 2000, local-epochs: 1, dirichlet-alpha: 0.1 }
        attacks: { malfunctioning-mec-nodes: 0 }
        """;

    private static readonly string[] Rules = "fedavg, median, trimmed-mean, multi-krum".Split(", ");

    public override bool RunsScenarios => true;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var runs = settings.Run(Scenario, [.. Points("iid", 0.3), .. Points("dirichlet", 0.1)]);
        (EpisodeReport[][][] alike, EpisodeReport[][][] skewed) = (runs[..Rules.Length], runs[Rules.Length..]);
        return new(
            [
                Accuracies("iid", "IID data, 3 of 10 clients flip labels", alike),
                Accuracies("skewed", "strongly skewed data, 1 of 10 clients flips labels", skewed),
            ],
            [
                new(
                    "label flipping, IID", "Where 3 of 10 clients flip labels, robust rules are more accurate than FedAvg",
                    "accuracy minus that of FedAvg, paired, with 95 % interval", Against(alike, (rule, fedAvg) => rule.Less(fedAvg))),
                new(
                    "label flipping, α = 0.1",
                    "With strongly skewed data FedAvg is more accurate than robust rules, though 1 of 10 clients flips labels",
                    "accuracy of FedAvg minus that of the rule, paired, with 95 % interval",
                    Against(skewed, (rule, fedAvg) => fedAvg.Less(rule))),
            ],
            $"{settings.Images} instead of Fashion-MNIST, 300 samples per client, an MLP instead of a CNN; 40 rounds as there; at most 5 "
                + "replications.",
            "The robust rules know how many clients flip labels.");
    }

    private static IEnumerable<string[]> Points(string partition, double malicious) => Rules.Select(rule => (string[])
    [
        $"aggregation.rule={rule}", $"learning.partition={partition}",
        FormattableString.Invariant($"attacks.malicious-fraction={malicious}"),
        FormattableString.Invariant($"aggregation.assumed-malicious={malicious}"),
    ]);

    private static Figure Accuracies(string id, string where, EpisodeReport[][][] runs) => TrainingRuns.AccuracyByRound(
        $"attacks-fashion-mnist-{id}", $"Accuracy by rule of aggregation, {where}",
        $"Test accuracy against the round for FedAvg and robust rules: {where}.", Rules.Zip(runs));

    /// <summary>Each robust rule against FedAvg, after the last round and in the best one: the best one hides a collapse.</summary>
    private static Finding[] Against(EpisodeReport[][][] runs, Func<double[], double[], Estimate> difference) =>
    [
        .. from rule in Enumerable.Range(1, Rules.Length - 1)
           from time in ((string Name, Func<EpisodeReport[], double> Of)[])
           [
               ("last round", run => run[^1].Accuracy!.Value), ("best round", run => run.Max(report => report.Accuracy!.Value)),
           ]
           let accuracies = runs.Select(run => run.Select(time.Of).ToArray()).ToArray()
           select Judge.Positive(
               $"{Rules[rule]}, {time.Name}", difference(accuracies[rule], accuracies[0]),
               $"{Judge.Text(accuracies[rule].Average(), 3)}, FedAvg {Judge.Text(accuracies[0].Average(), 3)}, difference"),
    ];
}
