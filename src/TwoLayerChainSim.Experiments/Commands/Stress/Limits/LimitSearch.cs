using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Studies;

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

    private readonly LimitJudge _judge = new(question, find);

    public LimitQuestion Question => question;

    public bool HasEnded { get; private set; }

    /// <summary>Estimates the runs of a search, from those of the default designs with 10 sites × 10 devices.</summary>
    public static int CountTypicalRuns(LimitQuestion question)
    {
        // A mean falls to the first attacker, which leaves nothing to refute or confirm.
        return question.Replications * question.Kind switch
        {
            LimitKind.DevicesModel => question.TakesMean ? 5 : 14,
            LimitKind.SitesModel => question.TakesMean ? 2 : 5,
            LimitKind.DevicesLedger => 9,
            _ => 5,
        };
    }

    /// <summary>Returns the next runs, with their unattacked partners; none once the search has ended.</summary>
    public PlannedRun[] PlanRound()
    {
        var needs = HasEnded ? [] : ListNeeds(_judge.Conclude());
        foreach (var (sample, runs) in needs.Where(need => need.Sample.Runs.Length < need.Runs))
        {
            return
            [
                .. from first in new[] { question.Plan(sample.Trial), question.Plan(sample.Trial.Baseline) }
                   from replication in Enumerable.Range(first.Key.Replication, runs)
                   select first.WithReplication(replication),
            ];
        }

        HasEnded = true;
        return [];
    }

    /// <summary>Lists the trials with the runs that each needs, in the order in which they are tried.</summary>
    private IEnumerable<(TrialSample Sample, int Runs)> ListNeeds(Limit limit)
    {
        var reached = question.Counts.Where(count => !(count > limit.Count));
        var held = question.Counts.Where(count => count <= limit.Held);
        var alone = question.Attacks.Where(attack => attack.IsTriedAlone);

        // More sites can do less harm, because they stall the chain, so each attack gets all of their counts.
        var climbing = question.IsOfSites ? question.Attacks : question.Attacks[..1];
        IEnumerable<(TrialSample, int)>[] steps =
        [
            limit.Samples.Where(one => one.Broken.Length > 0 && reached.Contains(one.Trial.Count)).Select(Settle),
            TryOnce(alone, held.Take(1)),
            TryOnce(climbing, limit.Break is null ? reached : held),
            ListUnrefuted(limit, question.Attacks, isLong: false),
            ListUnrefuted(limit, SelectForConfirmation(limit), isLong: true),
            TryOnce(SelectForChart(limit), question.Counts),
        ];
        return limit is { IsUnknown: true, Samples: not [] } ? [] : steps.SelectMany(step => step);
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
        question is { Kind: LimitKind.DevicesModel, System.Former.StressTriesFewerAttacks: false }
        && !sample.BreaksMostRuns && !sample.Runs.All(run => run.IsFarFromBreak);

    private IEnumerable<LimitAttack> SelectForConfirmation(Limit limit)
    {
        var hasFallen = question.Given != (0, 0) && limit.Count is not null;
        var mostHarmful = limit.Samples.Where(one => !one.Trial.IsLong)
            .Where(one => one.Trial.Count >= Math.Min(limit.Held, one.Attack.MaxCount))
            .DistinctBy(one => one.Attack)
            .OrderByDescending(one => (one.Attack == limit.Break?.Attack, one.Harm))
            .GroupBy(one => one.Attack.Definition.PlantsBackdoor, one => one.Attack)
            .SelectMany(kind => kind.Take(ConfirmedAttacks));
        return question.IsAside || question.IsCensored || hasFallen ? [] : mostHarmful;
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
}
