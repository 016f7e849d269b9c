using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

public class RunOutcomeTests
{
    /// <summary>The texts are those of the released journals and manifests.</summary>
    [Theory]
    [InlineData(null, "", "Finished")]
    [InlineData(null, "The model diverged under attack in episode 12. ", "Finished")]
    [InlineData("it was not finished", "", "Unfinished")]
    [InlineData("overloaded: the links carry at most 900 transactions/s", "", "Overloaded")]
    [InlineData("s, flchain, replication 0, seed 1: overloaded: a program's own word", "", "Failed")]
    public void A_stored_outcome_is_read_and_written_unchanged(string? reason, string remark, string status)
    {
        var outcome = RunOutcome.Parse(reason, remark);

        Assert.Equal((status, reason, remark), (outcome.Status.ToString(), outcome.Reason, outcome.RemarkPrefix));
    }
}
