using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Learning.Quality;

/// <summary>The method that validates a model update before it is aggregated or enters a block.</summary>
public enum QualityCheck
{
    // FLTrust weights updates by their agreement with the reference; this check only accepts or rejects them.
    [Choice("An update must agree with what the MEC node learns from its own samples, and copy no other update",
        "Cao 2021 (FLTrust), as a yes or no")]
    Reference,

    [Choice("Effect on the loss over the MEC node's validation samples; IID data only", "Kang 2019 (RONI)")]
    Roni,

    [Choice("Cosine to the median update of the episode", "[P]")]
    Cosine,

    [Choice(
        "Every device watermarks its update; updates with another device's watermark are rejected",
        "Ma 2022, Algorithm 2")]
    Watermark,

    [Choice("Every update is accepted", "[P] ablation")]
    None,
}

/// <summary>Thresholds of the update checks on model updates, and their computational cost.</summary>
/// <remarks>RONI means "reject on negative influence".</remarks>
public sealed record QualityOptions
{
    // The default is slightly negative because honest updates scatter around a cosine of 0 near convergence.
    [Setting("Minimum cosine between an accepted update and the reference",
        "[P] near convergence honest updates are mostly noise", -1, 1,
        When = "aggregation.check=reference or two-layer.quality-check=reference and learning.mode=real")]
    public double ReferenceThreshold { get; init; } = -0.05;

    // Without training, the key still adds the operations of the history to the time of the check.
    [Setting(
        "Weight of a device's earlier updates in the reference check; 1 keeps honest devices in when the model "
            + "converges, and 0 judges each update alone",
        "[P]", 0, 1, When = "aggregation.check=reference or two-layer.quality-check=reference and privacy.group=0")]
    public double ReferenceMemory { get; init; } = 1;

    [Setting("Maximum norm of an accepted update, as a multiple of the reference's", "[P]", 0.01, 1000,
        When = "aggregation.check=reference or two-layer.quality-check=reference and learning.mode=real")]
    public double NormBound { get; init; } = 2;

    [Setting("Maximum rise in validation loss that an accepted update may cause", "[P]", -10, 10,
        When = "aggregation.check=roni or two-layer.quality-check=roni and learning.mode=real")]
    public double RoniTolerance { get; init; } = 0.3;

    [Setting("Minimum cosine between an accepted update and the median", "[P]", -1, 1,
        When = "aggregation.check=cosine or two-layer.quality-check=cosine and learning.mode=real")]
    public double CosineThreshold { get; init; }

    [Setting("Power ratio of an update to its watermark", "Ma 2022, Table I: 3 to 9 dB", "-20 dB", "40 dB",
        When = "aggregation.check=watermark or two-layer.quality-check=watermark and learning.mode=real")]
    public double WatermarkSnrDb { get; init; } = 6;

    /// <summary>True if the updates are the means of groups, which resemble each other without being copies.</summary>
    internal bool AreMeans { get; init; }

    /// <summary>The senders' earlier updates; null to judge each update alone.</summary>
    internal ReferenceMemory? Histories { get; init; }

    /// <summary>The key of the stream from which the validator draws noise, to see its effect on the loss.</summary>
    internal ulong NoiseKey { get; init; }

    /// <summary>Returns true if a check needs clean validation samples at the MEC nodes.</summary>
    public static bool HasSamples(QualityCheck check) => check is QualityCheck.Reference or QualityCheck.Roni;

    /// <summary>
    /// Returns the arithmetic operations needed to validate a cell's updates in one episode. A multiply-add counts as
    /// two, training costs three times as much as classifying, and each norm, cosine or correlation is one dot product.
    /// </summary>
    /// <param name="samples">The number of validation samples at the MEC node.</param>
    /// <param name="localEpochs">Training epochs of a device, and therefore of the reference.</param>
    public static double Operations(QualityCheck check, int updates, IModelSize model, int samples, int localEpochs)
    {
        var classifyCost = 2 * model.OperationCount * samples;
        var dotProductCost = 2.0 * model.ParameterCount;
        var pairs = updates * (updates - 1.0) / 2;
        return check switch
        {
            _ when updates == 0 => 0,

            // Training the reference, then each update's norm and cosine to the reference, and one cosine per pair of
            // updates to find copies.
            QualityCheck.Reference =>
                ReferenceOperations(check, model, samples, localEpochs) + (dotProductCost * ((2 * updates) + pairs)),

            // One evaluation per update, and one of the global model as the baseline.
            QualityCheck.Roni => classifyCost * (updates + 1),

            // Each update's norm and its cosine to the median.
            QualityCheck.Cosine => dotProductCost * 2 * updates,

            // Each update's norm, and its correlation with the watermark of every other device.
            QualityCheck.Watermark => dotProductCost * (updates + (2 * pairs)),
            _ => 0,
        };
    }

    /// <summary>Returns the operations that the histories add to a check: three dot products per update.</summary>
    internal double CountMemoryOperations(QualityCheck check, int updates, IModelSize model) =>
        check == QualityCheck.Reference && ReferenceMemory > 0 ? 3 * 2.0 * model.ParameterCount * updates : 0;

    /// <summary>Returns the operations needed to train the reference; 0 for other checks.</summary>
    internal static double ReferenceOperations(QualityCheck check, IModelSize model, int samples, int localEpochs) =>
        check == QualityCheck.Reference ? 3 * (2 * model.OperationCount * samples) * localEpochs : 0;

    /// <summary>
    /// Returns the operations that a MEC node needs to verify that a reference trained by another node lowers the loss.
    /// It classifies a tenth of its samples twice, with and without the reference, at two operations per multiply-add.
    /// </summary>
    internal static double ReferenceTrialOperations(IModelSize model, int samples) =>
        2 * 2 * model.OperationCount * samples / 10;
}
