using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Scenarios;

/// <summary>Tests of the key <c>environment</c> and of the values that it gives to other keys.</summary>
public class EnvironmentTests
{
    public static TheoryData<string> Names => [.. EnvironmentCatalog.Entries.Select(entry => entry.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void An_environment_sets_its_keys(string name)
    {
        var scenario = Read($"environment: {name}");

        Assert.All(
            EnvironmentCatalog.Entries.Single(entry => entry.Name == name).Values,
            value => Assert.Equal(value, scenario[value.Key].Environment));
    }

    [Fact]
    public void Without_an_environment_the_keys_have_the_values_of_metro_5g()
    {
        var scenario = Read("{}");

        Assert.Equal("metro-5g", scenario["environment"].Value.Text);
        Assert.Equal(0.00079, scenario["backbone.delay-mean"].Value.Number);
        Assert.Equal(0.2, Read("environment: feng2022")["backbone.delay-mean"].Value.Number);
    }

    [Fact]
    public void A_written_value_overrides_the_environment()
    {
        var scenario =
            Read("environment: metro-5g\nconsensus: {store: 7 ms}", new ScenarioOverride("movement.churn", "0"));

        Assert.Equal((0.007, 0), (scenario["consensus.store"].Value.Number, scenario["movement.churn"].Value.Number));
        Assert.Equal(0.00079, scenario["backbone.delay-mean"].Value.Number);
        Assert.Equal(
            0.004,
            scenario.With(
                new ScenarioOverride("environment", "rural-lte")).Scenario!["backbone.delay-mean"].Value.Number);
    }

    [Theory]
    [InlineData("metro-5g", "learning: {hidden-units: 64}", "learning.parameters", "0")]
    [InlineData("metro-5g", "learning: {parameters: 62006}", "learning.operations", "0")]
    [InlineData("metro-5g", "devices: {cpu-min: 2 GHz}", "devices.cpu-shares", "[]")]
    [InlineData("wide-area", "backbone: {delay-mean: 74 ms}", "backbone.regions", "[]")]
    public void An_alternative_key_disables_the_value_of_the_environment(
        string environment, string yaml, string key, string value) =>
            Assert.Equal(value, Read($"environment: {environment}\n{yaml}")[key].Value.Yaml);

    [Fact]
    public void Devices_have_the_speeds_of_the_shares()
    {
        var devices = Read("devices: {cpu-shares: [1 GHz=3, 500 MHz=1], consensus-cpu: 0 Hz}").Settings.World.Devices;

        Assert.Equal((1e9, 1e9, 0.5e9), (devices.FrequencyHz(0), devices.FrequencyHz(0.74), devices.FrequencyHz(0.76)));
        Assert.Equal((1e9, 0.875e9), (devices.FastestHz, devices.ReferenceFrequencyHz));

        var spread = devices with { CpuSpread = 0.2 };
        Assert.Equal((0.8e9, 0.4e9), (spread.FrequencyHz(0), spread.FrequencyHz(0.75)));
        Assert.Equal(1.2e9, spread.FastestHz);
    }

    [Theory]
    [InlineData("1 GHz")]
    [InlineData("1=2")]
    [InlineData("1 GHz=0")]
    [InlineData("1 GHz=a")]
    public void A_wrong_share_is_refused_with_its_place(string share)
    {
        var error = ScenarioReader.ReadText($"devices:\n  cpu-shares: ['{share}']", "study.yaml").Diagnostics[0];

        Assert.Equal(("devices.cpu-shares", 2), (error.Key, error.Origin.Line));
        Assert.Contains("such as 1.76 GHz=46", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_model_may_be_given_by_its_size()
    {
        string[] model = ["learning.model=mlp", "learning.hidden-units=64"];
        string[] size = ["learning.parameters=50890", "learning.operations=50890"];

        Assert.Equal(Delays(model), Delays(size));
        Assert.Equal(Delays(model), Delays([.. size, SchemeRuns.Training]));
        Assert.NotEqual(Delays(model), Delays([]));
    }

    /// <summary>A reference that takes as long as the training of a device.</summary>
    [Fact]
    public void A_reference_that_the_mec_node_trains_saves_that_time_unless_all_nodes_malfunction()
    {
        string[] heavy =
        [
            "learning.operations=1000000000", "learning.validation-samples=40", "devices.cpu-min=1 GHz",
            "devices.cpu-max=1 GHz",
        ];
        string[] trained = [.. heavy, "two-layer.reference-trainer=mec-node"];
        const double Training = 240;

        Assert.InRange(Delays(heavy)[0], 2 * Training, (2 * Training) + 10);
        Assert.InRange(Delays(trained)[0], 1.05 * Training, 1.1 * Training);

        // After one malfunction the devices test a second reference, a neighbour's. After three they train their own.
        Assert.InRange(
            Delays([.. trained, "attacks.malfunctioning-mec-nodes=1"])[0], 1.1 * Training, 1.2 * Training);
        Assert.InRange(
            Delays([.. trained, "attacks.malfunctioning-mec-nodes=3"])[0], 2.05 * Training, 2.3 * Training);
    }

    private static double[] Delays(string[] settings) =>
        [.. SchemeRuns.Run("two-layer", settings).Reports.Select(report => report.Delay.Total.TotalSeconds)];

    private static ResolvedScenario Read(string yaml, params ScenarioOverride[] overrides)
    {
        var (scenario, diagnostics) = ScenarioReader.ReadText(yaml, "study.yaml", overrides);
        Assert.True(scenario is not null, string.Join('\n', diagnostics));
        return scenario;
    }
}
