using TwoLayerChainSim.Scenarios.Deriving;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios;

/// <summary>The written values of a scenario, to which a question adds its own before they are validated.</summary>
/// <remarks>A later layer wins. The environment and all else that is auto is derived after the last one.</remarks>
internal sealed class ScenarioLayers(KeyBinder binder, DiagnosticList diagnostics, StoredConfig? stored)
{
    private ResolvedScenario? _draft;
    private bool _hasInvalidValues;

    public DiagnosticList Diagnostics => diagnostics;

    /// <summary>The values so far. The rules that relate several keys have not been checked.</summary>
    public ResolvedScenario Draft => _draft ??= Parse(new DiagnosticList());

    public static ScenarioLayers CreateEmpty(StoredConfig? stored = null)
    {
        var diagnostics = new DiagnosticList();
        return new(new KeyBinder(ScenarioKeys.Table, diagnostics), diagnostics, stored);
    }

    /// <summary>Returns a copy with further values. Neither they nor their errors reach these layers.</summary>
    public ScenarioLayers Preview(IEnumerable<ScenarioOverride> values)
    {
        var unreported = new DiagnosticList();
        var copy = new ScenarioLayers(binder.Copy(unreported), unreported, stored);
        copy.Set(values);
        return copy;
    }

    /// <summary>Reports the values that are wrong by themselves, from which nothing can be derived.</summary>
    public bool CheckValues()
    {
        _ = Draft;
        if (_hasInvalidValues)
        {
            _ = Parse(diagnostics);
        }

        return !diagnostics.HasErrors;
    }

    /// <summary>Sets values above all others.</summary>
    public void Set(params IEnumerable<ScenarioOverride> values)
    {
        binder.BindOverrides([.. values]);
        _draft = null;
    }

    public void Set(IEnumerable<ResolvedValue> values)
    {
        binder.BindResolved(values);
        _draft = null;
    }

    /// <summary>Gives values to those keys that the scenario leaves to the command.</summary>
    public void Choose(string origin, params IEnumerable<(string Key, string Value)> values) => Set(
        from value in values
        where Draft[value.Key].IsOpen
        select new ScenarioOverride(value.Key, value.Value, origin) { Overlay = Overlay.Chosen });

    /// <summary>Lays a value over a key, with the origin of the key from which it follows.</summary>
    public void Imply(string cause, string key, object value) =>
        Set(new ScenarioOverride(key, $"{value}", $"{Draft[cause].Origin}") { Overlay = Overlay.Implied });

    /// <summary>Gives a key its default again.</summary>
    public void Unset(string key)
    {
        binder.Unbind(key);
        _draft = null;
    }

    public ScenarioReadResult Validate()
    {
        var read = ScenarioResolver.Resolve(binder.Written, diagnostics);
        return read with { Scenario = read.Scenario?.WithStored(stored) };
    }

    private ResolvedScenario Parse(DiagnosticList errors)
    {
        HashSet<string> invalidKeys = [];
        var values = ScenarioResolver.ParseValues(ScenarioKeys.All, binder.Written, errors, invalidKeys);

        // All later drafts keep the parsed path, so that they share one reading of its table.
        if (!invalidKeys.Contains(DataFiles.PathKey))
        {
            binder.BindResolved([values[ScenarioKeys.IndexOf(DataFiles.PathKey)]]);
        }

        var derived = AutoValues.Derive(values, errors, invalidKeys);

        // A list with a wrong item still has a value, so its key is not among the invalid ones.
        _hasInvalidValues = invalidKeys.Count > 0 || errors.HasErrors;
        return derived.WithStored(stored);
    }
}
