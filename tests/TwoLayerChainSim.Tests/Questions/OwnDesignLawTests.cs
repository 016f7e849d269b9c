using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A file's designs and variants are the same in every command.</summary>
public class OwnDesignLawTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Deployment = """
        total-devices: 18
        episodes: 1
        replications: 2
        network.mec-nodes: 8
        backbone.rate: 20 Mbit/s
        learning: {mode: timing-only, parameters: 250000}

        """;

    [Theory]
    [InlineData("{scheme: two-layer, compression.bits: 8}")]
    [InlineData("{scheme: flchain, compression.keep: 0.1, shards: 2}")]
    [InlineData("{scheme: two-layer-robust}")]
    public void A_variant_has_its_name_and_its_time_in_every_command(string keys)
    {
        var file = Save($"compare: {{designs: [two-layer, flchain], variants: {{Our way: {keys}}}}}");

        var (run, compared) = (Ask("run", file), Ask("compare", file));
        var delay = run.Measure("delay");

        Assert.Contains("Our way", run.Text);
        Assert.NotEqual(compared.Measure("delay", ("scheme", "two-layer")), delay);
        Assert.Equal(delay, Ask("sweep", file).Measure("delay", ("scheme", "our-way")));
        Assert.Equal(delay, Ask("run", run.GetPath("config.yaml")).Measure("delay"));
        Assert.Equal(delay, Ask("run --designs Our~way", compared.GetPath("config.yaml")).Measure("delay"));
        Assert.Equal(["flchain", "our-way", "two-layer"], ListDesigns(compared));
    }

    [Fact]
    public void An_option_that_the_variant_replaces_is_named() => Assert.Contains(
        "has no effect, because the variant has shards=2",
        Ask("plan --shards 1,2 --quick", Save("compare.variants: {Aa: {shards: 2}}")).Accepted.Error);

    [Fact]
    public void A_planned_size_keeps_the_work_per_parameter()
    {
        string AskDelay(string options, string keys) => Regex.Match(
            Ask($"plan --shards 1 --quick{options}", Save($"learning.operations: 5000000\n{keys}")).Text,
            @"[0-9.]+ s\b").Value;

        Assert.Equal(AskDelay(" --model-size 2MB", ""), AskDelay("", "plan.model-size: 2 MB"));
        Assert.NotEqual(AskDelay(" --model-size 2MB", ""), AskDelay("", ""));
    }

    [Theory]
    [InlineData("compression.bits: 8")]
    [InlineData("model-size: 100kB, consensus: raft")]
    public void The_advice_of_a_plan_keeps_the_variant_and_its_rivals_apart(string keys)
    {
        var file = Save($"compare: {{designs: [two-layer], variants: {{Ours: {{scheme: two-layer, {keys}}}}}}}");

        var plan = Ask("plan --shards 1", file);
        var swept = Ask("sweep", plan.GetPath("recommended.yaml"));
        var planned = double.Parse(Regex.Match(plan.Text, @"an episode takes ([0-9.]+) s").Groups[1].Value);

        Assert.Contains("Design: Ours", plan.Text);
        Assert.Equal(["ours", "two-layer"], ListDesigns(swept));
        Assert.InRange(swept.Measure("delay", ("scheme", "ours")), 0.95 * planned, 1.05 * planned);
        Assert.True(swept.Measure("delay", ("scheme", "two-layer")) > 1.5 * planned);
    }

    [Theory]
    [InlineData("compare.designs: [flchain, blockfl]", "", "FLchain")]
    [InlineData("compare.designs: [flchain, two-layer]", "", "two-layer")]
    [InlineData("compare.designs: [two-layer-averaged]", "", "two-layer averaged")]
    [InlineData("compare.designs: [flchain]\nscheme: two-layer", "", "two-layer")]
    [InlineData("compare.variants: {Aa: {compression.bits: 8}, Bb: {}}", "", "Bb")]
    [InlineData("compare.variants: {Aa: {compression.bits: 8}, Bb: {}}", " --designs aa", "Aa")]
    [InlineData("compare.variants: {Aa: {compression.bits: 8}}", " --designs flchain", "FLchain")]
    public void Run_takes_the_design_of_its_file(string text, string options, string design) =>
        Assert.StartsWith($"An episode of {design} takes", Ask($"run{options}", Save(text)).Text);

    [Theory]
    [InlineData("sweep --backhaul 10Mbit/s,1Gbit/s")]
    [InlineData("map --x backbone.rate=10Mbit/s,1Gbit/s --y total-devices=8,16")]
    public void A_study_of_conditions_takes_the_listed_designs(string command) => Assert.Equal(
        ["flchain", "vanilla-plain"], ListDesigns(Ask(command, Save("compare.designs: [flchain, central]"))));

    [Fact]
    public void A_choice_among_several_variants_is_not_silent() => Assert.Contains(
        "of the 2 variants, this command takes the last, 'Bb'",
        Ask("run", Save("compare.variants: {Aa: {}, Bb: {}}")).Result.Error);

    [Fact]
    public void A_key_of_the_variant_without_effect_is_named() => Assert.Contains(
        "flchain.transfer: has no effect",
        Ask("run", Save("compare.variants: {Aa: {flchain.transfer: separate}}")).Result.Error);

    [Fact]
    public void Typed_designs_replace_those_of_the_file()
    {
        var file = Save("compare: {designs: [blockfl], variants: {Aa: {compression.bits: 8}, Bb: {}}}");

        Assert.Equal(["aa", "flchain"], ListDesigns(Ask("sweep --designs flchain,Aa", file)));
    }

    private static IEnumerable<string> ListDesigns(CommandReply reply) =>
        reply.ReadRows("summary.csv").Select(row => row["scheme"]).Where(id => !id.Contains("public-5g"))
            .Distinct().Order();

    private CommandReply Ask(string command, string file) => CommandReply.Ask(command, scratch.NewFolder(), file);

    private string Save(string text)
    {
        var path = Path.Combine(scratch.NewFolder(), "mine.yaml");
        File.WriteAllText(path, Deployment + text);
        return path;
    }
}
