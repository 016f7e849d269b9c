namespace TwoLayerChainSim.Model.World.Movement;

/// <summary>
/// Gauss-Markov movement (Liang and Haas 1999). Each velocity component is a first-order autoregressive normal process
/// with one step per second; <c>options.Memory</c> is the correlation between consecutive steps. The walls of the area
/// reflect the device, and it turns back where the coverage ends. The walk starts in the stationary distribution.
/// </summary>
internal static class GaussMarkov
{
    /// <summary>Generates the endless path of a device, one waypoint per second.</summary>
    /// <param name="origin">The position at time 0, inside the area; null to draw it.</param>
    public static IEnumerable<Waypoint> Walk(
        Area area, MovementOptions options, RandomStream stream, Position? origin = null)
    {
        // The speed has a Rayleigh distribution, whose mean is √(π/2) times the standard deviation of a component.
        var deviation = options.SpeedMetresPerSecond / Math.Sqrt(Math.PI / 2);

        // This much fresh noise per step keeps the standard deviation of a component constant.
        var noiseDeviation = deviation * Math.Sqrt(1 - (options.Memory * options.Memory));
        var eastVelocity = deviation * stream.NextNormal();
        var northVelocity = deviation * stream.NextNormal();
        var position = origin ?? area.Draw(stream);
        for (var second = 0; ; second++)
        {
            yield return new Waypoint(second, area.Reflect(position));
            var next = new Position(position.XMetres + eastVelocity, position.YMetres + northVelocity);
            if (area.Coverage?.Contains(area.Reflect(next)) == false)
            {
                (next, eastVelocity, northVelocity) = (position, -eastVelocity, -northVelocity);
            }

            position = next;
            eastVelocity = (options.Memory * eastVelocity) + (noiseDeviation * stream.NextNormal());
            northVelocity = (options.Memory * northVelocity) + (noiseDeviation * stream.NextNormal());
        }
    }
}
