using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Tests.Scenarios;

/// <summary>Tests of parsing valid values and rejecting invalid ones.</summary>
public class ScenarioReaderTests
{
    [Fact]
    public void An_empty_mapping_gives_every_default()
    {
        var scenario = ReadValid("{}");

        Assert.Equal(ScenarioKeys.All.Length, scenario.Values.Length);
        Assert.Equal("study", scenario.Name);
        Assert.All(scenario.Values.Where(value => value.Key.Path != "name"), value =>
            Assert.Equal("default", value.Origin.ToString()));
    }

    [Fact]
    public void The_same_quantity_in_other_units_is_the_same_value()
    {
        var seconds =
            ReadValid("time-unit: 0.1 s\nradio: { uplink-bandwidth: 20 MHz }\nconsensus: { vote-size: 512 B }");
        var others =
            ReadValid("time-unit: 1e2ms\nradio: { uplink-bandwidth: 0.02 GHz }\nconsensus: { vote-size: 4.096 kbit }");

        Assert.Equal(0.1, others["time-unit"].Value.Number);
        Assert.Equal(20e6, others["radio.uplink-bandwidth"].Value.Number);
        Assert.Equal(4096, others["consensus.vote-size"].Value.Number);
        Assert.Equal(seconds.ConfigHash, others.ConfigHash);
    }

    [Fact]
    public void Delays_in_t_follow_the_time_unit()
    {
        var scenario = ReadValid("backbone: { delay-mean: 2 t, delay-deviation: 30 ms }\ntime-unit: 50 ms");

        Assert.Equal(0.1, scenario["backbone.delay-mean"].Value.Number);
        Assert.Equal(0.03, scenario["backbone.delay-deviation"].Value.Number);
        Assert.Equal(2, scenario.Settings.World.Backbone.DelayMeanUnits);
    }

    [Fact]
    public void Every_kind_of_value_fills_its_property()
    {
        var scenario = ReadValid("""
            seed: 9007199254740991
            network: { placement: uniform, mec-nodes: 2 }
            d2d: { enabled: false }
            two-layer: { lmuc-committee: 5 }
            compare: { delay-devices: [1, 3], accuracy-schemes: [flchain] }
            """);

        Assert.Equal(9_007_199_254_740_991UL, scenario.Seed);
        var settings = scenario.Settings;
        Assert.Equal(9_007_199_254_740_991UL, settings.Seed);
        Assert.Equal(PlacementKind.Uniform, settings.World.Placement.Kind);
        Assert.Equal(2, settings.World.MecNodes);
        Assert.False(settings.World.D2d.Enabled);
        Assert.Equal(4096, settings.World.Chain.VoteBits);
        Assert.Equal(SimDuration.FromMilliseconds(10), settings.World.Radio.CoherenceTime);
        Assert.Equal(0.1f, settings.World.Learning.Training.LearningRate);
        Assert.Equal(5, settings.Schemes.TwoLayer.LocalCommittee);
        Assert.Null(settings.Schemes.TwoLayer.SelectedDevices);
        Assert.Equal([1, 3], settings.Compare.DelayDevices.AsEnumerable());
        Assert.Equal(["flchain"], settings.Compare.AccuracySchemes.AsEnumerable());
        Assert.Equal([VerdictKind.SafeAndLive, VerdictKind.Outvoted], settings.Verdicts.AsEnumerable());
        Assert.Null(settings.World.BackboneFile);
    }

    [Theory]
    [InlineData("seed: 010", "leading zeros")]
    [InlineData("seed: 1_000", "separated by '_'")]
    [InlineData("seed: 0x10", "only decimal")]
    [InlineData("seed: 0o10", "only decimal")]
    [InlineData("seed: 1e3", "digits only")]
    [InlineData("seed: 1.0", "digits only")]
    [InlineData("seed: -1", "out of range")]
    [InlineData("seed: +1", "digits only")]
    [InlineData("seed: 9007199254740992", "out of range")]
    [InlineData("seed: \"\"", "found ''")]
    [InlineData("seed:", "found nothing")]
    [InlineData("seed: ~", "not a number")]
    [InlineData("seed: .nan", "not a finite number")]
    [InlineData("seed: [1]", "found a list")]
    [InlineData("seed: {a: 1}", "found a section of keys")]
    [InlineData("attacks: { malicious-fraction: .inf }", "not a finite number")]
    [InlineData("attacks: { malicious-fraction: 1e400 }", "too large")]
    [InlineData("attacks: { malicious-fraction: 1e-400 }", "too small")]
    [InlineData("attacks: { malicious-fraction: 1e99999 }", "not a number")]
    [InlineData("attacks: { malicious-fraction: '0,5' }", "decimal separator is '.'")]
    [InlineData("attacks: { malicious-fraction: .5 }", "both sides")]
    [InlineData("attacks: { malicious-fraction: 1.5 }", "out of range")]
    [InlineData("attacks: { malicious-fraction: half }", "not a number")]
    [InlineData("d2d: { enabled: yes }", "did you mean 'true'?")]
    [InlineData("d2d: { enabled: off }", "did you mean 'false'?")]
    [InlineData("d2d: { enabled: tRUE }", "did you mean 'true'?")]
    [InlineData("time-unit: 0.1", "the unit is missing")]
    [InlineData("time-unit: 0.1 S", "did you mean '0.1 s'?")]
    [InlineData("time-unit: 5 Hz", "unknown unit of time")]
    [InlineData("gmuc: { block-limit: 2 Mb }", "did you mean '2 Mbit'?")]
    [InlineData("backbone: { rate: 10 GBps }", "unknown unit of data rate")]
    [InlineData("backbone: { rate: 10 mb/s }", "unknown unit of data rate")]
    [InlineData("radio: { uplink-bandwidth: 20 mHz }", "kHz, MHz, GHz)|")]
    [InlineData("backbone: { rate: 10 MB/s }", "Gbit/s)|")]
    [InlineData("time-unit: 1e400 s", "too large")]
    [InlineData("time-unit: 010 ms", "leading zeros")]
    [InlineData("time-unit: -1 s", "out of range")]
    [InlineData("time-unit: ms", "found 'ms'")]
    [InlineData("time-unit: 1 ms ms", "found '1 ms ms'")]
    [InlineData("consensus: { processing: 1e-9 t }", "resolution of 1 ns")]
    [InlineData("consensus: { processing: 0.5 ns }", "resolution of 1 ns")]
    [InlineData("network: { devices-per-mec: 0 }", "out of range")]
    [InlineData("network: { placement: hotspot }", "did you mean 'hot-spot'?")]
    [InlineData("network: { mec-nodes: 1000000000 }", "out of range")]
    [InlineData("two-layer: { lmuc-committee: alll }", "did you mean 'all'?")]
    [InlineData("compare: { accuracy-schemes: [] }", "empty")]
    [InlineData("compare: { accuracy-schemes: two-layer }", "found 'two-layer'")]
    [InlineData("compare: { accuracy-schemes: [twolayer] }", "did you mean 'two-layer'?")]
    [InlineData("compare: { target-accuracy: 120% }", "out of range")]
    [InlineData("compare: { delay-devices: [5%] }", "not a number")]
    [InlineData("compare: { delay-devices: [5, [6]] }", "found a list")]
    [InlineData("name: ../../etc", "first a letter or digit")]
    [InlineData("name: '=cmd'", "first a letter or digit")]
    [InlineData("name: a,b", "1 to 64 of")]
    [InlineData("description: '=1+1'", "does not start with")]
    [InlineData("description: \"two\\nlines\"", "one line")]
    [InlineData("backbone: { file: ../secret.graphml }", "leaves the folder")]
    [InlineData("backbone: { file: a/../../secret.graphml }", "leaves the folder")]
    [InlineData("backbone: { file: missing.graphml }", "no such file")]
    [InlineData("learning: { data-directory: missing }", "no such folder")]
    public void A_bad_value_is_refused_with_its_place_and_reason(string yaml, string reason)
    {
        var error = Assert.Single(Errors(yaml));

        Assert.Contains(reason, $"{error}|", StringComparison.Ordinal);
        Assert.Matches(@"^study\.yaml:[1-9][0-9]*:[1-9][0-9]*: ", error.ToString());
    }

    [Theory]
    [InlineData("𠮷田 😀")]
    [InlineData("نمی\u200cدانم")]
    public void Text_may_be_in_any_script(string text)
    {
        Assert.Equal(text, ReadValid($"description: \"{text}\"")["description"].Value.Text);
        Assert.Contains(
            $"found '{text}/a.graphml' (no such file)",
            Assert.Single(Errors($"backbone: {{ file: \"{text}/a.graphml\" }}")).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Bidirectional_overrides_are_rejected() => Assert.Single(Errors("description: \"a\\u202Eb\""));

    [Fact]
    public void Six_errors_are_reported_at_once_in_the_order_of_the_file()
    {
        var errors = Errors("""
            name: six
            sead: 1
            time-unit: 0.1 sec
            network:
              mec-nodes: 3
              mec-nodes: 4
              placement: hotspot
              devices-per-mec: 010
            attacks:
              malicious-fraction: 1.5
            """);

        Assert.Equal(
            [
                "study.yaml:2:1: sead: unknown key; did you mean 'seed'?",
                "study.yaml:3:12: time-unit: found '0.1 sec' (unknown unit of time); "
                    + "allowed: 1 us to 1 h (unit: ns, us, ms, s, min, h); did you mean '0.1 s'?",
                "study.yaml:6:3: network.mec-nodes: duplicate key, first at study.yaml:5:3",
                "study.yaml:7:14: network.placement: found 'hotspot'; allowed: hot-spot, uniform; did you mean "
                    + "'hot-spot'?",
                "study.yaml:8:20: network.devices-per-mec: found '010' (leading zeros are refused (octal in some "
                    + "readers)); "
                    + "allowed: a whole number from 1 to 10000",
                "study.yaml:10:23: attacks.malicious-fraction: found '1.5' (out of range); allowed: a number "
                    + "from 0 to 1",
            ],
            errors.Select(error => error.ToString()));
    }

    [Fact]
    public void The_same_errors_are_found_in_overrides()
    {
        var result = ScenarioReader.ReadText(
            "{}", "study.yaml",
            [
                new("sead", "1"), new("time-unit", "0.1 sec"), new("network.mec-nodes", "3"),
                new("network.mec-nodes", "4"),
                new("network.placement", "hotspot"), new("network.devices-per-mec", "010"),
                new("attacks.malicious-fraction", "1.5"),
                new("compare.delay-devices", "[1"),
            ]);

        Assert.Null(result.Scenario);
        Assert.Equal(7, result.Diagnostics.Count(item => item.Severity == Severity.Error));
        Assert.All(
            result.Diagnostics.Where(item => item.Severity == Severity.Error),
            error => Assert.StartsWith("--set: ", error.ToString(), StringComparison.Ordinal));
    }

    [Fact]
    public void An_override_replaces_the_value_of_the_file_and_says_so()
    {
        var result =
            ScenarioReader.ReadText("seed: 5\nepisodes: 3", "study.yaml", new ScenarioOverride("seed", "6", "--seed"));

        Assert.Equal(6UL, result.Scenario!.Seed);
        Assert.Equal("--seed", result.Scenario["seed"].Origin.ToString());
        Assert.Equal("study.yaml:2:11", result.Scenario["episodes"].Origin.ToString());
    }

    [Fact]
    public void A_key_in_the_wrong_section_is_found()
    {
        var error = Assert.Single(Errors("learning: { malicious-fraction: 0.5 }"));

        Assert.Equal("attacks.malicious-fraction", error.Suggestion);
    }

    [Fact]
    public void A_changed_scenario_is_checked_and_keeps_the_other_origins()
    {
        var scenario = ReadValid("time-unit: 50 ms\nepisodes: 3\nenvironment: feng2022\nlearning.mode: timing-only");

        var changed = scenario.With(new ScenarioOverride("network.devices-per-mec", "20", "sweep")).Scenario!;
        var refused = scenario.With(new ScenarioOverride("network.devices-per-mec", "0", "sweep"));

        Assert.Equal(20, changed["network.devices-per-mec"].Value.Number);
        Assert.Equal(0.1, changed["backbone.delay-mean"].Value.Number);
        Assert.Equal("study.yaml:2:11", changed["episodes"].Origin.ToString());
        Assert.Equal("study", changed.Name);
        Assert.Null(refused.Scenario);
    }

    private static ResolvedScenario ReadValid(string yaml)
    {
        var result = ScenarioReader.ReadText(yaml, "study.yaml");
        Assert.True(result.Scenario is not null, string.Join("\n", result.Diagnostics));
        return result.Scenario;
    }

    private static IReadOnlyList<ScenarioDiagnostic> Errors(string yaml)
    {
        var result = ScenarioReader.ReadText(yaml, "study.yaml");
        Assert.Null(result.Scenario);
        return [.. result.Diagnostics.Where(item => item.Severity == Severity.Error)];
    }
}
