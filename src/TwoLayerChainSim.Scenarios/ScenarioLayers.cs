using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios;

/// <summary>The written values of a scenario, to which a question adds its own before they are validated.</summary>
/// <remarks>A key that no layer sets has the value of the environment, or else its default.</remarks>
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
        var binder = new KeyBinder(ScenarioKeys.Table, diagnostics) { Layer = ValueLayer.Command };
        return new(binder, diagnostics, stored);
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

    /// <summary>Sets values below those of the file and the options.</summary>
    public void Assume(string origin, params IEnumerable<(string Key, string Value)> values) => Set(
        from one in values
        where !Draft.IsWritten(one.Key)
        select new ScenarioOverride(one.Key, one.Value, origin) { SetBy = Setter.Assumption });

    /// <summary>Sets values that follow from an option, and that its next use withdraws.</summary>
    public void Imply(Flag flag, IEnumerable<(string Key, string Value)> values, Setter setter = Setter.User) => Set(
        from one in values
        select new ScenarioOverride(one.Key, one.Value, flag.Option) { SetBy = setter, Replaced = Draft[one.Key] });

    /// <summary>Restores the values that some options have replaced by implied ones.</summary>
    /// <param name="stays">Tells the keys that keep their implied value.</param>
    public void Withdraw(IEnumerable<Flag> flags, Predicate<ScenarioKey> stays)
    {
        while (Draft.Values.FirstOrDefault(one => flags.Contains(one.ImpliedBy) && !stays(one.Key)) is { } implied)
        {
            Withdraw(implied.Key.Path);
        }
    }

    /// <param name="key">A key whose value an option implied.</param>
    public void Withdraw(string key)
    {
        var replaced = Draft[key].Source.Replaced!;
        Unset(key);
        Set([replaced]);
    }

    /// <summary>Gives a key its default again.</summary>
    public void Unset(string key)
    {
        binder.Unbind(key);
        _draft = null;
    }

    public ScenarioReadResult Validate()
    {
        var read = ScenarioResolver.Resolve(binder.Written, diagnostics);
        return read.Scenario is { } scenario
            ? read with { Scenario = new ResolvedScenario(scenario.Values, stored: stored) }
            : read;
    }

    private ResolvedScenario Parse(DiagnosticList errors)
    {
        HashSet<string> invalidKeys = [];
        var defaults = new ScenarioDefaults(ScenarioKeys.Table, binder.Written);
        var values = ScenarioResolver.ParseValues(ScenarioKeys.All, binder.Written, errors, invalidKeys, defaults);

        // A list with a wrong item still has a value, so its key is not among the invalid ones.
        _hasInvalidValues = invalidKeys.Count > 0 || errors.HasErrors;

        // All later drafts keep the parsed path, so that they share one reading of its table.
        if (!invalidKeys.Contains(DataFiles.PathKey))
        {
            binder.BindResolved([values[ScenarioKeys.IndexOf(DataFiles.PathKey)]]);
        }

        return new(values, stored: stored);
    }
}
