using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Commands.Papers.Deployments;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>A load that the shards divide by weights, so that the busiest one is the limit.</summary>
public class UnevenLoadTests
{
    private static readonly string[] FourShards =
    [
        "environment=metro-5g", "network.mec-nodes=16", "network.devices-per-mec=1", "gmuc.shards=4", "load.tasks=1",
        "load.task-cells=0", "gmuc.chains=area", "transactions.arrivals=even", "gmuc.batch-count=50",
        "gmuc.batch-time=0.2 s", "consensus.entry-processing=5 ms", "learning.mode=timing-only", "episodes=1",
    ];

    [Theory]
    [InlineData("two-layer", "shard-weights=[1, 4, 2, 3]", new[] { 0.1, 0.4, 0.2, 0.3 })]
    [InlineData("flchain", "shard-weights=[1, 0, 2, 7]", new[] { 0.1, 0, 0.2, 0.7 })]
    [InlineData("two-layer", "hot-share=40%", new[] { 0.457, 0.181, 0.181, 0.181 })]
    [InlineData("two-layer", "hot-share=100%", new[] { 1.0, 0, 0, 0 })]
    public void Each_shard_stores_its_share_of_the_entries(string design, string division, double[] shares)
    {
        var run = Run(design, division, total: 2000, "consensus.entry-processing=0.1 ms", "gmuc.batch-count=500");

        double[] entries = [.. run.Run.World.Shared!.Chains.Select(chain => (double)chain.Transactions.Committed)];
        Assert.All(shares.Zip(entries), shard => Assert.Equal(shard.First, shard.Second / entries.Sum(), 0.015));
        Assert.False(run.Run.Load!.TotalLoad!.IsOverloaded);
    }

    /// <summary>A shard checks 200 entries per second, and a transaction has 1.75 unless it is hot.</summary>
    [Theory]
    [InlineData("shard-weights=[1, 4, 2, 3]", 200 / (0.4 * 1.75))]
    [InlineData("hot-share=20%", 200 / (0.2 + (0.8 * 1.75 / 4)))]
    [InlineData("hot-share=60%", 200 / (0.6 + (0.4 * 1.75 / 4)))]
    public void The_busiest_shard_is_saturated_at_the_bound(string division, double bound)
    {
        var below = Run("two-layer", division, total: (int)(0.85 * bound));
        var above = Run("two-layer", division, total: (int)(1.3 * bound));

        var busiest = above.Run.World.Shared!.Chains.Max(chain => chain.Transactions.MeanLatencySeconds);
        Assert.Equal(bound, above.Run.World.TransactionMeter!.Bound, tolerance: 0.01);
        Assert.False(below.Run.Load!.TotalLoad!.IsOverloaded);
        Assert.InRange(above.Run.Load!.TotalLoad!.Capacity!.Value / bound, 0.9, 1.001);
        Assert.True(busiest > 2 * below.Run.Load.TotalLoad.LatencySeconds);
    }

    [Fact]
    public void The_busiest_shard_is_also_the_limit_if_checks_are_free()
    {
        string[] slowStore = ["consensus.entry-processing=0 ms", "consensus.store=250 ms"];

        var even = Run("two-layer", "hot-share=0", total: 700, slowStore).Run.Load!.TotalLoad!;
        var uneven = Run("two-layer", "shard-weights=[1, 4, 2, 3]", total: 700, slowStore).Run.Load!.TotalLoad!;

        Assert.Equal(1.6, even.Committed / uneven.Committed, tolerance: 0.1);
    }

    [Theory]
    [InlineData("[1, 2, 3]", "0", "would not have 3 shards")]
    [InlineData("[0, 0, 0, 0]", "0", "no shard has a load")]
    [InlineData("[1, 2, 3, 4]", "0.1", "also divides the load")]
    public void Weights_that_divide_no_load_are_refused(string weights, string hotShare, string cause)
    {
        var result = SchemeRuns.Read(
        [
            .. FourShards, "transactions.total=100", $"transactions.shard-weights={weights}",
            $"transactions.hot-share={hotShare}",
        ]);

        Assert.Null(result.Scenario);
        Assert.Contains(result.Diagnostics, error => error.ToString().Contains(cause, StringComparison.Ordinal));
    }

    [Fact]
    public void Both_runs_of_BlockEmulator_match_the_measurement_and_the_record()
    {
        var comparison = new BlockEmulatorRuns();
        var run = new ReproductionRun(comparison, comparison.Run(new ReproductionSettings()));

        Assert.Equal(2, run.Findings.Count(row => row.Finding.Verdict == ClaimVerdict.Reproduced));
        Assert.Empty(RecordedVerdicts.OfThisVersion.Changes(run));
    }

    private static FinishedRun Run(string design, string division, int total, params string[] settings) =>
        SchemeRuns.Run(design, [.. FourShards, $"transactions.{division}", $"transactions.total={total}", .. settings]);
}
