using TwoLayerChainSim.Engine;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Partitions, which cut every message between their two sides.</summary>
public sealed partial class OutageTests
{
    private const string SecondAndThird = "from-episode: 2, to-episode: 3";

    public static TheoryData<string, string> PartitionedDesigns
    {
        get
        {
            var rows = new TheoryData<string, string>();
            string[] sides = ["nodes: [3]", "nodes: [0, 1, 2]", "nodes: [3], one-way: true", "on: devices, count: 4"];
            foreach (var design in Designs)
            {
                Array.ForEach(sides, side => rows.Add(design, side));
            }

            return rows;
        }
    }

    [Theory]
    [MemberData(nameof(PartitionedDesigns))]
    public void No_update_crosses_a_partition_until_it_heals(string design, string side)
    {
        var run = Run(design, $"{{kind: partition, {side}, {SecondAndThird}}}");

        Assert.Equal([16, 12, 12, 16], CountUpdates(run));
        Assert.True(run.Run.World.Faults.Hits.First().Includes(episode: 3));
    }

    [Fact]
    public void The_devices_of_a_site_that_is_cut_off_do_not_move_to_another()
    {
        string[] settings = ["environment=metro-5g", "network.mec-nodes=9", "network.devices-per-mec=5", "episodes=1"];

        var partitioned = Run("flchain", "{kind: partition, on: mec-nodes, nodes: [0, 1], start: 0 s}", settings);
        var down = Run("flchain", "{kind: mec-down, nodes: [0, 1]}", settings);

        Assert.Equal((35, 45), (partitioned.First.Counts.Aggregated, down.First.Counts.Aggregated));
    }

    [Theory]
    [MemberData(nameof(Designs))]
    public void A_partition_that_begins_during_the_uploads_cuts_their_updates(string design)
    {
        var intact = Run(design, "");
        var start = intact.First.EndedAt + SimDuration.FromSeconds(1e-6);
        var uploads = intact.First.EndedAt + intact.Reports[1].Delay.Train + Blink;

        var run = Run(design, $"{{kind: partition, nodes: [1], start: {Format(start)}, stop: {Format(uploads)}}}");

        Assert.Equal([16, 12, 16, 16], CountUpdates(run));
    }

    [Theory]
    [InlineData("nodes: [3]", 2)]
    [InlineData("nodes: [0, 1, 2], one-way: true", 2)]
    [InlineData("nodes: [3], one-way: true", 0)]
    public void Only_a_site_that_could_not_receive_has_blocks_to_fetch(string side, int blocks)
    {
        var run = Run("flchain", $"{{kind: partition, {side}, {SecondAndThird}}}");

        Assert.Equal(blocks, run.Run.World.Outages.Report!.CatchUp?.Blocks ?? 0);
    }

    [Fact]
    public void Sides_without_a_quorum_wait_until_the_partition_heals()
    {
        var run = Run("flchain", "{kind: partition, count: 2, stop: 60 s}");

        Assert.Equal([0, 16, 16, 16], CountUpdates(run));
        Assert.True(run.First.EndedAt.TotalSeconds >= 60);
    }

    [Fact]
    public void A_miner_that_outlasts_its_site_finds_no_block_behind_a_partition()
    {
        const string Fault = "{kind: partition, nodes: [3]}";

        var lasting = Run("blockfl-pow", Fault, "network.servers-fail=false");

        Assert.Equal(Run("blockfl-pow", Fault).Last.EndedAt, lasting.Last.EndedAt);
    }

    [Fact]
    public void The_side_with_the_validators_goes_on()
    {
        var run = Run(
            "flchain", "{kind: partition, nodes: [0, 2, 4, 6]}", "network.mec-nodes=9", "gmuc.validators=4");

        Assert.Equal((16, 0), (run.Last.Counts.Aggregated, run.Last.Counts.Lost));
    }

    [Fact]
    public void Isolated_shards_on_different_sides_both_go_on()
    {
        string[] settings = ["network.mec-nodes=8", "gmuc.shards=2"];

        var run = Run("two-layer", "{kind: partition, nodes: [4, 5, 6, 7]}", settings);

        Assert.Equal(CountUpdates(Run("two-layer", "", settings)), CountUpdates(run));
    }
}
