using TwoLayerChainSim.Model.World.Geometry;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The random placement of devices in a cell, either over the whole cell or in a <em>hot spot</em>, a small disc at a
/// random position. Each device has its own random stream, so adding a device or cell moves no other. A position too
/// close to the base station or to an earlier device is redrawn.
/// </summary>
public static class Placement
{
    private const int MaximumAttempts = 100_000;

    /// <summary>Draws the positions of the devices of one cell, in index order.</summary>
    /// <param name="devices">Number of devices, at least 0.</param>
    /// <param name="streams">
    /// The random streams of the replication. Each cell has one for its hot spot, and each device one for its position.
    /// </param>
    /// <exception cref="ArgumentException">The devices do not fit at the minimum spacing.</exception>
    public static ImmutableArray<Position> Draw(
        PlacementOptions options, int cell, Position baseStation, int devices, RandomStreams streams) =>
        Draw(options, cell, new CellBorder(baseStation), devices, streams);

    /// <summary>Draws the positions of the devices of one cell inside its border.</summary>
    internal static ImmutableArray<Position> Draw(
        PlacementOptions options, int cell, CellBorder border, int devices, RandomStreams streams)
    {
        var baseStation = border.Station;
        var stream = streams.Stream("hot-spot", cell);
        var hotSpot = border.DrawInside(() => DrawHotSpotCentre(options, baseStation, stream));
        var positions = ImmutableArray.CreateBuilder<Position>(devices);

        // The positions so far, by the square of a fine grid in which they lie, so that close ones are found quickly.
        var squares = new Dictionary<long, Position>(devices);
        var draw = DrawFreePosition;
        for (var index = 0; index < devices; index++)
        {
            stream = streams.Stream("placement", cell, index);
            var position = border.DrawInside(draw);
            positions.Add(position);
            squares[GetSquareKey(options, position)] = position;
        }

        return positions.MoveToImmutable();

        Position DrawFreePosition()
        {
            var attempts = 0;
            Position position;
            do
            {
                if (attempts++ == MaximumAttempts)
                {
                    var gap = options.DeviceSpacingMetres;
                    var distance = options.MinDistanceMetres;
                    throw new ArgumentException(string.Create(
                        CultureInfo.InvariantCulture,
                        $"only {positions.Count} of {devices} devices fit into cell {cell}, "
                        + $"{gap} m apart and {distance} m from its station"));
                }

                position = options.Kind == PlacementKind.HotSpot
                    ? DrawInRing(hotSpot, innerMetres: 0, options.HotSpotRadiusMetres, stream)
                    : DrawInRing(baseStation, options.MinDistanceMetres, options.CellRadiusMetres, stream);
            }
            while (position.DistanceMetres(baseStation) < options.MinDistanceMetres
                || IsTooClose(options, position, squares));

            return position;
        }
    }

    /// <summary>
    /// Returns true if the devices fit easily. Each device blocks a disc whose radius is the minimum spacing. These
    /// discs must cover less than half of the available area, which excludes the disc that the base station blocks.
    /// A device then needs at most about two draws on average.
    /// </summary>
    public static bool HasRoom(PlacementOptions options, int devices)
    {
        // The available area must exceed twice the area that the devices block. The factor π cancels.
        var radius = options.Kind == PlacementKind.HotSpot ? options.HotSpotRadiusMetres : options.CellRadiusMetres;
        return (radius * radius) - (options.MinDistanceMetres * options.MinDistanceMetres)
            > 2 * devices * options.DeviceSpacingMetres * options.DeviceSpacingMetres;
    }

    private static Position DrawHotSpotCentre(PlacementOptions options, Position baseStation, RandomStream stream)
    {
        var near = options.HotSpotDistanceMinMetres;
        var far = options.HotSpotDistanceMaxMetres;
        var distance = near + ((far - near) * stream.NextDouble());
        return baseStation.Towards(distance, Math.Tau * stream.NextDouble());
    }

    /// <summary>Draws a point uniformly from the area between two radii.</summary>
    private static Position DrawInRing(Position centre, double innerMetres, double outerMetres, RandomStream stream)
    {
        var innerSquared = innerMetres * innerMetres;
        var outerSquared = outerMetres * outerMetres;
        var distance = Math.Sqrt(innerSquared + ((outerSquared - innerSquared) * stream.NextDouble()));
        return centre.Towards(distance, Math.Tau * stream.NextDouble());
    }

    /// <summary>Returns the key of the grid square that contains a position: column × 2³² + row.</summary>
    private static long GetSquareKey(PlacementOptions options, Position position)
    {
        // With this side, the diagonal (√2 sides) is shorter than the spacing, so a square holds at most one device.
        // The spacing counts as at least 1 mm, so that the side is never 0.
        var side = Math.Max(options.DeviceSpacingMetres, 1e-3) / 1.5;
        return ((long)Math.Floor(position.XMetres / side) << 32) + (long)Math.Floor(position.YMetres / side);
    }

    /// <summary>
    /// Returns true if an earlier device is closer than the minimum spacing. The spacing is 1.5 sides of a square, so
    /// such a device lies at most two squares away in each direction.
    /// </summary>
    private static bool IsTooClose(PlacementOptions options, Position position, Dictionary<long, Position> squares)
    {
        var square = GetSquareKey(options, position);
        for (var east = -2L; east <= 2; east++)
        {
            for (var north = -2L; north <= 2; north++)
            {
                if (squares.TryGetValue(square + (east << 32) + north, out var other)
                    && position.DistanceMetres(other) < options.DeviceSpacingMetres)
                {
                    return true;
                }
            }
        }

        return false;
    }
}
