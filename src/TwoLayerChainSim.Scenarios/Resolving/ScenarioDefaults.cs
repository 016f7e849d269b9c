using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>
/// The values of the keys that a scenario omits. They come from its environment, or else from the keys' own defaults.
/// </summary>
internal sealed class ScenarioDefaults
{
    private const string EnvironmentKey = "environment";
    private const string RateModelKey = "radio.rate-model";

    private readonly KeyTable _table;
    private readonly IReadOnlyList<WrittenValue?> _written;
    private readonly EnvironmentEntry _environment;

    /// <param name="written">The written value of each key, in table order; null for a key that is not set.</param>
    public ScenarioDefaults(KeyTable table, IReadOnlyList<WrittenValue?> written)
    {
        _table = table;
        _written = written;

        var environmentName = GetWrittenText(EnvironmentKey);
        _environment = EnvironmentCatalog.Entries.FirstOrDefault(entry => entry.Name == environmentName)
            ?? EnvironmentCatalog.Feng2022;
    }

    /// <summary>Returns the environment's value for a key; null if it has none or the value does not apply.</summary>
    public EnvironmentValue? FindEnvironmentValue(ScenarioKey key)
    {
        var value = _environment.Find(key.Path);
        return value is not null && !value.Unless.Any(IsReplaced) ? value : null;
    }

    /// <summary>Returns the text of the value that an omitted key takes.</summary>
    public string GetText(ScenarioKey key)
    {
        if (key.Path == EnvironmentKey)
        {
            return _environment.Name;
        }

        if (key.Path == "radio.fading"
            && (GetWrittenText(RateModelKey) ?? _environment.Find(RateModelKey)?.Value) == "practical")
        {
            return "none";
        }

        return FindEnvironmentValue(key)?.Value ?? key.Default;
    }

    /// <summary>Returns whether a key is written with another value than "no file" or an empty list.</summary>
    private bool IsReplaced(string key) => _written[_table.IndexOf(key)]?.Node
        is not (null or TextNode { Value: "none" or "[]" } or ListNode { Items.IsEmpty: true });

    /// <summary>
    /// Returns the text that the scenario gives for a key; null if the key is not set. The text is empty if the value
    /// is a list or a mapping.
    /// </summary>
    private string? GetWrittenText(string key) => _written[_table.IndexOf(key)]?.Node switch
    {
        null => null,
        TextNode text => ScenarioKeys.Get(key).Respell(text.Value),
        _ => "",
    };
}
