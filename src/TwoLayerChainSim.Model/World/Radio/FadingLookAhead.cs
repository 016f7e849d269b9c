using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Model.World.Radio;

/// <summary>
/// The computation of a radio channel's next coherence blocks in advance, which saves an event for each block.
/// </summary>
/// <remarks>
/// Nothing outside the channel sees a change of gain before a transfer ends. If the senders or their shares change in
/// the meantime, the transmissions are restored and advanced only to that instant. Either way they go through the same
/// arithmetic as with an event for each block.
/// </remarks>
/// <param name="active">The channel's current transmissions.</param>
internal sealed class FadingLookAhead(List<Transmission> active)
{
    private const int MinimumSteps = 4;
    private const int MaximumSteps = 256;

    private readonly List<Transmission> _saved = [];

    /// <summary>The last change of gain that the transmissions have gone through in advance.</summary>
    private SimTime _aheadUntil;

    /// <summary>
    /// The limit on the changes of gain that are computed at once. It doubles while the work is used and falls back
    /// when it is discarded, so that a channel with frequent changes wastes little.
    /// </summary>
    private int _steps = MinimumSteps;

    /// <summary>Advances the transmissions through the next changes of gain, but not to the end of any.</summary>
    /// <param name="nextChange">The earliest event time of the transmissions; it is updated.</param>
    /// <returns>The time of the channel's next event: the last change passed, or else the next one.</returns>
    public SimTime Advance(ref SimTime nextChange)
    {
        if (!OnlyGainsChange(nextChange))
        {
            return nextChange;
        }

        _saved.Clear();
        _saved.AddRange(active);
        for (var step = 0; step < _steps && OnlyGainsChange(nextChange); step++)
        {
            _aheadUntil = nextChange;
            nextChange = ChangeGains(nextChange);
        }

        _steps = Math.Min(2 * _steps, MaximumSteps);
        return _aheadUntil;
    }

    /// <summary>Undoes the changes of gain that lie after <paramref name="now"/>.</summary>
    /// <param name="nextChange">The earliest event time of the transmissions; it is updated.</param>
    /// <returns>False if there were none.</returns>
    public bool ReturnTo(SimTime now, ref SimTime nextChange)
    {
        if (_aheadUntil <= now)
        {
            return false;
        }

        _saved.CopyTo(CollectionsMarshal.AsSpan(active));
        _aheadUntil = now;
        _steps = MinimumSteps;

        // No saved transmission is due at time 0, so this only finds the earliest event time.
        nextChange = ChangeGains(SimTime.Zero);
        while (nextChange <= now)
        {
            nextChange = ChangeGains(nextChange);
        }

        return true;
    }

    private bool OnlyGainsChange(SimTime at)
    {
        foreach (ref var transmission in CollectionsMarshal.AsSpan(active))
        {
            if (transmission.HasEnded(at))
            {
                return false;
            }
        }

        return at < SimTime.MaxValue;
    }

    /// <summary>Gives the transmissions that are due their next gain, and returns the earliest event time.</summary>
    private SimTime ChangeGains(SimTime at)
    {
        var next = SimTime.MaxValue;
        foreach (ref var transmission in CollectionsMarshal.AsSpan(active))
        {
            if (transmission.EventAt <= at)
            {
                transmission.ChangeGain(at);
            }

            next = SimTime.Min(next, transmission.EventAt);
        }

        return next;
    }
}
