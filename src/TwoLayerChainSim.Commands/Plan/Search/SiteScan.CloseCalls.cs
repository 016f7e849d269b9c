namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The further runs of pairs whose first test ended without a verdict.</summary>
internal sealed partial class SiteScan
{
    /// <summary>The ratio of delays within which fewer shards on the same sites count as equally fast.</summary>
    private const double SameSpeed = 1.01;

    /// <summary>Gives the remaining runs to the close calls, the likeliest first; null unless one passes.</summary>
    private PlanCandidate? ContinueCloseCalls()
    {
        // A pair that has had only its first look comes last, because its few runs make any forecast look good.
        PlanCandidate[] promising =
        [
            .. from row in _rows.Values
               where row.Verdict == PlanVerdict.Open
                   || (row.Reason == PlanReason.TooClose && (!row.IsOutranked || IsFastestOfItsSites(row)))
               where !study.IsQuick && row.Trial is { Runs: > 0 } trial && trial.Bets.All(bet => bet.LooksMet)
               orderby row.Trial!.Runs <= FirstRuns, row.Trial!.RunsToGo(isHopeful: false), MeasureShare(row)
               select row,
        ];
        return promising.TakeWhile(_ => HasRuns).Select(row => Continue(row, budget.Left - reserved))
            .FirstOrDefault(row => row.Verdict == PlanVerdict.Answer);
    }

    /// <remarks>To save runs, such a pair may have been passed over for a slightly slower one that missed.</remarks>
    private bool IsFastestOfItsSites(PlanCandidate row)
    {
        PlanCandidate[] pairs =
            [.. _rows.Values.Where(other => other.Sites == row.Sites && other.Samples.Count >= FirstRuns)];
        var limit = SameSpeed * pairs.Select(MeasureShare).DefaultIfEmpty().Min();
        return pairs.Where(pair => MeasureShare(pair) <= limit).MinBy(pair => pair.Shards)?.Key == row.Key
            && pairs.Where(pair => pair.Samples.Count > FirstRuns).All(tested => MeasureShare(tested) > limit);
    }

    /// <summary>Continues the close calls below an answer, from the most sites down, until one does not pass.</summary>
    /// <remarks>Two early late runs end a first test, and all pairs share those replications.</remarks>
    private PlanCandidate SeekFewerSites(PlanCandidate found)
    {
        PlanCandidate[] nearest =
        [
            .. from row in _rows.Values
               where row is { Reason: PlanReason.TooClose, IsOutranked: false } && row.Sites < found.Sites
               orderby row.Sites descending, row.Trial!.Bets.Min(bet => bet.Mean) descending, row.Shards
               group row by row.Sites into pairs
               select pairs.First(),
        ];
        foreach (var row in nearest.TakeWhile(_ => HasRuns))
        {
            if (Settle(row, budget.Left - reserved) is not { } passed)
            {
                break;
            }

            found = passed;
        }

        return found;
    }

    /// <summary>Continues a close call, which remains one without a verdict; null unless it passes.</summary>
    private PlanCandidate? Settle(PlanCandidate row, int runs, bool isHopeful = true)
    {
        var tested = Continue(row, runs, isHopeful);
        Store(tested.Verdict == PlanVerdict.Open ? Refuse(tested, PlanReason.TooClose) : tested);
        return tested.Verdict == PlanVerdict.Answer ? tested : null;
    }

    /// <summary>Gives a close call further runs, as long as it can still pass with them.</summary>
    /// <param name="isHopeful">False to stop as soon as its mean so far would not pass with them.</param>
    private PlanCandidate Continue(PlanCandidate row, int runs, bool isHopeful = true)
    {
        var open = row with { Verdict = PlanVerdict.Open, Reason = PlanReason.None, IsOutranked = false };
        var count = row.Trial!.Runs + runs;
        var tested = Test(open, first: PlanSearch.Batch, count, isHopeless: trial => isHopeful
            ? trial.Runs >= PlanSearch.MinRunsOfCloseCall && trial.Bets.Max(bet => bet.ForecastPass(Error)) > count
            : trial.Runs > row.Trial.Runs && !ShouldPass(trial, count - trial.Runs));

        // A long test that is in time on average makes the answer a close call instead of a miss.
        var staysAsItIs = tested.Verdict != PlanVerdict.Open || tested.IsCloseCall;
        return Store(staysAsItIs ? tested : Refuse(tested, PlanReason.TooClose));
    }

    /// <summary>Continues the cheapest close call that should pass within half of the remaining runs.</summary>
    /// <remarks>Tests of dearer pairs would use up those runs, and might each end just as close to a pass.</remarks>
    /// <returns>Null unless it passes.</returns>
    private PlanCandidate? FinishLikelyPass()
    {
        var runs = (budget.Left - reserved) / 2;
        var likely = _rows.Values
            .Where(row => IsLongCloseCall(row) && ShouldPass(row.Trial!, runs))
            .OrderBy(row => (row.Sites, row.Shards)).FirstOrDefault();
        return likely is not null && HasRuns ? Settle(likely, runs, isHopeful: false) : null;
    }

    private static bool ShouldPass(Trial trial, int runs) =>
        trial.Bets.All(bet => bet.LooksMet) && trial.RunsToGo(isHopeful: false) <= runs;

    /// <summary>Returns whether a long test was in time on average, but ended without a verdict.</summary>
    private static bool IsLongCloseCall(PlanCandidate row) =>
        row is { Reason: PlanReason.TooClose, IsOutranked: false, Trial.Runs: >= PlanSearch.MinRunsOfCloseCall }
        && row.Trial.Bets.All(bet => bet.LooksMet);
}
