namespace TwoLayerChainSim.Model.World.Movement;

/// <summary>The ground within a radius of any of some base stations.</summary>
internal sealed class Coverage(Position[] stations, double radiusMetres)
{
    /// <summary>The station that covered the last position. Walks take small steps, so it comes first.</summary>
    private int _recent;

    /// <summary>Adds the ground around a position, unless the position is covered.</summary>
    public Coverage ExtendTo(Position position) =>
        Contains(position) ? this : new([.. stations, position], radiusMetres);

    public bool Contains(Position position)
    {
        for (var i = 0; i < stations.Length; i++)
        {
            var station = (_recent + i) % stations.Length;
            if (position.DistanceMetres(stations[station]) <= radiusMetres)
            {
                _recent = station;
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns whether the straight line between two different positions is covered.</summary>
    public bool Contains(Position from, Position to)
    {
        var length = from.DistanceMetres(to);
        var (east, north) = ((to.XMetres - from.XMetres) / length, (to.YMetres - from.YMetres) / length);
        var chords = new List<(double Start, double End)>();
        foreach (var station in stations)
        {
            var (x, y) = (station.XMetres - from.XMetres, station.YMetres - from.YMetres);
            var (along, across) = ((x * east) + (y * north), (x * north) - (y * east));
            if (Math.Abs(across) <= radiusMetres)
            {
                var half = Math.Sqrt((radiusMetres * radiusMetres) - (across * across));
                chords.Add((along - half, along + half));
            }
        }

        return length <= chords.Order()
            .Aggregate(0.0, (reached, chord) => chord.Start <= reached ? Math.Max(reached, chord.End) : reached);
    }
}
