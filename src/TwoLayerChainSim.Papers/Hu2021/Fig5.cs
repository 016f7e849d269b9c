using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Papers.Hu2021;

/// <summary>Fig. 5: accuracy of federated learning by the amount of data and by the number of edge servers that share it.</summary>
internal sealed class Fig5() : Reproduction(
    "hu2021/fig5", "Accuracy by the amount of data and by the number of edge servers that share it", $"{HuSetting.Paper}, Fig. 5")
{
    private const string Scenario = """
        scheme: vanilla-ideal
        episodes: 40
        network: { mec-nodes: 5, devices-per-mec: 7 } # 35 edge servers
        learning: { validation-samples: 1, test-samples: 1000, samples-per-device: 165, batch-size: 10, local-epochs: 1 }
        """;

    /// <summary>Samples of a server, with the share of FEMNIST that has as many of each class.</summary>
    private static readonly (int Samples, double Share)[] Amounts = [(3, 0.001), (17, 0.005), (165, 0.05)];

    /// <summary>Servers, with the samples of each: 5775 in all.</summary>
    private static readonly (int Servers, int Samples)[] Divisions = [(35, 165), (105, 55), (175, 33)];

    public override bool RunsScenarios => true;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        string[] Point(int samples, int servers) =>
            [$"learning.samples-per-device={samples}", $"network.devices-per-mec={servers / 5}"];
        var runs = settings.Run(
            Scenario,
            [
                .. Amounts.Select(one => Point(one.Samples, Divisions[0].Servers)),
                .. Divisions.Skip(1).Select(one => Point(one.Samples, one.Servers)),
            ]);
        var (amounts, divisions) = (runs[..Amounts.Length], runs[(Amounts.Length - 1)..]);
        string[] shares = [.. Amounts.Select(one => FormattableString.Invariant($"data fraction {one.Share}"))];
        string[] servers = [.. Divisions.Select(one => $"{one.Servers} servers")];
        double[][] ends = [.. amounts.Select(run => run.AtEnd(report => report.Accuracy))];
        double[][] rounds = RoundsToCommonAccuracy(divisions);
        return new(
            [
                TrainingRuns.AccuracyByRound(
                    "hu2021-fig5-data", "Accuracy by the amount of data", "Test accuracy against the round for three amounts of data.",
                    shares.Zip(amounts)),
                TrainingRuns.AccuracyByRound(
                    "hu2021-fig5-servers", "Accuracy by the number of edge servers",
                    "Test accuracy against the round when 35, 105 or 175 edge servers share the same data.", servers.Zip(divisions)),
            ],
            [
                new(
                    "Fig. 5, left", "The more data, the higher the accuracy",
                    "accuracy after the last round minus that with the next smaller amount, paired, with 95 % interval",
                    Steps(shares, ends)),
                new(
                    "Fig. 5, right", "The more edge servers share the same data, the slower they converge",
                    "rounds to the accuracy that all three reach, minus those of the next smaller number, paired, with 95 % interval",
                    Steps(servers, rounds)),
            ],
            $"{settings.Images} instead of FEMNIST: 10 classes for 62, with as many samples of each at a server. An MLP instead of a "
                + "CNN, 40 rounds instead of 2000; at most 5 replications.",
            "No chain: the paper simulates the learning alone, too.");
    }

    private static Finding[] Steps(string[] names, double[][] values) =>
        [.. names.Skip(1).Select((name, i) => Judge.Positive(name, values[i + 1].Less(values[i]), "difference"))];

    /// <summary>Rounds of each replication until it has the accuracy in which the worst of its runs ends.</summary>
    private static double[][] RoundsToCommonAccuracy(EpisodeReport[][][] runs)
    {
        double[] targets = [.. runs[0].Select((_, replication) => runs.Min(run => run[replication][^1].Accuracy!.Value))];
        return
        [
            .. runs.Select(run => run.Zip(targets, (episodes, target) =>
                (double)episodes.First(report => report.Accuracy >= target).Episode).ToArray()),
        ];
    }
}
