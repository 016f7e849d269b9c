namespace TwoLayerChainSim.Model.World;

/// <summary>Whether the coordinates of a trace are metres or degrees, and the way from these to those.</summary>
internal static class TraceUnits
{
    /// <summary>Below it nothing drives or walks in m/s, and above it nothing flies in degrees a second (550 m/s).</summary>
    private const double SlowestPerSecond = 0.005;

    /// <summary>
    /// True for degrees: SUMO writes them with --fcd-output.geo. All coordinates are those of places on the Earth, and whoever moves
    /// would crawl in metres; where nobody moves, all would stand within a metre.
    /// </summary>
    public static bool AreDegrees(IReadOnlyList<IReadOnlyList<Waypoint>> nodes)
    {
        Position[] places = [.. nodes.SelectMany(node => node).Select(waypoint => waypoint.Position)];
        if (places.Any(place => Math.Abs(place.XMetres) > 180 || Math.Abs(place.YMetres) > 90))
        {
            return false;
        }

        double[] speeds = [.. nodes.SelectMany(Speeds).Where(speed => speed > 0).Order()];
        return speeds.Length > 0
            ? speeds[speeds.Length / 2] < SlowestPerSecond
            : places.Distinct().Skip(1).Any() && Extent(places, place => place.XMetres) < 1 && Extent(places, place => place.YMetres) < 1;
    }

    /// <summary>
    /// True where the times can hardly be seconds: there would be more than 200 records a second, or nodes would go faster than 1 km/s.
    /// </summary>
    public static bool MayBeDays(IReadOnlyList<IReadOnlyList<Waypoint>> nodes)
    {
        double[] steps = [.. nodes.SelectMany(node => node.Zip(node.Skip(1), (from, to) => to.Seconds - from.Seconds)).Order()];
        double[] speeds = [.. nodes.SelectMany(Speeds).Where(speed => speed > 0).Order()];
        return speeds.Length > 0 && (steps[steps.Length / 2] < 0.005 || speeds[speeds.Length / 2] > 1000);
    }

    /// <summary>The same in metres, east and north of the middle.</summary>
    public static IReadOnlyList<IReadOnlyList<Waypoint>> ToMetres(IReadOnlyList<IReadOnlyList<Waypoint>> nodes)
    {
        double[] latitudes = [.. nodes.SelectMany(node => node).Select(waypoint => waypoint.Position.YMetres)];
        var degree = GeoLocation.EarthRadiusMetres * Math.PI / 180;
        var parallel = degree * Math.Cos((latitudes.Min() + latitudes.Max()) / 2 * Math.PI / 180);
        return [.. nodes.Select(node => node.Select(waypoint => waypoint with
        {
            Position = new(waypoint.Position.XMetres * parallel, waypoint.Position.YMetres * degree),
        }).ToArray())];
    }

    private static IEnumerable<double> Speeds(IReadOnlyList<Waypoint> node) => node.Zip(
        node.Skip(1), (from, to) => from.Position.DistanceMetres(to.Position) / (to.Seconds - from.Seconds));

    private static double Extent(Position[] places, Func<Position, double> coordinate) => places.Max(coordinate) - places.Min(coordinate);
}
