using System.Text.RegularExpressions;
using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.EndToEnd;

namespace TwoLayerChainSim.Tests.Scenarios.Migrating;

public class MigrationTests(TinyStudy scratch) : IClassFixture<TinyStudy>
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

    [Fact]
    public void A_stored_partition_keeps_its_seats()
    {
        var stored = Load("revision-10").Replace("\nfaults: []", "\nfaults: [{kind: partition, count: 1}]");

        Assert.Equal(FaultTarget.Validators, Assert.Single(Read(stored).Scenario!.Settings.Faults).Spec.On);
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
        var draft = ScenarioReader.OpenText(text, "config.yaml", ".", [], new DiagnosticList()).Draft;

        Assert.Equal(expected, draft["learning.data-sha256"].Value.Text);
    }

    [Fact]
    public void A_former_default_without_effect_gets_no_warning()
    {
        var text = Regex.Replace(Load("revision-10"), "(?m)^scheme: .*", "scheme: flchain");

        var warnings = DryRun.Check(Read(text)).Diagnostics.Select(item => item.Key);

        Assert.Contains("  malicious-votes: true", text);
        Assert.Empty(warnings.Intersect(["attacks.malicious-votes", "two-layer.cross-chain"]));
    }

    [Theory]
    [InlineData("# The advice of plan, for run, compare, why, stress and explore.")]
    [InlineData("# For the runs without attackers, add --attackers 0 --compromised 0.")]
    public void A_deployment_that_a_search_saved_keeps_its_former_defaults(string head)
    {
        const string Keys = "environment: metro-5g\nattacks.malicious-fraction: 0.1\n";
        string[] keys = ["attacks.malicious-votes", "two-layer.cross-chain", "radio.rate-model", "learning.parameters"];
        string Describe(string text) => string.Join(' ', keys.Select(key => Read(text).Scenario![key].Value.Text));

        Assert.Equal("true aggregate shannon 1663370", Describe($"{head}\n{Keys}"));
        Assert.Equal(Describe(Keys), Describe($"{head}\n{StoredConfig.VersionPrefix}{ToolVersion.Text}\n{Keys}"));
    }

    [Theory]
    [InlineData(true, "reference")]
    [InlineData(false, "none")]
    public void Only_a_comparison_gets_the_check_that_it_added_by_default(bool compares, string check)
    {
        var file = Path.Combine(AppContext.BaseDirectory, "Data", "released", "revision-3-compare", "config.yaml");

        var read = QuestionResolver.Resolve(new() { File = file }, compares ? CommandTerms.Compare : CommandTerms.Run);

        Assert.Equal(check, read.Scenario!["aggregation.check"].Value.Text);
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

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_file_of_metro_5g_keeps_its_deployment(bool hasComments)
    {
        const string Keys = "parameters|operations|churn|rate-model|neighbour-load|(up|down)link-bandwidth|cross-chain"
            + "|malicious-votes|reference-memory|model|hidden-units|program";
        var text = File.ReadAllText(Locate("metro-5g"));

        var scenario = Read(hasComments ? Regex.Replace(text, $"(?m)^  (?=({Keys}):)", "  # ") : text).Scenario!;

        string[] former =
        [
            "learning.parameters=1663370", "learning.operations=12273152", "movement.churn=0.08",
            "radio.rate-model=shannon", "radio.neighbour-load=0", "radio.uplink-bandwidth=12.5 MHz",
            "radio.downlink-bandwidth=10.7 MHz", "radio.fading=block", "two-layer.cross-chain=aggregate",
            "attacks.malicious-votes=true", "aggregation.reference-memory=0",
        ];
        Assert.All(
            former.Select(ScenarioOverride.Parse), kept => Assert.Equal(kept.Value, scenario[kept.Key].Value.Yaml));
    }

    [Theory]
    [InlineData("backbone.delay-mean")]
    [InlineData("radio.uplink-bandwidth")]
    [InlineData("radio.rate-model")]
    public void A_file_of_metro_5g_follows_another_environment(string key)
    {
        var typed = new Question().With(Flag.Environment, "rural-lte");
        string Find(Question question) =>
            QuestionResolver.Resolve(question, CommandTerms.Run).Scenario![key].Value.Yaml;

        Assert.NotEqual(Find(typed), Find(new() { File = Locate("metro-5g") }));
        Assert.Equal(Find(typed), Find(typed with { File = Locate("metro-5g") }));
    }

    [Theory]
    [InlineData("metro-5g", "")]
    [InlineData("rural-lte", "# Chosen radio.uplink-bandwidth\n")]
    public void A_former_radio_stays_in_its_environment_or_if_it_was_chosen(string environment, string mark)
    {
        var text = mark + File.ReadAllText(Locate("metro-5g"));

        var read = ScenarioReader.ReadText(text, "config.yaml", new ScenarioOverride("environment", environment));

        Assert.Equal("12.5 MHz", read.Scenario!["radio.uplink-bandwidth"].Value.Yaml);
    }

    [Theory]
    [InlineData("plan-for-sites", true)]
    [InlineData("plan-for-devices", false)]
    public void A_stored_plan_seeks_what_it_sought(string name, bool seeksSites)
    {
        var plan = QuestionResolver.Resolve(new Question { File = Locate(name) }, CommandTerms.Plan).Scenario!;

        Assert.Equal(
            (seeksSites, !seeksSites), (PlanAssumptions.SeeksSites(plan), PlanAssumptions.SeeksCapacity(plan)));
    }

    [Theory]
    [InlineData("new-with-load", "1 compromised", "transactions", "0 50")]
    [InlineData("new-with-lists", "4 to 8 sites", "scheme", "blockfl-pow flchain two-layer vanilla-plain")]
    public void A_file_of_the_former_command_new_still_runs(string name, string stated, string column, string values)
    {
        const string Command = "compare --episodes 1 --replications 1 --set learning.mode=timing-only";

        var reply = CommandReply.Ask(Command, scratch.NewFolder(), Locate(name));

        Assert.True(reply.Text.Contains(stated), reply.Text);
        Assert.Equal(values.Split(' '), reply.ReadRows("metrics.csv").Select(row => row[column]).Distinct().Order());
    }

    /// <summary>Returns the path of a file that the program wrote before each key had one default.</summary>
    private static string Locate(string name) =>
        Path.Combine(AppContext.BaseDirectory, "Scenarios", "Migrating", "Data", $"{name}.yaml");

    private static string Load(string stored) =>
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Data", "released", stored, "config.yaml"));

    private static ScenarioReadResult Read(string text) => ScenarioReader.ReadText(text, "config.yaml");
}
