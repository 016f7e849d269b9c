using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Scenarios.Settings;

/// <summary>
/// An item of a scenario's list <c>faults</c>, with the source locations that errors and warnings cite.
/// </summary>
/// <param name="Path">The item's position in the list, such as <c>faults[0]</c>.</param>
/// <param name="Yaml">The fault as it is written into a scenario file.</param>
/// <param name="Fields">The source location of each written field.</param>
internal sealed record ScenarioFault(
    string Path, FaultSpec Spec, string Yaml, ValueOrigin Origin, ImmutableDictionary<string, ValueOrigin> Fields)
{
    /// <summary>The written fields, in the order of <see cref="Yaml"/>.</summary>
    public ImmutableArray<(string Name, string Yaml)> Values { get; init; } = [];

    /// <summary>Returns the source location of a field, or of the item if the field is not written.</summary>
    public ValueOrigin GetOrigin(string field) => Fields.GetValueOrDefault(field, Origin);
}
