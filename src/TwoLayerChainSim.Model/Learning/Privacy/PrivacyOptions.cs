using TwoLayerChainSim.Engine.Settings;

#pragma warning disable CS1591 // The Choice and Setting attributes document the members.
namespace TwoLayerChainSim.Model.Learning.Privacy;

/// <summary>The distribution of the noise that devices add to their updates.</summary>
public enum PrivacyNoise
{
    [Choice("Updates are sent unchanged", "[P] ablation")]
    None,

    [Choice("Gaussian noise, after clipping the Euclidean norm", "Dwork 2014; Ma 2022, Sec. III-C")]
    Gaussian,

    [Choice("Laplace noise, after clipping the sum of absolute values", "Dwork 2006")]
    Laplace,

    [Choice(
        "Gaussian noise at each training step, after clipping each sample's gradient; a true epsilon per sample",
        "Abadi 2016, arXiv 1607.00133")]
    DpSgd,
}

/// <summary>The unit of data that differential privacy protects.</summary>
public enum PrivacyUnit
{
    // The noise assumes that a sample moves an update by at most 2 clip / samples. Only the whole update is clipped, so
    // an unusual sample can move it much further, even in one full-batch step.
    [Choice("One sample, as papers assume; epsilon is nominal, because no single sample is clipped", "Ma 2022")]
    Sample,

    [Choice("Anything about a device: any two updates look alike", "McMahan 2018, arXiv 1710.06963")]
    Device,
}

/// <summary>The formula that derives the amount of Gaussian noise from epsilon.</summary>
public enum PrivacyFormula
{
    [Choice("The least noise that meets the guarantee", "Balle 2018, arXiv 1805.06530")]
    Exact,

    [Choice(
        "sqrt(2 T ln(1/delta)) / epsilon for T episodes; too little noise for large epsilon",
        "Ma 2022 (released code)")]
    Published,

    [Choice("The classical formula, with epsilon and delta split over the episodes", "Dwork 2014, Theorem A.1")]
    Classical,
}

/// <summary>
/// Settings that protect model updates from every observer, including servers and chain members: differential privacy
/// and secure aggregation.
/// </summary>
public sealed record PrivacyOptions
{
    [Setting("Noise that devices add to their updates", "Ma 2022, Sec. III-C")]
    public PrivacyNoise Noise { get; init; } = PrivacyNoise.None;

    // The default is a typical norm of the default model's updates.
    [Setting(
        "Norm to which updates, or with dp-sgd each sample's gradient, are clipped before noise; with secure "
            + "aggregation, also the limit of each parameter",
        "[P] a usual length of updates of the default model", 1e-6, 1e6,
        When = "privacy.noise!=none or privacy.group!=0 and learning.mode=real")]
    public double Clip { get; init; } = 2;

    [Setting("A device's privacy budget for the whole run; sets the noise; nominal per sample, except with dp-sgd",
        "Ma 2022, Fig. 2: 20 to 100", 1e-3, 1e6,
        When = "privacy.noise!=none and privacy.budgets=none or privacy.noise!=dp-sgd")]
    public double Epsilon { get; init; } = 60;

    [Setting("Different budgets, which devices 0, 1, ... take in turn; [] gives all privacy.epsilon",
        "Ma 2022, Sec. III-C", 1e-3, 1e6, When = "privacy.noise=dp-sgd",
        AllowsAnyOrder = true)]
    public ImmutableArray<double> Budgets { get; init; } = [];

    // The code of Ma 2022 uses 0.01. The smaller default is this project's choice.
    [Setting(
        "Probability that the guarantee fails, for Gaussian noise", "Ma 2022 (released code): 0.01; [P]", 1e-10, 0.5,
        When = "privacy.noise=gaussian|dp-sgd")]
    public double Delta { get; init; } = 1e-5;

    [Setting("What is kept private", "[P]", When = "privacy.noise=gaussian|laplace and learning.mode=real")]
    public PrivacyUnit Protects { get; init; } = PrivacyUnit.Sample;

    [Setting("How Gaussian noise is derived from epsilon", "[P]", When = "privacy.noise=gaussian")]
    public PrivacyFormula Formula { get; init; } = PrivacyFormula.Exact;

    // Whenever the loss stops falling, the planned number of episodes shrinks by 20 %. The remaining budget then covers
    // fewer episodes, so each needs less noise. After the last planned episode, devices send updates of zeros.
    [Setting(
        "Whether devices plan a fifth fewer episodes, and so less noise, whenever the loss stops falling; "
            + "after the last one their updates are empty",
        "Ma 2022, Sec. III-C; released code", When = "privacy.noise=gaussian|laplace and learning.mode=real")]
    public bool Decay { get; init; }

    [Setting("Devices per group of secure aggregation, which reveals only a group's mean; 0 for none, else at least 3",
        "Bonawitz 2017", 0, 10_000)]
    public int Group { get; init; }

    [Setting("Share of a group that must remain to unmask its sum, rounded up", "Bonawitz 2017: above one half", 0.501,
        1, When = "privacy.group!=0")]
    public double Threshold { get; init; } = 2.0 / 3;

    [Setting("Whether a receiver guesses each device's most common class from its updates; gives the metric label_leak",
        "[P]", When = "learning.mode=real")]
    public bool Probe { get; init; }

    /// <summary>True if the finished update gets the noise, and not each step of the training.</summary>
    internal bool PerturbsUpdates => Noise is PrivacyNoise.Gaussian or PrivacyNoise.Laplace;

    /// <summary>True if epsilon sets the noise, but is no bound.</summary>
    internal bool IsNominal => PerturbsUpdates && Protects == PrivacyUnit.Sample;

    internal double GetBudget(int device) => Budgets.IsEmpty ? Epsilon : Budgets[device % Budgets.Length];

    /// <summary>
    /// Returns the maximum change of a clipped update caused by one protected unit (a sample or a device). Two clipped
    /// updates differ by at most twice <see cref="Clip"/>. For one sample, that bound is divided by the device's number
    /// of samples, which is the papers' assumption and no bound.
    /// </summary>
    /// <param name="samples">Samples of the device.</param>
    public double Sensitivity(int samples) => 2 * Clip / (Protects == PrivacyUnit.Sample ? samples : 1);
}
