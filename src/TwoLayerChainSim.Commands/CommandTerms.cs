using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands;

/// <summary>What a command does with an option that has several values.</summary>
internal enum ListUse
{
    Refused,

    /// <summary>The lists become keys of the section <c>compare</c>.</summary>
    Comparison,

    /// <summary>The scenario has none of the lists, and the command adds them to its axes.</summary>
    Axes,
}

/// <summary>The ways in which commands differ. None of them changes the deployment.</summary>
internal sealed record CommandTerms
{
    /// <summary>The terms of a command that simulates nothing but its file, or has its own use for designs.</summary>
    public static CommandTerms Common { get; } = new();

    public static CommandTerms Compare { get; } = new() { Lists = ListUse.Comparison, SettlesBaselines = true };

    public static CommandTerms Sweep { get; } = new() { Lists = ListUse.Axes };

    public static CommandTerms Run { get; } = new() { DesignsKey = DesignNames.Key };

    public static CommandTerms Why { get; } = new() { NeedsOnlyTimes = true };

    public static CommandTerms Stress { get; } = new()
    {
        DesignsKey = StressSettings.SchemesKey,
        ReplicationsKey = "stress.replications",
        OmitsTimeToAccuracy = true,
    };

    public static CommandTerms Map { get; } = new() { DesignsKey = "map.between", OmitsTimeToAccuracy = true };

    public static CommandTerms Plan { get; } =
        new() { Name = "plan", DesignsKey = DesignNames.Key, Plans = true, OmitsTimeToAccuracy = true };

    /// <summary>The name of the study of a question without a file.</summary>
    public string Name { get; init; } = "question";

    /// <summary>True if <c>TrainingNeed</c> decides for each design whether it trains.</summary>
    public bool NeedsOnlyTimes { get; init; }

    public string DesignsKey { get; init; } = CompareSettings.DesignsKey;

    public bool TakesOneDesign => DesignsKey == DesignNames.Key;

    /// <summary>A further key that <c>--replications</c> sets; null for none.</summary>
    public string? ReplicationsKey { get; init; }

    /// <summary>True if the answer does not give the time to <c>--target-accuracy</c>.</summary>
    public bool OmitsTimeToAccuracy { get; init; }

    public ListUse Lists { get; init; }

    /// <summary>True if a study with baselines gets the episodes of <see cref="BaselineLength"/>.</summary>
    public bool SettlesBaselines { get; init; }

    /// <summary>True if an <see cref="OperatorQuestion"/> chooses what the command searches.</summary>
    public bool Plans { get; init; }
}
