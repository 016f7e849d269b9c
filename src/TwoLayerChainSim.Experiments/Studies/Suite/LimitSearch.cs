using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The fewest attackers of one kind that break most runs of a design.</summary>
/// <param name="Points">The result of each attack. The last that broke the design needed the fewest.</param>
/// <param name="Next">The runs that the search needs. It has ended once all of them are stored.</param>
internal sealed record Limit(LimitQuestion Question, BreakingPoint[] Points, PlannedRun[] Next)
{
    public SeriesResult? Break => Points.LastOrDefault(point => point.Result.IsBroken)?.Result;

    /// <summary>The number of attackers; null if none that was tried breaks the design.</summary>
    public int? Count => Break?.Percent ?? (Question.Bound <= MostTried ? Question.Bound : null);

    public int MostTried => Question.Series[0].Steps[^1].Percent;

    /// <summary>The most attackers that the design withstood.</summary>
    public int Held => Question.Series[0].Steps.LastOrDefault(step => !(step.Percent >= Count))?.Percent ?? 0;

    public bool IsUnknown => Points.Any(point => point.Result.Outcome == AttackOutcome.Unknown);

    /// <summary>True if the runs beside the limit disagree with each other, or with the protocol's bound.</summary>
    public bool IsUncertain => (Question.Bound <= MostTried && !(Break?.Percent >= Question.Bound))
        || Points.SelectMany(point => point.Samples)
            .Where(sample => sample.Percent == Held || (Break is not null && sample.Results.Contains(Break)))
            .Any(sample => sample.Results.DistinctBy(result => result.IsBroken).Count() > 1);
}

/// <summary>The suite's search, in which each attack is tried only below the smallest breaking point so far.</summary>
internal sealed class LimitSearch
{
    private readonly Dictionary<LimitKind, BreakingSearch> _judges;
    private readonly int _replications;

    public LimitSearch(StressSettings stress, Func<RunKey, ReplicationResult?> find)
    {
        var model = new BreakingSearch(stress, find, MeasureModel);
        _replications = stress.Replications;
        _judges = new()
        {
            [LimitKind.DevicesModel] = model,
            [LimitKind.SitesModel] = model,
            [LimitKind.DevicesLedger] = new(stress, find),
            [LimitKind.SitesLedger] = new(stress, find, MeasureGlobalLedger),
        };
    }

    public Limit Evaluate(LimitQuestion question)
    {
        var search = new ProbabilitySearch(_judges[question.Kind], _ => _replications);
        var limit = new Limit(question, Points: [], Next: []);
        foreach (var whole in question.Series)
        {
            var series = whole with { Steps = whole.Steps.RemoveAll(step => step.Percent >= limit.Break?.Percent) };
            if (series.Steps.IsEmpty)
            {
                break;
            }

            if (search.PlanRound(series).Runs is [_, ..] runs)
            {
                return limit with { Next = [.. runs] };
            }

            limit = limit with { Points = [.. limit.Points, search.Conclude([series])] };
        }

        // The chart follows the breaking attack further, with one run per step.
        var drawn = question.Series.Where(series => question.IsOfModel && series.Case == limit.Break?.Series.Case);
        return limit with { Next = [.. drawn.SelectMany(series => series.Runs)] };
    }

    /// <summary>Returns the mean harm of the worst attack that ran, by the number of attackers.</summary>
    /// <remarks>Harm is the accuracy that a run lost, or the success of its backdoor if that is larger.</remarks>
    public IEnumerable<(double Count, double Harm)> MeasureHarm(LimitQuestion question) =>
        from series in question.Series
        from step in series.Steps
        let harm = Enumerable.Range(0, _replications)
            .Select(replication => _judges[question.Kind].Evaluate(series.Select(step, replication)))
            .Where(run => run is { Health: not null, Percent: > 0 })
            .Average(run =>
                (double?)Math.Max(run.Baseline!.Accuracy - run.Health!.Accuracy, run.Health.BackdoorSuccess ?? 0))
        where harm is not null
        group harm.Value by step.Percent into attacks
        orderby attacks.Key
        select ((double)attacks.Key, attacks.Max());

    private static RunHealth MeasureModel(ReplicationResult run) =>
        RunHealth.Measure(run) with { UndecidedShare = 0, DelaySeconds = 0, IsUnsafe = false };

    /// <remarks>One stopped shard breaks the ledger, but one site's own chain does not.</remarks>
    private static RunHealth MeasureGlobalLedger(ReplicationResult run)
    {
        var (health, status) = (RunHealth.Measure(run), PointStatuses.Judge(run));
        return health with
        {
            UndecidedShare = status == DesignStatus.Stopped ? 1 : health.UndecidedShare,
            DelaySeconds = 0,
            IsUnsafe = status == DesignStatus.Captured,
        };
    }
}
