using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Tests.Answers;

public class FailedRunsTests
{
    [Fact]
    public void Equal_errors_are_quoted_once_and_many_different_ones_are_counted()
    {
        string[] errors = ["a", "a", "b", "c", "d", "e"];
        var results = errors.Select((error, replication) => ReplicationResult.Failed(
            new RunKey("s", "flchain", [], replication, seed: 1), new InvalidOperationException(error)));

        var warnings = FailedRuns.ListWarnings(results, Legend.OfSchemes).Select(warning => warning.Text).ToArray();

        Assert.Equal(4, warnings.Length);
        Assert.Equal("FLchain: 2 of 6 runs failed; s, flchain, replication 0, seed 1: a", warnings[0]);
        Assert.Equal("FLchain: 2 of 6 runs failed with other errors; see manifest.json.", warnings[^1]);
    }

    [Fact]
    public void An_overloaded_run_is_not_a_failure()
    {
        var result = ReplicationResult.Censored(
            new RunKey("s", "flchain", [], 0, seed: 1), new RunOutcome(RunStatus.Overloaded, "too slow"));

        Assert.Empty(FailedRuns.ListWarnings([result], Legend.OfSchemes));
    }
}
