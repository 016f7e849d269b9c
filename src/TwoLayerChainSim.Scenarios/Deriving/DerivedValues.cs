using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Deriving;

/// <summary>The values of a scenario while <see cref="AutoValues"/> completes them.</summary>
/// <param name="failed">The keys whose values are invalid, so that the rules about them are skipped.</param>
internal sealed class DerivedValues(
    ImmutableArray<ResolvedValue> parsed, DiagnosticList diagnostics, HashSet<string> failed)
{
    private readonly ResolvedValue[] _values = [.. parsed];

    private readonly ValueParser _parser =
        new(diagnostics) { TimeUnitSeconds = parsed[ScenarioKeys.IndexOf("time-unit")].Value.Number };

    private ResolvedScenario? _scenario;

    public ResolvedScenario Scenario => _scenario ??= new([.. _values]);

    public WorldOptions World => Scenario.Settings.World;

    public ResolvedValue this[string key] => _values[ScenarioKeys.IndexOf(key)];

    /// <summary>Gives a value to a key if it is open. The key stays open, so a later step may change it.</summary>
    public void Fill(string key, string text, EnvironmentValue? environment = null)
    {
        if (this[key] is { IsOpen: true } open)
        {
            // These values are absolute, and valid for the usual length of the unit t in which ranges are given.
            var value = ScenarioResolver.ParseDefault(new ValueParser(diagnostics), open.Key, text);
            Store(open with { Value = value, Environment = environment });
        }
    }

    /// <summary>Gives an open key the value that another key asks for.</summary>
    public void Imply(string cause, string key, object value)
    {
        if (this[key].IsOpen)
        {
            Replace(cause, key, value);
        }
    }

    /// <summary>Gives a key the number that its shorthand means. A scenario may state both if they agree.</summary>
    public void ImplyTwin(string shorthand, string key, double number)
    {
        var text = NumberText.FormatShortest(number);
        if (this[key].Stated is { } stated && stated.Number != number)
        {
            diagnostics.Error(this[key].Origin, key, $"found {stated.Text}, but {shorthand} means {text}", "auto");
        }

        Imply(shorthand, key, text);
    }

    /// <summary>Gives runs another value than the one that the scenario may state.</summary>
    public void Replace(string cause, string key, object value)
    {
        var (old, origin) = (this[key], this[cause].Origin);
        var node = YamlTree.ParseValue($"{value}", $"{origin}", diagnostics, key);
        if (node is null || _parser.Parse(old.Key, node, folder: null) is not { } replaced)
        {
            failed.Add(key);
            return;
        }

        Store(old with { Value = replaced, Origin = origin, IsSet = true, Environment = null });
    }

    /// <summary>Runs a step that reads a key, and reports its error at the place of that key.</summary>
    public void Read(string key, Action step)
    {
        try
        {
            step();
        }
        catch (InputException exception)
        {
            var origin = this[key].Origin;
            var errors = exception.Diagnostics.DefaultIfEmpty(new(Severity.Error, origin, key, exception.Message));
            foreach (var error in errors)
            {
                diagnostics.Add(error with { Origin = origin, Key = origin.Line > 0 ? key : "" });
            }

            failed.UnionWith(Shorthands.ListReplaced(key));
        }
    }

    public void Store(ResolvedValue value)
    {
        _values[ScenarioKeys.IndexOf(value.Key.Path)] = value;
        _scenario = null;
    }
}
