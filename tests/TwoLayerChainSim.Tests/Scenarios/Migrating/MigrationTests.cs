using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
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
