using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command <c>compare --ablation</c>.</summary>
[Trait("Category", "EndToEnd")]
public class AblationTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Slow = "--devices 16 --episodes 2 --backhaul 10Mbit/s --set learning.mode=timing-only";
    private const string Mine = "--variant Mine:~scheme=two-layer,compression.bits=8,consensus=hotstuff";

    [Fact]
    public void A_gain_by_compression_is_named_and_the_rival_overtakes_with_it()
    {
        var reply = Ask($"compare {Slow} --designs flchain,central {Mine} --ablation");
        var plain = Ask($"compare {Slow} --designs two-layer {Mine} --variant F:~scheme=flchain,compression.bits=8");

        Assert.Matches("^Mine is [0-9.]+ times as fast as two-layer; [^.]* gain needs compression.bits", reply.Text);
        Assert.Contains("With the same keys, FLchain overtakes it", reply.Text);
        Assert.Matches(@"Mine without consensus [0-9.]+ s −?[0-2] %", reply.Text);
        Assert.Contains("Central server with compression.bits", reply.Text);
        Assert.DoesNotContain("warning", reply.Result.Error);
        Assert.Equal(Delay(plain, "mine"), Delay(reply, "mine"));
        Assert.Equal(Delay(plain, "two-layer"), Delay(reply, "two-layer"));
        Assert.Equal(Delay(plain, "f"), Delay(reply, "flchain-with-both-keys"), tolerance: 0.01);
    }

    [Theory]
    [InlineData("two-layer-averaged", "flchain", "aggregation.at-edge=true")]
    [InlineData("two-layer,gmuc.consensus=raft", "flchain", "flchain.consensus=raft")]
    [InlineData("flchain,aggregation.at-edge=true", "two-layer", "two-layer.cross-chain=aggregate")]
    [InlineData("flchain,aggregation.check=cosine", "two-layer", "two-layer.quality-check=cosine")]
    public void A_rival_gets_a_choice_through_its_own_key(string mine, string rival, string key)
    {
        var reply = Ask($"compare {Slow} --designs {rival} --variant Mine:~scheme={mine} --ablation");
        var plain = Ask($"compare {Slow} --designs {rival} --variant Same:~scheme={rival},{key}");

        var equipped = $"{rival}-with-{key.Split('=')[0].Replace('.', '-')}";
        Assert.Equal(Delay(plain, "same"), Delay(reply, equipped));
    }

    [Theory]
    [InlineData(8)]
    [InlineData(9)]
    public void Isolated_shards_divide_the_chain_of_a_rival_too(int sites)
    {
        var reply = Ask($"compare {Slow.Replace("16", "32")} --sites {sites} --designs flchain "
            + "--variant Mine:~scheme=two-layer,gmuc.shards=2 --ablation");
        var oneShard = Ask($"compare {Slow} --sites 4 --designs flchain,two-layer");
        var plain = Ask($"compare {Slow.Replace("16", "32")} --sites {sites} --designs flchain "
            + "--variant Same:~scheme=flchain,gmuc.shards=2,gmuc.chains=area");

        Assert.Equal(Delay(plain, "same"), Delay(reply, "flchain-with-gmuc-shards"));
        Assert.InRange(Delay(reply, "flchain-with-gmuc-shards") / Delay(oneShard, "flchain"), 0.9, 1.1);
    }

    [Theory]
    [InlineData("scheme=central", "")]
    [InlineData("scheme=blockfl", "")]
    [InlineData("scheme=flchain,flchain.mode=asynchronous", ",gmuc.chains=area")]
    public void A_rival_that_cannot_divide_a_task_gets_isolated_shards(string rival, string layout)
    {
        var question = $"compare {Slow.Replace("16", "32")} --sites 8 --variant R:~{rival}";

        var reply = Ask($"{question} --variant Mine:~scheme=two-layer,gmuc.shards=2 --ablation");

        var plain = Ask($"{question} --variant Same:~{rival},gmuc.shards=2{layout}");
        Assert.Equal(Delay(plain, "same"), Delay(reply, "r-with-gmuc-shards"));
    }

    [Fact]
    public void A_rival_that_has_the_shards_already_is_confined_to_them_too()
    {
        var question = $"compare {Slow} --sites 8 --ablation";
        const string Sharded = "--variant Mine:~scheme=two-layer,gmuc.shards=2,compression.bits=8";

        Assert.Equal(
            Delay(Ask($"{question} --designs flchain {Sharded}"), "flchain-with-both-keys"),
            Delay(Ask($"{question} --variant R:~scheme=flchain,gmuc.shards=2 {Sharded}"), "r-with-both-keys"));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(",gmuc.chains=area", false)]
    public void The_answer_says_if_the_channels_of_a_sharded_variant_span_all_sites(string layout, bool spansAll)
    {
        var reply = Ask($"compare {Slow} --sites 8 --designs two-layer --ablation "
            + $"--variant Mine:~scheme=flchain,gmuc.shards=2{layout}");

        Assert.Contains("The shards of Mine train separate models", reply.Text);
        Assert.Equal(spansAll, reply.Text.Contains("The channels of Mine span all sites"));
    }

    [Fact]
    public void A_variant_of_a_file_is_taken_apart_and_the_stored_configuration_repeats_that()
    {
        var file = Path.Combine(Directory.CreateDirectory(scratch.NewFolder()).FullName, "mine.yaml");
        File.WriteAllText(file, """
            compare.variants:
              Mine: {scheme: flchain, compression.bits: 8, shards: 2}
              Server: {scheme: central}
            """);

        var reply = CommandReply.Ask($"compare {Slow} --sites 8 --ablation", scratch.NewFolder(), file);
        var again = CommandReply.Ask("compare", scratch.NewFolder(), reply.GetPath("config.yaml"));

        var gain = Delay(reply, "flchain") - Delay(reply, "mine");
        var lost = Delay(reply, "mine-without-shards") - Delay(reply, "mine");
        var share = Regex.Match(reply.Text, "Mine without shards [0-9.]+ s ([0-9]+) %").Groups[1].Value;
        Assert.Equal(100 * lost / gain, double.Parse(share), tolerance: 0.5);
        Assert.Contains("Server with compression.bits", reply.Text);
        Assert.All(
            ["metrics.csv", "table.tex", "variants.csv"],
            name => Assert.Equal(File.ReadAllText(reply.GetPath(name)), File.ReadAllText(again.GetPath(name))));
    }

    [Fact]
    public void A_gain_in_accuracy_opens_the_answer_with_attackers()
    {
        var reply = Ask(
            "compare --devices 12 --episodes 2 --replications 4 --attackers 3 --attack sign-reversal --ablation "
            + "--set attacks.update-strength=10 --set learning.samples-per-device=100 --designs central "
            + "--variant Safe:~scheme=flchain,aggregation.rule=median,compression.bits=16");

        Assert.Matches(
            "^Safe has [0-9]+ points more accuracy than FLchain; [^.]* gain needs aggregation.rule", reply.Text);
        Assert.Contains("the central server catches up in accuracy", reply.Text);
        Assert.Contains("Learned nothing: Safe without aggregation.rule, FLchain and", reply.Text);
    }

    [Fact]
    public void One_replication_names_the_key_but_confirms_nothing()
    {
        var reply = Ask($"compare {Slow} --replications 1 --designs flchain {Mine} --ablation");

        Assert.Contains("mostly by compression.bits, but one replication cannot confirm that gain.", reply.Text);
        Assert.Contains("FLchain is ahead, but that is not confirmed", reply.Text);
    }

    [Fact]
    public void A_variant_that_stopped_has_no_gain()
    {
        var reply = Ask($"compare {Slow} --crashed 2 --designs flchain {Mine} --ablation");

        Assert.Contains("Mine has no gain in delay to take apart: stopped.", reply.Text);
        Assert.DoesNotContain("Gain lost", reply.Text);
    }

    [Theory]
    [InlineData("", "nothing to take apart; add one, as in")]
    [InlineData("--variant Plain:~scheme=flchain", "nothing to take apart; add one, as in")]
    [InlineData("--variant Same:~compression.bits=32", "give compression.bits another value")]
    [InlineData($"{Mine} --devices 8,16", "give devices one value")]
    [InlineData($"{Mine} --assumptions", "run one after the other")]
    public void A_question_without_one_variant_in_one_deployment_is_refused(string options, string wayOut) =>
        Assert.Contains(wayOut, Ask($"compare --ablation {options}".TrimEnd()).Cause);

    [Fact]
    public void Studies_that_the_ablation_omits_are_named() => Assert.Contains(
        "leaves out compare.what-if",
        Ask($"compare {Mine} --ablation --dry-run --set compare.what-if={{W:~{{backhaul:~1Mbit/s}}}}").Accepted.Error);

    [Fact]
    public void The_list_finds_it() => Assert.Contains("--ablation", InProcessCli.RunAsTyped(["list", "ablation"]).Out);

    private static double Delay(CommandReply reply, string design) => double.Parse(reply.ReadRows("summary.csv")
        .First(row => row["scheme"] == design && row["metric"] == "delay" && row["episode"] == ""
            && IsOwnSize(reply, row))["mean"]);

    private static bool IsOwnSize(CommandReply reply, Dictionary<string, string> row) =>
        reply.Command.Contains("--ablation") || row["network.devices-per-mec"] == "4";

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
