using System.Collections.Immutable;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Commands.Papers.Deployments;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Latencies;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Commands.Papers;

/// <summary>Checks that committees across AWS regions decide at the times that their message pattern implies.</summary>
public class DeploymentTests
{
    private static readonly RandomStreams Streams = new(1, 0);

    [Fact]
    public void Decision_times_match_the_message_pattern()
    {
        foreach (var row in ReferenceData.Load("wide_area_patterns.json").EnumerateArray())
        {
            // The first leader comes first; the chained protocols go on in the same order.
            var (id, leader, protocol) =
                (row.At("id").GetString(), row.At("leader").GetInt32(), row.At("protocol").GetString()!);
            string[] regions = [.. row.At("regions").EnumerateArray().Select(region => region.GetString()!)];
            double[] expected = [.. row.At("decided_ms").EnumerateArray().Select(time => time.GetDouble())];
            double[] inOrder = [.. expected.Order()];
            ImmutableArray<string> places = [.. regions.Skip(leader).Concat(regions.Take(leader)).Distinct()];
            var times = new Deployment(
                protocol == "hotstuff, chained, 2-chain" ? "hotstuff-two-chain" : protocol, regions.Length,
                LatencyMatrix.Aws.Between(places, regions.Length, 1e15)).Decide(Streams);
            Assert.Equal(
                (id, inOrder[0], expected[leader], inOrder[BftQuorum.Size(regions.Length) - 1], inOrder[^1]),
                (id, Ms(times.First), Ms(times.Leader), Ms(times.Quorum), Ms(times.Last)));
        }
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void The_Fabric_example_has_the_constants_that_reproduce_all_rows()
    {
        var result = new FabricBlockCutter().Run(new ReproductionSettings());

        var example = File.ReadAllText(Path.Combine(SourceTree.Root, "examples", "fabric", "fabric.yaml"));
        var fitted = Regex.Match(string.Concat(result.Choices), @"(\S+ ms) per block .* and (\S+ ms) per transaction");
        Assert.True(fitted.Success);
        Assert.Contains($"store: {fitted.Groups[1]}", example, StringComparison.Ordinal);
        Assert.Contains($"entry-processing: {fitted.Groups[2]}", example, StringComparison.Ordinal);
        Assert.Equal(24, result.Claims.Count(claim => claim.Findings[0].Verdict == ClaimVerdict.Reproduced));
    }

    [Fact]
    public void The_contract_testbed_is_predicted_except_for_one_row()
    {
        var result = new ContractTestbed().Run(new ReproductionSettings { Replications = 8 });

        var misses = result.Claims.Where(claim => claim.Findings[0].Verdict != ClaimVerdict.Reproduced);
        Assert.Equal(16, result.Claims.Count);
        Assert.Equal(["gas-1m-all"], misses.Select(claim => claim.Source));
    }

    [Fact]
    public void The_shipped_scenario_gives_the_times_of_the_reproduction()
    {
        // 411.25 ms without processing: request, decisions and third reply.
        var file = Path.Combine(SourceTree.Root, "topologies", "bft-smart-aws.yaml");
        var scenario = ScenarioReader.ReadFile(file, new ScenarioOverride("consensus.processing", "0 t")).Scenario!;
        var report = SchemeRuns.Execute(new RunFactory(scenario, data: null).Create(0)).First;
        Assert.Equal((234.75, 411.25), (Ms(report.Counts.Decided!.Leader), Ms(report.Counts.Decided!.Client)));
    }

    [Fact]
    public void Transactions_delay_a_block_when_they_nearly_fill_the_ports()
    {
        var links = BackboneGraph.FullMesh(4, new() { RateBitsPerSecond = 1e9, Delay = DelayDistribution.None });
        var deployment = new Deployment("pbft", 4, links)
        {
            Port = PortSharing.Shared,
            BlockBits = 1_000_000,
        };

        // Each port sends 3 copies of a quarter of them: 1 Gbit/s is full at 325,000 transactions of 4,096 bit.
        double[] last = [.. new[] { 0, 1_000, 300_000 }.Select(rate =>
            (deployment with { Transactions = new() { Rate = rate } }).Decide(Streams).Last.TotalSeconds)];
        Assert.InRange(last[1], last[0], 1.2 * last[0]);
        Assert.True(last[2] > 1.5 * last[0], string.Join(' ', last));
    }

    private static double Ms(SimDuration? time) => Math.Round(time!.Value.TotalSeconds * 1e3, 2);
}
