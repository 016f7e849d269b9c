namespace TwoLayerChainSim.Model.World;

/// <summary>The overheads of TCP in <see cref="TransferModel.Flows"/>.</summary>
/// <param name="UsableShare">The share of a link's rate that flows can use.</param>
internal sealed record FlowOptions(double UsableShare, bool StartsSlowly)
{
    /// <summary>The pause beyond one round trip after which Linux starts slowly again.</summary>
    public const double RestartSeconds = 0.2;

    /// <summary>Ten segments of 1,448 bytes (RFC 6928).</summary>
    private const double InitialWindowBits = 10 * 1448 * 8;

    /// <summary>Returns the seconds that a message loses while the window doubles with each round trip.</summary>
    /// <param name="rate">The rate in bit/s that the flow can reach on an idle route.</param>
    public double ComputeSlowStart(double sizeBits, double roundTripSeconds, double rate)
    {
        if (!StartsSlowly)
        {
            return 0;
        }

        var lostSeconds = 0.0;
        for (var window = InitialWindowBits; window < sizeBits && window < rate * roundTripSeconds; window *= 2)
        {
            lostSeconds += roundTripSeconds - (window / rate);
            sizeBits -= window;
        }

        return lostSeconds;
    }
}
