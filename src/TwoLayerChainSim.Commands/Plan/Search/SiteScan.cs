using TwoLayerChainSim.Commands.Plan.Questions;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The search among the pairs of sites and shards between the steps of a <see cref="SiteAxis"/>.</summary>
/// <remarks>
/// There can be thousands of pairs. The scan takes those that are cheaper than the best step, and skips each that the
/// runs of another pair show to be late. The others get a first look. Pairs with equal sites share their random draws,
/// so that look ranks them, and only the most promising one is tested.
/// </remarks>
/// <param name="reserved">The runs of the budget that the scan must leave.</param>
/// <param name="onRun">Called after each run.</param>
internal sealed class SiteScan(PlanStudy study, PlanBudget budget, int reserved, Action onRun)
{
    /// <summary>The probability of a false verdict on a pair. It equals that of the likeliest step.</summary>
    private const double Error = 0.025;

    /// <summary>The runs after which a pair that has not passed is too close to call.</summary>
    private const int MaxRuns = 300;

    /// <summary>The share of the deadline from which a lower bound rules a pair out, despite noise.</summary>
    private const double LateShare = 1.05;

    /// <summary>The share of the deadline within which a pair is tested before faster ones with more shards.</summary>
    private const double ClearShare = 0.9;

    /// <summary>The multiple of the accepted risk from which more shards on the same sites are unsafe too.</summary>
    /// <remarks>Smaller shards that tolerate as many compromised sites are safer, but only about twice.</remarks>
    private const double HopelessRisk = 10;

    private readonly Dictionary<SitePair, PlanCandidate> _rows = [];
    private readonly Dictionary<RunKey, PlanRuns> _runs = [];

    /// <summary>The fastest run of each pair whose runs were all late.</summary>
    private readonly Dictionary<SitePair, PlanSample> _lateRuns = [];

    private readonly bool _hasSteadyChains =
        !study.HasTotalLoad && !PlanAssumptions.HasUntypicalStart(study.Scenario);

    /// <summary>The runs of the first look. Two late ones refuse a pair.</summary>
    private int FirstRuns => study.IsQuick ? 1 : 2;

    private bool HasRuns => budget.IsOpen && budget.Left > reserved;

    /// <summary>Adds the pairs before the best step, and moves the answer to the first good one.</summary>
    /// <param name="steps">The state after the search among the steps.</param>
    public PlanState Complete(PlanState steps)
    {
        foreach (var step in steps.Candidates)
        {
            Store(step);
        }

        var end = steps.Best ?? steps.Open.FirstOrDefault(step => step.Samples.Count == 0);
        var cheaper = SiteAxis.ListAllPairs(study.Scenario, [.. _rows.Keys])
            .TakeWhile(pair => end is null || pair.IsCheaperThan(SitePair.Of(end)));
        foreach (var pairs in cheaper.GroupBy(pair => pair.Sites))
        {
            if (LookAt(pairs) is not { } contenders)
            {
                return Conclude(steps with { UntriedSites = pairs.Key }, found: null);
            }

            if (FindGood(contenders) is { } found)
            {
                return Conclude(steps, found);
            }

            if (contenders.Count > 0 && !HasRuns)
            {
                return Conclude(steps with { UntriedSites = pairs.Key }, found: null);
            }
        }

        return Conclude(steps, found: null);
    }

    /// <summary>Adds the new pairs of one number of sites.</summary>
    /// <returns>Those that their first runs do not refuse; null if the runs have ended.</returns>
    private List<PlanCandidate>? LookAt(IEnumerable<SitePair> pairs)
    {
        List<PlanCandidate> contenders = [];
        foreach (var pair in pairs)
        {
            if (!_rows.ContainsKey(pair) && !IsRuledOut(pair))
            {
                if (!HasRuns)
                {
                    return null;
                }

                var row = study.AddCandidate(SiteAxis.WriteValue(study.Scenario, pair));
                row = Store(row.Verdict == PlanVerdict.Open ? Test(row, first: 0, FirstRuns) : row);
                if (row is { Verdict: PlanVerdict.Open, Samples.Count: > 0 } && (row.LooksGood || !study.IsQuick))
                {
                    contenders.Add(row);
                }
            }

            if (_rows.GetValueOrDefault(pair)?.Safety?.Risk.Probability > HopelessRisk * study.AcceptedRisk)
            {
                break;
            }
        }

        return contenders;
    }

    /// <summary>Tests pairs with equal sites, the most promising first; null if none meets the targets.</summary>
    private PlanCandidate? FindGood(List<PlanCandidate> contenders)
    {
        foreach (var contender in contenders.OrderBy(row => Math.Max(ClearShare, MeasureShare(row))))
        {
            var row = Store(FindFasterMiss(contender) is { } miss ? Follow(contender, miss) : Confirm(contender));
            if (row.Verdict == PlanVerdict.Answer || (study.IsQuick && row.LooksGood))
            {
                return row;
            }
        }

        return null;
    }

    /// <summary>Returns a pair with equal sites that was tested without success, although it is faster.</summary>
    private PlanCandidate? FindFasterMiss(PlanCandidate contender) => _rows.Values.FirstOrDefault(
        row => row.Sites == contender.Sites && row.Samples.Count > FirstRuns && study.Targets.Length == 1
            && row.Verdict is PlanVerdict.Refused or PlanVerdict.Open && !row.Samples.Any(run => run.HasFailed)
            && row.Samples.Any(run => study.Deadline.Score(run) < 1) && MeasureShare(row) <= MeasureShare(contender));

    private PlanCandidate Follow(PlanCandidate contender, PlanCandidate miss)
    {
        var isLate = miss.Verdict == PlanVerdict.Refused && miss.Reason != PlanReason.TooClose;
        return Refuse(contender with { IsOutranked = true }, isLate ? PlanReason.TooSlow : PlanReason.TooClose);
    }

    private PlanCandidate Refuse(PlanCandidate row, PlanReason reason) => study.IsQuick
        ? row with { LooksGood = false }
        : row with { LooksGood = false, Verdict = PlanVerdict.Refused, Reason = reason };

    private PlanCandidate Confirm(PlanCandidate row)
    {
        row = LoadScreen.Apply(study, row);
        if (row.Verdict == PlanVerdict.LeftOut)
        {
            return row;
        }

        if (study.IsQuick)
        {
            return Test(row, first: 0, PlanSearch.LikelyRuns);
        }

        var hasWideMargin = DeadlineMargin.AppliesTo(study, row)
            && DeadlineMargin.IsWide(study.Targets, Enumerate(row, first: 0));
        if (hasWideMargin)
        {
            PlanSample[] samples = [.. Enumerate(row, first: 0).Take(DeadlineMargin.Runs)];
            var trial = CreateTrial();
            trial.PassByMargin(samples.Select(Score));
            return row with { Samples = samples, Trial = trial, Verdict = PlanVerdict.Answer };
        }

        // The test has its own replications, because the first ones chose the pair.
        row = Test(row, first: PlanSearch.Batch, MaxRuns);
        return row is { Verdict: PlanVerdict.Open, HasFailed: false } && HasRuns
            ? Refuse(row, PlanReason.TooClose)
            : row;
    }

    /// <summary>Runs a new trial of a pair until it has a verdict, or no prospect of passing.</summary>
    private PlanCandidate Test(PlanCandidate row, int first, int count)
    {
        var trial = CreateTrial();
        List<PlanSample> samples = [.. row.Samples.Where(run => run.Replication < first)];
        foreach (var run in Enumerate(row, first).Take(count))
        {
            samples.Add(run);
            trial.Add(Score(run));
            var isBehind = trial.Bets.Any(bet => !bet.LooksMet);
            var isHopeless = study.IsQuick
                ? isBehind
                : trial.Runs >= PlanSearch.Batch && (isBehind || trial.Runs + trial.RunsToGo() > MaxRuns);
            if (trial.Meets is not null || isHopeless)
            {
                break;
            }
        }

        var looksGood = trial.Runs > 0 && trial.Bets.All(bet => bet.LooksMet);
        row = row with { Samples = samples, Trial = trial, LooksGood = looksGood };
        row = row with { HasFailed = _runs[row.Key].HasFailed(candidate: 0) };
        return trial.Meets switch
        {
            true => row with { Verdict = PlanVerdict.Answer },
            false => row.Reject(study.Targets[trial.Worst].Reason),
            null => row,
        };
    }

    private IEnumerable<PlanSample> Enumerate(PlanCandidate row, int first)
    {
        if (!_runs.TryGetValue(row.Key, out var runs))
        {
            _runs[row.Key] = runs = new PlanRuns([study.GetPoint(row)], study.Runner, study.Measure, budget);
            runs.Sampled += (_, _) => onRun();
        }

        using var samples = runs.EnumerateFrom(candidate: 0, first).GetEnumerator();
        while (HasRuns && samples.MoveNext())
        {
            yield return samples.Current;
        }
    }

    private Trial CreateTrial() =>
        new([.. study.Targets.Select(target => new SequentialMeanTest(target.Least, target.Demand.Slack))], Error);

    private ImmutableArray<double> Score(PlanSample run) => [.. study.Targets.Select(target => target.Score(run))];

    /// <summary>Returns the mean share of the deadline that the runs of the first look take.</summary>
    private double MeasureShare(PlanCandidate row) =>
        row.Samples.Take(FirstRuns).Average(run => study.Deadline.Measure([run])) / study.Deadline.LimitSeconds;

    private PlanCandidate Store(PlanCandidate row)
    {
        // The times of a run that failed say nothing about other pairs.
        var isLate = row.Samples.All(run => !run.HasFailed && !run.Delays.IsEmpty && study.Deadline.Score(run) == 0);
        if (isLate && row.Samples.MinBy(run => run.MeanSeconds) is { } fastest)
        {
            _lateRuns[SitePair.Of(row)] = fastest;
        }

        return _rows[SitePair.Of(row)] = row;
    }

    private bool IsRuledOut(SitePair pair) => _lateRuns.Any(
        late => pair.BoundSeconds(late.Key, late.Value, _hasSteadyChains) > LateShare * study.Deadline.LimitSeconds);

    /// <param name="found">The pair that replaces the best step; null for none.</param>
    private PlanState Conclude(PlanState steps, PlanCandidate? found)
    {
        var rows = _rows.Values.OrderBy(row => (row.Sites, row.Shards)).Select(Judge);
        return steps with { Candidates = [.. rows] };

        PlanCandidate Judge(PlanCandidate row)
        {
            // A miss is not certain while some pair is too close to call.
            if (row is { Reason: PlanReason.TooClose, IsOutranked: false } && (found ?? steps.Best) is null)
            {
                return row with { Verdict = PlanVerdict.Open, Reason = PlanReason.None };
            }

            if (found is null || row.Key == found.Key || row.Verdict is not (PlanVerdict.Open or PlanVerdict.Answer))
            {
                return row;
            }

            if (SitePair.Of(found).IsCheaperThan(SitePair.Of(row)))
            {
                return study.IsQuick ? row : row with { Verdict = PlanVerdict.Dearer };
            }

            // Fewer shards on the same sites were slower at the first look, and so were not tested.
            var isUntested = row.Sites == found.Sites && row.Samples.Count <= FirstRuns;
            return isUntested ? Refuse(row with { IsOutranked = true }, PlanReason.TooClose) : row;
        }
    }
}
