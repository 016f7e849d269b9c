namespace TwoLayerChainSim.Model.World.Movement;

/// <summary>The position of a device at one time.</summary>
/// <param name="Seconds">Simulated time in seconds.</param>
internal readonly record struct Waypoint(double Seconds, Position Position);

/// <summary>
/// The path of one device. It moves straight and at constant speed between waypoints, and rests before the first and
/// after the last.
/// </summary>
/// <param name="waypoints">
/// At least one waypoint, in time order. The sequence is read lazily and may be endless.
/// </param>
internal sealed class Track(IEnumerable<Waypoint> waypoints)
{
    private readonly IEnumerator<Waypoint> _unread = waypoints.GetEnumerator();
    private readonly List<Waypoint> _known = [];

    /// <summary>Index of the first known waypoint after the most recently queried time.</summary>
    private int _next;

    /// <summary>Returns the position at a time. Times may be queried in any order.</summary>
    public Position GetPosition(SimTime time)
    {
        var seconds = time.TotalSeconds;

        // Move _next back or forward to the first waypoint after this time, reading more waypoints as needed.
        while (_next > 0 && _known[_next - 1].Seconds > seconds)
        {
            _next--;
        }

        while ((_next < _known.Count || TryReadWaypoint()) && _known[_next].Seconds <= seconds)
        {
            _next++;
        }

        if (_next == 0)
        {
            return _known[0].Position;
        }

        if (_next == _known.Count)
        {
            return _known[^1].Position;
        }

        var from = _known[_next - 1];
        var to = _known[_next];
        var fraction = (seconds - from.Seconds) / (to.Seconds - from.Seconds);
        return new Position(
            from.Position.XMetres + (fraction * (to.Position.XMetres - from.Position.XMetres)),
            from.Position.YMetres + (fraction * (to.Position.YMetres - from.Position.YMetres)));
    }

    private bool TryReadWaypoint()
    {
        if (!_unread.MoveNext())
        {
            return false;
        }

        _known.Add(_unread.Current);
        return true;
    }
}
