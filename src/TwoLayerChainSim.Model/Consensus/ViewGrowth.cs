using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Consensus;

/// <summary>The growth of the view timeout with the number of failed views.</summary>
public enum ViewGrowth
{
    /// <summary>Exponential growth.</summary>
    [Choice("Doubles with each failed view", "Castro & Liskov 1999, Sec. 4.5.2")]
    Doubling,

    /// <summary>Linear growth.</summary>
    // The source is CometBFT's default: a timeout of 3 s that grows by 0.5 s, a sixth of it, per round.
    [Choice("Grows by a sixth of the first timeout with each failed view", "CometBFT: 3 s, and 0.5 s more a round")]
    Linear,

    /// <summary>Slow exponential growth up to a maximum.</summary>
    [Choice("Grows 1.2-fold with each failed view, up to the sixth", "Pacemaker of Aptos")]
    Capped,
}

/// <summary>Computes view timeouts for a <see cref="ViewGrowth"/>.</summary>
public static class ViewTimers
{
    private const int DoublingsMax = 20;
    private const double LinearStep = 1 / 6.0;
    private const double CappedFactor = 1.2;
    private const int CappedViews = 6;

    /// <summary>
    /// Returns the timeout after a number of failed views. A doubling timeout stops growing after 20 views.
    /// </summary>
    /// <param name="first">The timeout before any view has failed.</param>
    public static SimDuration After(this ViewGrowth growth, SimDuration first, int failedViews) => growth switch
    {
        ViewGrowth.Linear => first.Scale(1 + (LinearStep * failedViews)),
        ViewGrowth.Capped => first.Scale(Math.Pow(CappedFactor, Math.Min(failedViews, CappedViews))),
        _ => first * (1L << Math.Min(failedViews, DoublingsMax)),
    };

    /// <summary>
    /// Returns the sum of the timeouts after 0 to <paramref name="failedViews"/> failed views, limited to half the
    /// clock's range.
    /// </summary>
    /// <param name="first">The timeout before any view has failed.</param>
    public static SimDuration Sum(this ViewGrowth growth, SimDuration first, int failedViews)
    {
        // The sum in multiples of the first timeout.
        var multiple = growth switch
        {
            // An arithmetic series.
            ViewGrowth.Linear => (failedViews + 1.0) * (1 + (LinearStep * failedViews / 2)),
            ViewGrowth.Capped => SumCappedMultiples(failedViews),
            // A geometric series. It ignores DoublingsMax, so beyond that many views it is an upper bound on the sum.
            _ => Math.Pow(2, failedViews + 1.0) - 1,
        };

        // Half the range leaves room to add the sum to the current time without overflow.
        const long maxNanoseconds = long.MaxValue / 2;
        return first.Nanoseconds * multiple >= maxNanoseconds ? new SimDuration(maxNanoseconds) : first.Scale(multiple);
    }

    /// <summary>Returns the sum of a geometric series up to the cap and of the constant terms that follow it.</summary>
    private static double SumCappedMultiples(int failedViews)
    {
        var growingTerms = Math.Min(failedViews, CappedViews) + 1;
        var constantTerms = Math.Max(0, failedViews - CappedViews);
        var growingSum = (Math.Pow(CappedFactor, growingTerms) - 1) / (CappedFactor - 1);
        return growingSum + (constantTerms * Math.Pow(CappedFactor, CappedViews));
    }
}
