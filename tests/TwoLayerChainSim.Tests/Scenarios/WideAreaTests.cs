using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Scenarios.Files.Latencies;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Scenarios;

/// <summary>In <c>wide-area</c>, the sites of a shard or a task lie as close together as their number allows.</summary>
/// <remarks>The span of some sites is their longest delay. A search through all divisions gives the least.</remarks>
public class WideAreaTests
{
    public static TheoryData<int, int> Sizes { get; } = new()
    {
        { 4, 2 }, { 6, 3 }, { 9, 3 }, { 10, 2 }, { 10, 5 }, { 12, 4 }, { 14, 7 }, { 15, 3 }, { 20, 4 }, { 20, 5 },
        { 21, 3 },
    };

    [Theory]
    [MemberData(nameof(Sizes))]
    public void No_other_division_has_narrower_shards(int sites, int shards)
    {
        var world = Load(sites, $"gmuc.shards={shards}");

        AssertNarrowest(ListRegions(world, ShardLayout.ListSites(world)));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public void No_other_division_has_narrower_tasks_or_areas(int sites, int tasks)
    {
        var world = Load(
            sites, $"load.tasks={tasks}", $"load.task-cells={sites / tasks}", $"gmuc.shards={tasks}",
            "gmuc.chains=area");

        AssertNarrowest(ListRegions(world, FederatedTask.CellsOfTasks(world)));
        AssertNarrowest(ListRegions(world, ShardLayout.ListSites(world)));
    }

    [Theory]
    [InlineData(6, 3)]
    [InlineData(15, 3)]
    [InlineData(20, 4)]
    public void Stockholm_between_the_coasts_of_the_USA_is_noticed(int sites, int shards)
    {
        var world = Load(
            sites, $"gmuc.shards={shards}",
            "backbone.regions=[us-east-1, eu-north-1, us-west-1, ap-northeast-1, ap-southeast-2]");

        Assert.ThrowsAny<Exception>(() => AssertNarrowest(ListRegions(world, ShardLayout.ListSites(world))));
    }

    private static WorldOptions Load(int sites, params string[] settings) => RunFactory.LoadWorld(
        SchemeRuns.Scenario(["environment=wide-area", $"network.mec-nodes={sites}", .. settings]));

    /// <summary>Returns the region of each site of each group.</summary>
    private static string[][] ListRegions(WorldOptions world, IEnumerable<ImmutableArray<int>> groups)
    {
        var topology = WorldLayout.CreateTopology(world, new RandomStreams(1, 0));
        string GetRegion(int site) => topology.Backbone.Names[topology.Cells[site].BackboneNode].Split('#')[0];
        return [.. groups.Select(sites => sites.Select(GetRegion).ToArray())];
    }

    private static void AssertNarrowest(string[][] groups)
    {
        string[] sites = [.. groups.SelectMany(group => group).Order()];
        ImmutableArray<string> regions = [.. sites.Distinct()];
        var delays = LatencyMatrix.Aws.Between(regions, regions.Length, rateBitsPerSecond: 1e9).Links;
        double MeasureSpan(string[] group) => delays
            .Where(link => group.Contains(regions[link.From]) && group.Contains(regions[link.To]))
            .Select(link => link.Delay.MeanSeconds).DefaultIfEmpty().Max();

        var known = new Dictionary<string, double> { [""] = 0 };
        double FindLeastSpan(string[] left)
        {
            var key = string.Join(' ', left);
            if (!known.TryGetValue(key, out var span))
            {
                // The groups have no order, so the first site may go to the first group.
                known[key] = span = Choose(left[1..], groups[0].Length - 1)
                    .Min(choice => Math.Max(MeasureSpan([left[0], .. choice.Group]), FindLeastSpan(choice.Others)));
            }

            return span;
        }

        Assert.Equal(FindLeastSpan(sites), groups.Max(MeasureSpan));

        // A border between two groups may cut one continent, so only that adds a continent to a group.
        static int CountContinents(string[] group) =>
            group.DistinctBy(region => region.StartsWith("ap-") ? region : region[..2]).Count();
        Assert.InRange(groups.Sum(CountContinents), groups.Length, CountContinents(sites) + groups.Length - 1);
    }

    /// <summary>Lists the different groups of a size that sorted sites can form.</summary>
    private static IEnumerable<(string[] Group, string[] Others)> Choose(string[] sites, int size)
    {
        if (size == 0 || sites.Length == 0)
        {
            return size == 0 ? [([], sites)] : [];
        }

        var alike = sites.Count(sites[0]);
        return
            from taken in Enumerable.Range(0, Math.Min(alike, size) + 1)
            from choice in Choose(sites[alike..], size - taken)
            select (sites[..taken].Concat(choice.Group).ToArray(), sites[taken..alike].Concat(choice.Others).ToArray());
    }
}
