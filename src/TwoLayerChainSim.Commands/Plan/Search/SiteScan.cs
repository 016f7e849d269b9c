using TwoLayerChainSim.Commands.Plan.Questions;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The search among all pairs of sites and shards, beside the steps of a <see cref="SiteAxis"/>.</summary>
/// <remarks>
/// There can be thousands of pairs. The scan starts at the fewest sites, and skips each pair that the runs of another
/// show to be late. The others get a first look. Pairs with equal sites share their random draws, so that look ranks
/// them, and only the most promising one is tested.
/// </remarks>
/// <param name="reserved">The runs of the budget that the scan must leave.</param>
/// <param name="onRun">Called after each run.</param>
internal sealed partial class SiteScan(PlanStudy study, PlanBudget budget, int reserved, Action onRun)
{
    /// <summary>The probability of a false verdict on a pair.</summary>
    private const double Error = 0.025;

    /// <summary>The runs after which a pair that has not passed is too close to call.</summary>
    private const int MaxRuns = 300;

    /// <summary>The same once close calls have taken most of the budget. It allows for about one late run.</summary>
    private const int MaxRunsWhenShort = 160;

    /// <summary>The share of the deadline from which a lower bound rules a pair out, despite noise.</summary>
    private const double LateShare = 1.05;

    /// <summary>The share of the deadline within which a pair is tested before faster ones with more shards.</summary>
    private const double ClearShare = 0.9;

    /// <summary>The ratio of delays that is not worth a second test of the same sites once runs are short.</summary>
    private const double SlightGain = 1.05;

    /// <summary>The multiple of the accepted risk from which more shards on the same sites are unsafe too.</summary>
    /// <remarks>Smaller shards that tolerate as many compromised sites are safer, but only about twice.</remarks>
    private const double HopelessRisk = 10;

    private readonly Dictionary<SitePair, PlanCandidate> _rows = [];
    private readonly Dictionary<RunKey, (PlanRuns Runs, int Position)> _runs = [];

    /// <summary>The fastest run of each pair whose runs were all late.</summary>
    private readonly Dictionary<SitePair, PlanSample> _lateRuns = [];

    private readonly bool _hasSteadyChains =
        !study.HasTotalLoad && !study.HasOutages && !PlanAssumptions.HasUntypicalStart(study.Scenario);

    /// <summary>True if failed sites lead in turn, which they do more often in smaller shards.</summary>
    private readonly bool _hasTimeoutsByShards = study.HasOutages && study.Scenario.RotatesLeaders;

    /// <summary>The runs of the first look. Two late ones refuse a pair.</summary>
    private int FirstRuns => study.IsQuick && !study.HasOutages ? 1 : 2;

    private bool HasRuns => budget.IsOpen && budget.Left > reserved;

    /// <summary>True once the remaining runs are needed to confirm a step, in place of a cheaper pair.</summary>
    private bool IsShortOfRuns => !study.IsQuick && budget.Left <= reserved + (budget.Runs / 2);

    /// <summary>Adds the pairs between the steps, and makes the first good pair or step the answer.</summary>
    /// <param name="steps">The state after the search for a likely step.</param>
    /// <param name="stepRuns">The runs of that search.</param>
    /// <param name="stepKeys">The steps, in the order of their positions in those runs.</param>
    public PlanState Complete(PlanState steps, PlanRuns stepRuns, IEnumerable<RunKey> stepKeys)
    {
        foreach (var (position, key) in stepKeys.Index())
        {
            _runs[key] = (stepRuns, position);
        }

        foreach (var step in steps.Candidates)
        {
            Store(step);
        }

        // A quick plan confirms nothing, so only a pair before the likely step can replace that.
        var end = study.IsQuick ? steps.Best ?? steps.Open.FirstOrDefault(step => step.Samples.Count == 0) : null;
        var all = SiteAxis.ListAllPairs(study.Scenario, [.. _rows.Keys])
            .TakeWhile(pair => end is null || pair.IsCheaperThan(SitePair.Of(end)));
        int? untried = null;
        foreach (var pairs in all.GroupBy(pair => pair.Sites))
        {
            if (untried is null && IsShortOfRuns && pairs.Any(IsNew))
            {
                untried = pairs.Key;
            }

            var contenders = LookAt(untried is null ? pairs : pairs.Where(_rows.ContainsKey));
            if (untried is not null && contenders is not null)
            {
                // A first look that is only just in time is no reason to advise a pair.
                var doubtful = contenders.Where(row => MeasureShare(row) > ClearShare).ToList();
                doubtful.ForEach(row => Store(row with { LooksGood = false }));
                contenders.RemoveAll(doubtful.Contains);
            }

            if (contenders is not null && FindGood(contenders) is { } good)
            {
                var found = SeekFewerSites(good);
                return Conclude(steps with { UntriedSites = untried < found.Sites ? untried : null }, found);
            }

            if (contenders is null || (contenders.Count > 0 && !HasRuns))
            {
                return Conclude(steps with { UntriedSites = untried ?? pairs.Key }, found: null);
            }
        }

        var last = ContinueCloseCalls();
        return Conclude(steps with { UntriedSites = untried >= last?.Sites ? null : untried }, last);
    }

    private bool IsNew(SitePair pair) => !_rows.ContainsKey(pair) && !IsRuledOut(pair)
        && !_rows.Values.Any(row => row.Sites == pair.Sites && row.Reason == PlanReason.Crowded);

    /// <summary>Gives the new pairs and the open steps of one number of sites their first look.</summary>
    /// <returns>Those that their first runs do not refuse; null if the runs have ended.</returns>
    private List<PlanCandidate>? LookAt(IEnumerable<SitePair> pairs)
    {
        List<PlanCandidate> contenders = [];
        foreach (var pair in pairs)
        {
            var step = _rows.GetValueOrDefault(pair);
            if (IsNew(pair) || (step?.Verdict == PlanVerdict.Open && !study.IsQuick))
            {
                if (!HasRuns)
                {
                    return null;
                }

                var row = step ?? Add(pair);
                row = Store(row.Verdict == PlanVerdict.Open ? Test(row, first: 0, FirstRuns) : row);
                var mayPass = row.LooksGood || !study.IsQuick || row.HasRandomOutage;
                if (row is { Verdict: PlanVerdict.Open, Samples.Count: > 0 } && mayPass)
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

    private PlanCandidate Add(SitePair pair)
    {
        var row = study.AddCandidate(SiteAxis.WriteValue(study.Scenario, pair));
        var isFirst = row.Verdict == PlanVerdict.Open && _rows.Keys.All(other => other.Sites != pair.Sites);
        return isFirst && CrowdedSites.AreLate(study, row) ? row.LeaveOutFor(PlanReason.Crowded) : row;
    }

    /// <summary>Tests pairs with equal sites, the most promising first; null if no pair has passed.</summary>
    private PlanCandidate? FindGood(List<PlanCandidate> contenders)
    {
        // If the first choice fails, the call is close. The fastest pair then decides it for all the others.
        var firstChoice = contenders.OrderBy(row => Math.Max(ClearShare, MeasureShare(row))).Take(1);
        foreach (var contender in firstChoice.UnionBy(contenders.OrderBy(MeasureShare), row => row.Key))
        {
            var row = Store(FindFasterMiss(contender) is { } miss ? Follow(contender, miss) : Confirm(contender));
            if (row.Verdict == PlanVerdict.Answer || (study.IsQuick && row.LooksGood))
            {
                return row;
            }

            if (IsShortOfRuns && FinishLikelyPass() is { } passed)
            {
                return passed;
            }
        }

        return null;
    }

    /// <summary>Returns a pair with equal sites that was tested without success, although it is faster.</summary>
    /// <remarks>If more shards meet more timeouts, their miss says nothing about fewer.</remarks>
    private PlanCandidate? FindFasterMiss(PlanCandidate contender) => _rows.Values.FirstOrDefault(
        row => row.Sites == contender.Sites && row.Samples.Count > FirstRuns && study.Targets.Length == 1
            && (!_hasTimeoutsByShards || row.Shards < contender.Shards)
            && row.Verdict is PlanVerdict.Refused or PlanVerdict.Open && !row.Samples.Any(run => run.HasFailed)
            && row.Samples.Any(run => study.Deadline.Score(run) < 1) && IsAsFast(row, contender));

    /// <remarks>A pair that is usually early misses by rare slow runs, which a slight gain hardly prevents.</remarks>
    private bool IsAsFast(PlanCandidate row, PlanCandidate other)
    {
        var share = MeasureShare(row);
        return share <= MeasureShare(other) * (IsShortOfRuns && share <= ClearShare ? SlightGain : 1);
    }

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
            return Test(row, first: 0, OutageRounds.CountLikelyRuns(study.ScenarioOf(row)));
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
        row = Test(row, first: PlanSearch.Batch, Math.Clamp((budget.Left - reserved) / 5, MaxRunsWhenShort, MaxRuns));
        return row is { Verdict: PlanVerdict.Open, HasFailed: false } && HasRuns
            ? Refuse(row, PlanReason.TooClose)
            : row;
    }

    /// <summary>Runs a new trial of a pair until it has a verdict, or no prospect of passing.</summary>
    private PlanCandidate Test(PlanCandidate row, int first, int count, Predicate<Trial>? isHopeless = null)
    {
        var trial = CreateTrial();
        List<PlanSample> samples = [.. row.Samples.Where(run => run.Replication < first)];
        foreach (var run in Enumerate(row, first).Take(count))
        {
            samples.Add(run);
            trial.Add(Score(run));
            if (trial.Meets is not null || (isHopeless?.Invoke(trial) ?? IsHopeless(trial, count)))
            {
                break;
            }
        }

        var looksGood = trial.Runs > 0 && trial.Bets.All(bet => bet.LooksMet);
        row = row with { Samples = samples, Trial = trial, LooksGood = looksGood };
        var (runs, position) = OpenRuns(row);
        row = row with { HasFailed = runs.HasFailed(position) };
        return trial.Meets switch
        {
            true => row with { Verdict = PlanVerdict.Answer },
            false => row.Reject(study.Targets[trial.Worst].Reason),
            null => row,
        };
    }

    private bool IsHopeless(Trial trial, int count)
    {
        if (study.IsQuick)
        {
            // Not even perfect scores in the remaining runs would reach the required mean.
            return trial.Runs >= FirstRuns
                && trial.Bets.Any(bet => trial.Runs * (1 - bet.Mean) > count * (1 - bet.RequiredMean));
        }

        var isBehind = trial.Bets.Any(bet => !bet.LooksMet);
        return trial.Runs >= PlanSearch.Batch && (isBehind || trial.Runs + trial.RunsToGo() > count);
    }

    private (PlanRuns Runs, int Position) OpenRuns(PlanCandidate row)
    {
        if (!_runs.TryGetValue(row.Key, out var opened))
        {
            var runs = new PlanRuns([study.GetFirstRun(row)], study.Runner, study.Measure, budget);
            runs.Sampled += (_, _) => onRun();
            _runs[row.Key] = opened = (runs, 0);
        }

        return opened;
    }

    private IEnumerable<PlanSample> Enumerate(PlanCandidate row, int first)
    {
        var (runs, position) = OpenRuns(row);
        using var samples = runs.EnumerateFrom(position, first).GetEnumerator();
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

    /// <param name="found">The answer; null for none.</param>
    private PlanState Conclude(PlanState steps, PlanCandidate? found)
    {
        // The pair under test when the runs end must not displace a cheaper one that has more evidence.
        var rival = _rows.Values.Where(row => row is { Verdict: PlanVerdict.Open, LooksGood: true, HasFailed: false })
            .Max(MeasureEvidence);
        var rows = _rows.Values.OrderBy(row => (row.Sites, row.Shards)).Select(Judge);
        return steps with { Candidates = [.. rows] };

        static double? MeasureEvidence(PlanCandidate row) => row.Trial?.Bets.Min(bet => bet.UpperWealth);

        PlanCandidate Judge(PlanCandidate row)
        {
            // A miss is not certain while some pair is too close to call.
            if (row is { Reason: PlanReason.TooClose, IsOutranked: false } && found is null)
            {
                var looksGood = IsLongCloseCall(row) && MeasureEvidence(row) >= rival;
                return row with { Verdict = PlanVerdict.Open, Reason = PlanReason.None, LooksGood = looksGood };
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
