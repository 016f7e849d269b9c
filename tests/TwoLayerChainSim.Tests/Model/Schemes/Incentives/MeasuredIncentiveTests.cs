using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Tests.Model.Schemes.Incentives;

/// <summary>Tests incentives and their baseline with measured phones, in 3 cells with 4 devices each.</summary>
public class MeasuredIncentiveTests
{
    private static readonly string[] AllOnline = ["movement.churn=0", "episodes=1"];

    [Theory]
    [InlineData("metro-5g", "stackelberg")]
    [InlineData("metro-5g", "contract")]
    [InlineData("rural-lte", "combined")]
    [InlineData("wide-area", "stackelberg")]
    [InlineData("campus", "contract")]
    public void Slow_phones_take_part_and_are_paid(string environment, string incentive)
    {
        var report =
            SchemeRuns.Run("flchain", [.. AllOnline, $"environment={environment}", $"incentive={incentive}"]).First;

        Assert.Equal(12, report.Counts.Aggregated);
        Assert.True(report.Incentive.Payment.InTokens > 0);
    }

    [Theory]
    [InlineData("environment=feng2022", 1.5e9, 2e9)]
    [InlineData("environment=metro-5g", 0.504e9, 0.7056e9)]
    [InlineData("devices.cpu-shares=[0.2 GHz=1, 4 GHz=1]", 0.2e9, 0.28e9)]
    public void The_default_frequencies_follow_the_slowest_measured_device(string setting, double paceHz, double unitHz)
    {
        var options = SchemeRuns.Scenario(setting).Settings.Incentives;

        Assert.Equal((paceHz, unitHz), (options.Stackelberg.PaceHz, options.Contract.FrequencyUnitHz));
    }

    [Theory]
    [InlineData("0.2", "2", 0.2e9, 0.28e9)]
    [InlineData("4", "5", 3e9, 5.6e9)] // The pace cannot exceed devices.cpu-max.
    [InlineData("4", "", 1e9, 1.4e9)] // The second device draws its speed from 1 to 3 GHz.
    [InlineData("", "", 1.5e9, 2e9)]
    public void The_default_frequencies_follow_the_slowest_listed_device(
        string firstGhz, string secondGhz, double paceHz, double unitHz)
    {
        var sitePath = Path.GetTempFileName();
        var devicePath = Path.GetTempFileName();
        try
        {
            File.WriteAllText(sitePath, "lat,lon\n48.00,16\n48.01,16\n48.02,16");
            File.WriteAllText(devicePath, $"lat,lon,cpu (GHz)\n48.001,16,{firstGhz}\n48.011,16,{secondGhz}");
            string[] settings =
                [$"backbone.file={sitePath}", $"network.device-file={devicePath}", "incentive=combined"];

            var options = SchemeRuns.Scenario(settings).Settings.Incentives;

            Assert.Equal((paceHz, unitHz), (options.Stackelberg.PaceHz, options.Contract.FrequencyUnitHz));
        }
        finally
        {
            File.Delete(sitePath);
            File.Delete(devicePath);
        }
    }

    [Fact]
    public void Devices_are_not_paid_for_a_reference_that_their_MEC_node_trains()
    {
        string[] settings = [.. AllOnline, "environment=metro-5g", "incentive=stackelberg"];
        double GetTokens(string trainer) =>
            SchemeRuns.Run("two-layer", [.. settings, $"two-layer.reference-trainer={trainer}"])
                .First.Incentive.Payment.InTokens;

        Assert.True(GetTokens("mec-node") < GetTokens("devices"));
    }

    /// <summary>
    /// A cell whose MEC node malfunctions gets its reference from a neighbour, whose own votes queue behind it.
    /// </summary>
    [Theory]
    [InlineData(1, 2, true)]
    [InlineData(1, 30, false)]
    [InlineData(0, 2, false)]
    public void A_reference_for_another_cell_stalls_an_impatient_local_chain(
        int malfunctioningNodes, int patience, bool stalls)
    {
        var yaml = $$"""
            environment: metro-5g
            seed: 1
            episodes: 6
            incentive: stackelberg
            network: {mec-nodes: 3, devices-per-mec: 4}
            learning: {mode: timing-only, parameters: 1663370, operations: 12273152}
            attacks: {malfunctioning-mec-nodes: {{malfunctioningNodes}} }
            consensus: {patience: {{patience}} }
            """;
        var scenario = ScenarioReader.ReadText(yaml, "stall.yaml").Scenario!;

        var run = SchemeRuns.Execute(new RunFactory(scenario, data: null).Create(replication: 0));

        Assert.Equal(stalls, run.Verdicts.Any(verdict => verdict.Stalls > 0));
    }

    [Fact]
    public void A_pace_that_the_user_sets_is_kept()
    {
        var scenario = SchemeRuns.Scenario("environment=metro-5g", "stackelberg.pace=1.5 GHz");

        Assert.Equal(1.5e9, scenario.Settings.Incentives.Stackelberg.PaceHz);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void The_plain_deadline_drops_the_slowest_quarter_without_paying(string scheme)
    {
        string[] settings = [.. AllOnline, "environment=metro-5g"];

        var waiting = SchemeRuns.Run(scheme, settings).First;
        var limited = SchemeRuns.Run(scheme, [.. settings, "incentive=deadline"]).First;

        Assert.Equal((9, 3), (limited.Counts.Aggregated, limited.Incentive.Late));
        Assert.Equal(0, limited.Incentive.Payment.InTokens);
        Assert.True(limited.Delay.Train < waiting.Delay.Train);
    }
}
