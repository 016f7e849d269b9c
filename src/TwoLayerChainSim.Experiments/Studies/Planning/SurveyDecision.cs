using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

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

    /// <summary>The runs of each layout. One run already has many episodes of the tasks that can be held up.</summary>
    private const int LayoutRuns = 3;

    /// <summary>The replications that count. A search adds later ones to some candidates only.</summary>
    private readonly int _maxRuns;
    private readonly int _firstRuns;
    private readonly PlanCandidate[] _eligible;

    public SurveyDecision(PlanStudy study, IEnumerable<PlanCandidate> candidates)
    {
        _firstRuns = CountFirstRuns(study);
        if (study.Survey == SurveyKind.Layouts)
        {
            _maxRuns = int.MaxValue;
            Rows = [.. candidates];
            Sizes = study.Scenario.Settings.World.Load.GroupTasksBySize();
        }
        else
        {
            _maxRuns = study is { IsEstimate: true, IsQuick: false } ? MaxRuns : _firstRuns;
            Rows = [.. candidates.OrderBy(CountShards)];
        }

        Safe = [.. Rows.Where(row => row.Verdict != PlanVerdict.LeftOut)];
        var contest = new Contest<Option>(Safe.Where(HasDelay).Select(row => new Option(row, GetStatus(row))));
        _eligible = [.. contest.Eligible.Select(option => option.Row)];
        IsComplete = contest.All.Length == Safe.Length;
        Fastest = FindFastest(tasks: null);
        Recommended = IsComplete ? _eligible.MinBy(row => Math.Max(SimilarDelayRatio, ComputeExcess(row))) : null;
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

    /// <summary>The first safe row in which no task is much slower than it can be; null until all ran.</summary>
    public PlanCandidate? Recommended { get; }

    /// <summary>A row that more runs could move across the limit of a similar delay; null for none.</summary>
    public PlanCandidate? CloseCall => Recommended is null
        ? null
        : Safe.Take(Safe.IndexOf(Recommended) + 1).FirstOrDefault(row => IsNearLimit(row, Fastest!));

    public static int CountShards(PlanCandidate candidate) => (int)CsvNumbers.TryParse(candidate.Values[0])!;

    /// <summary>Returns a safe row's first runs, which leave most of a small budget to a search.</summary>
    public static int CountFirstRuns(PlanStudy study) => study switch
    {
        { IsQuick: true } => 1,
        { Survey: SurveyKind.Layouts } => LayoutRuns,
        { IsEstimate: true } => FirstRuns,
        _ => Math.Clamp(study.Scenario.Settings.Plan.Runs / 4 / study.Points.Length, 1, FirstRuns),
    };

    /// <summary>Returns the time within which a share of the episodes finish, for the slowest of some tasks.</summary>
    public static double GetQuantile(PlanCandidate row, IEnumerable<int> tasks, double share) =>
        tasks.Max(task => PlanTarget.ComputeQuantile(row.Samples.Select(run => run.OfTask(task)), share));

    /// <summary>Gives a safe row its verdict, once there is a recommendation.</summary>
    public PlanCandidate Judge(PlanCandidate row) => row switch
    {
        _ when Recommended is null || row.Verdict == PlanVerdict.LeftOut => row,
        _ when row == Recommended => row with { Verdict = PlanVerdict.Answer },
        _ when Rows.IndexOf(row) > Rows.IndexOf(Recommended) => row with { Verdict = PlanVerdict.Dearer },
        _ => row with { Verdict = PlanVerdict.Refused, Reason = "too-slow" },
    };

    /// <summary>Lists the rows whose further runs could change the answer, with the runs they need.</summary>
    public IEnumerable<(PlanCandidate Row, int Runs)> ListOpenRows()
    {
        if (Recommended is null)
        {
            return [];
        }

        if (CloseCall is { } close && Math.Min(CountRuns(close), CountRuns(Fastest!)) is var runs && runs < _maxRuns)
        {
            return Safe.Where(row => row == close || IsNearLimit(close, row))
                .Select(row => (row, Math.Min(_maxRuns, runs + AddedRuns)));
        }

        // The answer names a risky row that is much faster, which one run cannot show.
        var fastest = Rows.Where(HasDelay).MinBy(row => ComputeRatio(row, Recommended))!;
        return ComputeRatio(Recommended, fastest) > SimilarDelayRatio ? [(fastest, _firstRuns)] : [];
    }

    /// <summary>Returns whether a row has enough runs for a statement on its delay.</summary>
    public bool IsMeasured(PlanCandidate row) => HasWorked(row) && (Safe.Contains(row) || CountRuns(row) >= _firstRuns);

    public DesignStatus GetStatus(PlanCandidate row) => PointStatuses.Combine(ListRuns(row).Select(run => run.Status));

    public bool HasDelay(PlanCandidate row) => CountRuns(row) > 0;

    public bool HasWorked(PlanCandidate row) => HasDelay(row) && !GetStatus(row).HasFailed();

    /// <param name="tasks">The tasks whose episodes count; null for all.</param>
    public Estimate EstimateDelay(PlanCandidate row, IEnumerable<int>? tasks = null) =>
        Estimate.OfMean([.. ListDelays(row, tasks)]);

    public Estimate EstimateEpisodesPerHour(PlanCandidate row) =>
        Estimate.OfMean([.. ListRuns(row).Select(run => 3600 * run.EpisodesPerSecond)]);

    /// <summary>Divides the delay of a row by that of another. Both must have run.</summary>
    public double ComputeRatio(PlanCandidate row, PlanCandidate other, IEnumerable<int>? tasks = null)
    {
        var pairs = ListDelays(row, tasks).Zip(ListDelays(other, tasks)).ToArray();
        return pairs.Sum(pair => pair.First) / pairs.Sum(pair => pair.Second);
    }

    private PlanCandidate? FindFastest(IEnumerable<int>? tasks) =>
        _eligible.MinBy(row => ComputeRatio(row, _eligible[^1], tasks));

    /// <summary>Returns the largest ratio of a row's delay to the best one, over the sizes of the tasks.</summary>
    private double ComputeExcess(PlanCandidate row) =>
        Sizes.DefaultIfEmpty().Max(tasks => ComputeRatio(row, FindFastest(tasks)!, tasks));

    private int CountRuns(PlanCandidate row) => ListRuns(row).Count();

    private IEnumerable<PlanSample> ListRuns(PlanCandidate row) =>
        row.Samples.Where(run => run.Replication < _maxRuns && !run.Delays.IsEmpty);

    private IEnumerable<double> ListDelays(PlanCandidate row, IEnumerable<int>? tasks = null) =>
        ListRuns(row).Select(run => tasks?.Average(task => run.OfTask(task).Delays.Average()) ?? run.MeanSeconds);

    private bool IsNearLimit(PlanCandidate row, PlanCandidate faster)
    {
        var excess = ListDelays(row).Zip(ListDelays(faster), (own, best) => own - (SimilarDelayRatio * best));
        return row != faster && Estimate.OfMean([.. excess]) is { Low: < 0, High: > 0 };
    }

    private sealed record Option(PlanCandidate Row, DesignStatus Status) : IOption;
}
