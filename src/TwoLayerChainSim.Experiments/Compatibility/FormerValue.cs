using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>The value of a key for a study of a release that lacked it, if the study sets a related key.</summary>
/// <remarks>Any other study takes the default, so that it equals the same study of today.</remarks>
/// <param name="Revision">The first model revision that has the key.</param>
internal sealed record FormerValue(string Key, string Value, string RelatedKey, int Revision)
{
    public static FormerValue TargetsByPosition { get; } =
        new(TargetedClasses.ByPositionKey, "true", RelatedKey: DataFiles.LabelKey, Revision: 10);

    public static ImmutableArray<FormerValue> All { get; } =
    [
        new("network.outages", "whole-episodes", RelatedKey: "faults", Revision: 7),
        new(DataFiles.RulesKey, "v1", RelatedKey: DataFiles.LabelKey, Revision: 7),
        new(SharedKeys.ServersFail, "false", RelatedKey: "faults", Revision: 8),
        new(SharedKeys.ServersFail, "false", RelatedKey: "plan.outages", Revision: 8),
        new(BackboneOptions.TransferKey, "store-and-forward", RelatedKey: "backbone.file", Revision: 8),
        new(BackboneOptions.RoutesKey, "lowest-delay", RelatedKey: "backbone.file", Revision: 8),
        TargetsByPosition,
        new("hiring", "cheapest-first", RelatedKey: "budget", Revision: 10) { IsSetByAxes = true },
    ];

    /// <summary>True if the related key also counts as set where only an axis or a variant has it.</summary>
    private bool IsSetByAxes { get; init; }

    /// <summary>Returns whether the value of another key, such as a list of axes, sets the related key.</summary>
    public bool IsRelatedSetIn(string text) =>
        IsSetByAxes && Regex.IsMatch(text, $@"(?<![\w.-]){Regex.Escape(RelatedKey)}\s*[=:+]");
}
