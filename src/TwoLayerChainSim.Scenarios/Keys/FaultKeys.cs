using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Scenarios.Keys;

/// <summary>
/// The fields of an item of the list <c>faults</c>, derived from the settings of <see cref="FaultSpec"/>.
/// </summary>
internal static class FaultKeys
{
    /// <summary>
    /// The fields that are documented without a default. The field <c>kind</c> is required, the default of <c>on</c>
    /// depends on the kind, and <c>nodes</c> and <c>between</c> are optional lists of the affected nodes.
    /// </summary>
    private static readonly ImmutableArray<string> WithoutDefault = ["kind", "on", "nodes", "between"];

    /// <summary>The fields whose items are numbers or names of sites.</summary>
    private static readonly ImmutableArray<string> NodeLists = ["nodes", "between"];

    /// <summary>The link between each field and its property of <see cref="FaultSpec"/>.</summary>
    /// <remarks>Reflection reads the defaults from a sample fault, whose kind is only a placeholder.</remarks>
    public static ImmutableArray<Setting> Settings { get; } =
        Setting.Discover(new FaultSpec { Kind = CrashedReplica.Entry, Select = new() });

    /// <summary>The fields as scenario keys, such as <c>faults.kind</c>.</summary>
    public static ImmutableArray<ScenarioKey> All { get; } =
    [
        .. Settings.Select(setting => setting.Key).Select(key => key with
        {
            Path = $"faults.{key.Path}",
            Kind = NodeLists.Contains(key.Path) ? KeyKind.NodeList : key.Kind,
            Default = WithoutDefault.Contains(key.Path) ? "" : key.Default,
        }),
    ];

    /// <summary>Returns the field with this name, given without <c>faults.</c>; null if there is none.</summary>
    public static ScenarioKey? Find(string leaf) => All.FirstOrDefault(key => key.Leaf == leaf);

    /// <summary>Returns the word for a value of the field <c>on</c>, such as <c>mec-nodes</c>.</summary>
    public static string Word(FaultTarget target) => KeyChoice.Word(target.ToString());
}
