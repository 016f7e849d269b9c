using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Learning;

/// <summary>
/// A statistical stand-in for the update check in timing-only runs, whose updates have no content. It draws whether an
/// update passes, with the error rates of real training, so that devices lose their reputation at a realistic pace.
/// </summary>
/// <param name="attacks">The attack settings, which include the rates of detection and of false rejection.</param>
/// <param name="stableId">Returns the number that names a device's random streams.</param>
internal sealed class StandInVerdicts(
    AttackOptions attacks, ImmutableArray<bool> isMalicious, Func<int, long> stableId, RandomStreams streams)
{
    /// <summary>In trained runs, the check excludes most attackers at z = 3, and few at z = 2.</summary>
    private const double MaxUnnoticedAlieZ = 2.5;

    /// <summary>In trained runs, RONI passes −0.1 times the honest mean.</summary>
    private const double MaxUnnoticedStepBack = 0.1;

    /// <summary>The malicious devices that did not tamper with their latest update.</summary>
    private readonly HashSet<int> _behaving = [];

    /// <summary>Records which malicious devices refrain from tampering in this episode.</summary>
    public void Trained(IEnumerable<Trainee> trainees)
    {
        foreach (var trainee in trainees)
        {
            if (trainee.Behaves)
            {
                _behaving.Add(trainee.Device);
            }
            else
            {
                _behaving.Remove(trainee.Device);
            }
        }
    }

    /// <summary>Draws whether an update passes the update check.</summary>
    /// <param name="judged">All updates that are checked together.</param>
    /// <param name="model">The global model from which the update starts.</param>
    public bool Passes(
        LocalUpdate update, IReadOnlyList<LocalUpdate> judged, QualityCheck check, GlobalModel model, int episode)
    {
        // Setting both detection rates to 0 turns off the attacks of timing-only runs.
        var hasDetectionRate = attacks.StrikesUntrained;

        // A mean always passes.
        if (check == QualityCheck.None || !hasDetectionRate || IsMean(update))
        {
            return true;
        }

        // An attack that the check cannot notice gets the verdicts of honest updates.
        var isTampered = IsTampered(update) && IsNoticed(attacks, check) && !MisleadMedian(judged, check);

        // The check detects tampering at a different rate until the global model has been updated for the first time.
        // A watermark and a rise in loss show from the start.
        var showsAtOnce = check is QualityCheck.Watermark or QualityCheck.Roni && !attacks.HasFixedDetection;
        var detectionRate = model.HasLearned || showsAtOnce ? attacks.Detected : attacks.DetectedFirst;
        var falseRejectionRate = attacks.Suspected;
        var rejectionRate = isTampered ? detectionRate : falseRejectionRate;

        // While the model is untrained, a device repeats nearly the same update, so it should get the same verdict.
        // All those episodes therefore share the stream of episode 0.
        var streamEpisode = model.HasLearned ? episode : 0;
        var stream = streams.Stream("stand-in-verdict", stableId(update.Device), streamEpisode);
        return stream.NextDouble() >= rejectionRate;
    }

    /// <summary>Returns the same attack, unnoticed if it is noticed, and the reverse.</summary>
    internal static AttackOptions ReverseDetection(AttackOptions attacks, QualityCheck check) =>
        IsNoticed(attacks, check)
            ? attacks with { IsNeverCaught = true }
            : attacks with { Detected = AttackOptions.UsualDetected };

    /// <summary>Returns whether the rates of detection apply to the attack of the malicious devices.</summary>
    private static bool IsNoticed(AttackOptions attacks, QualityCheck check)
    {
        if (!attacks.SpoilsUpdates || attacks.IsNeverCaught)
        {
            return false;
        }

        if (attacks.HasFixedDetection)
        {
            return true;
        }

        var onUpdates =
            attacks.UpdateStrength > 0 ? MisbehaviourCatalog.FindAttack(attacks.UpdateAttack) : LearningAttack.None;
        var onLabels = MisbehaviourCatalog.FindAttack(attacks.LabelAttack);
        if (check == QualityCheck.Watermark)
        {
            return onUpdates == LearningAttacks.CopiedUpdate;
        }

        // Only the reference check looks for copies, and a cosine misses values beyond the honest ones.
        // Neither attack shows the labels.
        if ((check != QualityCheck.Reference && onUpdates == LearningAttacks.CopiedUpdate)
            || (check == QualityCheck.Cosine && onUpdates == InformedAttacks.Fang))
        {
            return false;
        }

        if (onUpdates == InformedAttacks.Alie && attacks.AlieZ > MaxUnnoticedAlieZ)
        {
            return true;
        }

        // An update within the bounds of the reference check still raises the loss.
        var hidesLabels =
            onUpdates.HidesLabels && (onUpdates != InformedAttacks.WithinBounds || check != QualityCheck.Roni);
        return (onLabels.UnnoticedUpTo == 0 && !hidesLabels)
            || (attacks.UpdateStrength > onUpdates.UnnoticedUpTo && !IsBlindTo(onUpdates, attacks, check));
    }

    /// <summary>A cosine ignores an update's length. A shift or a short step back hardly raises the loss.</summary>
    private static bool IsBlindTo(LearningAttack attack, AttackOptions attacks, QualityCheck check) => check switch
    {
        QualityCheck.Cosine => attack == InformedAttacks.ModelReplacement || attack == LearningAttacks.WhiteNoise
            || attack == LearningAttacks.AbsoluteNoise,
        QualityCheck.Roni => attack == LearningAttacks.AbsoluteNoise
            || (attack == InformedAttacks.InnerProduct && attacks.UpdateStrength <= MaxUnnoticedStepBack),
        _ => false,
    };

    /// <summary>The mean of a cell has a negative device number.</summary>
    private static bool IsMean(LocalUpdate update) => update.Device < 0 || update.IsGroupMean;

    private bool IsTampered(LocalUpdate update) =>
        !IsMean(update) && isMalicious[update.Device] && !_behaving.Contains(update.Device);

    /// <summary>Returns whether the check compares with a median that no honest majority decides.</summary>
    private bool MisleadMedian(IReadOnlyList<LocalUpdate> judged, QualityCheck check) =>
        check == QualityCheck.Cosine && !attacks.HasFixedDetection && 2 * judged.Count(IsTampered) >= judged.Count;
}
