using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The one verdict of compare and sweep: winners for choices, and changes for conditions.</summary>
[Trait("Category", "EndToEnd")]
public class GridVerdictTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--episodes 2 --replications 4 --set learning.mode=timing-only";
    private const string SlowDevices = "faults=[],[{kind:~slow-device,~fraction:~0.2,~factor:~5}]";

    /// <summary>The parts of an answer that show its rivals, its failures and its caveats on the ranking.</summary>
    private static readonly string[] Marks =
    [
        "stopped", "With real TCP", "must trust", "can ruin the model", "Not like for like", "aggregates only",
        "In public-5g",
    ];

    public static TheoryData<int> Seeds => RandomQuestionTests.ListSeeds(usual: 8);

    [Fact]
    public void One_value_has_the_same_rivals_and_caveats_alone_and_in_a_list() =>
        A_value_has_the_same_rivals_and_caveats_alone_and_in_a_list(seed: 1);

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait("Category", "LongRandom")]
    public void A_value_has_the_same_rivals_and_caveats_alone_and_in_a_list(int seed)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("listed-value");
        string Draw(params string[] values) => values[random.NextInt(values.Length)];
        var designs = Draw(
            "two-layer,flchain,central", "flchain,central", "flchain-robust,central", "two-layer-robust,flchain");
        var setting = Draw("--crashed 1", "--set backbone.transfer=flows", "--non-iid", "--crashed 2");
        var (option, first, second) = new[]
        {
            ("--devices", "8", "48"), ("--backhaul", "1Gbit/s", "20Mbit/s"), ("--model-size", "1MB", "4MB"),
            ("--sites", "4", "7"),
        }[seed % 4];
        var command = $"compare --designs {designs} {setting} --seed {seed} {Timed} --format json {option}";

        var listed = Read($"{command} {first},{second}");

        foreach (var alone in new[] { first, second }.Select(value => Read($"{command} {value}")))
        {
            Assert.All(Marks.Where(mark => Regex.IsMatch(alone.All, mark)), mark => Assert.Matches(mark, listed.All));
            if (alone.Verdict.Contains("fastest"))
            {
                Assert.Equal(alone.Verdict.Contains("blockchain"), listed.Verdict.Contains("blockchain"));
            }

            // Beside two blockchains, the server is never ranked.
            var isServerRival = designs.Count(letter => letter == ',') == 1;
            Assert.True(isServerRival || !Regex.IsMatch(listed.Verdict, "server (is|and|are)|for the central"));
        }
    }

    [Theory]
    [InlineData("backbone.rate=1Gbit/s,5Mbit/s", "Exchange of updates")]
    [InlineData("learning.local-epochs=1,3", "Training")]
    [InlineData("consensus.store=10ms,20s", "Global chain")]
    [InlineData(SlowDevices, "Training")]
    public void The_slowed_stage_is_named(string axis, string stage)
    {
        foreach (var seed in Enumerable.Range(1, 4))
        {
            var text = Ask($"sweep --designs flchain --devices 40 --axis {axis} --seed {seed} {Timed}").Text;

            Assert.Matches($"^An episode .* lengthens .* '{stage}'.* lengthens from .* The stage '{stage}' adds", text);
        }
    }

    [Fact]
    public void A_change_has_the_numbers_of_the_summary()
    {
        var reply = Ask("compare --sites 7 --crashed 0,2 --designs two-layer --set learning.mode=timing-only "
            + StatedOptions.LeadersInTurn);

        double GetMean(string metric, string crashed) => double.Parse(reply.ReadRows("summary.csv")
            .Single(row => row["metric"] == metric && row["crashed"] == crashed && row["episode"] == "")["mean"]);
        double GetRise(string metric) => GetMean(metric, "2") - GetMean(metric, "0");
        var added = GetRise("delay_upload") - GetRise("delay_to_voters") + GetRise("delay_gmuc");
        Assert.Contains(
            $"lengthens from {GetMean("delay", "0"):0.000} s to {GetMean("delay", "2"):0.00} s. The stages 'Upload' "
                + $"and 'Global chain' add {added:0.0} s of that",
            reply.Text);
    }

    [Fact]
    public void An_inner_value_beyond_both_ends_is_named() => Assert.Matches(
        @"In between, the accuracy rises to \S+ with learning rate 0.1",
        Ask("sweep --designs central --devices 8 --episodes 2 --metric accuracy "
            + "--axis learning.learning-rate=0.0001,0.1,10").Text);

    [Theory]
    [InlineData("--devices 160 --backhaul 100Mbit/s,50Mbit/s", "backhaul 50 Mbit/s")]
    [InlineData("--devices 16,160 --backhaul 50Mbit/s", "160 devices")]
    [Trait("Category", "LongRandom")]
    public void A_list_warns_of_a_reversal_in_the_public_network_and_so_does_its_rerun(string list, string place)
    {
        var reply = Ask($"compare --sites 8 --designs two-layer-averaged,flchain {list} {Timed}");
        var again = CommandReply.AskVerbose("compare", scratch.NewFolder(), reply.GetPath("config.yaml"));

        Assert.All([reply, again], one => Assert.Contains($"the answer changes with {place}: FLchain", one.Text));
        Assert.DoesNotContain("what-if", reply.Result.Error + again.Result.Error);
        Assert.DoesNotContain("public", File.ReadAllText(reply.GetPath("table.csv")));
    }

    [Fact]
    [Trait("Category", "LongRandom")]
    public void The_largest_change_can_be_that_of_an_unranked_server() => Assert.Contains(
        "The largest mean change is in the central server",
        Ask("compare --devices 16 --attackers 0,30% --as-published --designs two-layer,central --episodes 6 "
            + "--variant Median:scheme=flchain,aggregation.rule=median --replications 8").Text);

    [Fact]
    public void A_list_of_attackers_precedes_the_baselines_and_gives_them_their_share() => Assert.Matches(
        @"(?i)accuracy.* With 0 % attackers: [^:]*(federating|alone)",
        Ask("compare --devices 8 --attackers 0,25% --designs two-layer,flchain,local --episodes 2 --verbose").Text);

    [Fact]
    public void A_winner_at_all_sizes_is_named_once() => Assert.Single(Regex.Matches(
        CommandReply.Ask($"compare --devices 20,40 --designs two-layer,flchain,central {Timed}", scratch.NewFolder())
            .Text,
        "FLchain is the fastest"));

    [Fact]
    public void An_incentive_gets_no_change_that_its_interval_does_not_confirm()
    {
        var text = Ask("compare --designs two-layer --incentive none,stackelberg --set learning.mode=timing-only "
            + $"{OptionSets.LargeModel} --set movement.churn=0.08").Text;

        Assert.Matches(@"Stackelberg against no incentive.* energy \S+ \(95 % CI −\S+ to \+", text);
        Assert.Matches(@"two-layer lengthens .* energy is \S+ J instead of \S+ J; 4 replications", text);
    }

    [Theory]
    [InlineData("never dips", "label-flip --attackers 1")]
    [InlineData("dips from {0} to .* and does not recover", "sign-flip --attackers 8")]
    public void A_late_attack_gets_its_dip(string words, string attack)
    {
        var reply = Ask($"run --designs central --devices 12 --attack {attack} --set attacks.first-episode=6");

        var before = reply.ReadRows("summary.csv").Single(row => row["metric"] == "accuracy" && row["episode"] == "5");
        Assert.Matches(words.Replace("{0}", $"{double.Parse(before["mean"]):0.000}"), reply.Text);
    }

    [Theory]
    [InlineData(3, true)]
    [InlineData(5, false)]
    public void The_new_model_of_a_later_task_is_no_dip(int firstEpisode, bool hasSentence)
    {
        var text = Ask(
            "run --designs central --devices 12 --attackers 1 --set load.task-episodes=4 "
                + $"--set attacks.first-episode={firstEpisode}").Text;

        Assert.Equal(hasSentence, text.Contains("never dips"));
        Assert.DoesNotContain("dips from", text);
    }

    [Fact]
    public void The_search_for_a_fault_leads_to_its_change()
    {
        var axis = Regex.Match(InProcessCli.RunAsTyped(["list", "stragglers"]).Out, "sweep --axis .(.*]).").Groups[1];

        var reply = Ask($"sweep {Timed} --axis {axis.Value.Replace(' ', '~')}");

        Assert.Matches("^An episode of two-layer lengthens .* with slow devices", reply.Text);
    }

    [Fact]
    public void Faults_are_words_in_the_answer_and_its_files()
    {
        var reply = Ask($"sweep --devices 20 --axis {SlowDevices} {Timed}");

        string[] files = ["table.csv", "table.md", "table.tex", "figures/delay-by-faults.svg"];
        var shown = files.Select(name => File.ReadAllText(reply.GetPath(name))).Append(reply.Text);
        Assert.All(shown, text => Assert.True(text.Contains("slow devices") && !text.Contains("kind-slow"), text));
        Assert.Equal(
            ["none", "name-slow-device-kind-slow-device-fraction-0-2-factor-5"],
            reply.ReadRows("figures/delay-by-faults.csv").Select(row => row["faults"]));
    }

    [Theory]
    [InlineData("faster", @"D2D unused \(base station faster\)", false)]
    [InlineData("in-range", @"\d+ % of radio bytes by D2D", true)]
    public void The_setup_says_what_d2d_carried(string choice, string words, bool isUsed)
    {
        var reply = Ask($"run {Timed} --set d2d.link-choice={choice}");

        Assert.Matches(words, reply.Text);
        Assert.Equal(isUsed, reply.Measure("bytes_d2d") > 0);
    }

    [Fact]
    public void Our_names_are_common_nouns_and_those_of_the_user_stay()
    {
        var own = Ask($"compare --variant A:scheme=flchain --variant Two-layer~Plus:scheme=two-layer {Timed}").Text;
        var builtIn = Ask($"compare --designs two-layer,central {Timed}").Text;

        Assert.Contains("of Two-layer Plus", own);
        Assert.Matches("^Two-layer takes .* than the central server", builtIn);
    }

    private CommandReply Ask(string command) => CommandReply.AskVerbose(command, scratch.NewFolder());

    private (string Verdict, string All) Read(string command)
    {
        var answer = JsonNode.Parse(Ask(command).Accepted.Out)!;
        return ((string)answer["verdict"]!, $"{answer["verdict"]} {answer["caveats"]}");
    }
}
