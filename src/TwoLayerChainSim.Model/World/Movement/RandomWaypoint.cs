namespace TwoLayerChainSim.Model.World;

/// <summary>
/// Random waypoint (Johnson and Maltz 1996): a device goes straight to a uniform point at a speed drawn for the leg, pauses there,
/// and continues.
/// </summary>
/// <remarks>
/// The first leg is one that an observer finds at a random time: longer legs in proportion to the time that they take, and any point
/// of time of it (Le Boudec and Vojnovic 2005). So places and speeds have the same distribution at all times, and nothing has to warm up.
/// </remarks>
internal static class RandomWaypoint
{
    /// <summary>The endless way of a device; the first waypoint is where the leg of time 0 began.</summary>
    public static IEnumerable<Waypoint> Walk(Area area, MovementOptions options, RandomStream stream)
    {
        var pause = options.Pause.TotalSeconds;
        var slowest = options.SpeedMetresPerSecond * (1 - options.SpeedSpread);
        var longest = pause + (double.Hypot(area.WidthMetres, area.HeightMetres) / slowest);
        Position from, to;
        double travel;
        do
        {
            (from, to) = (area.Draw(stream), area.Draw(stream));
            travel = Travel(from, to);
        }
        while (stream.NextDouble() * longest >= travel + pause);

        var start = -stream.NextDouble() * (travel + pause);
        yield return new(start, from);
        while (true)
        {
            yield return new(start + travel, to);
            if (pause > 0)
            {
                yield return new(start + travel + pause, to);
            }

            start += travel + pause;
            (from, to) = (to, area.Draw(stream));
            travel = Travel(from, to);
        }

        double Travel(Position from, Position to) => from.DistanceMetres(to)
            / (options.SpeedMetresPerSecond * (1 + (options.SpeedSpread * ((2 * stream.NextDouble()) - 1))));
    }
}
