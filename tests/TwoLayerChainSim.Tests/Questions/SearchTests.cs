using System.Text.Json;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The searches of <c>list WORD</c> that a new user may try.</summary>
public class SearchTests
{
    [Theory]
    [InlineData("spectrum", "radio.downlink-bandwidth", "radio.uplink-bandwidth", "d2d.spectrum")]
    [InlineData("bandwidth", "--backhaul", "radio.downlink-bandwidth")]
    [InlineData("dropout", "collection.drop-out", "devices_dropped_out")]
    [InlineData("sample", "collection.sample", "learning.samples-per-device")]
    [InlineData("reward", "--incentive", "--budget", "contract.block-reward")]
    [InlineData("leader timeout", "consensus.view-timeout")]
    [InlineData("spectr", "radio.downlink-bandwidth")]
    [InlineData("MHz", "radio.downlink-bandwidth", "devices.cpu-min")]
    [InlineData("mhz", "radio.uplink-bandwidth")]
    [InlineData("joules", "--metric energy_total")]
    [InlineData("Mbps", "backbone.rate")]
    [InlineData("deadline", "twolayerchain plan --deadline <time>", "collection.deadline")]
    [InlineData("calibrate", "twolayerchain calibrate")]
    [InlineData("backbone.file", "backbone.file")]
    [InlineData("topology", "--network <file>")]
    [InlineData("sharrds", "--shards")]
    [InlineData("byzantine", "--attackers", "--compromised")]
    public void A_search_finds_what_exists(string words, params string[] expected)
    {
        var found = Search(words);

        Assert.All(expected, text => Assert.Contains(found, match => match.Contains(text)));
    }

    [Fact]
    public void A_search_shows_ten_matches_and_an_error_three()
    {
        var error = InProcessCli.RunAsTyped("run", "--sampl", "--dry-run").Error;

        Assert.Equal(10, Search("sample").Distinct().Count());
        Assert.Contains("more matches", InProcessCli.RunAsTyped("list", "sample").Out);
        Assert.DoesNotContain("more matches", InProcessCli.RunAsTyped("list", "spectrum").Out);
        Assert.InRange(Regex.Count(error, "(?m)^  --"), 1, 3);
    }

    [Theory]
    [InlineData("resnet")]
    [InlineData("ResNet-18")]
    [InlineData("flops")]
    [InlineData("FLOPs")]
    public void A_known_model_leads_to_its_recipe(string word)
    {
        Assert.Contains("learning.operations", Search(word)[0]);
        Assert.Contains("docs/recipes.md", InProcessCli.RunAsTyped("list", word).Out);
    }

    private static string[] Search(string words)
    {
        var result = InProcessCli.RunAsTyped(["list", .. words.Split(' '), "--format", "json"]);
        Assert.True(result.ExitCode == 0, result.Error);
        var matches = JsonElement.Parse(result.Out).EnumerateArray();
        return [.. matches.Select(match => match.GetProperty("options").GetString()!)];
    }
}
