namespace TwoLayerChainSim.Model.Consensus;

/// <summary>How the timer of a leader grows with the views that failed before it.</summary>
public enum ViewGrowth
{
    /// <summary>Exponentially.</summary>
    [Choice("Doubles with each failed view", "Castro & Liskov 1999, Sec. 4.5.2")]
    Doubling,

    /// <summary>By the same step each time.</summary>
    [Choice("Grows by a sixth of the first timeout with each failed view", "CometBFT: 3 s, and 0.5 s more a round")]
    Linear,

    /// <summary>Slowly, and not for ever.</summary>
    [Choice("Grows 1.2-fold with each failed view, up to the sixth", "Pacemaker of Aptos")]
    Capped,
}

/// <summary>The timers that follow from it.</summary>
public static class ViewTimers
{
    private const int DoublingsMax = 20;
    private const double LinearStep = 1 / 6.0;
    private const double CappedFactor = 1.2;
    private const int CappedViews = 6;

    /// <summary>The timer after some failed views; that of doubling ones stays the same after 20.</summary>
    /// <param name="first">The timer without a failed view.</param>
    public static SimDuration After(this ViewGrowth growth, SimDuration first, int failedViews) => growth switch
    {
        ViewGrowth.Linear => first.Scale(1 + (LinearStep * failedViews)),
        ViewGrowth.Capped => first.Scale(Math.Pow(CappedFactor, Math.Min(failedViews, CappedViews))),
        _ => first * (1L << Math.Min(failedViews, DoublingsMax)),
    };

    /// <summary>All timers together until so many views have failed and one more; at most half of what the clock can tell.</summary>
    /// <param name="first">The timer without a failed view.</param>
    public static SimDuration Sum(this ViewGrowth growth, SimDuration first, int failedViews)
    {
        var timers = growth switch
        {
            ViewGrowth.Linear => (failedViews + 1.0) * (1 + (LinearStep * failedViews / 2)),
            ViewGrowth.Capped => ((Math.Pow(CappedFactor, Math.Min(failedViews, CappedViews) + 1) - 1) / (CappedFactor - 1))
                + (Math.Max(0, failedViews - CappedViews) * Math.Pow(CappedFactor, CappedViews)),
            _ => Math.Pow(2, failedViews + 1.0) - 1,
        };
        const long most = long.MaxValue / 2;
        return first.Nanoseconds * timers >= most ? new(most) : first.Scale(timers);
    }
}
