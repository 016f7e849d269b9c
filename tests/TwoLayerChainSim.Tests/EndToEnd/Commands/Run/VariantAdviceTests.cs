using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Figures.Data;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A user's variant under options and advice, and in the files that a command writes for the next.</summary>
[Trait("Category", "EndToEnd")]
public class VariantAdviceTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Deployment = """
        total-devices: 24
        episodes: 1
        replications: 1
        network.mec-nodes: 8
        backbone.rate: 20 Mbit/s
        learning: {mode: timing-only, parameters: 250000}

        """;

    private const string TwoVariants = "compare.variants: {Aa: {compression.bits: 8}, Bb: {compression.keep: 0.5}}";

    [Theory]
    [InlineData("Aa", "Aa", "aa bb flchain")]
    [InlineData("flchain", "FLchain", "aa bb flchain two-layer")]
    [InlineData("two-layer-tuned", "two-layer tuned", "aa bb flchain two-layer-tuned")]
    public void The_advice_for_one_design_keeps_the_other_variants(string design, string name, string all)
    {
        var file = Save(TwoVariants);
        var plan = Ask($"plan --shards 1 --designs {design}", file);
        var advice = plan.GetPath("recommended.yaml");
        var (before, after) = (Ask("sweep --shards 1 --episodes 1", file), Ask("sweep --episodes 1", advice));
        var run = Ask("run --episodes 1", advice);

        Assert.DoesNotContain("takes the last", plan.Result.Error);
        Assert.StartsWith($"An episode of {name} takes", run.Text, StringComparison.OrdinalIgnoreCase);
        Assert.Equal(Ask($"run --shards 1 --designs {design}", file).Measure("delay"), run.Measure("delay"));
        Assert.Equal(all.Split(' '), after.ReadRows("summary.csv").Select(row => row["scheme"]).Distinct().Order());
        Assert.Equal(before.Measure("delay", ("scheme", "bb")), after.Measure("delay", ("scheme", "bb")));
    }

    [Fact]
    public void A_saved_attack_has_the_name_and_the_keys_of_the_variant()
    {
        var stress = Ask("stress --quick", Save("compare.variants: {Our way: {scheme: flchain, consensus: raft}}"));

        var run = Ask("run", Directory.GetFiles(stress.GetPath("attacks"))[0]);

        Assert.Contains("Our way", run.Text);
        Assert.Contains("consensus: raft", run.Config);
        Assert.DoesNotContain("has no effect", run.Result.Error);
    }

    [Theory]
    [InlineData("compression.bits: 8", "--set compression.bits=4")]
    [InlineData("voters: 2", "--voters 1")]
    [InlineData("shards: 2", "--shards 1")]
    public void A_variant_is_the_same_with_and_without_rivals(string keys, string option)
    {
        var file = Save($"compare.variants: {{Mine: {{{keys}}}}}");

        var alone = Ask($"run {option}", file);

        var beside = Ask($"sweep --designs flchain,Mine {option}", file);
        Assert.Contains("has no effect", alone.Result.Error);
        Assert.Equal(beside.Measure("delay", ("scheme", "mine")), alone.Measure("delay"));
    }

    [Theory]
    [InlineData("sweep --designs flchain,Mine")]
    [InlineData("compare --ablation")]
    public void A_variant_keeps_its_keys_beside_rivals(string command)
    {
        var file = Save("compare.variants: {Mine: {compression.bits: 8}}");
        double MeasureMine(string option) => Ask(command + option, file).Measure("delay", ("scheme", "mine"));

        Assert.Equal(MeasureMine(""), MeasureMine(" --set compression.bits=16"));
    }

    [Fact]
    public void Advice_works_where_it_says()
    {
        const string Cause = "The update check distorts";
        const string Options = "--sites 4 --devices 12 --episodes 2 --replications 1 --set learning.model=softmax "
            + "--set learning.test-samples=200 --set aggregation.norm-bound=0.1 "
            + "--variant Mine:~scheme=central,aggregation.check=";
        string AskText(string command, string end) => CommandReply.Ask($"{command} {Options}{end}", NewFolder()).Text;

        Assert.All(
            ["run", "sweep --designs flchain"],
            command => Assert.Matches(
                $"{Cause} .* or use aggregation.check=none in the variant Mine.", AskText(command, "reference")));
        Assert.DoesNotContain(Cause, AskText("sweep --designs flchain", "none"));
    }

    [Theory]
    [InlineData("--devices 16 --deadline 1.6s", "scheme=two-layer,compression.bits=8")]
    [InlineData("--devices 8 --deadline 1.5s", "scheme=flchain-edge,model-size=1MB,compression.bits=8")]
    public void A_remedy_works_when_it_is_set_in_the_variant(string question, string keys)
    {
        CommandReply Plan(string variant) => CommandReply.Ask(
            $"plan --environment public-lte --backhaul 5Mbit/s --sites 4 --quick {question} --variant Mine:~{variant}",
            NewFolder());

        var missed = Plan(keys).Text;

        Assert.Contains("Each change keeps the other keys of Mine (compression.bits=8", missed);
        var step = Regex.Match(missed, @"In the variant Mine, set (.+?) for ").Groups[1].Value;
        var changes = Regex.Matches(step, @"([\w.-]+)=[^ ,]+");
        var replaced = changes.Select(change => change.Groups[1].Value)
            .Append(Regex.Match(step, @"in place of ([\w-]+)").Groups[1].Value);
        var others = keys.Split(',').ExceptBy(replaced, pair => pair.Split('=')[0]);
        var followed = Plan(string.Join(',', others.Concat(changes.Select(change => change.Value))));
        Assert.StartsWith("Mine with 1 shard meets your", followed.Text);
    }

    [Fact]
    public void The_shards_of_an_advice_keep_one_model() => Assert.Contains(
        " and shards=2 ",
        CommandReply.Ask(
            "plan --sites 8 --devices 32 --deadline 2s --backhaul least --quick "
            + "--variant Mine:~scheme=two-layer,backhaul=50Mbit/s", NewFolder()).Text);

    [Fact]
    public void The_hint_on_validators_names_the_variant_that_sets_them()
    {
        string Plan(string validators) => CommandReply.AskVerbose(
            $"plan --sites 8 --devices 16 --shards 1 --compromised 1 --quick --variant Mine:~validators={validators}",
            NewFolder()).Text;

        var hint = Regex.Match(Plan("2"), @"Ask again with validators=(\d+) in the variant Mine");

        Assert.True(hint.Success);
        Assert.DoesNotContain("Ask again", Plan(hint.Groups[1].Value));
    }

    [Theory]
    [InlineData("scheme=central,shards=2", "'M': shards: warning: gmuc.chains: has no effect on vanilla-plain")]
    [InlineData("scheme=central,voters=3", "'M': warning: two-layer.lmuc-committee: has no effect on vanilla-plain")]
    [InlineData("validators=1,consensus.leader=elected", "'M': warning: consensus.leader: has no effect, because")]
    [InlineData("scheme=flchain,shards=2,tasks=2,model-size=1MB,crashed=1", "^$")]
    public void A_key_that_its_design_ignores_is_named_whatever_the_other_variants_read(string keys, string expected)
    {
        foreach (var command in new[] { "compare", "sweep", "stress" })
        {
            var variants = $"--variant Other:~voters=3,shards=2 --variant M:~{keys}";

            var reply = CommandReply.Ask($"{command} --sites 8 {variants} --dry-run", NewFolder());

            Assert.Matches(expected, reply.Accepted.Error);
            Assert.DoesNotContain("Other", reply.Result.Error);
        }
    }

    [Fact]
    public void The_figures_of_a_plan_have_the_name_and_the_colour()
    {
        var plan = Ask("plan --designs Aa --shards 1,2 --deadline 1min --quick", Save(TwoVariants));
        string Read(string figure) => File.ReadAllText(plan.GetPath($"figures/{figure}.svg"));

        Assert.Contains("Aa: as planned", Read("deadline"));
        Assert.All([Read("shards"), Read("throughput-by-shards")], figure =>
        {
            Assert.Contains(SchemeStyle.ListColorsOfVariant("Aa").First(), figure);
            Assert.Matches(">Aa[:<]", figure);
        });
    }

    private string NewFolder() => scratch.NewFolder();

    private CommandReply Ask(string command, string file) => CommandReply.Ask(command, NewFolder(), file);

    private string Save(string text)
    {
        var path = Path.Combine(NewFolder(), "mine.yaml");
        File.WriteAllText(path, Deployment + text);
        return path;
    }
}
