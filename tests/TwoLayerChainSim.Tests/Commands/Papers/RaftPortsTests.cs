using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Commands.Papers.Deployments;

namespace TwoLayerChainSim.Tests.Commands.Papers;

/// <summary>Checks the throughput of Raft against measurements of etcd.</summary>
public class RaftPortsTests
{
    [Fact]
    public void Throughputs_and_gaps_match_etcd_and_the_record()
    {
        var comparison = new RaftPorts();
        var run = new ReproductionRun(comparison, comparison.Run(new ReproductionSettings()));

        var judged = RaftMeasurement.ReadAll().Zip(run.Findings).Where(row => row.First.Quantity != "latency");
        Assert.Equal(12, judged.Count(row => row.Second.Finding.Verdict == ClaimVerdict.Reproduced));
        Assert.Empty(RecordedVerdicts.OfThisVersion.Changes(run));
    }
}
