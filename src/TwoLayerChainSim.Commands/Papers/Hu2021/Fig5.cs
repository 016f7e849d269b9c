namespace TwoLayerChainSim.Commands.Papers.Hu2021;

/// <summary>
/// The reproduction of Fig. 5 of Hu et al. 2021: accuracy of federated learning by the amount of data and by the number
/// of edge servers that share it.
/// </summary>
/// <remarks>
/// The paper's edge servers are the learners, so the scenario simulates them as devices. A configuration is one choice
/// of the number of servers and of their samples. Arrays of reports are indexed [configuration][replication][round].
/// </remarks>
internal sealed class Fig5() : Reproduction(
    "hu2021/fig5", "Accuracy by the amount of data and by the number of edge servers that share it",
    $"{HuSetting.Paper}, Fig. 5")
{
    // Validation samples serve the update check, which plays no role in this figure, so their number is the minimum.
    private const string Scenario = """
        scheme: vanilla-ideal
        episodes: 40
        network: { mec-nodes: 5, devices-per-mec: 7 } # 35 edge servers
        learning:
          validation-samples: 1
          test-samples: 1000
          samples-per-device: 165
          batch-size: 10
          local-epochs: 1
        """;

    /// <summary>
    /// The amounts of data. <c>Share</c> is the fraction of the FEMNIST data set that the paper uses. <c>Samples</c> is
    /// the number of samples per server in this simulation. It is chosen so that a server has as many samples per class
    /// as in the paper.
    /// </summary>
    private static readonly (int Samples, double Share)[] Amounts = [(3, 0.001), (17, 0.005), (165, 0.05)];

    /// <summary>Numbers of servers with their samples per server; the total is always 5775.</summary>
    private static readonly (int Servers, int Samples)[] ServerCounts = [(35, 165), (105, 55), (175, 33)];

    public override bool RunsScenarios => true;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        string[] CreateOverrides(int samples, int servers) =>
            [$"learning.samples-per-device={samples}", $"network.devices-per-mec={servers / 5}"];

        var runs = settings.Run(
            Scenario,
            [
                .. Amounts.Select(entry => CreateOverrides(entry.Samples, ServerCounts[0].Servers)),
                .. ServerCounts.Skip(1).Select(entry => CreateOverrides(entry.Samples, entry.Servers)),
            ]);

        // 35 servers with 165 samples are both the last amount and the first server count, so the two slices overlap.
        var byAmount = runs[..Amounts.Length];
        var byServers = runs[(Amounts.Length - 1)..];
        string[] shares = [.. Amounts.Select(entry => FormattableString.Invariant($"data fraction {entry.Share}"))];
        string[] servers = [.. ServerCounts.Select(entry => $"{entry.Servers} servers")];
        double[][] finalAccuracies = [.. byAmount.Select(run => run.GetFinalValues(report => report.Accuracy))];
        double[][] rounds = RoundsToCommonAccuracy(byServers);
        return new ReproductionResult(
            [
                TrainingRuns.PlotAccuracyByRound(
                    "hu2021-fig5-data", "Accuracy by the amount of data",
                    "Test accuracy against the round for three amounts of data.",
                    shares.Zip(byAmount)),
                TrainingRuns.PlotAccuracyByRound(
                    "hu2021-fig5-servers", "Accuracy by the number of edge servers",
                    "Test accuracy against the round when 35, 105 or 175 edge servers share the same data.",
                    servers.Zip(byServers)),
            ],
            [
                new Claim(
                    Source: "Fig. 5, left", Says: "The more data, the higher the accuracy",
                    Statistic: "accuracy after the last round minus that with the next smaller amount, paired, with "
                        + "95 % interval",
                    CheckIncreases(shares, finalAccuracies)),
                new Claim(
                    Source: "Fig. 5, right",
                    Says: "The more edge servers share the same data, the slower they converge",
                    Statistic: "rounds to the accuracy that all three reach, minus those of the next smaller number, "
                        + "paired, with 95 % interval",
                    CheckIncreases(servers, rounds)),
            ],
            $"{settings.Images} instead of FEMNIST: 10 classes for 62, with as many samples of each at a server. An "
                + "MLP instead of a CNN, 40 rounds instead of 2000; at most 5 replications.",
            "No chain: the paper simulates the learning alone, too.");
    }

    /// <summary>
    /// Checks that each configuration's values exceed those of the previous one, paired by replication.
    /// </summary>
    private static Finding[] CheckIncreases(string[] names, double[][] values) =>
        [
            .. names.Skip(1)
                .Select((name, i) => Judge.Positive(name, values[i + 1].PairedDifference(values[i]), "difference")),
        ];

    /// <summary>
    /// Returns, per configuration and replication, the rounds needed to reach a common target. A replication's target
    /// is its lowest final accuracy over all configurations, so every configuration reaches it.
    /// </summary>
    private static double[][] RoundsToCommonAccuracy(EpisodeReport[][][] runs)
    {
        double[] targets =
            [.. runs[0].Select((_, replication) => runs.Min(run => run[replication][^1].Accuracy!.Value))];
        return
        [
            .. runs.Select(run => run.Zip(targets, (episodes, target) =>
                (double)episodes.First(report => report.Accuracy >= target).Episode).ToArray()),
        ];
    }
}
