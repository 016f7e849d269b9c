using TwoLayerChainSim.Scenarios;

namespace TwoLayerChainSim.Tests.Scenarios;

/// <summary>Rules across keys.</summary>
public class ScenarioRulesTests
{
    [Theory]
    [InlineData("devices: { cpu-min: 4 GHz, cpu-max: 3 GHz }", "devices.cpu-min")]
    [InlineData("network: { hot-spot-distance-min: 401 m }", "network.hot-spot-distance-min")]
    [InlineData("network: { min-distance: 501 m }", "network.min-distance")]
    [InlineData("network: { cell-radius: 449 m, hot-spot-distance-max: 400 m }", "network.hot-spot-distance-max")]
    [InlineData("network: { hot-spot-radius: 5 m, device-spacing: 3 m }", "network.devices-per-mec")]
    [InlineData("gmuc: { shard-mec-nodes: 5 }", "gmuc.shard-mec-nodes")]
    [InlineData("attacks: { malfunctioning-mec-nodes: 5 }", "attacks.malfunctioning-mec-nodes")]
    [InlineData("attacks: { label-attack: targeted, target-to: 1 }", "attacks.target-to")]
    [InlineData("learning: { data: idx }", "learning.data-directory")]
    [InlineData("backbone: { delay-mean: 0 t, delay-deviation: 1 t }", "backbone.delay-deviation")]
    [InlineData("network: { mec-nodes: 1000, devices-per-mec: 8 }", "learning.train-samples")]
    [InlineData("stackelberg: { rho: 0 }", "stackelberg.rho")]
    [InlineData("stackelberg: { rho: -1 }", "stackelberg.rho")]
    [InlineData("stackelberg: { budget: 0 }", "stackelberg.budget")]
    [InlineData("stackelberg: { margin: -0.1 }", "stackelberg.margin")]
    [InlineData("stackelberg: { deadline: -1 s }", "stackelberg.deadline")]
    [InlineData("incentive: stackelberg\nstackelberg: { deadline: 10 ms }", "stackelberg.deadline")]
    [InlineData("incentive: stackelberg\nstackelberg: { mining-budget: 200 }", "stackelberg.mining-budget")]
    [InlineData("compare: { incentives: [none, stackelberg] }\nstackelberg: { pace: 8 GHz }", "stackelberg.pace")]
    [InlineData("d2d: { delay-mean: 0 t, delay-deviation: 1 t }", "d2d.delay-deviation")]
    [InlineData("incentive: contract\ncontract: { accuracy-low: 0.95 }", "contract.accuracy-low")]
    [InlineData("incentive: contract\ncontract: { budget-per-device: 23 }", "contract.budget-per-device")]
    [InlineData(
        "learning: { partition: label-shards, samples-per-device: 4, shards-per-device: 5 }",
        "learning.shards-per-device")]
    [InlineData("load: { tasks: 2, task-cells: 5 }", "load.task-cells")]
    [InlineData("load: { tasks: 2 }\ngmuc: { strategy: cooperation }", "gmuc.strategy")]
    [InlineData("load: { tasks: 2 }\ngmuc: { shard-mec-nodes: 2 }", "gmuc.shard-mec-nodes")]
    public void A_broken_rule_is_an_error_at_the_key_that_was_written(string yaml, string key)
    {
        var result = ScenarioReader.ReadText(yaml, "study.yaml");

        Assert.Null(result.Scenario);
        var error = Assert.Single(result.Diagnostics, item => item.Severity == Severity.Error && item.Key == key);
        Assert.Equal("study.yaml", error.Origin.Source);
    }

    [Theory]
    [InlineData("learning: { train-samples: 9900 }")]
    [InlineData("learning: { train-samples: 10, mode: timing-only }")]
    [InlineData("network: { placement: uniform, cell-radius: 449 m }")]
    [InlineData("backbone: { delay-mean: 0 t, delay-deviation: 0 t }")]
    [InlineData("attacks: { malicious-fraction: 1 }")]
    [InlineData("stackelberg: { deadline: 10 ms, mining-budget: 200, pace: 4 GHz }")]
    [InlineData("incentive: stackelberg\nstackelberg: { deadline: 31 ms }")]
    [InlineData("network: { devices-per-mec: 1 }")]
    [InlineData("network: { mec-nodes: 1 }\ngmuc: { shard-mec-nodes: all }")]
    [InlineData("learning: { partition: label-shards, samples-per-device: 5, shards-per-device: 5 }")]
    public void An_extreme_but_meaningful_scenario_is_accepted(string yaml) =>
        Assert.NotNull(ScenarioReader.ReadText(yaml, "study.yaml").Scenario);

    /// <summary>An omitted key's default adapts to the written key that it would conflict with.</summary>
    [Theory]
    [InlineData("network: { mec-nodes: 3 }", "learning.train-samples", 10_000)]
    [InlineData("network: { cell-radius: 300 m }", "network.hot-spot-distance-max", 250)]
    [InlineData("network: { cell-radius: 60 m, devices-per-mec: 4 }", "network.min-distance", 30)]
    [InlineData("devices: { cpu-max: 0.5 GHz }", "devices.cpu-min", 0.5e9)]
    [InlineData("devices: { cpu-min: 4 GHz }", "devices.cpu-max", 4e9)]
    [InlineData("reputation: { success-probability-max: 0.5 }", "reputation.success-probability-min", 0.5)]
    [InlineData("backbone: { delay-mean: 1 us }", "backbone.delay-deviation", 0.5e-6)]
    [InlineData("d2d: { delay-mean: 0 t }", "d2d.delay-deviation", 0)]
    [InlineData("{}", "learning.train-samples", 13_200)]
    public void A_default_follows_what_it_depends_on(string yaml, string key, double expected)
    {
        var scenario = ScenarioReader.ReadText(yaml, "study.yaml").Scenario!;
        Assert.Equal((expected, ValueOrigin.Default), (scenario[key].Value.Number, scenario[key].Origin));
        Assert.Equal(
            scenario.ConfigHash, ScenarioReader.ReadText(scenario.ToYaml(), "config.yaml").Scenario!.ConfigHash);
    }

    [Theory]
    [InlineData(13_199, 13_200)]
    [InlineData(13_201, 13_201)]
    public void Stated_samples_grow_to_what_the_devices_need(int stated, int used) => Assert.Equal(
        used,
        ScenarioReader.ReadText($"learning.train-samples: {stated}", "s.yaml").Scenario!["learning.train-samples"]
            .Value.Number);

    [Fact]
    public void Too_many_samples_suggest_timing_only_mode() => Assert.Contains(
        "learning.mode timing-only, which needs none",
        Assert.Single(
            ScenarioReader.ReadText(
                "network: { mec-nodes: 1000, devices-per-mec: 8 }", "study.yaml").Diagnostics).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("network: { cell-radius: 20 km }", "network.cell-radius", "radio.path-loss macro holds up to 5 km")]
    [InlineData("network: { min-distance: 10 m }", "network.min-distance", "radio.path-loss macro holds from 35 m on")]
    [InlineData(
        "network: { device-spacing: 1 m }\nd2d: { path-loss: winner-b1 }", "network.device-spacing",
        "winner-b1 holds from 3 m on")]
    public void Path_loss_outside_its_range_gives_a_warning(string yaml, string key, string message) => Assert.Contains(
        ScenarioReader.ReadText(yaml, "study.yaml").Diagnostics,
        item => item.Severity == Severity.Warning && item.Key == key
            && item.Message.Contains(message, StringComparison.Ordinal));

    [Theory]
    [InlineData("network: { mec-nodes: 3 }", 1)]
    [InlineData("network: { mec-nodes: 4, devices-per-mec: 5 }", 0)]
    [InlineData("network: { mec-nodes: 10, devices-per-mec: 2 }\ngmuc: { shard-mec-nodes: 3 }", 1)]
    public void A_shard_that_tolerates_no_fault_is_a_warning(string yaml, int warnings)
    {
        var result = ScenarioReader.ReadText(yaml, "study.yaml");

        Assert.NotNull(result.Scenario);
        Assert.Equal(
            warnings,
            result.Diagnostics.Count(item => item.Severity == Severity.Warning && item.Problem.Contains("f = 0")));
    }

    [Fact]
    public void A_rule_is_skipped_for_an_invalid_key()
    {
        var result = ScenarioReader.ReadText("devices: { cpu-min: 4 GHz, cpu-max: 5 }", "study.yaml");

        Assert.Equal(
            ["devices.cpu-max"],
            result.Diagnostics.Where(item => item.Severity == Severity.Error).Select(item => item.Key));
    }
}
