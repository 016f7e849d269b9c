using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Commands.Papers.Deployments;

namespace TwoLayerChainSim.Tests.Commands.Papers;

/// <summary>Checks the replays of real chains under a load of transactions.</summary>
[Trait("Category", "Soak")]
public class DeploymentReplayTests
{
    [Fact]
    public void Latencies_match_the_real_systems_and_the_record()
    {
        var comparison = new TransactionLatencies();
        var run = new ReproductionRun(comparison, comparison.Run(new ReproductionSettings()));

        string[] matched = ["BFT-SMaRt", "Three-chain HotStuff", "Two-chain HotStuff with a dead replica"];
        var verdicts = run.Findings.Where(row => matched.Contains(row.Claim.Source)).Select(row => row.Finding.Verdict);
        Assert.Equal(Enumerable.Repeat(ClaimVerdict.Reproduced, 4), verdicts);
        Assert.Empty(RecordedVerdicts.OfThisVersion.Changes(run));
    }
}
