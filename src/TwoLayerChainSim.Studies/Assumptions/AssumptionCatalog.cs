namespace TwoLayerChainSim.Studies.Assumptions;

/// <summary>The settings that a review of assumptions varies. All others are in <see cref="FixedSettings"/>.</summary>
/// <remarks>The ranges are this project's estimates of how much deployments differ; they are not measured.</remarks>
internal static class AssumptionCatalog
{
    public static ImmutableArray<Assumption> All { get; } =
        [.. WorldAssumptions.All, .. LearningAssumptions.All, .. ChainAssumptions.All];

    /// <summary>Declares alternatives that are multiples of the scenario's value.</summary>
    public static Assumption Scale(string key, double low, double high, string reason) =>
        new(key, reason) { Factors = [low, high] };

    /// <summary>Declares alternatives that lie a number of decibels below and above the scenario's value.</summary>
    public static Assumption Shift(string key, double decibels, string reason) =>
        new(key, reason) { Offsets = [-decibels, decibels] };

    /// <summary>Declares fixed alternatives. Without values, they are all other values of a choice.</summary>
    public static Assumption Choose(string key, string reason, params ImmutableArray<string> values) =>
        new(key, reason) { Values = values };

    /// <summary>Marks a setting of the deployment as a cost: a higher value makes episodes longer.</summary>
    public static Assumption AsCost(this Assumption assumption) => assumption with { SlowerWhen = SlowerWhen.Higher };

    /// <summary>Marks a setting of the deployment as a capacity: a lower value makes episodes longer.</summary>
    public static Assumption AsCapacity(this Assumption assumption) =>
        assumption with { SlowerWhen = SlowerWhen.Lower };

    /// <summary>Marks a scaled setting in which deployments differ, so that worlds draw it.</summary>
    public static Assumption InWorlds(this Assumption assumption, string title) =>
        assumption with { WorldTitle = title };

    /// <summary>Marks a setting that changes both delay and accuracy.</summary>
    public static Assumption WithAccuracy(this Assumption assumption) => assumption with { Affects = Affects.Both };

    /// <summary>
    /// Marks settings that have an effect only in the given schemes. Schemes that a user has added count too, because
    /// they may read any setting.
    /// </summary>
    public static IEnumerable<Assumption> RestrictToSchemes(
        SchemeEntry[] schemes, params IEnumerable<Assumption> assumptions) =>
            assumptions.Select(assumption => assumption with
            {
                Condition = scenario => schemes.Concat(OwnEntries.Added.OfType<SchemeEntry>())
                    .Any(scheme => scheme.Name == scenario.Settings.Scheme),
            });

    /// <summary>Marks settings that change accuracy only.</summary>
    public static IEnumerable<Assumption> RestrictToAccuracy(params IEnumerable<Assumption> assumptions) =>
        assumptions.Select(assumption => assumption with { Affects = Affects.Accuracy });
}
