namespace TwoLayerChainSim.Model.World;

/// <summary>A place on the Earth.</summary>
/// <param name="LatitudeDegrees">North, in [-90, 90].</param>
/// <param name="LongitudeDegrees">East, in [-180, 180].</param>
public readonly record struct GeoLocation(double LatitudeDegrees, double LongitudeDegrees)
{
    /// <summary>Mean radius of the Earth (IUGG) in metres.</summary>
    public const double EarthRadiusMetres = 6_371_008.8;

    /// <summary>True if both coordinates are within their ranges.</summary>
    internal bool IsValid => Math.Abs(LatitudeDegrees) <= 90 && Math.Abs(LongitudeDegrees) <= 180;

    /// <summary>Returns the great-circle distance in metres (haversine formula, stable for short distances).</summary>
    public double DistanceMetres(GeoLocation other)
    {
        var latitude = ToRadians(LatitudeDegrees);
        var otherLatitude = ToRadians(other.LatitudeDegrees);
        var sinHalfLatitudeGap = Math.Sin(0.5 * (otherLatitude - latitude));
        var sinHalfLongitudeGap = Math.Sin(0.5 * ToRadians(other.LongitudeDegrees - LongitudeDegrees));
        var haversine = (sinHalfLatitudeGap * sinHalfLatitudeGap)
            + (Math.Cos(latitude) * Math.Cos(otherLatitude) * sinHalfLongitudeGap * sinHalfLongitudeGap);
        return 2 * EarthRadiusMetres * Math.Asin(Math.Min(1, Math.Sqrt(haversine)));
    }

    private static double ToRadians(double degrees) => degrees * (Math.PI / 180);
}
