using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The rows that a plan times before it tests any target.</summary>
internal enum SurveyKind
{
    None,

    /// <summary>The numbers of shards.</summary>
    Shards,

    /// <summary>For unequal tasks: one chain for all, shards by area, or a chain each.</summary>
    Layouts,
}

/// <summary>The delay of each row of a survey, and the row that it recommends.</summary>
/// <remarks>Rows are compared in the replications that both have, because those share their radio.</remarks>
internal sealed class SurveyDecision
{
    /// <summary>The ratio to the best delay up to which an earlier row is preferred.</summary>
    public const double SimilarDelayRatio = 1.1;

    /// <summary>The first runs of each safe number of shards, those added at a time, and their maximum.</summary>
    public const int FirstRuns = 4, AddedRuns = 2, MaxRuns = 12;

    /// <summary>The fewest runs of the advice, which needs an interval.</summary>
    private const int AdviceRuns = 3;

    /// <summary>The error of a ratio of two single runs, for runs that are too few to show their own spread.</summary>
    private const double RatioNoise = 0.05;

    /// <summary>The error of a ratio with a scaled brief run. Queues settle differently in each row.</summary>
    private const double ScaledRatioNoise = 0.25;

    /// <summary>The replications that count. A search adds later ones to some candidates only.</summary>
    private readonly int _maxRuns;
    private readonly PlanStudy _study;
    private readonly PlanCandidate[] _eligible;

    public SurveyDecision(PlanStudy study, IEnumerable<PlanCandidate> candidates)
    {
        _study = study;
        _maxRuns = study.IsQuick ? 1 : study.HasTargets ? FirstRuns : MaxRuns;
        if (study.Survey == SurveyKind.Layouts)
        {
            Rows = [.. candidates];
            Sizes = study.Scenario.Settings.World.Load.GroupTasksBySize();
        }
        else
        {
            Rows = [.. candidates.OrderBy(row => row.Shards)];
        }

        Safe = [.. Rows.Where(row => row.Verdict != PlanVerdict.LeftOut)];
        var contest = new Contest<Option>(Safe.Where(HasDelay).Select(row => new Option(row, GetStatus(row))));
        _eligible = [.. contest.Eligible.Select(option => option.Row).Where(row => !row.IsOverloaded)];
        IsComplete = contest.All.Length == Safe.Length;
        Fastest = FindFastest(tasks: null);
        if (study.HasTotalLoad)
        {
            Recommended = Safe.TakeWhile(HasDelay).FirstOrDefault(_eligible.Contains);
            return;
        }

        var best = _eligible.MinBy(row => Math.Max(SimilarDelayRatio, ComputeExcess(row)));

        // Rows run from the last to the first. Before one that is too slow, all are expected to be slower still.
        var isBracketed = best is not null && best != _eligible[0]
            && Safe.SkipWhile(row => row != _eligible[0]).All(HasDelay);
        Recommended = IsComplete || isBracketed ? best : null;
    }

    /// <summary>All candidates, the simplest first.</summary>
    public ImmutableArray<PlanCandidate> Rows { get; }

    public ImmutableArray<PlanCandidate> Safe { get; }

    /// <summary>Unequal tasks by the size of their model, the smallest first; empty for equal tasks.</summary>
    public IGrouping<int, int>[] Sizes { get; } = [];

    /// <summary>The most runs behind a delay.</summary>
    public int Runs => Rows.Max(CountRuns);

    /// <summary>True if every safe row has a delay.</summary>
    public bool IsComplete { get; }

    /// <summary>The safe and working row with the lowest delay; null if none has run.</summary>
    public PlanCandidate? Fastest { get; }

    /// <summary>The first safe row in which no task is much slower than it can be; null until it is known.</summary>
    /// <remarks>Under a total load of transactions, it is the first safe row that carries the load.</remarks>
    public PlanCandidate? Recommended { get; }

    /// <summary>A row that more runs could move across the limit of a similar delay; null for none.</summary>
    public PlanCandidate? CloseCall => ListCloseCalls().FirstOrDefault();

    /// <summary>True if even the simplest row is too risky, and no other is safe.</summary>
    public bool IsNoneSafe => Safe.IsEmpty && Rows[0].Reason == PlanReason.TooRisky;

    /// <summary>True if some rows are safe, but background transactions overload all of them.</summary>
    public bool IsAllOverloaded =>
        Rows.Any(row => row.IsOverloaded && !row.IsUnsafe)
        && Safe.All(row => row.IsOverloaded && row.Verdict != PlanVerdict.Answer);

    /// <summary>The row with the lowest risk of capture; null if no risk is known.</summary>
    public PlanCandidate? Safest =>
        Rows.Where(row => row.Safety is not null).MinBy(row => row.Safety!.Risk.Probability);

    /// <summary>Returns a safe row's first runs, which leave most of a small budget to a search.</summary>
    public static int CountFirstRuns(PlanStudy study, PlanCandidate row) => study switch
    {
        { IsQuick: true } or { HasTotalLoad: true } => 1,
        { HasTargets: false } => study.CountCheapRuns(row.Work),
        _ => Math.Clamp(study.Scenario.Settings.Plan.Runs / 4 / study.Points.Length, 1, study.CountCheapRuns(row.Work)),
    };

    /// <summary>Returns the time within which a share of the episodes finish, for the slowest of some tasks.</summary>
    public static double GetQuantile(PlanCandidate row, IEnumerable<int> tasks, double share) =>
        tasks.Max(task => PlanTarget.ComputeQuantile(row.Samples.Select(run => run.OfTask(task)), share));

    /// <summary>Gives a safe row its verdict, once there is a recommendation.</summary>
    public PlanCandidate Judge(PlanCandidate row) => row switch
    {
        { IsOverloaded: true, Verdict: PlanVerdict.Open } => row.Reject(PlanReason.Overloaded),
        _ when Recommended is null || !HasDelay(row) || row.Verdict == PlanVerdict.LeftOut => row,
        _ when row == Recommended => row with { Verdict = PlanVerdict.Answer },
        _ when Rows.IndexOf(row) > Rows.IndexOf(Recommended) => row with { Verdict = PlanVerdict.Dearer },
        _ => row with { Verdict = PlanVerdict.Refused, Reason = PlanReason.TooSlow },
    };

    /// <summary>Lists the rows whose further runs could change the advice, with the runs they need.</summary>
    public IEnumerable<(PlanCandidate Row, int Runs)> ListOpenRows()
    {
        if (_study.HasTotalLoad)
        {
            return Safe.TakeWhile(row => row != Recommended).Where(row => !HasDelay(row)).Take(1)
                .Select(row => (row, 1));
        }

        if (Recommended is null)
        {
            // Many shards are the cheapest to simulate. No advice rests on fewer than two rows.
            return Safe.Where(row => !HasDelay(row)).Reverse().Take(_eligible is [] ? 2 : 1)
                .Select(row => (row, CountFirstRuns(_study, row)));
        }

        var deciding = ListCloseCalls().Append(Recommended).SelectMany(row => new[] { row, FindRival(row) });
        if (deciding.FirstOrDefault(IsScaled) is { } scaled)
        {
            return [(scaled, 1)];
        }

        return ListCloseCalls().Select(ListRunsToDecide).FirstOrDefault(open => open.Any(), []);
    }

    /// <summary>Lists the rows whose figures the answer quotes, if they need more runs for that.</summary>
    public IEnumerable<(PlanCandidate Row, int Runs)> ListQuotedRows()
    {
        if (Recommended is null)
        {
            yield break;
        }

        yield return (Recommended, Math.Min(AdviceRuns, _maxRuns));

        // The answer names a risky row that is much faster.
        var fastest = Rows.Where(HasDelay).MinBy(row => ComputeRatio(row, Recommended))!;
        if (ComputeRatio(Recommended, fastest) > SimilarDelayRatio && !IsMeasured(fastest))
        {
            yield return (fastest, CountFirstRuns(_study, fastest));
        }
    }

    /// <summary>Returns whether a row has enough runs for a statement on its delay.</summary>
    public bool IsMeasured(PlanCandidate row) =>
        HasWorked(row) && (Safe.Contains(row) || CountRuns(row) >= CountFirstRuns(_study, row));

    /// <summary>Returns whether a row's delay rests on too few runs for a useful interval.</summary>
    public bool IsRough(PlanCandidate row) => CountRuns(row) is > 0 and < AdviceRuns;

    public DesignStatus GetStatus(PlanCandidate row) => PointStatuses.Combine(ListRuns(row).Select(run => run.Status));

    public bool HasDelay(PlanCandidate row) => CountRuns(row) > 0;

    public bool HasWorked(PlanCandidate row) => HasDelay(row) && !GetStatus(row).HasFailed() && !row.IsOverloaded;

    /// <param name="tasks">The tasks whose episodes count; null for all.</param>
    public Estimate EstimateDelay(PlanCandidate row, IEnumerable<int>? tasks = null) =>
        Estimate.OfMean([.. ListDelays(row, tasks)]);

    public Estimate EstimateEpisodesPerHour(PlanCandidate row) =>
        Estimate.OfMean([.. ListRuns(row).Select(run => 3600 * ComputeThroughput(run))]);

    public Estimate EstimateUpdatesPerSecond(PlanCandidate row) =>
        Estimate.OfMean([.. ListRuns(row).Select(run => run.Updates * ComputeThroughput(run))]);

    /// <summary>Divides the delay of a row by that of another. Both must have run.</summary>
    public double ComputeRatio(PlanCandidate row, PlanCandidate other, IEnumerable<int>? tasks = null)
    {
        var pairs = ListDelays(row, tasks).Zip(ListDelays(other, tasks)).ToArray();
        return pairs.Sum(pair => pair.First) / pairs.Sum(pair => pair.Second);
    }

    /// <summary>Returns the largest ratio of a row's delay to the best one, over the sizes of the tasks.</summary>
    public double ComputeExcess(PlanCandidate row) => ComputeRatio(row, FindRival(row), FindWorstTasks(row));

    private static bool IsScaled(PlanCandidate row) => row.Samples.Any(run => run.IsScaled);

    private PlanCandidate? FindFastest(IEnumerable<int>? tasks) =>
        _eligible.MinBy(row => ComputeRatio(row, _eligible[^1], tasks));

    /// <summary>Uses Little's law for concurrent tasks, because a count misses their unfinished episodes.</summary>
    private double ComputeThroughput(PlanSample run) => _study.Scenario.Settings.World.Load.Tasks is > 1 and var tasks
        ? Enumerable.Range(0, tasks).Sum(task => 1 / run.OfTask(task).Delays.Average())
        : run.EpisodesPerSecond;

    /// <summary>Returns the tasks whose delay in a row is furthest from their best; null for equal tasks.</summary>
    private IGrouping<int, int>? FindWorstTasks(PlanCandidate row) =>
        Sizes.MaxBy(tasks => ComputeRatio(row, FindFastest(tasks)!, tasks));

    private PlanCandidate FindRival(PlanCandidate row) => FindFastest(FindWorstTasks(row))!;

    private IEnumerable<PlanCandidate> ListCloseCalls() => _eligible.Take(Array.IndexOf(_eligible, Recommended) + 1)
        .Where(row => !_study.HasTotalLoad && IsNearLimit(row, FindRival(row)));

    private IEnumerable<(PlanCandidate Row, int Runs)> ListRunsToDecide(PlanCandidate close)
    {
        var runs = Math.Min(CountRuns(close), CountRuns(FindRival(close)));
        var limit = Math.Min(_maxRuns, AdviceRuns * CountFirstRuns(_study, close));
        var wanted = Math.Min(limit, runs + (runs < FirstRuns ? 1 : AddedRuns));
        return _eligible.Where(row => CountRuns(row) < wanted && (row == close || IsNearLimit(close, row)))
            .Select(row => (row, wanted));
    }

    private int CountRuns(PlanCandidate row) => ListRuns(row).Count();

    private IEnumerable<PlanSample> ListRuns(PlanCandidate row) =>
        row.Samples.Where(run => run.Replication < _maxRuns && !run.Delays.IsEmpty);

    private IEnumerable<double> ListDelays(PlanCandidate row, IEnumerable<int>? tasks = null) =>
        ListRuns(row).Select(run => tasks?.Average(task => run.OfTask(task).Delays.Average()) ?? run.MeanSeconds);

    private bool IsNearLimit(PlanCandidate row, PlanCandidate faster)
    {
        var tasks = FindWorstTasks(row);
        double[] excess =
            [.. ListDelays(row, tasks).Zip(ListDelays(faster, tasks), (own, best) => own - (SimilarDelayRatio * best))];
        var noise = IsScaled(row) ? ScaledRatioNoise : RatioNoise;
        return excess.Length < FirstRuns
            ? Math.Abs(ComputeRatio(row, faster, tasks) - SimilarDelayRatio) < noise / Math.Sqrt(excess.Length)
            : row != faster && Estimate.OfMean(excess) is { Low: < 0, High: > 0 };
    }

    private sealed record Option(PlanCandidate Row, DesignStatus Status) : IOption;
}
