namespace TwoLayerChainSim.Scenarios.Environments;

/// <summary>The value that an environment gives to a key. A value in the scenario overrides it.</summary>
/// <param name="Value">The value in the syntax of a scenario file.</param>
/// <param name="Source">The measurement's reference, or <c>[P]</c> and the reason for this project's choice.</param>
internal sealed record EnvironmentValue(string Key, string Value, string Source)
{
    /// <summary>
    /// Keys that describe the same property in another way. If a scenario sets one, this value is not used.
    /// </summary>
    public ImmutableArray<string> Unless { get; init; } = [];
}

/// <summary>An environment: a named preset of key values for a kind of deployment, such as a city with 5G.</summary>
/// <param name="Meaning">A description of the deployment.</param>
/// <param name="Source">The references for its values.</param>
internal sealed record EnvironmentEntry(
    string Name, string Meaning, string Source, params ImmutableArray<EnvironmentValue> Values)
{
    /// <summary>Returns the environment's value for a key; null if the key keeps its own default.</summary>
    public EnvironmentValue? Find(string key) => Values.FirstOrDefault(value => value.Key == key);
}
