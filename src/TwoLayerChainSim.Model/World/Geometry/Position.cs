namespace TwoLayerChainSim.Model.World;

/// <summary>A point of the plane. Antenna heights are neglected in distances.</summary>
/// <param name="XMetres">East of the origin, in metres.</param>
/// <param name="YMetres">North of the origin, in metres.</param>
public readonly record struct Position(double XMetres, double YMetres)
{
    /// <summary>Returns the distance to another point in metres.</summary>
    public double DistanceMetres(Position other)
    {
        var (x, y) = (other.XMetres - XMetres, other.YMetres - YMetres);
        return Math.Sqrt((x * x) + (y * y));
    }

    /// <summary>Returns the point at a given distance and direction from this one.</summary>
    /// <param name="distanceMetres">Distance in metres.</param>
    /// <param name="angleRadians">Direction in radians, from east, counter-clockwise.</param>
    public Position Towards(double distanceMetres, double angleRadians) =>
        new(XMetres + (distanceMetres * Math.Cos(angleRadians)), YMetres + (distanceMetres * Math.Sin(angleRadians)));
}
