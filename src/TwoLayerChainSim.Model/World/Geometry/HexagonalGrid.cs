namespace TwoLayerChainSim.Model.World.Geometry;

/// <summary>
/// Base stations at the centres of a hexagonal tiling, numbered in a spiral from the origin outwards, so that adding a
/// cell moves none of the others. The centres of neighbouring cells are √3 cell radii (centre to corner) apart.
/// </summary>
internal static class HexagonalGrid
{
    // The six steps to a neighbouring cell, counter-clockwise from east. They are in axial coordinates: Q counts cells
    // towards the east, and R towards the north-east.
    private static readonly (int Q, int R)[] Directions = [(1, 0), (0, 1), (-1, 1), (-1, 0), (0, -1), (1, -1)];

    /// <summary>Returns the centre of a cell.</summary>
    /// <param name="cell">Number of the cell, from 0.</param>
    /// <param name="cellRadiusMetres">Centre to corner, in metres; positive.</param>
    public static Position Centre(int cell, double cellRadiusMetres)
    {
        // Find the cell's ring and its index in that ring. Ring 0 is the centre cell, and ring k holds 6k cells.
        var ring = 0;
        var index = cell;
        while (index >= Math.Max(1, 6 * ring))
        {
            index -= Math.Max(1, 6 * ring);
            ring++;
        }

        // Ring k starts k steps east of the origin and has six sides of k steps each. The first side runs north-west,
        // which is direction 2.
        var (q, r) = (ring, 0);
        for (var step = 0; step < index; step++)
        {
            var direction = Directions[((step / ring) + 2) % 6];
            (q, r) = (q + direction.Q, r + direction.R);
        }

        // A step in R goes half a spacing east and sin 60° = √0.75 spacings north.
        var spacing = Math.Sqrt(3) * cellRadiusMetres;
        return new(spacing * (q + (0.5 * r)), spacing * Math.Sqrt(0.75) * r);
    }
}
