namespace TwoLayerChainSim.Model.World.Geometry;

/// <summary>The border of the ground to which a cell's base station is the nearest one (its Voronoi cell).</summary>
/// <param name="neighbours">The other base stations that can cut off a part of the cell.</param>
internal sealed class CellBorder(Position station, params Position[] neighbours)
{
    private const int MaximumAttempts = 1000;

    public Position Station => station;

    public static CellBorder Create(Cell cell, IEnumerable<Cell> cells, double radiusMetres) => new(
        cell.BaseStation,
        [
            .. from other in cells
               let metres = other.BaseStation.DistanceMetres(cell.BaseStation)
               where metres > 0 && metres < 2 * radiusMetres
               orderby metres
               select other.BaseStation,
        ]);

    /// <summary>Draws positions until one lies inside the border.</summary>
    /// <remarks>Very close sites can leave no room for a draw. The last one then moves towards the station.</remarks>
    public Position DrawInside(Func<Position> draw)
    {
        var position = draw();
        for (var attempts = 1; !Contains(position); attempts++)
        {
            position = attempts < MaximumAttempts
                ? draw()
                : new((position.XMetres + station.XMetres) / 2, (position.YMetres + station.YMetres) / 2);
        }

        return position;
    }

    private bool Contains(Position position)
    {
        // The margin ends the search between stations that differ only by rounding.
        var ownMetres = position.DistanceMetres(station) - 1e-6;
        foreach (var other in neighbours)
        {
            if (position.DistanceMetres(other) < ownMetres)
            {
                return false;
            }
        }

        return true;
    }
}
