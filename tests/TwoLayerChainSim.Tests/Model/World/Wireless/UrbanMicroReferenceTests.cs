using System.Text.Json;
using TwoLayerChainSim.Model.World.Wireless;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.World.Wireless;

/// <summary>
/// Urban micro losses of 3GPP TR 38.901, as ns-3 and an independent computation give them, to 0.001 dB.
/// </summary>
public class UrbanMicroReferenceTests
{
    private static readonly JsonElement[] Rows = [.. ReferenceData.Load("urban_micro.json").EnumerateArray()];

    public static TheoryData<string> Ids => [.. Rows.Select(row => row.GetProperty("id").GetString()!)];

    [Theory]
    [MemberData(nameof(Ids))]
    public void Path_losses_match_the_reference(string id)
    {
        var row = Rows.Single(candidate => candidate.GetProperty("id").GetString() == id);
        var (inputs, expected) = (row.GetProperty("inputs"), row.GetProperty("expected"));
        double Input(string name) => inputs.GetProperty(name).GetDouble();
        var (ground, height) = (Input("distance_2d_m"), Input("base_height_m") - Input("terminal_height_m"));
        var lineOfSight = inputs.GetProperty("line_of_sight").GetBoolean();
        var model = new UrbanMicroPathLoss(Input("frequency_ghz"), Input("base_height_m"), Input("terminal_height_m"));
        var tolerance = row.GetProperty("tolerance").GetProperty("absolute").GetDouble();

        var loss = model.LossDb(ground, lineOfSight);

        Assert.Equal(expected.GetProperty("loss_db").GetDouble(), loss, tolerance);
        if (expected.TryGetProperty("error_2d_db", out var error))
        {
            // What would be lost if the distance on the ground were that between the antennas.
            var flat = model.LossDb(Math.Sqrt((ground * ground) - (height * height)), lineOfSight);
            Assert.Equal(error.GetDouble(), loss - flat, tolerance);
        }
    }

    [Fact]
    public void Directly_below_the_antenna_its_height_determines_the_loss() => Assert.Equal(
        new UrbanMicroPathLoss(2, 10, 1.5).LossDb(0, true), 32.4 + (21 * Math.Log10(8.5)) + (20 * Math.Log10(2)), 1e-9);
}
