using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The short answer of plan follows the decisions in its result files, and fits a screen.</summary>
[Trait("Category", "EndToEnd")]
public class PlanHeadlineTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string SlowChain = "--sites 16 --devices 16 --model-size 100kB --set consensus.processing=100ms";
    private const string Small = "--sites 4 --devices 8";

    [Theory]
    [InlineData(0, 1)]
    [InlineData(2, 1)]
    [InlineData(3, 2)]
    [InlineData(5, 3)]
    public void The_headline_and_the_table_have_the_shards_of_the_result_file(int compromised, int seed)
    {
        var reply = Ask($"{SlowChain} --compromised {compromised} --seed {seed}");

        var rows = reply.ReadRows("shards.csv");
        var advice = rows.Single(row => row["advice"] == "use");
        var fastest = rows.Where(row => row["delay_s"] != "").MinBy(row => double.Parse(row["delay_s"]))!;
        var isFasterUnsafe = fastest["advice"] == "unsafe"
            && double.Parse(advice["delay_s"]) > 1.1 * double.Parse(fastest["delay_s"]);
        Assert.StartsWith($"Use {advice["shards"]} shard", reply.Text);
        Assert.Equal(isFasterUnsafe, reply.Text.Contains($"More are faster, but {compromised} compromised sites"));
        Assert.Matches($@"(?m)^ +{advice["shards"]} .* <- use", reply.Result.Out);
        Assert.Matches($@"(?m)^ +{fastest["shards"]} +[\d.]+ s +█", reply.Result.Out);
    }

    [Theory]
    [InlineData($"{Small} --deadline 10s", "answer", "^Use two-layer with 1 shard: the cheapest option that meets")]
    [InlineData($"{Small} --deadline 10s --quick", "open", @"meets your 10 s deadline .*not confirmed\)\.$")]
    [InlineData($"{Small} --deadline 0.2s", "refused", @"^Two-layer misses your 0\.2 s deadline[^(]*$")]
    [InlineData($"{Small} --deadline 0.2s --quick", "open", @"^Two-layer misses .*not confirmed\)")]
    public void The_headline_on_a_deadline_is_as_certain_as_its_verdict(string options, string verdict, string pattern)
    {
        var reply = Ask(options);

        Assert.Equal(verdict, Assert.Single(reply.ReadRows("plan.csv"))["verdict"]);
        Assert.Matches(pattern, string.Join(' ', ReadHeadline(reply)));
    }

    [Fact]
    public void The_least_backhaul_names_the_rate_below_it()
    {
        var reply = Ask("--sites 8 --devices 40 --model-size 2MB --backhaul least --deadline 60s "
            + "--set two-layer.cross-chain=aggregate");

        Assert.Matches(@"^Use .* (\d) shards? and \d+ Mbit/s .* lowest rate tried .* only \d+ Mbit/s", reply.Text);
    }

    [Fact]
    public void Averaging_is_the_first_remedy_for_slow_links() => Assert.Contains(
        "way to meet it: one mean per site (two-layer-averaged).",
        Ask("--sites 4 --devices 40 --model-size 1MB --backhaul 20Mbit/s --deadline 12s --quick "
            + "--set two-layer.cross-chain=published").Text);

    [Fact]
    public void Fewer_voters_are_a_remedy_for_a_slow_local_vote() => Assert.Matches(
        @"\d+ voters per site \(estimated\) [\d.]+ s 100 %",
        Ask("--sites 4 --devices 80 --model-size 100kB --voters all --deadline 6s --quick "
            + "--set consensus.device-processing=1000").Text);

    [Fact]
    public void A_search_for_devices_ends_at_a_hundred_voters_per_site() => Assert.Matches(
        "^At least 100 devices meet .*The search ends at 100 voters per site",
        Ask("--sites 1 --model-size 100kB --voters all --deadline 1h").Text);

    [Fact]
    public void Without_a_given_size_the_headline_has_the_largest_model()
    {
        const string Question = $"{Small} --deadline 10s --set learning.operations=0 --set learning.parameters=";

        Assert.Matches(@"A model of .*MB still fits\.$", string.Join(' ', ReadHeadline(Ask($"{Question}0"))));
        Assert.DoesNotContain("still fits", Ask($"{Question}25000").Text);
    }

    [Fact]
    public void A_search_for_devices_does_not_say_that_no_option_suits_a_public_network() => Assert.Contains(
        "or D2D), this many devices miss the deadline", Ask("--sites 4 --model-size 2MB --deadline 10s --quick").Text);

    [Fact]
    public void A_search_for_sites_keeps_the_devices() => Assert.Contains(
        "Simulated: 7 sites and 15 devices", Ask("--devices 15 --deadline 20s --compromised 2 --quick").Text);

    [Theory]
    [InlineData($"{SlowChain} --compromised 2")]
    [InlineData("--sites 4 --deadline 0.5s --quick")]
    [InlineData("--sites 4 --deadline 10ms --quick")]
    [InlineData("--devices 48 --model-size 2MB --environment public-lte --deadline 1min --quick")]
    [InlineData($"{Small} --deadline 1s --outages 1 --quick")]
    [InlineData($"{Small} --tasks 2 --model-size 100kB,1MB --quick")]
    [InlineData("--sites 8 --devices 8 --transactions 3100 --quick")]
    [InlineData("--sites 4 --devices 4 --transactions 5000")]
    [InlineData("--sites 40 --validators 4 --compromised 10% --shards 1")]
    public void Every_form_has_a_short_headline_and_fits_a_screen(string options)
    {
        var reply = Ask(options);

        var headline = ReadHeadline(reply);
        Assert.InRange(headline.Length, 1, 2);
        Assert.InRange(Regex.Count(string.Join(' ', headline), @"\d[\d.,]*"), 0, 3);
        var text = ReadLines(reply).Where(line => !line.Contains(reply.Folder)).ToArray();
        Assert.All(text, line => Assert.InRange(line.Length, 0, 80));

        // The command to try and the report's path take two further lines.
        Assert.InRange(text.Length, 1, 22);
        Assert.Matches("(Simulated|Deployment): ", reply.Text);
    }

    [Fact]
    public void A_capacity_is_the_marked_row_of_its_table()
    {
        var reply = Ask("--sites 4 --model-size 1MB --deadline 3s --quick");

        var devices = int.Parse(Regex.Match(reply.Text, @"^At least (\d+) devices").Groups[1].Value);
        Assert.Matches($@"(?m)^ +{devices} .* <- use", reply.Result.Out);
        Assert.Contains($"devices-per-mec: {devices / 4}", File.ReadAllText(reply.GetPath("recommended.yaml")));
    }

    private static string[] ReadLines(CommandReply reply) =>
        reply.Accepted.Out.ReplaceLineEndings("\n").TrimEnd().Split('\n');

    private static string[] ReadHeadline(CommandReply reply) => [.. ReadLines(reply).TakeWhile(line => line != "")];

    private CommandReply Ask(string options) => CommandReply.Ask($"plan {options}", scratch.NewFolder());
}
