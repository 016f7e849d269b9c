using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The journals of stress, whose runs each have one word of a list as a swept value.</summary>
[Trait("Category", "EndToEnd")]
public class StressPartsTests
{
    [Fact]
    public void Collected_parts_equal_the_whole_study()
    {
        using var cli = new CliRunner();
        string[] stress =
        [
            "stress", "stress-gmuc", "--quick", "--set", "learning.mode=timing-only",
            "--set", "stress.byzantine-mec-nodes=[0,2]", "--set", "stress.malicious-devices=[0]", "--output",
        ];
        Assert.Equal(0, cli.Run([.. stress, "whole"]).ExitCode);
        Assert.Equal(0, cli.Run([.. stress, "parts", "--part", "1/2"]).ExitCode);
        Assert.Equal(0, cli.Run([.. stress, "parts", "--part", "2/2"]).ExitCode);

        var collected = cli.Run("collect", "parts", "--output", "merged");

        Assert.True(collected.ExitCode == 0, collected.Error);
        string ReadMetrics(string folder) => File.ReadAllText(Path.Combine(cli.Folder, folder, "metrics.csv"));
        Assert.Contains("silent", ReadMetrics("whole"), StringComparison.Ordinal);
        Assert.Equal(ReadMetrics("whole"), ReadMetrics("merged"));
    }
}
