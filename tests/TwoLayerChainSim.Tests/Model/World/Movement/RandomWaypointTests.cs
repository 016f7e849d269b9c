using System.Text.Json;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Movement;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.World.Movement;

/// <summary>
/// Legs and speeds of random waypoint against closed forms: the mean distance of two uniform points, and the harmonic
/// mean of the speeds, to which a simulator that starts anywhere else decays (Yoon, Liu and Noble 2003).
/// </summary>
public class RandomWaypointTests
{
    private const int Devices = 10_000;

    private static readonly JsonElement[] Rows = [.. ReferenceData.Load("random_waypoint.json").EnumerateArray()];
    private static readonly Area Square = new(new(0, 0), 1000, 1000);

    public static TheoryData<string> Legs => Ids("mean_leg");

    public static TheoryData<string> Speeds => Ids("mean_speed");

    [Theory]
    [MemberData(nameof(Legs))]
    public void A_leg_has_the_mean_length_of_the_reference(string id)
    {
        var row = Row(id);
        var area = new Area(new(3, 4), row.Number("width"), row.Number("height"));
        TwoStage.Mean(id, row.Number("mean_leg"), 0, Devices, device =>
        {
            // The leg of time 0 is longer than others, since longer legs take longer, and so ends nearer to the walls.
            var leg = Walk(area, new(), device).Skip(2).Take(2).ToArray();
            return leg[0].Position.DistanceMetres(leg[1].Position);
        });
    }

    [Theory]
    [MemberData(nameof(Speeds))]
    public void The_mean_speed_is_that_of_the_reference_from_the_beginning(string id)
    {
        var row = Row(id);
        var (slowest, fastest) = (row.Number("speed_min"), row.Number("speed_max"));
        var options = new MovementOptions
        {
            SpeedMetresPerSecond = (slowest + fastest) / 2,
            SpeedSpread = (fastest - slowest) / (fastest + slowest),
        };
        TwoStage.Mean(id, row.Number("mean_speed"), 0, Devices, device => Speed(Walk(Square, options, device), 0));
        TwoStage.Mean(id, row.Number("mean_speed"), 0, Devices, device => Speed(Walk(Square, options, device), 2000));
    }

    [Fact]
    public void The_position_distribution_is_stationary_and_denser_in_the_centre()
    {
        var options = new MovementOptions { Pause = SimDuration.FromSeconds(200) };
        double FromCentre(int device, double seconds) =>
            new Track(Walk(Square, options, device)).GetPosition(SimTime.Zero + SimDuration.FromSeconds(seconds))
                .DistanceMetres(Square.Centre);

        TwoStage.SameLaw(
            "distance from the centre", Devices, device => FromCentre(device, 0),
            device => FromCentre(Devices + device, 3000));

        // Uniform places are 383 m from the centre on average.
        Assert.InRange(Enumerable.Range(0, Devices).Average(device => FromCentre(device, 0)), 250, 370);
    }

    [Fact]
    public void Devices_pause_for_the_share_of_time_that_the_pause_takes()
    {
        var options =
            new MovementOptions { Pause = SimDuration.FromSeconds(300), SpeedMetresPerSecond = 1, SpeedSpread = 0 };
        var travelling = 1000 * Row("RW1").Number("mean_leg");
        TwoStage.Probability(
            "pausing", 300 / (300 + travelling), Devices, device => Speed(Walk(Square, options, device), 0) == 0);
    }

    [Fact]
    public void Gauss_Markov_has_its_mean_speed_and_uniform_places_at_all_times()
    {
        var options = new MovementOptions { SpeedMetresPerSecond = 20, Memory = 0.8 };
        IEnumerable<Waypoint> Wander(int device) => GaussMarkov.Walk(Square, options, new RandomStream((ulong)device));

        // Far from the walls, which bend a step.
        var large = new Area(new(0, 0), 1e6, 1e6);
        TwoStage.Mean("speed", 20, 0, Devices, device =>
            Speed(GaussMarkov.Walk(large, options, new RandomStream((ulong)device)), 10));
        TwoStage.Law("place", metres => Math.Clamp(metres / 1000, 0, 1), Devices, device =>
            Wander(device).ElementAt(60).Position.XMetres);
    }

    private static IEnumerable<Waypoint> Walk(Area area, MovementOptions options, int device) =>
        RandomWaypoint.Walk(area, options, new RandomStream((ulong)device));

    /// <summary>The speed at a time.</summary>
    private static double Speed(IEnumerable<Waypoint> walk, double seconds)
    {
        var last = default(Waypoint);
        foreach (var waypoint in walk)
        {
            if (waypoint.Seconds > seconds)
            {
                return last.Position.DistanceMetres(waypoint.Position) / (waypoint.Seconds - last.Seconds);
            }

            last = waypoint;
        }

        throw new InvalidOperationException("a walk has no end");
    }

    private static JsonElement Row(string id) => Rows.Single(row => row.GetProperty("id").GetString() == id);

    private static TheoryData<string> Ids(string quantity) =>
        [.. Rows.Where(row => row.TryGetProperty(quantity, out _)).Select(row => row.GetProperty("id").GetString()!)];
}
