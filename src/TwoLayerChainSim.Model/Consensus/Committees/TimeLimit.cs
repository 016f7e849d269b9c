namespace TwoLayerChainSim.Model.Consensus.Committees;

/// <summary>The timer after which a committee gives up a decision.</summary>
internal static class TimeLimit
{
    /// <summary>The reason of a run that this timer has ended.</summary>
    public const string Reason = "no decision in time";

    /// <summary>Starts the timer of <see cref="CommitteeOptions.Patience"/>, if the options have one.</summary>
    /// <param name="mayStillDecide">Returns true while no quorum has decided, but one is free of faults.</param>
    /// <param name="expire">Called once, possibly after the decision.</param>
    public static void Start(Simulator simulator, CommitteeOptions options, Func<bool> mayStillDecide, Action expire)
    {
        var startedAt = simulator.Now;
        if (options.Patience > SimDuration.Zero)
        {
            simulator.After(options.ShortenTimer(startedAt, options.Patience), ExtendOrExpire);
        }

        void ExtendOrExpire()
        {
            var waited = simulator.Now - startedAt;
            var mayWait = options.WaitsWithQuorum && options.HasVoterLeft?.Invoke() != true;
            if (mayWait && waited < options.AllTimeouts && mayStillDecide())
            {
                // The limit doubles, because the views' timeouts may grow as fast.
                simulator.After(SimDuration.Min(waited, options.AllTimeouts - waited), ExtendOrExpire);
                return;
            }

            expire();
        }
    }
}
