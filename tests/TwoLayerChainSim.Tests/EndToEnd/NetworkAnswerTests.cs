using TwoLayerChainSim.Tests.Cli;
using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Answers say where a real network would differ.</summary>
[Trait("Category", "EndToEnd")]
public class NetworkAnswerTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--episodes 1 --replications 2 --set learning.mode=timing-only";
    private const string Compare = $"compare --devices 80 --designs two-layer,flchain,central {Timed}";
    private const string Plan = "plan --sites 8 --devices 320 --parameters 1.6M --quick --verbose";

    [Theory]
    [InlineData(
        $"compare --sites 8 --devices 160 --backhaul 100Mbit/s --designs two-layer-averaged,flchain {Timed} "
            + $"{LargeModel} --verbose",
        "the answer changes: FLchain", "--environment metro-5g")]
    [InlineData($"{Compare} --verbose", "In public-5g", "--set radio.rate-model=shannon")]
    [InlineData(Plan, "! With public-5g", "--environment metro-5g")]
    [InlineData($"{Plan} --deadline 80s", "or D2D), no option is fast enough", "--environment public-5g")]
    [InlineData($"run {Timed} --verbose", "Gbit/s per site", "--set delays=stated")]
    [InlineData($"run {Timed} --verbose", "cells with multicast; D2D unused", "--environment public-lte")]
    [InlineData(
        $"run {Timed} {LargeModel} --environment wide-area --sites 5", "114 Mbit/s", "--set backbone.tcp-window=4MiB")]
    public void A_statement_appears_until_the_user_decides(string command, string statement, string decision)
    {
        Assert.Contains(statement, Ask(command));
        Assert.DoesNotContain(statement, Ask($"{command} {decision}"));
    }

    [Fact]
    public void The_stated_delays_name_the_size_of_the_model_but_no_time_of_training() => Assert.Matches(
        "times for a dense model of 100 MB; only the delays that Feng et al. state;",
        Ask($"run {Timed} --model-size 100MB --set delays=stated --verbose"));

    [Fact]
    public void A_lead_at_the_margin_does_not_count_as_a_changed_answer()
    {
        var answer = Ask("compare --sites 8 --devices 80 --attackers 30% --as-published --episodes 1 "
            + "--designs flchain,flchain-tuned --set learning.mode=timing-only");

        Assert.Contains("FLchain tuned is the fastest", answer);
        Assert.DoesNotContain("the answer changes", answer);
    }

    [Theory]
    [InlineData("10.028,50", 200, "^An episode[^!]*$")]
    [InlineData("10.028,50", 10, "! The trace is too short")]
    [InlineData("10.1,50", 2000, "50 % of the positions are out of reach")]
    [InlineData("300,50", 200, "cells lie on a grid, because the trace is in metres")]
    public void A_trace_shares_the_map_of_the_sites(string end, int seconds, string pattern)
    {
        var folder = scratch.NewFolder();
        var (sites, cars) = (Path.Combine(folder, "sites.csv"), Path.Combine(folder, "cars.csv"));
        File.WriteAllText(sites, "lat,lon\n50,10\n50,10.014\n50,10.028\n");
        File.WriteAllLines(cars, ["time,id,x,y", .. "abc".Select(id => $"0,{id},10,50\n{seconds},{id},{end}")]);

        Assert.Matches(pattern, Ask(
            $"run --sites 3 --devices 3 {Timed} {LargeModel} --set movement.model=trace",
            "--set", $"backbone.file={sites}", "--set", $"movement.trace-file={cars}"));
    }

    [Theory]
    [InlineData("10.028", "cells at their positions")]
    [InlineData("300", "cells on a grid")]
    public void A_plan_says_where_a_trace_puts_the_cells(string end, string expected)
    {
        var folder = scratch.NewFolder();
        var (network, cars) = (Path.Combine(folder, "road.gml"), Path.Combine(folder, "cars.csv"));
        var nodes = Enumerable.Range(0, 4).Select(id => $"node [ id {id} Latitude 50 Longitude 10.0{id} ]");
        var links = Enumerable.Range(0, 3).Select(id => $"edge [ source {id} target {id + 1} ]");
        File.WriteAllLines(network, ["graph [", .. nodes, .. links, "]"]);
        File.WriteAllLines(cars, ["time,id,x,y", .. "abcd".Select(id => $"0,{id},10,50\n200,{id},{end},50")]);

        Assert.Contains(expected, Ask(
            "plan --devices 4 --deadline 1h --quick --verbose --set movement.model=trace",
            "--network", network, "--set", $"movement.trace-file={cars}"));
    }

    [Theory]
    [InlineData(Plan, true)]
    [InlineData($"{Plan} --environment metro-5g", false)]
    public void A_stored_plan_times_the_public_network_only_if_the_first_one_did(string command, bool isTimed)
    {
        var folder = scratch.NewFolder();
        InProcessCli.RunAsTyped([.. command.Split(' '), "--output", folder]);

        Assert.Equal(isTimed, Ask("plan --verbose", Path.Combine(folder, "config.yaml")).Contains("public-5g"));
    }

    [Fact]
    public void A_sweep_shows_speeds_in_the_unit_of_the_user() => Assert.Contains(
        "movement speed 130 km/h",
        Ask($"sweep --designs flchain {Timed} --set movement.model=gauss-markov --axis movement.speed=5km/h,130km/h"));

    private string Ask(string command, params string[] more)
    {
        var result = InProcessCli.RunAsTyped([.. command.Split(' '), .. more, "--output", scratch.NewFolder()]);
        Assert.True(result.ExitCode is 0 or 4, result.Out + result.Error);
        return string.Join(' ', (result.Out + result.Error).Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
    }
}
