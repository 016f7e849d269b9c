using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;

namespace TwoLayerChainSim.Tests.Experiments.Scenario;

/// <summary>
/// The config.yaml of a released version keeps its meaning, and says when the model was corrected since.
/// </summary>
public class StoredConfigTests
{
    /// <summary>Later keys without a Before value, because these defaults do what releases without them did.</summary>
    private static readonly Dictionary<string, string> NeutralDefaults = new()
    {
        ["learning.label"] = "\"none\"",
        ["learning.device-column"] = "\"none\"",
        ["learning.site-column"] = "\"none\"",
        ["backbone.server-site"] = "\"\"",
        ["input-files"] = "[]",
        ["load.parameters"] = "[]",
        ["movement.trace-offset"] = "0 s",
        ["learning.validation-source"] = "balanced",
        ["learning.split"] = "\"none\"",
        ["learning.program"] = "[]",
        ["learning.program-sha256"] = "\"any\"",
        ["learning.program-timeout"] = "600 s",
        ["network.outages"] = "detailed", // Only a study with faults gets the former value.
        ["learning.table-rules"] = "v2", // Only a study with a table gets the former value.
        ["attacks.targets-by-position"] = "false", // The same.
        ["hiring"] = "fill-budget", // Only a study with a budget gets the former value.

        // The stored environment presets these.
        ["network.overheads"] = "false",
        ["network.wired-rate"] = "0 bit/s",
        ["devices.hash-rate"] = "0 bit/s",
        ["devices.power"] = "radiated",
        ["d2d.link-choice"] = "in-range",
        ["aggregation.failover"] = "false",
        ["consensus.early-broadcast"] = "false",
        ["two-layer.early-validation"] = "false",
    };

    public static TheoryData<int> ReleasedRevisions => [.. Enumerable.Range(0, ModelRevision.Current)];

    [Theory]
    [MemberData(nameof(ReleasedRevisions))]
    public void Every_later_key_gets_the_value_with_which_the_release_ran(int revision)
    {
        var yaml = ReadReleasedConfig(revision);
        var later = ScenarioReader.ReadText(yaml, "config.yaml").Scenario!.Values
            .Where(value => value.Origin.Line == 0 && value.Key.Kind != KeyKind.Folder);

        var forgotten = later
            .Where(value => value.Value.Yaml != (value.Key.Before ?? NeutralDefaults.GetValueOrDefault(value.Key.Path)))
            .Select(value => $"{value.Key.Path} is {value.Value.Yaml}")
            .ToArray();

        Assert.Equal(revision, StoredConfig.Find(yaml)?.Revision);
        Assert.True(
            forgotten.Length == 0,
            $"Give the setting Before = \"its former value, as config.yaml writes it\" and SinceRevision = "
                + $"{ModelRevision.Current}: "
                + string.Join("; ", forgotten));
    }

    [Theory]
    [MemberData(nameof(ReleasedRevisions))]
    public void A_released_study_keeps_its_transfers_and_routes_on_a_network_file(int revision)
    {
        var network = Path.Combine(AppContext.BaseDirectory, "Data", "graphml", "towns.graphml");
        string Read(string yaml)
        {
            var scenario = ScenarioReader.ReadText(yaml, "config.yaml", [new("backbone.file", network)]).Scenario!;
            return $"{scenario["backbone.transfer"].Value.Text}, {scenario["backbone.routes"].Value.Text}";
        }

        Assert.Equal("store-and-forward, lowest-delay", Read(ReadReleasedConfig(revision)));
        Assert.Equal("flows, fastest", Read("{}"));
    }

    [Theory]
    [MemberData(nameof(ReleasedRevisions))]
    public void A_released_study_with_faults_keeps_its_model_of_outages(int revision)
    {
        var read = ScenarioReader.ReadText(
            ReadReleasedConfig(revision), "config.yaml", [new("faults", "[{kind: mec-down, count: 1}]")]);

        Assert.Equal(revision < 7 ? "whole-episodes" : "detailed", read.Scenario!["network.outages"].Value.Yaml);
    }

    [Theory]
    [InlineData(1, "1")]
    [InlineData(2, null)] // A user deleted the line, and wants the default.
    public void Only_a_key_that_came_after_the_stored_revision_gets_its_former_value(int revision, string? expected)
    {
        var key = ScenarioKeys.Get("gmuc.window") with { SinceRevision = 2 };
        var binder = new KeyBinder(new KeyTable([key]), new DiagnosticList());

        binder.BindFormerValues(revision, "config.yaml");

        Assert.Equal(expected, (binder.Written[0]?.Node as TextNode)?.Value);
    }

    [Fact]
    public void One_warning_names_the_corrections_that_affect_a_stored_scenario()
    {
        var yaml = ReadReleasedConfig(0);

        var plain = Assert.Single(ListCorrectionWarnings(yaml));
        var swept = Assert.Single(ListCorrectionWarnings(yaml, new ScenarioOverride("radio.fading", "ergodic")));

        Assert.Contains("update checks", plain, StringComparison.Ordinal);
        Assert.DoesNotContain("ergodic", plain, StringComparison.Ordinal);
        Assert.Contains("ergodic", swept, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("scheme", "two-layer-capped", true)]
    [InlineData("two-layer.lmuc-committee", "1", true)]
    [InlineData("two-layer.selected-devices", "1", true)]
    [InlineData("collection.deadline", "45 s", true)]
    [InlineData("collection.share", "0.5", true)]
    [InlineData("learning.deadline", "45 s", true)]
    [InlineData("scheme", "flchain", false)]
    [InlineData("collection.sample", "0.5", false)]
    public void The_correction_of_local_voters_concerns_limits_and_late_devices(string key, string value, bool warns)
    {
        var warnings = ListCorrectionWarnings(ReadReleasedConfig(2), new ScenarioOverride(key, value));

        Assert.Equal(warns, warnings.Any(warning => warning.Contains("voters", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(7, false)] // It wrote no ledger.
    [InlineData(8, true)]
    [InlineData(9, false)]
    public void The_corrected_proposers_concern_the_ledgers_of_one_release(int revision, bool warns)
    {
        var crash = new ScenarioOverride("faults", "[{kind: mec-down, count: 1}]");

        var warnings = ListCorrectionWarnings(ReadReleasedConfig(revision), crash);

        Assert.Equal(warns, warnings.Any(warning => warning.Contains("proposers", StringComparison.Ordinal)));
    }

    [Fact]
    public void Scenarios_of_this_build_or_of_a_person_get_no_warning()
    {
        var current = ScenarioReader.ReadText("radio: {fading: ergodic}", "mine.yaml").Scenario!.ToYaml();

        Assert.Equal(ModelRevision.Current, StoredConfig.Find(current)?.Revision);
        Assert.Empty(ListCorrectionWarnings(current));
        Assert.Empty(ListCorrectionWarnings("radio: {fading: ergodic}"));
    }

    [Fact]
    public void Every_correction_has_a_known_revision_and_known_keys() =>
        Assert.All(ModelRevision.Corrections, correction =>
        {
            Assert.InRange(correction.Revision, 1, ModelRevision.Current);
            var terms = new KeyCondition(correction.When).Clauses.SelectMany(clause => clause.Terms);
            Assert.All(terms, term => Assert.True(ScenarioKeys.IsKey(term.Key), term.Key));
        });

    private static string ReadReleasedConfig(int revision) =>
        File.ReadAllText(
            Path.Combine(AppContext.BaseDirectory, "Data", "released", $"revision-{revision}", "config.yaml"));

    /// <param name="point">The changes at the second point of the study.</param>
    private static IEnumerable<string> ListCorrectionWarnings(string yaml, params ScenarioOverride[] point)
    {
        var scenario = ScenarioReader.ReadText(yaml, "config.yaml").Scenario!;
        return ModelRevision.WarnOfCorrections(scenario, [scenario, scenario.With(point).Scenario!])
            .Select(diagnostic => diagnostic.Message);
    }
}
