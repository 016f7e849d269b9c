namespace TwoLayerChainSim.Model.World.Movement;

/// <summary>Heuristics that detect the units of a movement trace, and the conversion from degrees to metres.</summary>
/// <remarks>
/// Until they are converted, <c>XMetres</c> and <c>YMetres</c> hold the file's numbers, which may be longitudes and
/// latitudes.
/// </remarks>
internal static class TraceUnits
{
    /// <summary>
    /// The speed, in the file's units per second, below which the units are taken as degrees. 0.005 m/s is too slow for
    /// any traffic, while 0.005 degrees/s (550 m/s) is too fast.
    /// </summary>
    private const double SpeedThreshold = 0.005;

    /// <summary>A median step between waypoints below this value suggests that the times are not seconds.</summary>
    private const double MinimumStepSeconds = 0.005;

    /// <summary>A median speed above this value suggests that the times are not seconds.</summary>
    private const double MaximumMetresPerSecond = 1000;

    /// <summary>
    /// Returns true if the coordinates appear to be degrees. The traffic simulator SUMO writes degrees with the option
    /// <c>--fcd-output.geo</c>.
    /// </summary>
    /// <remarks>
    /// All coordinates must be valid longitudes and latitudes. If a node moves, the median speed must be below
    /// <c>SpeedThreshold</c>. If none moves, there must be several distinct positions, which span less than one degree
    /// in each direction.
    /// </remarks>
    public static bool AreDegrees(IReadOnlyList<IReadOnlyList<Waypoint>> nodes)
    {
        Position[] positions = [.. nodes.SelectMany(node => node).Select(waypoint => waypoint.Position)];
        if (positions.Any(position => Math.Abs(position.XMetres) > 180 || Math.Abs(position.YMetres) > 90))
        {
            return false;
        }

        double[] speeds = [.. nodes.SelectMany(ComputeSpeeds).Where(speed => speed > 0).Order()];
        if (speeds.Length > 0)
        {
            return speeds[speeds.Length / 2] < SpeedThreshold;
        }

        var hasDistinctPositions = positions.Distinct().Skip(1).Any();
        return hasDistinctPositions
            && Extent(positions, position => position.XMetres) < 1
            && Extent(positions, position => position.YMetres) < 1;
    }

    /// <summary>
    /// Returns true if the times may be days, as spreadsheets store them, because they are implausible as seconds: the
    /// median step between waypoints is below 5 ms, or the median speed is above 1 km/s.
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
    /// <param name="map">Another projection to use; null for none.</param>
    public static IReadOnlyList<IReadOnlyList<Waypoint>> ToMetres(
        IReadOnlyList<IReadOnlyList<Waypoint>> nodes, Func<GeoLocation, Position>? map)
    {
        double[] latitudes = [.. nodes.SelectMany(node => node).Select(waypoint => waypoint.Position.YMetres)];
        var metresPerLatitude = GeoLocation.EarthRadiusMetres * Math.PI / 180;
        var metresPerLongitude = metresPerLatitude * Math.Cos((latitudes.Min() + latitudes.Max()) / 2 * Math.PI / 180);
        map ??= at => new Position(at.LongitudeDegrees * metresPerLongitude, at.LatitudeDegrees * metresPerLatitude);
        return [.. nodes.Select(node => node.Select(waypoint => waypoint with
        {
            Position = map(new GeoLocation(waypoint.Position.YMetres, waypoint.Position.XMetres)),
        }).ToArray())];
    }

    private static IEnumerable<double> ComputeSpeeds(IReadOnlyList<Waypoint> node) => node.Zip(
        node.Skip(1), (from, to) => from.Position.DistanceMetres(to.Position) / (to.Seconds - from.Seconds));

    private static double Extent(Position[] positions, Func<Position, double> coordinate) =>
        positions.Max(coordinate) - positions.Min(coordinate);
}
