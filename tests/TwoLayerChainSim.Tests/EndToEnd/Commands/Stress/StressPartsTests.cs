using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The journals of stress, whose runs each have one word of a list as a swept value.</summary>
[Trait("Category", "EndToEnd")]
public class StressPartsTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    [Fact]
    public void Collected_parts_equal_the_whole_study()
    {
        string[] stress =
        [
            "stress", "stress-gmuc", "--set", "stress.trials=2", "--set", "learning.mode=timing-only",
            "--set", "stress.byzantine-mec-nodes=[0,2]", "--set", "stress.malicious-devices=[0]", "--output",
        ];
        Assert.Equal(0, InProcessCli.RunReal([.. stress, study.PathOf("whole")]).ExitCode);
        Assert.Equal(0, InProcessCli.RunReal([.. stress, study.PathOf("parts"), "--part", "1/2"]).ExitCode);
        Assert.Equal(0, InProcessCli.RunReal([.. stress, study.PathOf("parts"), "--part", "2/2"]).ExitCode);

        var collected = InProcessCli.RunReal("collect", study.PathOf("parts"), "--output", study.PathOf("merged"));

        Assert.True(collected.ExitCode == 0, collected.Error);
        string ReadMetrics(string folder) => File.ReadAllText(study.PathOf($"{folder}/metrics.csv"));
        Assert.Contains("silent", ReadMetrics("whole"), StringComparison.Ordinal);
        Assert.Equal(ReadMetrics("whole"), ReadMetrics("merged"));
    }
}
