using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>A dimension of a study: a scenario key and the values that it takes.</summary>
/// <param name="Key">The key, or several keys that change together, joined as <c>a+b</c>.</param>
/// <param name="Values">The values in scenario syntax. Those of several keys are joined as <c>1+2</c>.</param>
internal sealed partial record Axis(string Key, ImmutableArray<string> Values)
{
    /// <summary>Parses an axis written as <c>key=a,b,c</c>.</summary>
    /// <param name="origin">The file and line, or the command-line option, in which the text was written.</param>
    /// <param name="list">
    /// The scenario key whose list of axes holds the text, such as <c>sweep.axes</c>; empty for a command-line option.
    /// </param>
    /// <exception cref="InputException">The text has another form.</exception>
    public static Axis Parse(string text, ValueOrigin origin, string list = "")
    {
        var parts = FixedSeparator().Split(text);
        text = parts[0];
        var equalsSign = text.IndexOf('=', StringComparison.Ordinal);
        if (equalsSign < 1 || equalsSign == text.Length - 1)
        {
            throw CreateError(text, "key=a,b,c");
        }

        var axis = new Axis(text[..equalsSign].Trim(), [.. ValueSeparator().Split(text[(equalsSign + 1)..])])
        {
            Source = list.Length == 0 ? $"{origin}" : $"{origin}: {list}",
            Fixed = [.. parts[1..]],
        };
        var keyCount = axis.Keys.Length;
        if (axis.Values.FirstOrDefault(value => axis.SplitValue(value).Length != keyCount) is { } invalid)
        {
            throw CreateError(invalid, $"{keyCount} values joined by +, one for each of {axis.Key}");
        }

        return axis.WithCurrentNames(origin).WithSharedUnit(origin);

        InputException CreateError(string found, string allowed) =>
            new([new ScenarioDiagnostic(Severity.Error, origin, list, $"found '{found}'", allowed)]);
    }

    /// <summary>Replaces former names of keys and choices, so that result columns use the current ones.</summary>
    private Axis WithCurrentNames(ValueOrigin origin)
    {
        var remarks = new DiagnosticList();
        ImmutableArray<string> keys =
            [.. Keys.Select(Flag.Rename).Select(key => Rename(word: key, key, isKnown: ScenarioKeys.IsKey))];
        return this with
        {
            Key = string.Join('+', keys),
            Values = [.. Values.Select(value => string.Join('+', SplitValue(value).Zip(keys, RenameChoice)))],
            Remarks = [.. remarks.Sorted()],
        };

        string RenameChoice(string value, string key)
        {
            var index = ScenarioKeys.IndexOf(key);
            value = key == DesignNames.Key ? DesignNames.FindId(value) ?? value : value;
            if (index < 0)
            {
                return value;
            }

            var known = ScenarioKeys.All[index];
            return Rename(known.Respell(value), key, known.IsChoice);
        }

        string Rename(string word, string key, Func<string, bool> isKnown)
        {
            // Some former names imply an extra field (Adds): the fault "pause" is now "crash" with "pause: true". An
            // axis value cannot hold that field, so such a name is not replaced.
            var renamed = RenamedWords.Find(word, isKnown);
            if (renamed is null || renamed.Adds.Length > 0)
            {
                return word;
            }

            remarks.WarnRenamed(origin, key, renamed);
            return renamed.Name;
        }
    }

    /// <summary>Applies a single unit at the end to all values, unless they have a meaning without it.</summary>
    private Axis WithSharedUnit(ValueOrigin origin)
    {
        var shared = Spelling.ShareUnit([.. Values]);
        var hasUnit = ScenarioKeys.IsKey(Key)
            && ScenarioKeys.Get(Key) is { Kind: KeyKind.Quantity } or { IsShare: true };
        if (Key == Flag.ModelSize.Name || hasUnit)
        {
            return this with { Values = [.. shared] };
        }

        var bare = Values.Except(shared).FirstOrDefault(value => value != "0");
        if (bare is null || Flag.Find(Key) is null)
        {
            return this;
        }

        var problem = $"{bare} has no unit and is read as a count; otherwise write {string.Join(',', shared)}";
        return this with { Remarks = Remarks.Add(new(Severity.Warning, origin, Key, problem)) };
    }

    /// <summary>Warnings about former names and doubtful values that the user wrote.</summary>
    public ImmutableArray<ScenarioDiagnostic> Remarks { get; private init; } = [];

    /// <summary>Returns this axis if a study can vary its key, and throws otherwise.</summary>
    /// <remarks>All points of a study have the same seed and the same number of replications.</remarks>
    /// <exception cref="InputException">The key is the seed or the replications, which all points share.</exception>
    public Axis RequireVariable() => Key is "seed" or "replications"
        ? throw new InputException(
            [new(Severity.Error, new(Source), Key, $"all points have the same; write --{Key} n")])
        : this;

    /// <summary>Parses the scenario's axes for the command <c>sweep</c>, or those of another key.</summary>
    /// <exception cref="InputException">An axis is invalid.</exception>
    public static ImmutableArray<Axis> FromSweep(ResolvedScenario scenario, string key = "sweep.axes") =>
        [.. scenario[key].Value.Items.Select(axis => Parse(axis, scenario[key].Origin, key).RequireVariable())];

    public ScenarioOverride Set(string key, string value) => new(key, value, Source);

    /// <summary>Returns whether the axis varies a flag or one of its keys.</summary>
    public bool Sets(Flag flag) => Keys.Select(Flag.GetKey).Any(flag.Keys.Contains);

    /// <summary>The keys that change together.</summary>
    public ImmutableArray<string> Keys => [.. Key.Split('+')];

    /// <summary>Splits a value into one part per key.</summary>
    internal string[] SplitValue(string value) => Keys.Length == 1 ? [value] : value.Split('+');

    /// <summary>Matches a comma outside square brackets, which may contain further lists.</summary>
    [GeneratedRegex(@",\s*(?!(?>[^\[\]]|\[[^\[\]]*\])*\])")]
    private static partial Regex ValueSeparator();

    [GeneratedRegex(" with (?=(?:devices|attackers|compromised|crashed)=)")]
    private static partial Regex FixedSeparator();

    /// <summary>The flags that hold at every value, as in <c>sites=4,8 with devices=40</c>.</summary>
    public ImmutableArray<string> Fixed { get; init; } = [];

    /// <summary>The text that follows the values.</summary>
    public string Suffix => string.Concat(Fixed.Select(flag => $" with {flag}"));

    /// <summary>The place where the user wrote the values, for messages.</summary>
    public string Source { get; init; } = "--axis";

    /// <summary>
    /// A second axis that replaces this one in result tables: its key is the column's name, and its values correspond
    /// to these by index. For example, it can show fractions as percentages. Null shows this axis itself.
    /// </summary>
    public Axis? Column { get; init; }

    /// <summary>Creates an axis whose values are the items of the scenario key <paramref name="list"/>.</summary>
    internal static Axis FromList(string key, ResolvedScenario scenario, string list) =>
        new(key, scenario[list].Value.Items) { Source = $"{scenario[list].Origin}: {list}" };

    /// <summary>The variants whose ids are the values; empty for an ordinary axis.</summary>
    public ImmutableArray<Variant> Variants { get; private init; } = [];

    /// <summary>
    /// Creates an axis of the scenario's variants; null if it has none. Its key is <c>scheme</c>, because results show
    /// each variant as if it were a scheme.
    /// </summary>
    public static Axis? FromVariants(ResolvedScenario scenario, string key = Variant.Key) =>
        scenario[key].Value.Variants is { IsEmpty: false } variants
            ? new("scheme", [.. variants.Select(variant => variant.Id)])
            {
                Variants = variants,
                Source = $"{scenario[key].Origin}: {key}",
            }
            : null;

    /// <summary>
    /// Creates the axis of the designs to compare: the scenario's variants if it has any, and otherwise the schemes
    /// that the scenario key <paramref name="list"/> lists.
    /// </summary>
    public static Axis FromDesigns(ResolvedScenario scenario, string list) =>
        FromVariants(scenario) ?? FromList("scheme", scenario, list);

    /// <summary>Returns the variant with the given id; null for an ordinary value.</summary>
    public Variant? FindVariant(string value) => Variants.FirstOrDefault(variant => variant.Id == value);

    /// <summary>Returns a copy whose variants do not set a key.</summary>
    public Axis WithoutChangesOf(string key) => this with
    {
        Variants =
            [.. Variants.Select(one => one with { Changes = one.Changes.RemoveAll(set => set.Key.Path == key) })],
    };

    /// <summary>Returns a copy whose variants do not have a flag.</summary>
    public Axis WithoutFlag(Flag flag) => this with
    {
        Variants = [.. Variants.Select(one => one with { Flags = one.Flags.RemoveAll(set => set.Key == flag.Name) })],
    };

    /// <summary>Returns a copy restricted to the given values.</summary>
    public Axis Only(IEnumerable<string> values) => this with { Values = [.. values] };
}
