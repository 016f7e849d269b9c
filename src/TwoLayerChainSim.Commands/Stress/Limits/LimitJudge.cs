using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>The judge of one question's stored runs, whichever search made them.</summary>
/// <param name="find">Returns the result of a run; null if the run has not been executed.</param>
internal sealed class LimitJudge(LimitQuestion question, Func<RunKey, ReplicationResult?> find)
{
    private const int SpotCheckCount = 2;

    private static readonly Metric KeptOut = MetricCatalog.Find("malicious_kept_out");

    private readonly StressSettings _thresholds = question.System.Settings.Stress;

    private readonly LimitJudge? _guide = question.Guide is { } guide ? new(guide, find) : null;

    /// <summary>A cache, because a result may have to read its measurements from the disk.</summary>
    private readonly Dictionary<RunKey, JudgedRun> _judged = [];

    /// <summary>True if every spot check has given the guide's result, so that the guide's runs count.</summary>
    private bool _followsGuide;

    /// <summary>The guide's most harmful trials, whose first runs this design must repeat exactly.</summary>
    /// <remarks><see cref="Conclude"/> sets them.</remarks>
    public TrialSample[] SpotChecks { get; private set; } = [];

    public Limit Conclude()
    {
        SpotChecks = _guide is null ? [] : SelectSpotChecks(_guide.Conclude());
        _followsGuide = SpotChecks is [_, ..] && SpotChecks.All(IsRepeated);
        return new(question,
        [
            .. from count in question.Counts
               from isLong in new[] { false, true }
               from attack in question.Attacks
               let sample = Read(new(attack, count, isLong))
               where sample.Runs.Length > 0
               select sample,
        ]);
    }

    public TrialSample Read(AttackTrial trial)
    {
        var runs = Enumerable.Range(0, question.Replications).Select(number => JudgeOrBorrow(trial, number));
        return new(trial, [.. runs.TakeWhile(run => run is not null).OfType<JudgedRun>()]);
    }

    private static TrialSample[] SelectSpotChecks(Limit ofGuide) =>
    [
        .. ofGuide.Samples.Where(sample => !sample.Trial.IsLong && !(sample.Trial.Count > ofGuide.Count))
            .Where(sample => sample.Runs[0].Likeness == RunLikeness.Exact)
            .OrderByDescending(sample => sample.Runs[0].Harm)
            .Take(SpotCheckCount),
    ];

    private bool IsRepeated(TrialSample ofGuide) => Judge(ofGuide.Trial, number: 0) is { } own
        && (own.Outcome, own.Harm) == (ofGuide.Runs[0].Outcome, ofGuide.Runs[0].Harm);

    private JudgedRun? JudgeOrBorrow(AttackTrial trial, int number)
    {
        var own = Judge(trial, number);
        if (own is not null || !_followsGuide)
        {
            return own;
        }

        return _guide!.JudgeOrBorrow(trial, number) is { Likeness: not RunLikeness.None } borrowed ? borrowed : null;
    }

    /// <param name="number">The position of the run among those of its trial, from 0.</param>
    private JudgedRun? Judge(AttackTrial trial, int number)
    {
        var first = question.GetKey(trial);
        var key = first.WithReplication(first.Replication + number);
        if (_judged.TryGetValue(key, out var known) || find(key) is not { } run)
        {
            return known;
        }

        var partner = question.GetKey(question.GetPartner(trial)).WithReplication(key.Replication);
        if (find(partner) is not { } unattacked)
        {
            return null;
        }

        if (!run.IsFinished || !unattacked.IsFinished)
        {
            return new(key, partner, AttackOutcome.Unknown, Harm: 0);
        }

        // A few sites may work where the whole deployment fails even without attackers.
        if (question.CountSimulatedSites(trial) is not null && FindFailureOfWhole() is { } failure)
        {
            return _judged[key] = failure;
        }

        var (health, baseline) = (Measure(run, trial.Count), Measure(unattacked, attackers: 0));
        if (question.AddsTraining(trial) && question.CountSimulatedSites(trial) is not null)
        {
            // A check may reject all updates of a few sites, but the omitted sites would then fill the episode.
            (health, baseline) = (health with { UndecidedShare = 0 }, baseline with { UndecidedShare = 0 });
        }

        var (loss, success) = (baseline.Accuracy - health.Accuracy, health.BackdoorGain ?? 0);
        var outcome = health.Classify(baseline, _thresholds);
        var isFarFromBreak = question.IsOfModel
            && 2 * loss < _thresholds.MaxAccuracyLoss && 2 * success < _thresholds.MaxBackdoorSuccess;
        return _judged[key] = new(key, partner, outcome, Math.Max(loss, success))
        {
            Likeness = SharedRuns.Classify(run, unattacked, isFarFromBreak),
            HasCaughtUp = outcome == AttackOutcome.Inaccurate && !trial.IsLong
                && baseline.FinalAccuracy - health.FinalAccuracy <= _thresholds.MaxAccuracyLoss,
            IsFarFromBreak = isFarFromBreak,
            KeptOut = run.Measurements.Where(one => one.Metric == KeptOut && one.Episode is not null)
                .Average(one => one.Value),
            HasStopped = PointStatuses.Judge(run) == DesignStatus.Stopped,
            IsBrokenUnattacked = baseline.Classify(baseline, _thresholds) != AttackOutcome.Holds,
        };
    }

    /// <summary>Judges the first run of the whole deployment without attackers; null unless it is broken.</summary>
    private JudgedRun? FindFailureOfWhole()
    {
        var key = question.GetKey(AttackTrial.Unattacked);
        if (find(key) is not { } whole)
        {
            return null;
        }

        var health = whole.IsFinished ? Measure(whole, attackers: 0) : null;
        var outcome = health?.Classify(health, _thresholds) ?? AttackOutcome.Unknown;
        return outcome == AttackOutcome.Holds
            ? null
            : new(key, Partner: key, outcome, Harm: 0) { IsBrokenUnattacked = whole.IsFinished };
    }

    /// <summary>Measures only the kinds of harm that the question is about.</summary>
    private RunHealth Measure(ReplicationResult run, int attackers)
    {
        var (health, status) = (RunHealth.Measure(run), PointStatuses.Judge(run));
        var harmless = health with { UndecidedShare = 0, DelaySeconds = 0, IsUnsafe = false };
        return question switch
        {
            { IsOfModel: true } => harmless,
            { IsOfSites: false } => health with { Accuracy = 0 },

            // One stopped shard breaks the ledger, but one site's own chain does not.
            _ when status == DesignStatus.Stopped => harmless with { UndecidedShare = 1 },

            // The winners of a few episodes are a lottery, so the expected share counts.
            { IsCensored: true } =>
                harmless with { UndecidedShare = (double)attackers / question.System.Settings.World.CellsPerTask },
            _ => harmless with { UndecidedShare = health.UndecidedShare, IsUnsafe = status == DesignStatus.Captured },
        };
    }
}
