using System.Text.RegularExpressions;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>A key of a scenario with the values that it takes in a study.</summary>
/// <param name="Key">The key, or several that change together: <c>a+b</c>.</param>
/// <param name="Values">Its values as a scenario file would have them; those of several keys are <c>1+2</c>.</param>
internal sealed partial record Axis(string Key, ImmutableArray<string> Values)
{
    /// <summary>An axis written as <c>key=a,b,c</c>.</summary>
    /// <exception cref="InputException">It is not written so.</exception>
    /// <param name="list">The key whose item it is; empty for an option.</param>
    public static Axis Parse(string text, ValueOrigin origin, string list = "")
    {
        InputException Wrong(string found, string allowed) =>
            new([new ScenarioDiagnostic(Severity.Error, origin, list, $"found '{found}'", allowed)]);
        var at = text.IndexOf('=', StringComparison.Ordinal);
        Axis axis = at < 1 || at == text.Length - 1
            ? throw Wrong(text, "key=a,b,c")
            : new(text[..at].Trim(), [.. BetweenValues().Split(text[(at + 1)..])])
            {
                Source = list.Length == 0 ? $"{origin}" : $"{origin}: {list}",
            };
        var keys = axis.Keys.Length;
        return axis.Values.FirstOrDefault(value => axis.Parts(value).Length != keys) is { } wrong
            ? throw Wrong(wrong, $"{keys} values joined by +, one for each of {axis.Key}")
            : axis.WithNewNames(origin);
    }

    /// <summary>The same with the names that its keys and words have now, for its columns.</summary>
    private Axis WithNewNames(ValueOrigin origin)
    {
        var remarks = new DiagnosticList();
        ImmutableArray<string> keys = [.. Keys.Select(key => NameOf(key, key, ScenarioKeys.IsKey))];
        return this with
        {
            Key = string.Join('+', keys),
            Values = [.. Values.Select(value => string.Join('+', Parts(value).Zip(keys, (part, key) =>
                ScenarioKeys.IndexOf(key) is >= 0 and var index ? NameOf(part, key, ScenarioKeys.All[index].IsChoice) : part)))],
            Remarks = [.. remarks.Sorted()],
        };

        string NameOf(string word, string key, Func<string, bool> isKnown)
        {
            if (RenamedWords.Find(word, isKnown) is not { Adds: "" } renamed)
            {
                return word;
            }

            remarks.Renamed(origin, key, renamed);
            return renamed.Name;
        }
    }

    /// <summary>What to tell the user of names that are no more.</summary>
    public ImmutableArray<ScenarioDiagnostic> Remarks { get; private init; } = [];

    /// <summary>The same, unless all points of a study have one value of the key.</summary>
    /// <exception cref="InputException">They do.</exception>
    public Axis RequireVariable() => Key is "seed" or "replications"
        ? throw new InputException([new(Severity.Error, new(Source), Key, $"all points have the same; write --{Key} n")])
        : this;

    /// <summary>The axes that a scenario has for the verb sweep.</summary>
    /// <exception cref="InputException">One of them cannot be used.</exception>
    public static ImmutableArray<Axis> OfSweep(ResolvedScenario scenario) =>
        [.. scenario.Settings.Sweep.Axes.Select(axis => Parse(axis, scenario["sweep.axes"].Origin, "sweep.axes").RequireVariable())];

    /// <summary>The keys that change together.</summary>
    public ImmutableArray<string> Keys => [.. Key.Split('+')];

    /// <summary>What each of the keys is at one of the values.</summary>
    internal string[] Parts(string value) => Keys.Length == 1 ? [value] : value.Split('+');

    /// <summary>A comma, unless it stands in a list in brackets.</summary>
    [GeneratedRegex(@",\s*(?![^\[]*\])")]
    private static partial Regex BetweenValues();

    /// <summary>Where the values stand, for messages.</summary>
    public string Source { get; init; } = "--axis";

    /// <summary>The column of the tables with a text for each value. Default: that of the key, with its values.</summary>
    public Axis? Column { get; init; }

    /// <summary>An axis whose values are a list in the scenario.</summary>
    internal static Axis Of(string key, ResolvedScenario scenario, string list) =>
        new(key, scenario[list].Value.Items) { Source = $"{scenario[list].Origin}: {list}" };

    /// <summary>The variants whose ids are its values; empty where the values are those of the key.</summary>
    public ImmutableArray<Variant> Variants { get; private init; } = [];

    /// <summary>The scenario's variants as an axis; null when it has none.</summary>
    public static Axis? OfVariants(ResolvedScenario scenario) => scenario.Settings.Compare.Variants is { IsEmpty: false } variants
        ? new("scheme", [.. variants.Select(variant => variant.Id)])
        {
            Variants = variants,
            Source = $"{scenario[Variant.Key].Origin}: {Variant.Key}",
        }
        : null;

    /// <summary>What is compared: the scenario's variants, else one of its lists of schemes.</summary>
    public static Axis OfCurves(ResolvedScenario scenario, string list) => OfVariants(scenario) ?? Of("scheme", scenario, list);

    /// <summary>The variant that a value stands for; null for a plain value.</summary>
    public Variant? VariantOf(string value) => Variants.FirstOrDefault(variant => variant.Id == value);

    /// <summary>The same with only some of its values.</summary>
    public Axis Only(IEnumerable<string> values) => this with { Values = [.. values] };
}
