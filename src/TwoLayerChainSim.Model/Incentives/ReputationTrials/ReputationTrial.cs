using static TwoLayerChainSim.Model.Incentives.ReputationTrials.ReputationTrialOptions;

namespace TwoLayerChainSim.Model.Incentives.ReputationTrials;

/// <summary>The reputation experiment of Kang et al. 2019, Sec. VII-A, without the network and the chain.</summary>
/// <remarks>
/// Each week, publishers give tasks to the workers they trust, validate the updates, share their opinions and pay for
/// accepted updates. Compromised publishers, which have the highest numbers, report the opposite of what they saw.
/// Random draws are keyed by publisher, worker and week, so trials with the same streams differ only by their
/// reputation scheme.
/// </remarks>
internal sealed class ReputationTrial
{
    private const int HonestPublishers = Publishers - CompromisedPublishers;

    private static readonly int GroupCount = Enum.GetValues<WorkerGroup>().Length;

    private readonly ReputationTrialOptions _options;
    private readonly RandomStreams _streams;
    private readonly ReputationBook _book;

    /// <summary>Creates a trial before its first week.</summary>
    /// <param name="streams">
    /// The random streams. The trial uses one stream "reputation-link" per worker. It uses one stream
    /// "reputation-tasks" per publisher, worker and week.
    /// </param>
    public ReputationTrial(ReputationTrialOptions options, ReputationScheme scheme, RandomStreams streams)
    {
        _options = options;
        _streams = streams;

        // An opinion's uncertainty is the worker's probability of packet loss.
        var success = Enumerable.Range(0, Workers).Select(worker =>
            SuccessProbabilityMin
            + ((1 - SuccessProbabilityMin) * streams.Stream("reputation-link", worker).NextDouble()));
        _book = new ReputationBook(Publishers, [.. success], scheme.Logic);
    }

    /// <summary>Runs all weeks.</summary>
    public IReadOnlyList<ReputationWeek> Run() => [.. Enumerable.Range(1, _options.Weeks).Select(RunWeek)];

    private ReputationWeek RunWeek(int week)
    {
        // Totals per worker group, over the honest publishers.
        var selected = new int[GroupCount];
        var paid = new long[GroupCount];
        var reputation = new double[GroupCount];
        foreach (var (publisher, worker) in SelectPairs())
        {
            var group = GetGroup(worker);
            var (accepted, rejected) = SimulateTasks(publisher, worker, week);
            if (publisher < HonestPublishers)
            {
                // A slot is one week. Each accepted update is paid one token.
                _book.RecordSlot(publisher, worker, accepted, rejected);
                selected[(int)group]++;
                paid[(int)group] += accepted;
            }
            else
            {
                // A compromised publisher reports the opposite.
                _book.RecordSlot(publisher, worker, positive: rejected, negative: accepted);
            }
        }

        foreach (var (publisher, worker) in Pairs(HonestPublishers))
        {
            reputation[(int)GetGroup(worker)] += _book.Reputation(publisher, worker);
        }

        return new ReputationWeek(
            week, Summarise(WorkerGroup.Honest), Summarise(WorkerGroup.LowQuality),
            Summarise(WorkerGroup.LabelFlipper));

        GroupWeek Summarise(WorkerGroup group)
        {
            var workers = Enumerable.Range(0, Workers).Count(worker => GetGroup(worker) == group);
            var pairs = (double)workers * HonestPublishers;
            return new GroupWeek(
                Reputation: reputation[(int)group] / pairs,
                SelectionRate: selected[(int)group] / pairs,
                Income: (double)paid[(int)group] / workers);
        }
    }

    /// <summary>
    /// Selects all pairs that work together this week, before any opinion changes. Compromised publishers select every
    /// worker.
    /// </summary>
    private List<(int Publisher, int Worker)> SelectPairs() => [.. Pairs(Publishers).Where(pair =>
        pair.Publisher >= HonestPublishers
            || _book.Reputation(pair.Publisher, pair.Worker) >= _options.SelectionThreshold)];

    private static IEnumerable<(int Publisher, int Worker)> Pairs(int publishers) =>
        from publisher in Enumerable.Range(0, publishers)
        from worker in Enumerable.Range(0, Workers)
        select (publisher, worker);

    private (int Accepted, int Rejected) SimulateTasks(int publisher, int worker, int week)
    {
        var draws = _streams.Stream("reputation-tasks", ((long)publisher * Workers) + worker, week);
        var tasks = _options.TasksMin + draws.NextInt(_options.TasksMax - _options.TasksMin + 1);
        var rejection = _options.GetRejectionProbability(GetGroup(worker), week);
        var rejected = 0;
        for (var task = 0; task < tasks; task++)
        {
            rejected += draws.NextDouble() < rejection ? 1 : 0;
        }

        return (tasks - rejected, rejected);
    }
}

/// <summary>A named way of computing reputations from opinions.</summary>
internal sealed record ReputationScheme(string Name, SubjectiveLogicOptions Logic)
{
    /// <summary>
    /// The multi-weight subjective logic of Kang et al. 2019: fresh opinions and those of similar publishers count
    /// more.
    /// </summary>
    public static ReputationScheme MultiWeight { get; } = new("multi-weight", new());

    /// <summary>The multi-weight logic without recommendations: each publisher uses only its own opinions.</summary>
    public static ReputationScheme DirectOnly { get; } =
        new("direct-only", new() { Recommendations = Recommendations.Ignored });

    /// <summary>
    /// Traditional subjective logic, which the paper compares with. All recommendations count the same. A freshness of
    /// 1 makes old weeks count as much as recent ones.
    /// </summary>
    public static ReputationScheme Unweighted { get; } = new(
        "unweighted", new() { Freshness = 1, Recommendations = Recommendations.Equally });

    /// <summary>All schemes that a trial compares.</summary>
    public static IReadOnlyList<ReputationScheme> All { get; } = [MultiWeight, DirectOnly, Unweighted];
}

/// <summary>Kind of a worker.</summary>
internal enum WorkerGroup
{
    /// <summary>An honest worker with good data.</summary>
    Honest,

    /// <summary>A worker whose data cover only a few classes.</summary>
    LowQuality,

    /// <summary>A worker that flips labels on purpose.</summary>
    LabelFlipper,
}

/// <summary>The weekly results of a group of workers, as seen by the honest publishers.</summary>
/// <param name="Reputation">
/// Mean reputation at the end of the week, [0, 1], including any recommendations that the scheme uses.
/// </param>
/// <param name="SelectionRate">
/// Share of pairs of an honest publisher and a worker of the group that worked together, [0, 1].
/// </param>
/// <param name="Income">Mean income of a worker in tokens: one for each accepted update.</param>
internal readonly record struct GroupWeek(double Reputation, double SelectionRate, double Income);

/// <summary>A week of a reputation trial.</summary>
/// <param name="Week">Number of the week, from 1.</param>
internal sealed record ReputationWeek(int Week, GroupWeek Honest, GroupWeek LowQuality, GroupWeek LabelFlipper);
