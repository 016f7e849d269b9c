using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Named variants as users meet them.</summary>
[Trait("Category", "EndToEnd")]
public class VariantTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Slow = "Slow, 50 % <b> & more";

    private static readonly string[] Two =
        ["--variant", "Plain: scheme=flchain", "--variant", $"{Slow}: scheme=flchain, consensus.store=5 s"];

    [Fact]
    public void A_comparison_names_its_variants_and_can_be_repeated_from_its_configuration()
    {
        var folder = study.Compare("variants", Two);
        var again = study.Done("compare", Path.Combine(folder, "config.yaml"), "variants-again");

        Assert.Matches(
            "Delay [^:]*: Plain [0-9.]+ s, Slow, 50 % &lt;b&gt; &amp; more", Text(folder, "report.html"));
        Assert.Contains(@"Slow, 50 \% $<$b$>$ \& more", Text(folder, "figures/fig5a.tex"), StringComparison.Ordinal);
        Assert.Contains($"slow-50-b-more,\"{Slow}\"", Text(folder, "variants.csv"), StringComparison.Ordinal);
        Assert.Equal(Text(folder, "metrics.csv"), Text(again, "metrics.csv"));
        Assert.Equal(RowsOf(study.Baseline, "flchain,"), RowsOf(folder, "plain,"));
        Assert.NotEmpty(RowsOf(folder, "plain,"));
    }

    [Theory]
    [InlineData("sweep --axis network.devices-per-mec=2,3", "delay-by-devices-per-mec", "Slow, 50")]
    [InlineData(
        "stress --quick --set stress.trials=1 --set stress.byzantine-mec-nodes=[1]", "accuracy-by-malicious",
        "Slow, 50")]
    [InlineData("map --x network.devices-per-mec=2 --y network.mec-nodes=4", "map-delay", "Plain")]
    public void Other_studies_draw_the_variants(string command, string figure, string name)
    {
        var words = command.Split(' ');

        var folder = study.Done(words[0], study.Scenario, $"variants-{words[0]}", [.. words[1..], .. Two]);

        Assert.Contains($">{name}", Text(folder, $"figures/{figure}.svg"), StringComparison.Ordinal);
    }

    [Fact]
    public void Bars_have_whiskers_and_their_table_has_ids()
    {
        var folder = study.Done("sweep", study.Scenario, "variant-bars", [.. Two, "--set", "replications=3"]);

        Assert.Contains("\nplain,", Text(folder, "figures/delay-by-scheme.csv"), StringComparison.Ordinal);
        Assert.Contains("y error plus expr", Text(folder, "figures/delay-by-scheme.tex"), StringComparison.Ordinal);
        Assert.Matches("Plain[^<]* as fast as Slow", Text(folder, "report.html"));
    }

    [Theory]
    [InlineData("A: {d2d.enable: false}", ":3:9: d2d.enable: unknown key; did you mean 'd2d.enabled'?")]
    [InlineData("A: {seed: 2}", ":3:15: seed: applies to the whole study")]
    [InlineData("A: flchain", ":3:8: compare.variants: found 'flchain'; allowed: keys such as")]
    [InlineData("A: {}\n    A: {}", ":4:5: compare.variants: the name 'A' is used twice")]
    [InlineData("A: {network.devices-per-mec: 4}", ":3:34: network.devices-per-mec: this study varies the key itself")]
    public void A_wrong_variant_is_refused_with_its_place(string variant, string message)
    {
        var file = Path.Combine(study.NewFolder(), "wrong.yaml");
        File.WriteAllText(file, $"compare:\n  variants:\n    {variant}\n");

        foreach (var option in new[] { "--seed", "--sites" })
        {
            var result = InProcessCli.RunReal("compare", file, "--dry-run", option, "4");

            Assert.Equal(2, result.ExitCode);
            Assert.Contains(message, result.Error, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void Variant_ids_are_distinct_and_a_name_selects_a_variant_of_the_file()
    {
        var result = InProcessCli.RunReal(
            "sweep", study.Scenario, "--dry-run", "--format", "csv", "--set", "compare.variants={NA: {}, Unused: {}}",
            "--variant", "NA", "--variant", "快:", "--variant",
            "慢: devices.cpu-shares=[1 GHz=1, 2 GHz=1], d2d.enabled=false");

        Assert.Equal(
            ["scheme", "variant-na", "variant", "variant-2"],
            result.Out.Trim().Split('\n').Select(line => line.Split(',')[0]));
    }

    private static string Text(string folder, string file) => File.ReadAllText(Path.Combine(folder, file));

    private static string[] RowsOf(string folder, string id) =>
        [.. Text(folder, "summary.csv").Split('\n').Where(row => row.StartsWith(id, StringComparison.Ordinal))
            .Select(row => row[id.Length..])];
}
