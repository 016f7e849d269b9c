namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>Defences and attacks leave the running statistics of a model out of norms, distances and cosines.</summary>
[Trait("Category", "EndToEnd")]
public class ProgramStatisticsTests
{
    /// <summary>
    /// A program whose weights point one way for honest devices and the other way for attackers. Its statistics are
    /// large, and say nothing about who attacks. It reports them as the loss.
    /// </summary>
    private const string Program = """
        def train(net, x, y):
            net["w"] += (-1 if task.is_malicious else 1) * (1 + np.random.normal(0, 0.3, 5000)) / 10
            net["bn.running_mean"] += scale * (1 + np.random.random(3))
        def score(net, x, y): return np.clip(0.5 + net["w"].mean(), 0, 1), net["bn.running_mean"].mean()
        serve({"bn.running_mean": np.zeros(3), "w": np.zeros(5000)}, train, score, data=data)
        """;

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void The_size_of_the_statistics_changes_no_verdict_and_no_weight()
    {
        string[] defences =
        [
            "aggregation.check=reference", "aggregation.check=cosine", "aggregation.check=watermark",
            "aggregation.rule=krum", "aggregation.rule=multi-krum", "aggregation.rule=norm-clipping",
            "aggregation.rule=centred-clipping", "aggregation.rule=foolsgold", "aggregation.rule=geometric-median",
            "aggregation.rule=fltrust", "aggregation.mixing=nearest-neighbours",
            "attacks.update-attack=gaussian", "attacks.update-attack=min-max", "attacks.update-attack=within-bounds",
        ];
        (double[] Accuracy, double[] Statistics) Run(int scale)
        {
            using var study = new ToyStudy($"scale = {scale}\n{Program}");
            var variants = defences.SelectMany((defence, index) => new[] { "--variant", $"V{index}: {defence}" });
            var result = study.Execute(
                "sweep",
                [
                    "--axis", "network.devices-per-mec=2", "--set", "attacks.malicious-fraction=0.25",
                    "--set", "attacks.label-attack=none", .. variants,
                ]);
            Assert.True(result.ExitCode == 0, result.Error);
            return (study.Values("accuracy"), study.Values("loss"));
        }

        var (large, statistics) = Run(scale: 1000);

        Assert.Equal(2 * defences.Length, large.Length);
        Assert.Equal(Run(scale: 0).Accuracy, large);
        Assert.All(statistics, statistic => Assert.InRange(statistic, 1000, 4000));
    }

    [PythonFact("torch")]
    public void Buffers_are_statistics_and_privacy_warns_of_them()
    {
        using var study = new ToyStudy(
            """
            import torch
            net = torch.nn.BatchNorm1d(1)
            net.register_buffer("prototype", torch.zeros(1))
            def aggregate(model, updates, samples):
                assert task.trainable.tolist() == [True, True, False, False, False]
                return model
            def train(net, x, y): net.bias.data += 1
            serve(net, train, lambda *_: (0.5, 1.0), data=data, aggregate=aggregate)
            """,
            Python.Find("torch"));

        var result = study.Run("privacy.noise=gaussian");

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Contains("privacy clips and perturbs its running statistics", result.Error, StringComparison.Ordinal);
        Assert.Contains("cannot clip each sample's gradient", study.Run("privacy.noise=dp-sgd").Error);
    }
}
