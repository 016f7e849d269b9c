using System.Text.Json;
using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Commands.Papers.Ns3;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.World;

public class PracticalRadioTests
{
    [Fact]
    public void Every_layout_of_ns3_gives_the_values_of_the_prototype()
    {
        using var file = JsonDocument.Parse(BuiltInFile.Read(LteLayout.File));
        var rows = LteLayout.ReadAll().Zip(file.RootElement.EnumerateArray()).ToArray();

        Assert.Equal(40, rows.Length);
        foreach (var (layout, row) in rows)
        {
            var expected = row.GetProperty("prototype").Deserialize<double[]>()!;
            var actual = layout.Replay(RateModel.Practical, hasInterference: true);

            // Our downlink sends files in turn, so only the last arrival is comparable.
            var pairs = layout is { Bytes: > 0, Direction: "down" }
                ? [(expected.Max(), actual.Max())]
                : expected.Zip(actual);
            Assert.All(pairs, pair => Assert.InRange(pair.Second / pair.First, 0.99, 1.01));
        }
    }

    [Fact]
    public void The_comparison_with_ns3_shows_the_error_of_the_slowest_uplink()
    {
        var claim = new Lte().Run(new ReproductionSettings()).Claims
            .Single(one => one.Says == "The slowest device's uplink, with busy neighbours");

        // The stored rates of the prototype give 2.21 against 2.79 Mbit/s in layout 21, and 2.94 against 1.38 in 20.
        Assert.Contains("from −21 to +113 %", claim.Findings[0].Found);
    }

    [Theory]
    [InlineData("public-5g", 56.1, 141)] // Integrals of the rate over the hexagonal cell.
    [InlineData("public-lte", 2.08, 14.8)]
    public void A_phone_in_the_middle_cell_has_the_median_rates(string environment, double up, double down)
    {
        var world = SchemeRuns.World(
            $"environment={environment}", "network.mec-nodes=7", "network.devices-per-mec=2000");
        var radio = world.Options.Radio;
        double Measure(Func<int, RadioPath> path, double bandHz) => world.DevicesIn(0)
            .Select(device => radio.Channel(bandHz, default).ComputeMeanRate(path(device), bandHz) / 1e6).Median();

        Assert.InRange(Measure(world.Cellular.UplinkPath, radio.UplinkBandwidthHz) / up, 0.9, 1.1);
        Assert.InRange(Measure(world.Cellular.DownlinkPath, radio.DownlinkBandwidthHz) / down, 0.9, 1.1);
    }

    [Fact]
    public void A_failed_site_does_not_disturb_the_devices_that_left_it()
    {
        var network = SchemeRuns.World("radio.neighbour-load=1", "network.mec-nodes=2").Cellular;
        Assert.True(network.DownlinkPath(0).Links[0].InterferenceToNoiseHz > 0);

        network.Attach(0, cell: 1);

        Assert.Equal(0, network.DownlinkPath(0).Links[0].InterferenceToNoiseHz);
    }

    [Fact]
    public void The_practical_rate_implies_no_fading_and_refuses_another()
    {
        Assert.Equal(FadingMode.None, SchemeRuns.Scenario("radio.rate-model=practical").Settings.World.Radio.Fading);
        Assert.Null(SchemeRuns.Read("environment=public-5g", "radio.fading=block").Scenario);
    }
}
