namespace TwoLayerChainSim.Commands.Papers.Attacks;

/// <summary>
/// The reproduction of a published experiment that compares robust aggregation rules with FedAvg while some clients
/// flip labels.
/// </summary>
/// <remarks>
/// The experiment used Fashion-MNIST. The reproduction uses generated digits unless the user supplies images. The
/// arrays of episode reports are indexed by rule, replication and episode. The first rule, FedAvg, is the baseline.
/// </remarks>
internal sealed class FashionMnist() : Reproduction(
    "attacks/fashion-mnist", "Robust aggregation rules against FedAvg, where clients flip labels",
    "measurements in samuele-lolli/Aggregation-Federated-Learning-Analysis, results/tables (b34cf869)")
{
    // Validation samples serve only the update check, which is not under test here, so their number is the minimum. By
    // default one MEC node malfunctions. That is turned off, so that label flipping is the only attack.
    private const string Scenario = """
        scheme: vanilla-plain
        episodes: 40
        network: { mec-nodes: 1, devices-per-mec: 10 }
        learning:
          samples-per-device: 300
          validation-samples: 1
          test-samples: 2000
          local-epochs: 1
          dirichlet-alpha: 0.1
        """;

    private static readonly string[] Rules = "fedavg, median, trimmed-mean, multi-krum".Split(", ");

    public override bool RunsScenarios => true;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        // The result holds one entry per rule for IID data, followed by one per rule for skewed (Dirichlet) data.
        var runs = settings.Run(
            Scenario, [.. CreateOverrides("iid", malicious: 0.3), .. CreateOverrides("dirichlet", malicious: 0.1)]);
        var iid = runs[..Rules.Length];
        var skewed = runs[Rules.Length..];
        return new ReproductionResult(
            [
                PlotAccuracy("iid", "IID data, 3 of 10 clients flip labels", iid),
                PlotAccuracy("skewed", "strongly skewed data, 1 of 10 clients flips labels", skewed),
            ],
            [
                new Claim(
                    Source: "label flipping, IID",
                    Says: "Where 3 of 10 clients flip labels, robust rules are more accurate than FedAvg",
                    Statistic: "accuracy minus that of FedAvg, paired, with 95 % interval",
                    CompareWithFedAvg(iid, (rule, fedAvg) => rule.PairedDifference(fedAvg))),
                new Claim(
                    Source: "label flipping, α = 0.1",
                    Says: "With strongly skewed data FedAvg is more accurate than robust rules, though 1 of 10 clients "
                        + "flips labels",
                    Statistic: "accuracy of FedAvg minus that of the rule, paired, with 95 % interval",
                    CompareWithFedAvg(skewed, (rule, fedAvg) => fedAvg.PairedDifference(rule))),
            ],
            $"{settings.Images} instead of Fashion-MNIST, 300 samples per client, an MLP instead of a CNN; 40 rounds "
                + "as there; at most 5 replications.",
            "The robust rules know how many clients flip labels.");
    }

    /// <summary>
    /// Returns the scenario overrides of each rule, for a data partition and a share of malicious clients.
    /// </summary>
    private static IEnumerable<string[]> CreateOverrides(string partition, double malicious) =>
        Rules.Select(rule => (string[])
        [
            $"aggregation.rule={rule}", $"learning.partition={partition}",
            FormattableString.Invariant($"attacks.malicious-fraction={malicious}"),
            FormattableString.Invariant($"aggregation.assumed-malicious={malicious}"),
        ]);

    private static Figure PlotAccuracy(string id, string where, EpisodeReport[][][] runs) =>
        TrainingRuns.PlotAccuracyByRound(
            $"attacks-fashion-mnist-{id}", $"Accuracy by rule of aggregation, {where}",
            $"Test accuracy against the round for FedAvg and robust rules: {where}.", Rules.Zip(runs));

    /// <summary>
    /// Compares each robust rule with FedAvg, both in the last round and in the best round, because the best round
    /// alone would hide a later collapse.
    /// </summary>
    private static Finding[] CompareWithFedAvg(EpisodeReport[][][] runs, Func<double[], double[], Estimate> difference)
    {
        (string Name, Func<EpisodeReport[], double> Accuracy)[] measures =
        [
            ("last round", run => run[^1].Accuracy!.Value),
            ("best round", run => run.Max(report => report.Accuracy!.Value)),
        ];

        return
        [
            .. from rule in Enumerable.Range(1, Rules.Length - 1)
               from measure in measures
               let robust = runs[rule].Select(measure.Accuracy).ToArray()
               let fedAvg = runs[0].Select(measure.Accuracy).ToArray()
               let means = $"{Judge.Text(robust.Average(), digits: 3)}, "
                   + $"FedAvg {Judge.Text(fedAvg.Average(), digits: 3)}"
               select Judge.Positive(
                   reading: $"{Rules[rule]}, {measure.Name}", difference(robust, fedAvg), $"{means}, difference"),
        ];
    }
}
