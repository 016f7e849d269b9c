using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;
using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command plan finds the shards for a load of transactions, and the sites for a deadline.</summary>
[Trait("Category", "EndToEnd")]
public class LoadAndSiteTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string City = "plan --sites 32 --devices 32 --compromised 10%";
    private const string Phones =
        $"plan --devices 48 --model-size 2MB --environment public-lte --deadline 1min {SpreadCells} {Averaged}";

    [Fact]
    public void The_advice_is_the_fewest_safe_shards_that_carry_the_load()
    {
        var reply = Ask($"{City} --transactions 5000 --verbose");

        Assert.Equal(0, reply.Result.ExitCode);
        Assert.Matches(@"^Use 3 shards.* Little headroom.* commits about 5,\d{3}.* 67 % cross", reply.Text);
        Assert.Equal(["0", "0"], reply.ReadRows("shards.csv").Take(2).Select(row => row["runs"]));
        Assert.Empty(ResultFolderCheck.Problems(reply.Folder));
    }

    [Theory]
    [InlineData("at most 0.21 ms", "consensus.entry-processing=0.21ms")]
    [InlineData("at most 7 % may cross", "transactions.cross-shard=7%")]
    public void Without_a_safe_number_the_answer_says_what_would_do(string remedy, string setting)
    {
        var reply = Ask($"{City} --transactions 8000 --verbose");

        Assert.Equal(4, reply.Result.ExitCode);
        Assert.Matches(
            $"3 shards.* about 5,4\\d\\d .* 5 shards could check them, at a risk of 26 %.* {remedy}", reply.Text);
        Assert.StartsWith("Use 3 shards", Ask($"{City} --transactions 8000 --set {setting}").Text);
    }

    /// <summary>The hot one of S shards has 0.2 + 0.8 × (2 − 1 / S) / S entries per transaction.</summary>
    [Theory]
    [InlineData(4000, "^Use 3 shards")]
    [InlineData(16000, "^Every number of shards is overloaded.* Even 100 shards could not")]
    public void The_advice_is_for_the_hot_shard_and_says_when_more_stop_helping(int load, string verdict)
    {
        var reply = Ask($"plan --sites 20 --devices 20 --transactions {load} --set transactions.hot-share=20% "
            + "--quick --verbose");

        Assert.Matches(verdict, reply.Text);
        Assert.Contains("Beyond 43 shards, more add under 10 %", reply.Text);
    }

    [Fact]
    public void A_load_that_a_run_carries_is_not_refused_for_the_rate_under_overload() => Assert.Matches(
        "^Use 1 shard.* Little headroom: 800 transactions/s overload",
        Ask("plan --sites 4 --devices 4 --consensus raft --backhaul 10Mbit/s --model-size 5MB "
            + "--transactions 640 --quick").Text);

    /// <summary>One shard has a bound of 3,030, but commits about 3,000.</summary>
    [Fact]
    public void A_slight_overload_is_refused() => Assert.StartsWith("Use 2 ", Ask($"{City} --transactions 3010").Text);

    [Fact]
    public void The_table_of_shards_has_the_updates_per_second()
    {
        var reply = Ask("plan --sites 8 --devices 16 --quick --verbose");

        Assert.Contains("Updates/s", reply.Text);
        Assert.All(reply.ReadRows("shards.csv"), row => Assert.Equal(
            reply.Measure("throughput_updates", ("gmuc.shards", row["shards"]), ("variation", "")),
            double.Parse(row["updates_per_s"]), 6));
    }

    [Fact]
    public void The_fewest_sites_are_those_of_trying_every_number()
    {
        var reply = Ask($"{Phones} --quick");

        var sites = Enumerable.Range(4, 20).First(count => Regex.IsMatch(
            Ask($"{Phones} --quick --sites {count}").Text, "^[^.]* meets your"));
        Assert.InRange(sites, 6, 12);
        Assert.Contains($"mec-nodes: {sites}", File.ReadAllText(reply.GetPath("recommended.yaml")));
        Assert.Empty(ResultFolderCheck.Problems(reply.Folder));
    }

    /// <summary>Only 3 shards are fast enough on 12 sites, and the steps of the search have 1, 2 and 4.</summary>
    [Theory]
    [InlineData("", "12 sites × 4 devices in 3 shards")]
    [InlineData(" --shards 1,2,4", "16 sites × 3 devices in 4 shards")]
    public void Any_number_of_shards_is_tried_unless_they_are_listed(string list, string advice)
    {
        var reply = Ask("plan --devices 48 --model-size 1MB --environment metro-5g --backhaul 10Mbit/s --as-published "
            + $"--deadline 18s --quick{list}");

        Assert.Contains(advice, reply.Text);
        Assert.Contains(advice, CommandReply.Ask("plan", scratch.NewFolder(), reply.GetPath("config.yaml")).Text);
        Assert.Empty(ResultFolderCheck.Problems(reply.Folder));
    }

    [Fact]
    public void One_shard_fewer_than_the_advice_is_overloaded_in_a_long_run() =>
        The_load_overloads_every_refused_number_of_shards("--sites 8 --devices 8 --transactions 3100", 1, advice: 2);

    /// <summary>The loads are just within one shard's capacity, beyond the bound, and too much for the links.</summary>
    [Theory]
    [Trait("Category", "LongSearch")]
    [InlineData("--sites 12 --devices 12 --transactions 3010", 2, 1)]
    [InlineData("--sites 12 --devices 12 --transactions 4200", 3, 3)]
    [InlineData("--sites 12 --devices 12 --transactions 500 --backhaul 10Mbit/s", 4, 2)]
    public void The_load_overloads_every_refused_number_of_shards(string deployment, int seed, int advice)
    {
        var plan = Ask($"plan {deployment} --seed {seed}");

        bool IsOverloaded(int shards) => CommandReply.Ask(
            $"run --shards {shards} --episodes 30 --replications 1 --seed {100 + seed}", scratch.NewFolder(),
            plan.GetPath("recommended.yaml")).Text.Contains("overload");

        Assert.StartsWith($"Use {advice} shard", plan.Text);
        Assert.Equal(advice, Enumerable.Range(1, advice).FirstOrDefault(shards => !IsOverloaded(shards)));
    }

    [Theory]
    [InlineData("--compromised 2", "7 sites in 1 shard .* 7 sites and 40 devices")]
    [InlineData("--shards 3", "12 sites and 40 devices in 3 shards")]
    [InlineData("--transactions 5000", "12 sites and 40 devices in 3 shards")]
    [InlineData("--crashed 2", "7 sites in 1 shard .* 7 sites and 40 devices")]
    [InlineData("--tasks 2", "4 sites in 1 shard .* 4 sites and 40 devices in 2 tasks")]
    [InlineData("--designs central", "1 site × 40 devices")]
    public void The_sites_also_suffice_for_the_other_options(string options, string advice) =>
        Assert.Matches(advice, Ask($"plan --devices 40 --deadline 1min --quick {options}").Text);

    [Theory]
    [InlineData($"{Phones} --quick")]
    [InlineData($"{City} --transactions 3500")]
    [InlineData("plan --sites 8 --devices 8 --crashed 1 --deadline 1s --quick")]
    [Trait("Category", "LongSearch")]
    public void The_stored_question_gives_the_same_files_with_other_threads(string question)
    {
        var first = Ask(question);
        var again = scratch.NewFolder();

        InProcessCli.RunAsTyped(["plan", first.GetPath("config.yaml"), "--threads", "3", "--output", again]);

        Assert.Equal(ResultFolderCheck.Hashes(first.Folder), ResultFolderCheck.Hashes(again));
    }

    [Fact]
    public void Both_commands_of_the_refusal_work()
    {
        var commands = Ask("plan --devices 24").Cause.Split('\'')
            .Where(part => part.StartsWith("twolayerchain ", StringComparison.Ordinal));

        Assert.Equal([0, 0], commands.Select(command => Ask(command.Split(' ', 2)[1]).Result.ExitCode));
    }

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
