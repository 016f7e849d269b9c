namespace TwoLayerChainSim.Model.World;

/// <summary>Heuristics that detect the units of a movement trace, and the conversion from degrees to metres.</summary>
internal static class TraceUnits
{
    /// <summary>
    /// The speed that separates the units: 0.005 m/s is too slow for any traffic, 0.005 degrees/s (550 m/s) too fast.
    /// </summary>
    private const double SpeedThreshold = 0.005;

    private const double MinimumStepSeconds = 0.005;
    private const double MaximumMetresPerSecond = 1000;

    /// <summary>
    /// Returns true if the coordinates appear to be degrees, as SUMO writes with --fcd-output.geo. They must be valid
    /// longitudes and latitudes, and the median speed must be implausibly low in metres. Without movement, distinct
    /// positions must lie within one unit.
    /// </summary>
    public static bool AreDegrees(IReadOnlyList<IReadOnlyList<Waypoint>> nodes)
    {
        Position[] places = [.. nodes.SelectMany(node => node).Select(waypoint => waypoint.Position)];
        if (places.Any(place => Math.Abs(place.XMetres) > 180 || Math.Abs(place.YMetres) > 90))
        {
            return false;
        }

        double[] speeds = [.. nodes.SelectMany(ComputeSpeeds).Where(speed => speed > 0).Order()];
        return speeds.Length > 0
            ? speeds[speeds.Length / 2] < SpeedThreshold
            : places.Distinct().Skip(1).Any() && Extent(places, place => place.XMetres) < 1
                && Extent(places, place => place.YMetres) < 1;
    }

    /// <summary>
    /// Returns true if the times are implausible as seconds: the median record rate exceeds 200 per second, or the
    /// median speed 1 km/s.
    /// </summary>
    public static bool MayBeDays(IReadOnlyList<IReadOnlyList<Waypoint>> nodes)
    {
        double[] steps =
            [.. nodes.SelectMany(node => node.Zip(node.Skip(1), (from, to) => to.Seconds - from.Seconds)).Order()];
        double[] speeds = [.. nodes.SelectMany(ComputeSpeeds).Where(speed => speed > 0).Order()];
        return speeds.Length > 0
            && (steps[steps.Length / 2] < MinimumStepSeconds || speeds[speeds.Length / 2] > MaximumMetresPerSecond);
    }

    /// <summary>Converts degrees to metres by an equirectangular projection at the trace's middle latitude.</summary>
    public static IReadOnlyList<IReadOnlyList<Waypoint>> ToMetres(IReadOnlyList<IReadOnlyList<Waypoint>> nodes)
    {
        double[] latitudes = [.. nodes.SelectMany(node => node).Select(waypoint => waypoint.Position.YMetres)];
        var metresPerLatitude = GeoLocation.EarthRadiusMetres * Math.PI / 180;
        var metresPerLongitude = metresPerLatitude * Math.Cos((latitudes.Min() + latitudes.Max()) / 2 * Math.PI / 180);
        return [.. nodes.Select(node => node.Select(waypoint => waypoint with
        {
            Position =
                new(waypoint.Position.XMetres * metresPerLongitude, waypoint.Position.YMetres * metresPerLatitude),
        }).ToArray())];
    }

    private static IEnumerable<double> ComputeSpeeds(IReadOnlyList<Waypoint> node) => node.Zip(
        node.Skip(1), (from, to) => from.Position.DistanceMetres(to.Position) / (to.Seconds - from.Seconds));

    private static double Extent(Position[] places, Func<Position, double> coordinate) =>
        places.Max(coordinate) - places.Min(coordinate);
}
