using System.Text.RegularExpressions;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.Cli;
using static TwoLayerChainSim.Tests.EndToEnd.RandomQuestion;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A question has one answer, whether it is typed, saved by <c>new</c> or stored in a result.</summary>
[Trait("Category", "EndToEnd")]
public class SavedQuestionTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Small = "--sites 4 --devices 16 --episodes 2 --replications 1 --parameters 25k";
    private const string Timed = $"{Small} --set learning.mode=timing-only";
    private const string Brief = "--episodes 1 --replications 1 --parameters 25k --set learning.mode=timing-only";

    private const string Crash = "--episodes 2 --replications 1 --set learning.mode=timing-only --crashed 2";

    private static readonly string[] Additions =
    [
        "--transactions 300", "--transactions 100,400", "--attack arrive-first", "--attack sign-flip", "--crashed 1",
        "--compromised 0,1", "--sites 4,8", "--devices 16,32", "--attackers 0,25%", "--shards 1,2", "--consensus raft",
        "--backhaul 20Mbit/s", "--episodes 1,2",
    ];

    public static TheoryData<int> Seeds => RandomQuestionTests.ListSeeds(usual: 40);

    [Theory]
    [InlineData("--sites 8 --shards 2 --transactions 500")]
    [InlineData($"{Timed} --designs two-layer,flchain --backhaul 10Mbit/s")]
    public void The_three_forms_of_a_question_agree(string options) => AssertAgreement(options);

    [Theory]
    [Trait("Category", "LongRandom")]
    [MemberData(nameof(Seeds))]
    public void The_three_forms_of_many_questions_agree(int seed)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("question");
        var question = Draw(random);
        var rival = Pick(random, "two-layer", "flchain", "vanilla-plain");
        question = question.With($"--designs {question.Find("--designs")},{rival}", "--replications 2");

        // Not every design carries a load, and not every size has room for the drawn shards.
        RandomQuestion[] forms = [question.With(Pick(random, Additions)), question, question.Without("--designs")];
        AssertAgreement($"{forms.First(form => !Ask($"compare {form} --dry-run").IsRefused)}");
    }

    [Theory]
    [InlineData("--environment public-lte")]
    [InlineData("--environment feng2022")]
    [InlineData("--model-size 100kB")]
    [InlineData("--incentive joint")]
    public void The_stored_defaults_of_a_run_follow_a_further_option(string option)
    {
        const string Options = "--devices 8 --episodes 1 --replications 1 --set learning.mode=timing-only";

        var file = Ask($"run {Options}").GetPath("config.yaml");

        Assert.Empty(Ask($"run {option}", file).Keys.ListDifferences(Ask($"run {Options} {option}").Keys));
    }

    [Theory]
    [InlineData("--compromised 1", "--compromised 0")]
    [InlineData("--compromised 2", "--compromised 1")]
    [InlineData("--attackers 25% --set attacks.label-attack=random --compromised 1", "--compromised 0")]
    [InlineData("--attackers 1 --compromised 2", "--compromised 0")]
    [InlineData("--attack sign-flip --compromised 1", "--compromised 2")]
    [InlineData("--attackers 25% --attack arrive-first", "--attack sign-flip")]
    [InlineData("--transactions 100", "--transactions 200")]
    [InlineData("--compromised 1", "--devices 64")]
    [InlineData("--crashed 2", "--crashed 1")]
    [InlineData("--attackers 25% --attack arrive-first --crashed 1", "--attack sign-flip")]
    public void An_option_withdraws_what_it_implied_earlier(string earlier, string later)
    {
        var options = Regex.Replace($"{Timed} {earlier}", $@"{later.Split(' ')[0]} \S+", later);
        var expected = Ask($"run {options}").Keys;

        string[] files = [Save($"{Timed} {earlier}"), Ask($"run {Timed} {earlier}").GetPath("config.yaml")];

        Assert.All(files, file => Assert.Empty(Ask($"run {later}", file).Keys.ListDifferences(expected)));
    }

    [Theory]
    [InlineData("compare", $"{Brief} --sites 16 --shards 1,2 --designs two-layer", "--shards 4")]
    [InlineData("compare", $"{Brief} --sites 8 --shards 1,2 --designs two-layer", "--designs flchain")]
    [InlineData("compare", $"{Brief} --sites 8 --shards 1,2 --variant A:voters=1 --variant B:voters=2", "--shards 2")]
    [InlineData("compare", $"{Brief} --devices 16,32 --designs two-layer,flchain", "--devices 24")]
    [InlineData("compare", $"{Brief} --devices 16,32 --designs two-layer", "--backhaul 10Mbit/s,1Gbit/s")]
    [InlineData("compare", $"{Brief} --devices 16 --attackers 0,25% --designs two-layer", "--consensus pbft,raft")]
    [InlineData("compare", "--devices 8 --transactions 5", "--transactions 20")]
    [InlineData("compare", "--devices 8 --transactions 5", "--crashed 1")]
    [InlineData("compare", $"{Brief} --transactions 500 --designs two-layer", "--transactions 0")]
    [InlineData("compare", $"{Brief} --sites 8 --shards 1,2", "--variant X:consensus=raft")]
    [InlineData("compare", $"{Crash} --sites 12 --designs two-layer", "--validators 4")]
    [InlineData("compare", "--devices 8 --transactions 5", "--target-accuracy 50%")]
    [InlineData("compare", $"{Brief} --designs two-layer,flchain", "--environment public-lte")]
    [InlineData("run", "--devices 8 --replications 1 --transactions 5", "--transactions 0")]
    [InlineData("run", "--devices 8 --replications 1 --transactions 5", "--set learning.mode=real")]
    public void An_option_on_a_saved_question_gives_the_typed_table(string command, string earlier, string later)
    {
        var others = Regex.Replace(earlier, $@" {later.Split(' ')[0]} [^=\s]+(?= |$)", "");
        var expected = Summarise(Ask($"{command} {others} {later}"));

        string[] files = [Save(earlier), Ask($"{command} {earlier}").GetPath("config.yaml")];

        Assert.All(files, file => Assert.Equal(expected, Summarise(Ask($"{command} {later}", file))));
    }

    [Theory]
    [InlineData("", "--environment metro-5g")]
    [InlineData("", "--environment public-lte")]
    [InlineData("", "--attackers 25%")]
    [InlineData("--environment public-lte", "--as-published")]
    [InlineData("--as-published", "--environment public-lte")]
    [InlineData("--tasks 2 --as-published", "--seed 1")]
    public void An_option_on_a_stored_plan_renews_its_assumptions(string earlier, string later)
    {
        var plan = $"plan --sites 4 --devices 24 {earlier}".TrimEnd();

        var again = Ask($"plan {later}", Ask(plan).GetPath("config.yaml"));

        Assert.Equal(Summarise(Ask($"{plan} {later}")), Summarise(again));
    }

    [Theory]
    [InlineData("--devices 48", "--sites 16")]
    [InlineData("--deadline 3s --model-size 1MB --quick", "--sites 8")]
    public void Other_sites_on_a_stored_plan_renew_the_assumed_shards_and_devices(string options, string sites)
    {
        var again = Ask($"plan {sites}", Ask($"plan --sites 4 {options}").GetPath("config.yaml"));

        Assert.Equal(Summarise(Ask($"plan {sites} {options}")), Summarise(again));
    }

    [Theory]
    [InlineData("--devices 16,32 --shards 1,2 --designs two-layer", "--devices 16,32 --variant One:shards=1", 4)]
    [InlineData("--devices 16,32 --attackers 2 --designs flchain", "", 2)]
    [InlineData("--attackers 0,25% --designs two-layer,flchain", "", 4)]
    [InlineData("--backhaul 10Mbit/s,1Gbit/s --designs flchain", "", 2)]
    public void Sweep_varies_the_lists_of_a_saved_question(string lists, string typedForm, int points)
    {
        string[] ListDelays(CommandReply reply) =>
        [
            .. from line in File.ReadLines(reply.GetPath("summary.csv"))
               where line.Contains(",delay,", StringComparison.Ordinal)
               select line[line.IndexOf(",delay,", StringComparison.Ordinal)..],
        ];

        var saved = Ask("sweep", Save($"{Brief} --sites 4 {lists}"));
        var typed = Ask($"sweep {Brief} --sites 4 {(typedForm.Length > 0 ? typedForm : lists)}");

        var means = saved.ReadRows("summary.csv").Where(row => row["metric"] == "delay" && row["episode"] == "");
        Assert.Equal(points, means.Count());
        Assert.NotEmpty(ListDelays(typed));
        Assert.Empty(ListDelays(typed).Except(ListDelays(saved)));
    }

    [Fact]
    public void Sweep_names_a_saved_list_that_its_own_axis_leaves_out()
    {
        var reply = Ask("sweep --axis backhaul=10Mbit/s,1Gbit/s", Save($"{Brief} --sites 4 --devices 16,32"));

        Assert.Contains("--axis \"devices=16,32\"", reply.Result.Error);
    }

    [Fact]
    public void An_added_line_outlasts_the_option_that_would_derive_it()
    {
        var file = Save($"{Timed} --compromised 1");
        File.AppendAllText(file, "\nattacks: {update-strength: 7}\n");

        var keys = Ask("run --compromised 0", file).Keys;

        Assert.Equal(("7", "0"), (keys["attacks.update-strength"], keys["attacks.malicious-fraction"]));
    }

    [Theory]
    [InlineData("total: 5", "total: 40", "0,5,40")]
    [InlineData("transactions=0,5", "transactions=0,40", "0,40,5")]
    public void An_edited_load_is_compared(string old, string edit, string loads)
    {
        var file = Save("--devices 8 --transactions 5");
        File.WriteAllText(file, File.ReadAllText(file).Replace(old, edit));

        Assert.Equal(Summarise(Ask($"compare --devices 8 --transactions {loads}")), Summarise(Ask("compare", file)));
    }

    [Fact]
    public void A_saved_list_of_shards_applies_to_edited_designs()
    {
        const string Options = $"{Brief} --sites 8 --shards 1,2";
        var file = Save($"{Options} --designs two-layer,central");
        File.WriteAllText(file, File.ReadAllText(file).Replace("designs: [two-layer,", "designs: [flchain,"));

        Assert.Equal(Summarise(Ask($"compare {Options} --designs flchain,central")), Summarise(Ask("compare", file)));
    }

    [Fact]
    public void Stress_attacks_the_model_of_a_saved_load()
    {
        const string Load = "--devices 8 --transactions 5 --designs two-layer";

        Assert.Equal(Ask($"stress {Load} --dry-run").Text, Ask("stress --dry-run", Save(Load)).Text);
    }

    [Fact]
    public void An_unrelated_option_keeps_an_implied_line_after_another_is_edited()
    {
        var file = Save($"{Timed} --compromised 1");
        File.WriteAllText(file, File.ReadAllText(file).Replace("devices-per-mec: 4", "devices-per-mec: 8"));

        Assert.Equal("0.0625", Ask("run --episodes 1", file).Keys["attacks.malicious-fraction"]);
    }

    [Theory]
    [InlineData("\n", "\r\n", true)]
    [InlineData("\n", "\r", true)]
    [InlineData("environment: auto", "environment: metro-5g", false)]
    [InlineData("environment: auto", "environment: rural-lte", false)]
    public void Only_an_open_environment_is_repeated_in_the_public_network(string old, string edit, bool isRepeated)
    {
        var file = Save($"{Timed} --designs two-layer,flchain");
        File.WriteAllText(file, File.ReadAllText(file).Replace(old, edit));

        Assert.Equal(isRepeated, File.ReadAllText(Ask("compare", file).GetPath("metrics.csv")).Contains("public-5g"));
    }

    /// <summary>Returns the table, and the warnings of the short answer.</summary>
    private static string Summarise(CommandReply reply) => string.Join('\n', ReplyRules.ReadTable(reply)
        .Select(row => string.Join(" | ", row))
        .Concat(Regex.Matches(reply.Result.Out, @"(?m)^! .*(\n  .*)*").Select(warning => warning.Value)));

    private void AssertAgreement(string options)
    {
        var typed = Ask($"compare {options}");
        Assert.All([Save(options), typed.GetPath("config.yaml")], file =>
        {
            var again = Ask("compare", file);
            Assert.True(Summarise(typed) == Summarise(again), $"{typed}\n{again}");
            Assert.Equal(File.ReadAllText(typed.GetPath("table.csv")), File.ReadAllText(again.GetPath("table.csv")));
        });
    }

    /// <remarks>The command writes into the working directory.</remarks>
    private string Save(string options)
    {
        var (name, path) = ($"saved-{Guid.NewGuid():N}", Path.Combine(scratch.NewFolder(), "mine.yaml"));
        Assert.Equal(0, InProcessCli.RunAsTyped(CommandReply.Split($"new {name} {options}")).ExitCode);
        File.Move($"{name}.yaml", path);
        return path;
    }

    private CommandReply Ask(string command, params string[] file) =>
        CommandReply.Ask(command, scratch.NewFolder(), file);
}
