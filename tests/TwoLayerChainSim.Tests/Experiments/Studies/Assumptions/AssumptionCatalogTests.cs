using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Assumptions;

namespace TwoLayerChainSim.Tests.Experiments.Studies.Assumptions;

public class AssumptionCatalogTests
{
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
            var defaults = ResolvedScenario.Default;
            var isRelative = assumption.Factors.Length + assumption.Offsets.Length > 0;

            Assert.True(
                isRelative ? SettingText.IsNumeric(key.Path) : assumption.ListAlternatives(defaults).Any(),
                key.Path);
            Assert.True(key.Kind != KeyKind.Choice || assumption.Values.All(key.IsChoice), key.Path);
        });

    [Theory]
    [InlineData("backbone.rate", 2.5e9, "2.5 Gbit/s")]
    [InlineData("backbone.delay-mean", 7.9e-5, "79 us")]
    [InlineData("radio.noise-density", -180, "-180 dBm/Hz")]
    [InlineData("learning.parameters", 6653480, "6650000")]
    [InlineData("network.mec-nodes", 3.9, "4")]
    public void A_computed_value_is_formatted_in_scenario_syntax(string key, double number, string text) =>
        Assert.Equal(text, SettingText.Format(key, number));
}
