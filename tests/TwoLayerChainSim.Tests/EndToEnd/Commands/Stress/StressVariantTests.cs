using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command <c>stress</c> with an empty list of schemes.</summary>
[Trait("Category", "EndToEnd")]
public class StressVariantTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string[] Small =
    [
        "stress.schemes=[]", "episodes=1", "network.devices-per-mec=2", "learning.train-samples=1000",
        "learning.test-samples=100", "stress.malicious-devices=[20]", "stress.replications=1",
    ];

    private static readonly string[] Suite = ["stress.attacks=[label-flip]", "stress.partitions=[iid]"];

    private static readonly string[] WithoutSuite =
        ["stress.suite=none", "stress.trials=1", "stress.byzantine-mec-nodes=[0]", "stress.misbehaviours=[silent]"];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_the_given_variant_is_attacked_also_when_the_study_is_repeated(bool isSuite)
    {
        var folder = study.NewFolder();
        var repeated = study.NewFolder();

        var result = Stress(isSuite, "--variant", "Mine: aggregation.rule=median", "--output", folder);
        var repetition = InProcessCli.RunReal("stress", Path.Combine(folder, "config.yaml"), "--output", repeated);

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.True(repetition.ExitCode == 0, repetition.Error);
        Assert.All([folder, repeated], path => Assert.Equal(
            ["mine"],
            ResultFolderCheck.Rows(Path.Combine(path, "metrics.csv"))
                .Where(row => row["metric"] == "accuracy").Select(row => row["scheme"]).Distinct()));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Without_a_variant_the_error_says_how_to_add_one(bool isSuite)
    {
        var result = Stress(isSuite, "--set", "compare.variants={}", "--dry-run");

        Assert.Equal(2, result.ExitCode);
        Assert.Matches("stress.schemes: .*nothing to attack.*--variant", result.Error);
    }

    private static CliResult Stress(bool isSuite, params string[] options)
    {
        var settings = Small.Concat(isSuite ? Suite : WithoutSuite).SelectMany(setting => new[] { "--set", setting });
        return InProcessCli.RunReal(["stress", "attack-suite", .. settings, .. options]);
    }
}
