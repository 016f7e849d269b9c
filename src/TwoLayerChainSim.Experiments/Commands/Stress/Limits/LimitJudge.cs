using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The judge of one question's stored runs, whichever search made them.</summary>
/// <param name="find">Returns the result of a run; null if the run has not been executed.</param>
internal sealed class LimitJudge(LimitQuestion question, Func<RunKey, ReplicationResult?> find)
{
    private static readonly Metric KeptOut = MetricCatalog.Find("malicious_kept_out");

    private readonly StressSettings _thresholds = question.System.Settings.Stress;

    /// <summary>A cache, because a result may have to read its measurements from the disk.</summary>
    private readonly Dictionary<RunKey, JudgedRun> _judged = [];

    public Limit Conclude() => new(question,
    [
        .. from count in question.Counts
           from isLong in new[] { false, true }
           from attack in question.Attacks
           let sample = Read(new(attack, count, isLong))
           where sample.Runs.Length > 0
           select sample,
    ]);

    public TrialSample Read(AttackTrial trial)
    {
        var first = question.GetKey(trial);
        var runs = Enumerable.Range(first.Replication, question.Replications)
            .Select(replication => Judge(trial, first.WithReplication(replication)));
        return new(trial, [.. runs.TakeWhile(run => run is not null).OfType<JudgedRun>()]);
    }

    private JudgedRun? Judge(AttackTrial trial, RunKey key)
    {
        if (_judged.TryGetValue(key, out var known) || find(key) is not { } run
            || find(question.GetKey(trial.Baseline).WithReplication(key.Replication)) is not { } unattacked)
        {
            return known;
        }

        if (!run.IsFinished || !unattacked.IsFinished)
        {
            return new(key, AttackOutcome.Unknown, Harm: 0);
        }

        var (health, baseline) = (Measure(run, trial.Count), Measure(unattacked, attackers: 0));
        var (loss, success) = (baseline.Accuracy - health.Accuracy, health.BackdoorSuccess ?? 0);
        var outcome = health.Classify(baseline, _thresholds);
        return _judged[key] = new(key, outcome, Math.Max(loss, success))
        {
            HasCaughtUp = outcome == AttackOutcome.Inaccurate && !trial.IsLong
                && baseline.FinalAccuracy - health.FinalAccuracy <= _thresholds.MaxAccuracyLoss,
            IsFarFromBreak = question.IsOfModel
                && 2 * loss < _thresholds.MaxAccuracyLoss && 2 * success < _thresholds.MaxBackdoorSuccess,
            KeptOut = run.Measurements.Where(one => one.Metric == KeptOut && one.Episode is not null)
                .Average(one => one.Value),
            HasStopped = PointStatuses.Judge(run) == DesignStatus.Stopped,
            IsBrokenUnattacked = baseline.Classify(baseline, _thresholds) != AttackOutcome.Holds,
        };
    }

    /// <summary>Measures only the kinds of harm that the question is about.</summary>
    private RunHealth Measure(ReplicationResult run, int attackers)
    {
        var (health, status) = (RunHealth.Measure(run), PointStatuses.Judge(run));
        var harmless = health with { UndecidedShare = 0, DelaySeconds = 0, IsUnsafe = false };
        return question switch
        {
            { IsOfModel: true } => harmless,
            { IsOfSites: false } => health,

            // One stopped shard breaks the ledger, but one site's own chain does not.
            _ when status == DesignStatus.Stopped => harmless with { UndecidedShare = 1 },

            // The winners of a few episodes are a lottery, so the expected share counts.
            { IsCensored: true } =>
                harmless with { UndecidedShare = (double)attackers / question.System.Settings.World.CellsPerTask },
            _ => harmless with { UndecidedShare = health.UndecidedShare, IsUnsafe = status == DesignStatus.Captured },
        };
    }
}
