namespace TwoLayerChainSim.Studies.Grids.Forecasts;

/// <summary>
/// An estimate of the backbone messages of <c>consensus.early-broadcast</c>, with which each MEC node sends its cell's
/// updates to all others as they arrive.
/// </summary>
internal static class BroadcastWork
{
    /// <summary>The work of a message in events: its two own ones, and a share of those of its batch.</summary>
    private const double EventsPerMessage = 2.6;

    /// <summary>
    /// The copies of an update that a port sends while its cell's updates arrive, per bit/s of its rate. It is fitted
    /// to <c>metro-5g</c> with 100 cells. The model's size cancels out, because it lengthens training too.
    /// </summary>
    private const double CopiesPerBitRate = 470 / 1e9;

    /// <summary>Returns the events in one episode; 0 for a scheme that does not broadcast early.</summary>
    public static double EstimateEvents(SchemeEntry scheme, EpisodePlan plan)
    {
        if (!plan.World.Chain.EarlyBroadcast || scheme.EarlyBroadcast?.Invoke(plan) is not var (receivers, sendsOnce))
        {
            return 0;
        }

        return EventsPerMessage * plan.Cells * receivers * (sendsOnce ? 1 : EstimateBatches(plan, receivers));
    }

    /// <summary>Estimates a cell's batches. Updates that arrive during a transfer leave together after it.</summary>
    private static double EstimateBatches(EpisodePlan plan, int receivers)
    {
        var updates = plan.Devices / (double)plan.Cells;
        var copiesMeanwhile = CopiesPerBitRate * plan.World.Backbone.RateBitsPerSecond;
        return Math.Max(1, updates / (1 + (updates * receivers / copiesMeanwhile)));
    }
}
