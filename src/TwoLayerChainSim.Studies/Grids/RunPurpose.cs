using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The part of a comparison to which a run belongs.</summary>
/// <param name="Label">The text in the column <see cref="Column"/>; empty for a study without parts.</param>
internal sealed record RunPurpose(string Label)
{
    public const string Column = "study";

    private const string AsidePrefix = "if-";
    private const string ListedPrefix = "study-";

    public static RunPurpose Accuracy { get; } = new("accuracy");

    /// <summary>Training with a further listed number of devices.</summary>
    public static RunPurpose OtherSize { get; } = new("size");

    public static RunPurpose Delay { get; } = new("delay");

    /// <summary>The scenario's own deployment without training, where the delay study does not cover it.</summary>
    public static RunPurpose Deployment { get; } = new("deployment");

    /// <summary>Delay by the size of a city.</summary>
    public static RunPurpose City { get; } = new("city");

    /// <summary>The time that malfunctioning MEC nodes cost.</summary>
    public static RunPurpose Malfunctions { get; } = new("malfunctions");

    /// <summary>The consensus trials of the study of tolerance.</summary>
    public static RunPurpose Tolerance { get; } = new("tolerance");

    /// <summary>Accuracy under the conditions of Feng et al. 2022. No id of a what-if has a dot.</summary>
    public static RunPurpose PaperAccuracy { get; } = new($"{AsidePrefix}feng2022.fig5a");

    /// <summary>True for runs under other conditions than the user's, on which the verdict does not rest.</summary>
    public bool IsAside => Label.StartsWith(AsidePrefix, StringComparison.Ordinal)
        || Label.StartsWith(ListedPrefix, StringComparison.Ordinal)
        || this == Tolerance;

    public static RunPurpose OfWhatIf(string id) => new(AsidePrefix + id);

    public static RunPurpose OfListed(string id) => new(ListedPrefix + id);

    public static RunPurpose Of(RunKey run) => new(run.GetSweptValue(Column));
}
