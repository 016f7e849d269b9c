namespace TwoLayerChainSim.Model.World.Transfers;

/// <summary>
/// The slow start of one TCP connection (RFC 5681, 3.1): each bit allows two more, one round trip after it has left.
/// </summary>
/// <remarks>
/// Unlike TCP, it times the connection as on an idle route, and a message takes all its waits before its first bit.
/// So a flow takes its share of the links once per message at most, and not once per round trip.
/// </remarks>
internal sealed class CongestionWindow
{
    /// <summary>Ten segments of 1,448 bytes (RFC 6928).</summary>
    private const long InitialBits = 10 * 1448 * 8;

    /// <summary>The allowances after the current one, each with the time from which its bits may leave.</summary>
    private readonly Queue<(double Seconds, long Bits)> _allowances = new();
    private long _allowedBits = InitialBits;
    private long _sentBits;

    /// <summary>The time since the slow start began, without the delays that other flows cause.</summary>
    private double _seconds;

    /// <summary>Adds a time without anything to send, in which acknowledgements still arrive.</summary>
    public void AddPause(double seconds) => _seconds += seconds;

    /// <summary>Adds the next message, and returns the seconds that it waits for acknowledgements.</summary>
    /// <param name="rate">The rate in bit/s that the flow can reach on an idle route.</param>
    public double AddMessage(long sizeBits, double roundTripSeconds, double rate)
    {
        // Bit n waits for a bit before n / 2. Beyond this count, that one has left over a round trip earlier.
        var slowBits = 2 * rate * roundTripSeconds;
        var waitSeconds = 0.0;
        while (sizeBits > 0 && _sentBits < slowBits)
        {
            if (_allowedBits == 0)
            {
                (var allowedAt, _allowedBits) = _allowances.Dequeue();
                waitSeconds += Math.Max(0, allowedAt - _seconds);
                _seconds = Math.Max(_seconds, allowedAt);
            }

            var bits = Math.Min(sizeBits, _allowedBits);
            _allowances.Enqueue((_seconds + roundTripSeconds, 2 * bits));
            _seconds += bits / rate;
            _allowedBits -= bits;
            _sentBits += bits;
            sizeBits -= bits;
        }

        _sentBits += sizeBits;
        return waitSeconds;
    }
}
