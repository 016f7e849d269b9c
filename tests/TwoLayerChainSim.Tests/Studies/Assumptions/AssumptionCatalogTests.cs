using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Assumptions;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Tests.Studies.Assumptions;

public class AssumptionCatalogTests
{
    /// <summary>The default deployment, and the paper's, whose sites have a port for each link.</summary>
    private static readonly ResolvedScenario[] Bases =
        [ResolvedScenario.Default, ScenarioReader.ReadText("environment: feng2022", "paper.yaml").Scenario!];

    [Fact]
    public void Every_setting_declares_its_alternatives_or_why_it_has_none()
    {
        string[] keys = [.. ScenarioKeys.All.Select(key => key.Path)];
        string[] declared =
        [
            .. AssumptionCatalog.All.Select(assumption => assumption.Key),
            .. FixedSettings.Groups.SelectMany(group => group.Keys),
        ];

        var missing = string.Join(", ", keys.Except(declared));
        Assert.True(missing.Length == 0, $"add to a table of AssumptionCatalog or to FixedSettings: {missing}");
        Assert.Equal(keys.Order(), declared.Order());
    }

    [Fact]
    public void Every_assumption_has_alternatives_and_uses_only_known_choices() =>
        Assert.All(AssumptionCatalog.All, assumption =>
        {
            var key = ScenarioKeys.Get(assumption.Key);
            var isRelative = assumption.Factors.Length + assumption.Offsets.Length > 0;

            Assert.True(
                isRelative ? SettingText.IsNumeric(key.Path) : Bases.SelectMany(assumption.ListAlternatives).Any(),
                key.Path);
            Assert.True(key.Kind != KeyKind.Choice || assumption.Values.All(key.IsChoice), key.Path);
        });

    /// <summary>The search reuses a scheme's baseline for such settings, so a wrong declaration would hide.</summary>
    [Fact]
    public void Settings_declared_for_other_schemes_do_not_change_a_scheme() =>
        Assert.All(SchemeCatalog.Entries, scheme =>
        {
            var scenario = ScenarioReader.ReadText(
                $$"""
                scheme: {{scheme.Name}}
                environment: metro-5g
                episodes: 2
                replications: 1
                learning: {mode: timing-only, parameters: 10000}
                network: {mec-nodes: 4, devices-per-mec: 4}
                aggregation: {check: reference}
                """,
                "small.yaml").Scenario!;

            // The range of processor speeds is inactive for another reason: it would replace the measured speeds.
            // Fading is refused by this radio.
            var changes = AssumptionCatalog.All.Where(assumption => !assumption.Condition(scenario))
                .Where(assumption => assumption.Key is not ("devices.cpu-min" or "devices.cpu-max" or "radio.fading"))
                .SelectMany(assumption => assumption.ListAlternatives(scenario).Take(1))
                .SelectMany(alternative => alternative.Changes);

            Assert.Equal(MeasureDelays(scenario), MeasureDelays(scenario.Changed(changes)));
        });

    [Theory]
    [InlineData("backbone.rate", 2.5e9, "2.5 Gbit/s")]
    [InlineData("backbone.delay-mean", 7.9e-5, "79 us")]
    [InlineData("radio.noise-density", -180, "-180 dBm/Hz")]
    [InlineData("learning.parameters", 6653480, "6650000")]
    [InlineData("network.mec-nodes", 3.9, "4")]
    public void A_computed_value_is_formatted_in_scenario_syntax(string key, double number, string text) =>
        Assert.Equal(text, SettingText.Format(key, number));

    private static double?[] MeasureDelays(ResolvedScenario scenario)
    {
        var table = StudyRunner.Measure(scenario, Study.FromScenario(scenario).PlanRuns(), threads: 1);
        return [.. table.GetRows(Metrics.Delay).Select(row => row.Measurement.Value)];
    }
}
