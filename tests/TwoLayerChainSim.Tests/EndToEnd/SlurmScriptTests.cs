using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>deploy/slurm/study.sh with stand-ins for Slurm's commands; try.sh beside it uses a real Slurm.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Linux")]
public sealed class SlurmScriptTests
{
    [Theory]
    [InlineData(0, true, "RUNNING", "")]
    [InlineData(2, false, "RUNNING", "")]
    [InlineData(143, true, "RUNNING", "requeue 50_7\nwaiting\n")]
    [InlineData(143, true, "COMPLETING", "waiting\n")]
    [InlineData(143, false, "RUNNING", "waiting\n")]
    public void A_stopped_job_requeues_itself_if_it_finished_a_run_and_was_not_cancelled(
        int exitCode, bool finishesRun, string jobState, string expectedActions)
    {
        using var cli = new CliRunner
        {
            Environment =
                { ["SLURM_CPUS_PER_TASK"] = "6", ["SLURM_ARRAY_JOB_ID"] = "50", ["SLURM_ARRAY_TASK_ID"] = "7" },
        };
        var journalText = finishesRun ? @"header\nrun\n" : @"header\n";
        var script = $$"""
            PARTS=$(mktemp -d)
            trap 'rm -r "$PARTS"' EXIT
            mkdir "$PARTS/part-7-of-20"
            srun() { echo "$@"; printf '{{journalText}}' >"$PARTS/part-7-of-20/journal.ndjson"; return {{exitCode}}; }
            squeue() { echo {{jobState}}; }
            scontrol() { echo "$@"; }
            sleep() { echo waiting; }
            . "$0"
            """;

        var result = cli.Execute("bash", "-c", script, Path.Combine(SourceTree.Root, "deploy", "slurm", "study.sh"));

        var srunAndActions = result.Out.Split('\n', count: 2);
        Assert.Matches("^--cpus-per-task=6 .* --threads 6 .* --resume", srunAndActions[0]);
        Assert.Equal((exitCode, expectedActions), (result.ExitCode, srunAndActions[1]));
    }
}
