using System.Text.RegularExpressions;
using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Scenarios.Migrating;

public class MigrationTests
{
    public static TheoryData<string, string?> Removed
    {
        get
        {
            var words = new TheoryData<string, string?>();
            foreach (var word in RemovedWords.All)
            {
                words.Add(word.Key, word.Choice);
            }

            return words;
        }
    }

    [Theory]
    [InlineData("revision-0", "0.1.0")]
    [InlineData("revision-1", "0.2.0")]
    [InlineData("revision-2", "0.3.0")]
    [InlineData("revision-10", "0.11.0")]
    public void One_message_names_the_release_that_wrote_a_file(string stored, string release)
    {
        var read = Read(Load(stored));

        var message = Assert.Single(read.Diagnostics, item => item.Problem.Contains("release")).Problem;
        Assert.StartsWith($"release {release} wrote this file, and the numbers of", message);
        Assert.DoesNotContain(Read(read.Scenario!.ToYaml()).Diagnostics, item => item.Problem.Contains("release"));
    }

    [Theory]
    [InlineData("axes", """["scheme=two-layer-hardened-v1,flchain"]""", "two-layer-hardened,flchain", "replaces")]
    [InlineData("axes", """["network.outages=whole-episodes,detailed", "seed=1,2"]""", "seed=1,2", "is left out")]
    [InlineData("variants", "{W: {network.outages: whole-episodes}}", "{\"W\": {}}", "is left out")]
    public void A_removed_word_also_leaves_axes_and_variants(string key, string stored, string kept, string message)
    {
        var text = Regex.Replace(Load("revision-10"), $"(?m)^  {key}: .*", $"  {key}: {stored}");

        var read = Read(text);

        Assert.Contains(kept, read.Scenario!.ToYaml());
        Assert.DoesNotMatch("hardened-v1|whole-episodes", read.Scenario.ToYaml());
        Assert.Contains(read.Diagnostics, item => item.Problem.Contains(message));
    }

    [Theory]
    [InlineData("v1", "any")]
    [InlineData("v2", "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef")]
    public void The_hash_of_a_table_stays_only_if_its_rows_are_read_as_before(string rules, string expected)
    {
        var hash = string.Concat(Enumerable.Repeat("0123456789abcdef", 4));
        var text = $"{StoredConfig.Signature}\n# Model revision 10.\n"
            + $"learning: {{label: y, table-rules: {rules}, data-sha256: \"{hash}\"}}";
        var diagnostics = new DiagnosticList();
        var root = (SectionNode)YamlTree.Parse(text, "config.yaml", isFile: true, diagnostics, key: "")!;

        var entries = Migration.Apply(root, text, "config.yaml", diagnostics).Root.Entries;

        var stored = entries.FirstOrDefault(entry => entry.Key.Value == "learning.data-sha256").Value as TextNode;
        Assert.Equal(expected, stored?.Value ?? "any");
    }

    [Fact]
    public void Validation_of_a_plan_names_the_release_too() => Assert.Single(
        DryRun.Check(Read(Load("unfinished-plan"))).Diagnostics, item => item.Problem.Contains("wrote this file"));

    [Fact]
    public void A_key_that_the_file_lacks_gets_todays_default_and_the_others_keep_their_values()
    {
        var text = Load("revision-0").Replace("\nepisodes: 2\n", "\nepisodes: 7\n");

        var scenario = Read(text).Scenario!;

        Assert.DoesNotContain("servers-fail", text);
        Assert.True(scenario.HasDefault("network.servers-fail"));
        Assert.Equal(7, scenario.Settings.Episodes);
    }

    [Fact]
    public void The_options_of_a_sweep_move_from_comments_to_keys()
    {
        var scenario = Read(Load("revision-2-sweep")).Scenario!;

        var inCampus = scenario.With(new ScenarioOverride("environment", "campus")).Scenario!;
        var typed = Read("environment: campus").Scenario!;
        Assert.Equal(["environment=feng2022, campus"], scenario["sweep.axes"].Value.Items.AsEnumerable());
        Assert.Equal(["energy"], scenario["sweep.metrics"].Value.Items.AsEnumerable());
        Assert.NotEqual(typed["backbone.delay-mean"].Value.Yaml, scenario["backbone.delay-mean"].Value.Yaml);
        Assert.Equal(typed["backbone.delay-mean"].Value.Yaml, inCampus["backbone.delay-mean"].Value.Yaml);
    }

    [Fact]
    public void An_assumed_key_of_release_0_10_stays_assumed()
    {
        var marks = "# The episodes was assumed.\n# The gmuc.batch-count was assumed.\n";

        var scenario = Read(marks + Load("revision-9")).Scenario!;

        Assert.Equal((Setter.Assumption, null), (scenario["episodes"].SetBy, scenario["episodes"].ImpliedBy));
        Assert.Equal(Flag.Transactions, scenario["gmuc.batch-count"].ImpliedBy);
    }

    [Fact]
    public void A_file_that_has_lost_its_comments_is_migrated_too()
    {
        var text = Load("revision-10");

        var read = Read(string.Join('\n', text.Split('\n').Where(line => !line.StartsWith('#'))));

        Assert.Equal(Read(text).Scenario!.ConfigHash, read.Scenario!.ConfigHash);
        Assert.Contains(read.Diagnostics, item => item.Problem.StartsWith("an earlier release wrote this file"));
    }

    [Fact]
    public void An_error_in_a_migrated_file_has_its_line()
    {
        var text = Load("revision-9").Replace("\n  mec-nodes: 4\n", "\n  mec-nodes: many\n");

        var error = Assert.Single(Read(text).Diagnostics);

        Assert.Equal("  mec-nodes: many", text.Split('\n')[error.Origin.Line - 1]);
    }

    [Theory]
    [MemberData(nameof(Removed))]
    public void A_removed_word_is_an_error_that_names_its_upgrade_step(string key, string? choice)
    {
        var isList = ScenarioKeys.IsKey(key) && ScenarioKeys.Get(key).IsList;

        var error = Assert.Single(Read(isList ? $"{key}: [{choice}]" : $"{key}: {choice ?? "any"}").Diagnostics);

        Assert.Equal((Severity.Error, key, 1), (error.Severity, error.Key, error.Origin.Line));
        Assert.Contains(RemovedWords.Find(key, choice)!.Step, error.Problem);
        Assert.Contains(choice ?? key, File.ReadAllText(Path.Combine(SourceTree.Root, "CHANGELOG.md")));
    }

    private static string Load(string stored) =>
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Data", "released", stored, "config.yaml"));

    private static ScenarioReadResult Read(string text) => ScenarioReader.ReadText(text, "config.yaml");
}
