namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The sequential test of whether one candidate meets all targets.</summary>
/// <remarks>
/// Each run gets a score for each target. The candidate passes when every mean score is shown to be high enough, and
/// fails when one is shown to be too low.
/// </remarks>
/// <param name="bets">One test for each target.</param>
/// <param name="level">The maximum probability of a false verdict.</param>
internal sealed class Trial(ImmutableArray<SequentialMeanTest> bets, double level)
{
    public ImmutableArray<SequentialMeanTest> Bets => bets;

    /// <summary>The number of runs added so far.</summary>
    public int Runs => bets[0].Scores; // Scores counts a test's scores, and each run adds one.

    /// <summary>Whether any run so far has scored less than perfectly on a target.</summary>
    public bool HasMissed => bets.Any(bet => bet.Mean < 1);

    /// <summary>Whether the candidate meets all targets; null while this is undecided.</summary>
    public bool? Meets { get; private set; }

    /// <summary>Whether the trial ended without a verdict, because a run failed or the plan stopped.</summary>
    public bool HasFailed { get; set; }

    /// <summary>Whether a <see cref="DeadlineMargin"/> gave the verdict.</summary>
    public bool RestsOnMargin { get; private set; }

    /// <summary>The index of the most clearly missed target.</summary>
    public int Worst => Enumerable.Range(0, bets.Length).MaxBy(target => bets[target].MaxLowerWealth);

    /// <summary>Adds one run and updates the verdict. A verdict, once reached, is final.</summary>
    /// <param name="scores">The run's score for each target.</param>
    /// <param name="mayPass">
    /// False postpones a pass. The caller sets it to false while the candidate misses a target on average. That average
    /// also includes the runs with which the search screened the candidate before this trial.
    /// </param>
    public void Add(ImmutableArray<double> scores, bool mayPass = true)
    {
        for (var target = 0; target < bets.Length; target++)
        {
            bets[target].Add(scores[target]);
        }

        if (Meets is not null)
        {
            return;
        }

        if (mayPass && bets.All(bet => bet.MaxUpperWealth >= 1 / level))
        {
            Meets = true;
        }
        else if (bets.Any(bet => bet.MaxLowerWealth >= bets.Length / level))
        {
            // Any one target can reject the candidate, so the error probability is split between the targets.
            Meets = false;
        }
    }

    /// <summary>Records the scores of the runs that passed a <see cref="DeadlineMargin"/>.</summary>
    public void PassByMargin(IEnumerable<ImmutableArray<double>> runs)
    {
        Meets = true;
        RestsOnMargin = true;
        foreach (var scores in runs)
        {
            Add(scores);
        }
    }

    /// <summary>Estimates the number of further runs until a verdict; infinite if it is too close to call.</summary>
    /// <param name="isHopeful">
    /// True for an optimistic estimate, which shifts each mean by one standard error in favour of a verdict.
    /// </param>
    public double RunsToGo(bool isHopeful = true)
    {
        // One missed target is enough to fail, so the quickest counts. Passing needs all targets, so the slowest
        // counts.
        var runsToFail = bets.Where(bet => !bet.LooksMet).Select(bet => bet.Forecast(level, isHopeful)).ToArray();
        var totalRuns = runsToFail.Length > 0 ? runsToFail.Min() : bets.Max(bet => bet.Forecast(level, isHopeful));
        return totalRuns - Runs;
    }
}
