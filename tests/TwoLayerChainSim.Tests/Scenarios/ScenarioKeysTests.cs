using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Scenarios;

/// <summary>Tests of the table of keys, the key reference and the shipped scenarios.</summary>
public class ScenarioKeysTests
{
    [Fact]
    public void Every_key_is_described()
    {
        foreach (var key in ScenarioKeys.All)
        {
            Assert.Matches("^[a-z0-9]+(-[a-z0-9]+)*([.][a-z0-9]+(-[a-z0-9]+)*)?$", key.Path);
            Assert.True(key.Description.Length > 0 && key.Source.Length > 0 && key.Allowed.Length > 0, key.Path);
            Assert.Equal(key.Kind is KeyKind.Choice or KeyKind.ChoiceList
                || key.Path == "consensus.leader", key.Choices.Length > 0);
            Assert.Equal(key.Kind == KeyKind.Quantity, key.Dimension is not null);
        }
    }

    [Fact]
    public void Paths_are_unique_and_sections_stay_together()
    {
        Assert.Equal(ScenarioKeys.All.Length, ScenarioKeys.All.Select(key => key.Path).Distinct().Count());
        var changes =
            ScenarioKeys.All.Zip(ScenarioKeys.All.Skip(1)).Count(pair => pair.First.Section != pair.Second.Section);
        Assert.Equal(ScenarioKeys.Table.Sections.Length, changes);
    }

    [Fact]
    public void Every_bound_can_be_written_and_nothing_beyond_it()
    {
        foreach (var key in ScenarioKeys.All.Where(key => key.Minimum.Length > 0 && !key.IsList))
        {
            Assert.DoesNotContain(
                Problems(key, key.Minimum), problem => problem.Contains("range", StringComparison.Ordinal));
            Assert.DoesNotContain(
                Problems(key, key.Maximum), problem => problem.Contains("range", StringComparison.Ordinal));
            var unit =
                key.Maximum.Contains(' ', StringComparison.Ordinal) ? key.Maximum[key.Maximum.IndexOf(' ')..] : "";
            var beyond = "9"
                + key.Maximum.TrimStart('-').Replace(unit.Length > 0 ? unit : "\0", "", StringComparison.Ordinal)
                + unit;
            Assert.Contains(
                Problems(key, beyond), problem => problem.Contains("out of range", StringComparison.Ordinal));
        }

        static IEnumerable<string> Problems(ScenarioKey key, string value) =>
            ScenarioReader.ReadText("{}", "study.yaml", new ScenarioOverride(key.Path, value)).Diagnostics
                .Where(item => item.Key == key.Path).Select(item => item.Problem);
    }

    [Fact]
    public void The_description_of_the_keys_is_up_to_date() =>
        GoldenFile.AssertHasText(Path.Combine(SourceTree.Root, "topologies", "README.md"), KeyDocument.ToMarkdown());

    [Fact]
    [Trait("Category", "LongManual")]
    public void Every_shipped_scenario_is_valid()
    {
        var files = Directory.GetFiles(Path.Combine(SourceTree.Root, "topologies"), "*.yaml");

        Assert.NotEmpty(files);
        Assert.All(files, file => Assert.DoesNotContain(
            DryRun.Check(ScenarioReader.ReadFile(file)).Diagnostics, problem => problem.Severity == Severity.Error));
    }

    /// <summary>The main job is Fig. 5 of Feng 2022: three MEC nodes, ten devices each, 43 and 23 dBm.</summary>
    [Fact]
    public void The_main_job_is_the_setting_of_the_paper()
    {
        var scenario = ScenarioReader.ReadFile(Path.Combine(SourceTree.Root, "topologies", "feng2022.yaml")).Scenario!;

        Assert.Equal(3, scenario.Settings.World.MecNodes);
        Assert.Equal(10, scenario.Settings.World.DevicesPerMec);
        Assert.Equal(43, scenario["radio.bs-power"].Value.Number);
        Assert.Equal(23, scenario["radio.device-power"].Value.Number);
        Assert.Equal(2, scenario["backbone.delay-mean"].Value.Number / scenario["time-unit"].Value.Number);
        Assert.Equal(0.25, scenario["d2d.delay-deviation"].Value.Number / scenario["time-unit"].Value.Number);
    }
}
