using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Compare.Answer;
using TwoLayerChainSim.Commands.Compare.Assumptions;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Tests.Commands.Compare;

/// <summary>The search among worlds, with formulas in place of runs. FLchain always takes 100 s.</summary>
public class WorldSearchTests
{
    private const string Sites = "network.mec-nodes";
    private const string Devices = "network.devices-per-mec";
    private const string Rate = "backbone.rate";

    [Fact]
    public void Worlds_cover_each_range_evenly_and_depend_on_the_seed()
    {
        var search = Create(seed: 1);

        Assert.All(Enumerable.Range(0, search.Ranges.Length), index => Assert.Equal(
            Enumerable.Range(0, 100), search.Worlds.Select(world => (int)(100 * world.Positions[index])).Order()));
        double[] sites = [.. search.Worlds.Select(world => GetValue(world, Sites))];
        Assert.Equal(4, sites.Min());
        Assert.InRange(sites.Max(), 96, 100);
        Assert.Equal(search.Worlds[0].Positions, Create(seed: 1).Worlds[0].Positions);
        Assert.NotEqual(search.Worlds[0].Positions, Create(seed: 2).Worlds[0].Positions);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void The_settings_that_decide_together_are_found_with_their_directions(int seed)
    {
        var search = Run(seed, world => GetValue(world, Sites) / GetValue(world, Rate) > 20 / 1e9 ? 50 : 200);

        var deciding = search.RankSettings("two-layer").Take(2)
            .Select(setting => (search.Ranges[setting.Index].Key, setting.IsHigherBetter, setting.IsClear));

        Assert.Equal([(Rate, false, true), (Sites, true, true)], deciding.Order());
    }

    [Fact]
    public void No_setting_is_said_to_decide_if_one_design_always_wins()
    {
        var content = Describe(Run(seed: 1, world => 100 / (1 + GetValue(world, Sites))));

        Assert.EndsWith(
            "the fastest is Two-layer in 100; these shares depend on our ranges.", content.Answer.Explanation[0]);
    }

    [Fact]
    public void A_lead_within_the_margin_is_nobodys_win_and_an_invalid_world_is_counted_apart()
    {
        var content = Describe(Run(seed: 1, world => world.Number switch { < 10 => null, < 30 => 99.5, _ => 150 }));

        Assert.Matches("^Of 90 worlds .* FLchain in 70 and nobody in 20;", content.Answer.Explanation[0]);
        Assert.StartsWith("10 of 100 worlds have no result", Assert.Single(content.Answer.Caveats).Text);
        Assert.Equal(100, Assert.Single(content.Tables.Exact).Rows.Length);
    }

    [Fact]
    public void The_table_of_the_scatter_plot_keeps_worlds_with_the_same_x()
    {
        var search = Run(seed: 1, world => GetValue(world, Sites) * GetValue(world, Devices) > 200 ? 50 : 200);

        var table = Describe(search).Figures[0].ToTable();

        Assert.Equal(100, table.Rows.Sum(row => row.Skip(1).Count(cell => cell.ToString().Length > 0)));
    }

    private static double GetValue(DrawnWorld world, string key) => world.Values.Single(one => one.Key == key).Number;

    private static ReportContent Describe(WorldSearch search) =>
        new WorldAnswer(search, Legend.OfSchemes).AddTo(ReportContent.Empty);

    private static WorldSearch Create(int seed)
    {
        var yaml = $$"""
            seed: {{seed}}
            environment: metro-5g
            learning: {mode: timing-only}
            compare: {delay-schemes: [two-layer, flchain], city-sites: [4, 100], delay-replications: 3}
            """;
        return new WorldSearch(RankingQuestion.Create(ScenarioReader.ReadText(yaml, "city.yaml").Scenario!)[0]);
    }

    /// <param name="delayOfTwoLayer">Returns null for an invalid world.</param>
    private static WorldSearch Run(int seed, Func<DrawnWorld, double?> delayOfTwoLayer)
    {
        static DesignResult Once(string id, double delay) =>
            new(id, new Dictionary<int, double> { [0] = delay }, DesignStatus.Worked);
        ProbeResult Measure(Probe probe) => delayOfTwoLayer(probe.World!) is { } delay
            ? new ProbeResult(new Ranking([Once("two-layer", delay), Once("flchain", 100)], RankingScale.Delay))
            : new ProbeResult(Ranking: null, "no room", IsInvalid: true);

        var search = Create(seed);
        search.Run(search.Worlds, probes => [.. probes.Select(Measure)]);
        return search;
    }
}
