namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>A candidate on trial: it meets its targets when every bet is won, and misses them when one is lost.</summary>
/// <param name="bets">One for each target.</param>
/// <param name="level">Probability of a false verdict, at most.</param>
internal sealed class Trial(ImmutableArray<Bet> bets, double level)
{
    public ImmutableArray<Bet> Bets => bets;

    public int Runs => bets[0].Scores;

    /// <summary>The verdict; null as long as there is none.</summary>
    public bool? Meets { get; private set; }

    /// <summary>Whether there are no more runs, because one failed or the plan has stopped: there will be no verdict.</summary>
    public bool HasFailed { get; set; }

    /// <summary>The target that is missed most clearly.</summary>
    public int Worst => Enumerable.Range(0, bets.Length).MaxBy(target => bets[target].Below);

    /// <param name="scores">What a run scores for each target.</param>
    /// <param name="mayPass">False while the candidate misses a target on average, counting the runs before its trial.</param>
    public void Add(ImmutableArray<double> scores, bool mayPass = true)
    {
        for (var target = 0; target < bets.Length; target++)
        {
            bets[target].Add(scores[target]);
        }

        Meets ??= mayPass && bets.All(bet => bet.Above >= 1 / level) ? true
            : bets.Any(bet => bet.Below >= bets.Length / level) ? false
            : null;
    }

    /// <summary>About how many more runs a verdict takes; infinite when it is too close to call.</summary>
    public double RunsToGo(bool isHopeful = true)
    {
        var missed = bets.Where(bet => !bet.LooksMet).Select(bet => bet.Forecast(level, isHopeful)).ToArray();
        return (missed.Length > 0 ? missed.Min() : bets.Max(bet => bet.Forecast(level, isHopeful))) - Runs;
    }
}
