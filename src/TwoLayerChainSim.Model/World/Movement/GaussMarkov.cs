namespace TwoLayerChainSim.Model.World;

/// <summary>
/// Gauss-Markov movement (Liang and Haas 1999): each component of the velocity is normal and keeps a share of itself from one second
/// to the next; the walls reflect. The start is stationary: a uniform place, any direction.
/// </summary>
internal static class GaussMarkov
{
    /// <summary>The endless way of a device, a waypoint each second.</summary>
    public static IEnumerable<Waypoint> Walk(Area area, MovementOptions options, RandomStream stream)
    {
        // The speed has a Rayleigh distribution, whose mean is √(π/2) times the deviation of a component.
        var deviation = options.SpeedMetresPerSecond / Math.Sqrt(Math.PI / 2);
        var renewed = deviation * Math.Sqrt(1 - (options.Memory * options.Memory));
        var (east, north) = (deviation * stream.NextNormal(), deviation * stream.NextNormal());
        var position = area.Draw(stream);
        for (var second = 0; ; second++)
        {
            yield return new(second, area.Reflect(position));
            position = new(position.XMetres + east, position.YMetres + north);
            east = (options.Memory * east) + (renewed * stream.NextNormal());
            north = (options.Memory * north) + (renewed * stream.NextNormal());
        }
    }
}
