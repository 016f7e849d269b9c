using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>The choice of the runs that one question needs next. It follows from the stored runs alone.</summary>
/// <remarks>
/// The first attack climbs the counts until it breaks the design. Every attack must then fail one step below the
/// limit, or it lowers the limit. So must the most harmful attacks in longer runs.
/// </remarks>
internal sealed class LimitSearch(LimitQuestion question, Func<RunKey, ReplicationResult?> find)
{
    /// <summary>The mean work of a search's runs, as a multiple of the first run's.</summary>
    /// <remarks>Confirmations are longer, attackers add identities, and attacked models share no training.</remarks>
    public const double TypicalWorkFactor = 2.7;

    /// <summary>The number of backdoors, and of other attacks, that get longer runs.</summary>
    private const int ConfirmedAttacks = 2;

    /// <summary>The independent trials of one round. More would keep more processors busy, but waste runs.</summary>
    private const int ParallelTrials = 8;

    private readonly LimitJudge _judge = new(question, find);

    /// <summary>A copy of the guide's search, which tells when that has ended.</summary>
    private readonly LimitSearch? _guide = question.Guide is { } guide ? new(guide, find) : null;

    private bool _hasChart;

    public LimitQuestion Question => question;

    public bool HasEnded { get; private set; }

    /// <summary>Estimates the runs of a search, from those of the default designs with 10 sites × 10 devices.</summary>
    public static int CountTypicalRuns(LimitQuestion question)
    {
        // A mean falls to the first attacker, which leaves nothing to refute or confirm.
        return question.Replications * question.Kind switch
        {
            LimitKind.DevicesModel when question.Guide is not null => 2,
            LimitKind.DevicesModel => question.TakesMean ? 5 : 19,
            LimitKind.SitesModel => question.TakesMean ? 2 : 5,
            LimitKind.DevicesLedger => 9,
            _ => 5,
        };
    }

    /// <summary>Returns the next runs that the limit needs, with their partners; none once it is known.</summary>
    public PlannedRun[] PlanRound()
    {
        _guide?.PlanRound();
        if (HasEnded || _guide is { HasEnded: false })
        {
            return [];
        }

        var limit = _judge.Conclude();
        PlannedRun[] spotChecks =
            [.. _judge.SpotChecks.SelectMany(check => Plan(check.Trial, done: 0, runs: 1)).Where(IsMissing)];
        var runs = spotChecks is [] ? PlanFirstOpen(ListSteps(limit)) : spotChecks;
        HasEnded = runs is [];
        return runs;
    }

    /// <summary>Returns the runs with more attackers than the limit, which only the chart needs.</summary>
    public PlannedRun[] PlanChart()
    {
        _guide?.PlanChart();
        if (_hasChart || !question.Confirms || _guide is { _hasChart: false })
        {
            return [];
        }

        var limit = _judge.Conclude();
        var step = new SearchStep(TryOnce(SelectForChart(limit), question.Counts), ParallelTrials);
        var runs = limit.IsUnknown ? [] : PlanFirstOpen([step]);
        _hasChart = runs is [];
        return runs;
    }

    private bool IsMissing(PlannedRun run) => find(run.Key) is null;

    private PlannedRun[] PlanFirstOpen(IEnumerable<SearchStep> steps) => steps
        .Select(step => step.Needs.Where(need => need.Sample.Runs.Length < need.Runs).Take(step.Width)
            .SelectMany(need => Plan(need.Sample.Trial, need.Sample.Runs.Length, need.Runs)).ToArray())
        .FirstOrDefault(runs => runs is [_, ..], []);

    /// <param name="done">The number of the trial's first runs that are known.</param>
    private IEnumerable<PlannedRun> Plan(AttackTrial trial, int done, int runs) =>
        from first in new[] { question.Plan(trial), question.Plan(question.GetPartner(trial)) }
        from replication in Enumerable.Range(first.Key.Replication + done, runs - done)
        select first.WithReplication(replication);

    /// <summary>Lists the steps of the search, in the order in which they are taken.</summary>
    private SearchStep[] ListSteps(Limit limit)
    {
        var reached = question.Counts.Where(count => !(count > limit.Count));
        var held = question.Counts.Where(count => count <= limit.Held);
        var alone = question.Attacks.Where(attack => attack.IsTriedAlone);
        var unsettled = limit.Samples.Where(one => one.Broken is [_, ..] && reached.Contains(one.Trial.Count))
            .Where(one => one == limit.Break || one.Trial.Count != limit.Break?.Trial.Count);
        var nearBreak = limit.Samples.Where(one => one.Runs.Any(run => !run.IsFarFromBreak))
            .Where(one => reached.Contains(one.Trial.Count)).Select(one => one.Attack.Name).ToHashSet();
        var promising = question.Attacks.Where(one => one.FollowsUp.IsEmpty || nearBreak.Overlaps(one.FollowsUp));

        // More sites can do less harm, because they stall the chain, so each attack gets all of their counts.
        var climbing = question.IsOfSites ? question.Attacks : question.Attacks[..1];
        SearchStep[] steps =
        [
            new(unsettled.Select(Settle)),
            new(TryOnce(alone, held.Take(1))),
            new(TryOnce(climbing, limit.Break is null ? reached : held)),
            new(ListUnrefuted(limit, promising, isLong: false), question.IsOfModel ? ParallelTrials : 1),
            new(ListUnrefuted(limit, SelectForConfirmation(limit), isLong: true)),
            new(TryOnce(SelectForChart(limit), reached)),
            new(TryOnce(question.Attacks[..1], question.CaptureCounts)),
        ];
        return limit is { IsUnknown: true, Samples: not [] } ? [] : steps;
    }

    private IEnumerable<(TrialSample, int)> TryOnce(IEnumerable<LimitAttack> attacks, IEnumerable<int> counts) =>
        from count in counts
        from attack in attacks
        select (_judge.Read(new(attack, count)), 1);

    /// <summary>Lists the attacks that have not yet failed with the attackers below the limit, or with more.</summary>
    private IEnumerable<(TrialSample, int)> ListUnrefuted(Limit limit, IEnumerable<LimitAttack> attacks, bool isLong) =>
        from attack in attacks
        where limit.Held > 0
        let trial = new AttackTrial(attack, Math.Min(limit.Held, attack.MaxCount), isLong)
        let withMore = limit.Samples.Where(one => one.Attack == attack && one.Trial.IsLong == isLong)
            .Where(one => one.Trial.Count > trial.Count)
        let isClose = withMore.Any(IsNearBreak)
        where question.IsOfSites || isClose || !withMore.Any(HasHeld)
        let sample = _judge.Read(trial)
        select isClose || attack == limit.Break?.Attack ? RequireMajority(sample) : Settle(sample);

    private bool HasHeld(TrialSample sample) => sample.Broken is [] && Settle(sample).Runs <= sample.Runs.Length;

    /// <summary>Returns whether a model only just held, so that by chance fewer devices may break it.</summary>
    private bool IsNearBreak(TrialSample sample) =>
        question.Kind == LimitKind.DevicesModel
        && !sample.BreaksMostRuns && !sample.Runs.All(run => run.IsFarFromBreak);

    private IEnumerable<LimitAttack> SelectForConfirmation(Limit limit)
    {
        var hasFallen = question.Given != (0, 0) && limit.Count is not null;
        var mostHarmful = limit.Samples.Where(one => !one.Trial.IsLong)
            .Where(one => one.Trial.Count >= Math.Min(limit.Held, one.Attack.MaxCount))
            .DistinctBy(one => one.Attack)
            .OrderByDescending(one => (one.Attack == limit.Break?.Attack, one.Harm))
            .GroupBy(one => one.Attack.Definition.PlantsBackdoor, one => one.Attack)
            .SelectMany(kind => kind.Take(question.Confirms ? ConfirmedAttacks : 1));

        // Devices may need many episodes to do their harm, so even a quick search gives them some.
        var isSkipped = question.IsCensored || (question.IsOfSites && !question.Confirms);
        return isSkipped || hasFallen ? [] : mostHarmful;
    }

    /// <summary>The chart follows the breaking attack over all counts, which also tries it with fewer.</summary>
    private LimitAttack[] SelectForChart(Limit limit) => limit.Break switch
    {
        _ when !question.IsOfModel => [],
        { Attack: var attack } when attack.MaxCount >= limit.MostTried => [attack],
        _ => question.Attacks[..1],
    };

    /// <summary>Asks for a third of the replications if those are harmless, and otherwise for a majority.</summary>
    private (TrialSample Sample, int Runs) Settle(TrialSample sample) => sample.Runs.All(run => run.IsFarFromBreak)
        ? (sample, Rounding.Up(question.Replications / 3.0))
        : RequireMajority(sample);

    /// <summary>Asks for the fewest runs after which the remaining replications may not change the outcome.</summary>
    private (TrialSample Sample, int Runs) RequireMajority(TrialSample sample)
    {
        var missingToBreak = (question.Replications / 2) + 1 - sample.Broken.Length;
        var missingToHold = Rounding.Up(question.Replications / 2.0) - (sample.Runs.Length - sample.Broken.Length);
        return (sample, sample.Runs.Length + Math.Min(missingToBreak, missingToHold));
    }

    /// <param name="Needs">Trials with the number of runs that each needs.</param>
    /// <param name="Width">The most trials in one round.</param>
    private sealed record SearchStep(IEnumerable<(TrialSample Sample, int Runs)> Needs, int Width = 1);
}
