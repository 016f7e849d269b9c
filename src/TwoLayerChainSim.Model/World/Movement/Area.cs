using TwoLayerChainSim.Model.World.Movement;

namespace TwoLayerChainSim.Model.World;

/// <summary>A rectangle in which devices move.</summary>
/// <param name="Corner">Its south-western corner.</param>
public readonly record struct Area(Position Corner, double WidthMetres, double HeightMetres)
{
    /// <summary>The centre of the rectangle.</summary>
    public Position Centre => new(Corner.XMetres + (WidthMetres / 2), Corner.YMetres + (HeightMetres / 2));

    /// <summary>The ground to which devices keep within the rectangle; null for all of it.</summary>
    internal Coverage? Coverage { get; init; }

    /// <summary>
    /// Returns the bounding box of the base stations, with a margin of half a cell radius on each side.
    /// </summary>
    /// <param name="stations">The positions of the base stations, at least one.</param>
    public static Area Around(IReadOnlyCollection<Position> stations, double cellRadiusMetres)
    {
        var west = stations.Min(station => station.XMetres);
        var south = stations.Min(station => station.YMetres);
        return new Area(
            new Position(west - (cellRadiusMetres / 2), south - (cellRadiusMetres / 2)),
            stations.Max(station => station.XMetres) - west + cellRadiusMetres,
            stations.Max(station => station.YMetres) - south + cellRadiusMetres);
    }

    /// <summary>Returns the part of <see cref="Around"/> that lies in the cells.</summary>
    internal static Area CoveredBy(Position[] stations, double cellRadiusMetres) =>
        Around(stations, cellRadiusMetres) with { Coverage = new Coverage(stations, cellRadiusMetres) };

    /// <summary>Returns the smallest rectangle that contains this one and a position.</summary>
    internal Area ExtendTo(Position position)
    {
        var oppositeCorner = new Position(Corner.XMetres + WidthMetres, Corner.YMetres + HeightMetres);
        return Around([Corner, oppositeCorner, position], cellRadiusMetres: 0) with
        {
            Coverage = Coverage?.ExtendTo(position),
        };
    }

    /// <summary>Draws a point uniformly from the covered part of the rectangle.</summary>
    public Position Draw(RandomStream stream)
    {
        Position position;
        do
        {
            position = new(
                Corner.XMetres + (WidthMetres * stream.NextDouble()),
                Corner.YMetres + (HeightMetres * stream.NextDouble()));
        }
        while (Coverage?.Contains(position) == false);

        return position;
    }

    /// <summary>Maps a position into the rectangle, as if the path to it had been reflected at the walls.</summary>
    public Position Reflect(Position position) => new(
        Corner.XMetres + Reflect(position.XMetres - Corner.XMetres, WidthMetres),
        Corner.YMetres + Reflect(position.YMetres - Corner.YMetres, HeightMetres));

    /// <summary>Folds a coordinate into [0, length] by reflecting it at both ends.</summary>
    /// <remarks>
    /// The reflections repeat every 2 · length. <c>IEEERemainder</c> subtracts the nearest multiple of that period,
    /// which leaves a value in [-length, length]. <c>Abs</c> then reflects a negative value at 0.
    /// </remarks>
    private static double Reflect(double metres, double length) => Math.Abs(Math.IEEERemainder(metres, 2 * length));
}
