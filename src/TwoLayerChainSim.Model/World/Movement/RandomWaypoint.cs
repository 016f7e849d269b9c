namespace TwoLayerChainSim.Model.World.Movement;

/// <summary>
/// Random waypoint movement (Johnson and Maltz 1996). In each <em>leg</em>, a device goes straight to a uniformly drawn
/// point of the area at a speed drawn for that leg, and pauses there. No leg leaves the coverage.
/// </summary>
/// <remarks>
/// The first leg is drawn with a probability proportional to its duration, and time 0 is uniform within it (Le Boudec
/// and Vojnovic 2005). The walk therefore starts in the stationary distribution and needs no warm-up.
/// </remarks>
internal static class RandomWaypoint
{
    /// <summary>
    /// Generates the endless path of a device. The first waypoint has a time of at most 0, because the run begins in
    /// the middle of the first leg.
    /// </summary>
    /// <param name="origin">
    /// If given, the first leg starts at this position at time 0. If null, the start is drawn at random.
    /// </param>
    public static IEnumerable<Waypoint> Walk(
        Area area, MovementOptions options, RandomStream stream, Position? origin = null)
    {
        var pauseSeconds = options.Pause.TotalSeconds;

        var minimumSpeed = options.SpeedMetresPerSecond * (1 - options.SpeedSpread);
        var maximumLegSeconds = pauseSeconds + (double.Hypot(area.WidthMetres, area.HeightMetres) / minimumSpeed);

        // Draw the first leg by rejection sampling, weighted by its duration. An origin needs no weight.
        Position from, to;
        double travelSeconds;
        do
        {
            from = origin ?? area.Draw(stream);
            to = area.Draw(stream);
            travelSeconds = DrawTravelSeconds(from, to);
        }
        while ((origin is null && stream.NextDouble() * maximumLegSeconds >= travelSeconds + pauseSeconds)
            || area.Coverage?.Contains(from, to) == false);

        // Without an origin, the leg began at a random time before 0, so that the run starts within it.
        var legStart = origin is null ? -stream.NextDouble() * (travelSeconds + pauseSeconds) : 0;
        yield return new Waypoint(legStart, from);
        while (true)
        {
            yield return new Waypoint(legStart + travelSeconds, to);
            if (pauseSeconds > 0)
            {
                yield return new Waypoint(legStart + travelSeconds + pauseSeconds, to);
            }

            legStart += travelSeconds + pauseSeconds;
            from = to;
            do
            {
                to = area.Draw(stream);
            }
            while (area.Coverage?.Contains(from, to) == false);

            travelSeconds = DrawTravelSeconds(from, to);
        }

        double DrawTravelSeconds(Position from, Position to)
        {
            var speedFactor = 1 + (options.SpeedSpread * ((2 * stream.NextDouble()) - 1));
            return from.DistanceMetres(to) / (options.SpeedMetresPerSecond * speedFactor);
        }
    }
}
