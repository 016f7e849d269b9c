using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.World;

/// <summary>No link between listed sites is faster than light in fibre, and a city keeps its delays.</summary>
public sealed class SiteDistanceTests : IDisposable
{
    private const string Continents = "48.2,16.37\n40.7,-74.0\n-33.87,151.2\n1.35,103.8";
    private const string City = "48.1,16.2\n48.3,16.5\n48.2,16.4\n48.2,16.3";

    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    /// <summary>One degree of the equator is 111.2 km, which takes 0.556 ms.</summary>
    [Theory]
    [InlineData("0,10\n0,100", "metro-5g", 50.04)]
    [InlineData("0,175\n0,-175", "metro-5g", 5.56)]
    [InlineData("0,10\n0,17", "rural-lte", 3.89)]
    [InlineData("0,10\n0,10.5", "campus", 0.28)]
    public void The_fastest_message_takes_the_time_of_light(string sites, string environment, double milliseconds)
    {
        var world = SchemeRuns.World([.. WriteSites(sites), $"environment={environment}", "network.mec-nodes=2"]);
        var stream = new RandomStreams(seed: 1, replication: 0).Stream("test");

        var fastest = Enumerable.Range(0, 200).Min(_ => world.Backbone.SampleTime(0, 1, 0, stream).TotalSeconds);

        Assert.Equal(milliseconds, 1000 * fastest, tolerance: 0.01);
    }

    [Fact]
    public void A_city_keeps_every_draw() => Assert.All(
        BackboneFile.Load(SchemeRuns.Scenario(WriteSites(City))).Links,
        link => Assert.Equal(SimDuration.Zero, link.MinimumDelay));

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void Every_scheme_is_slower_across_continents(string scheme)
    {
        var added = MeasureSeconds(Continents) - MeasureSeconds(City);

        Assert.True(added > 0.03, $"the distances add {added} s");

        double MeasureSeconds(string sites) => SchemeRuns
            .Run(
                scheme,
                [
                    .. WriteSites(sites), .. SchemeRuns.PromptContract, "backbone.cells-at-sites=false",
                    "blockfl.mining-rate=0.01 Hz",
                ])
            .First.Delay.Total.TotalSeconds;
    }

    [Theory]
    [InlineData(Continents, true)]
    [InlineData(City, false)]
    public void The_answer_says_when_delays_follow_from_distances(string sites, bool isStated)
    {
        const string Phrase = "delays from the sites' distances (up to 80 ms)";
        var scenario = SchemeRuns.Scenario(WriteSites(sites));
        ScenarioOverride[] question =
            [new("backbone.file", _path), new("plan.devices", "8"), new("plan.deadline", "10 s")];
        var plan = OperatorQuestion.Expand(ScenarioReader.ReadText("name: plan", "plan", question)).Scenario!;

        static string Describe(ResolvedScenario one) =>
            SetupText.Describe([new ObservedPoint("x", Study.FromScenario(one).PlanRuns()[0], [])]).Text;
        var setup = Describe(scenario);
        var assumptions = Describe(plan);

        Assert.Equal(isStated, setup.Contains(Phrase, StringComparison.Ordinal));
        Assert.Equal(isStated, assumptions.Contains(Phrase, StringComparison.Ordinal));
    }

    private string[] WriteSites(string rows)
    {
        File.WriteAllText(_path, $"lat,lon\n{rows}");
        return ["environment=metro-5g", $"backbone.file={_path}"];
    }
}
