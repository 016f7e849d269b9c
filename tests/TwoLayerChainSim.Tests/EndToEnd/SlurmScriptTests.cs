using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>deploy/slurm/study.sh with a stand-in for srun; try.sh beside it uses a real Slurm.</summary>
[Trait("Category", "EndToEnd")]
public sealed class SlurmScriptTests
{
    [Theory]
    [InlineData(0, false)]
    [InlineData(2, false)]
    [InlineData(143, true)]
    public void A_step_gets_all_processors_and_a_preempted_job_waits_to_be_requeued(int exitCode, bool waits)
    {
        using var cli = new CliRunner { Environment = { ["SLURM_CPUS_PER_TASK"] = "6" } };

        var result = cli.Execute(
            "bash", "-c", $$"""srun() { echo "$@"; return {{exitCode}}; }; sleep() { echo waiting; }; . "$0" """,
            Path.Combine(SourceTree.Root, "deploy", "slurm", "study.sh"));

        Assert.Matches("^--cpus-per-task=6 .* --threads 6 .* --resume", result.Out);
        Assert.Equal((exitCode, waits), (result.ExitCode, result.Out.EndsWith("waiting\n", StringComparison.Ordinal)));
    }
}
