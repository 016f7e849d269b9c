using System.Collections.Concurrent;
using TwoLayerChainSim.Scenarios.Deriving;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Scenarios.Validation;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>
/// The last step of scenario reading: it validates each written value, fills in defaults and applies the rules across
/// keys.
/// </summary>
internal static class ScenarioResolver
{
    /// <summary>
    /// The cache of parsed defaults. It saves time, because a study resolves a scenario for each of its points. The
    /// cache key includes the length of the time unit <c>t</c>, in which a default may be written.
    /// </summary>
    private static readonly
        ConcurrentDictionary<(string Path, KeyKind Kind, string Text, double TimeUnit), ScenarioValue> Defaults = new();

    /// <summary>Returns the complete scenario with its warnings, or all errors.</summary>
    /// <param name="written">
    /// The value that the user wrote for each key, in the order of <see cref="ScenarioKeys.All"/>; null for a key that
    /// is not set.
    /// </param>
    public static ScenarioReadResult Resolve(IReadOnlyList<WrittenValue?> written, DiagnosticList diagnostics)
    {
        var failed = new HashSet<string>();
        var values = ParseValues(ScenarioKeys.All, written, diagnostics, failed);
        var scenario = AutoValues.Derive(values, diagnostics, failed);
        new ScenarioRules(scenario, failed, diagnostics).Check();
        new NetworkRules(scenario, failed, diagnostics).Check();
        new NameRules(scenario, failed, diagnostics).Check();
        new ProgramRules(scenario, failed, diagnostics).Check();
        new DataRules(scenario, failed, diagnostics).Check();
        new LoadRules(scenario, failed, diagnostics).Check();
        new CrowdsensingRules(scenario, failed, diagnostics).Check();
        new FaultRules(scenario, failed, diagnostics).Check();
        return new ScenarioReadResult(diagnostics.HasErrors ? null : scenario, [.. diagnostics.Sorted()]);
    }

    /// <summary>Parses the value of each key. A key that is omitted or invalid gets its default.</summary>
    /// <param name="written">The written value of each key; null for a key that is not set.</param>
    /// <param name="failed">The set to which the invalid keys are added.</param>
    public static ImmutableArray<ResolvedValue> ParseValues(
        ImmutableArray<ScenarioKey> keys, IReadOnlyList<WrittenValue?> written, DiagnosticList diagnostics,
        HashSet<string> failed)
    {
        var parser = new ValueParser(diagnostics);
        var values = ImmutableArray.CreateBuilder<ResolvedValue>(keys.Length);
        ImmutableArray<string> columns = [];
        foreach (var (key, given) in keys.Zip(written))
        {
            var resolved = Resolve(parser, key, given, failed);
            var value = resolved.Value;
            if (value.FileName.Length > 0 && !value.Columns.SequenceEqual(columns))
            {
                value = value with { Columns = columns };
                resolved = resolved with { Value = value, Stated = value };
            }

            values.Add(resolved);

            // Later keys need the time unit to convert delays written in t, and the input files to check hashes.
            if (key.Path == "time-unit")
            {
                parser.TimeUnitSeconds = value.Number;
            }
            else if (key.Path == InputFiles.Key)
            {
                parser.RecordedFiles = value.Items;
            }
            else if (key.Path == ScenarioSettings.ColumnsKey)
            {
                columns = value.Items;
            }
        }

        return values.MoveToImmutable();
    }

    /// <summary>Parses the ordinary value of a key, or that of an environment.</summary>
    public static ScenarioValue ParseDefault(ValueParser parser, ScenarioKey key, string text) => Defaults.GetOrAdd(
        (key.Path, key.Kind, text, parser.TimeUnitSeconds),
        _ => parser.Parse(key, YamlTree.ParseValue(text, "default", new DiagnosticList(), key.Path)!, folder: null)
            ?? throw new InvalidOperationException($"The default '{text}' of {key.Path} is not valid."));

    private static ResolvedValue Resolve(
        ValueParser parser, ScenarioKey key, WrittenValue? written, HashSet<string> failed)
    {
        var ordinary = ParseDefault(parser, key, key.Default);
        if (written is null)
        {
            return new ResolvedValue(key, ordinary, ValueOrigin.Default);
        }

        var value = written.Known ?? parser.Parse(key, written.Node, written.Folder);
        if (value is null)
        {
            failed.Add(key.Path);
            return new ResolvedValue(key, ordinary, written.Origin);
        }

        if (value == ScenarioValue.Auto)
        {
            return new ResolvedValue(key, ordinary, ValueOrigin.Default);
        }

        if (written.Overlay == Overlay.None)
        {
            var isSet = key.IsAuto || (value.Yaml != ordinary.Yaml && value.SiText(key) != ordinary.SiText(key));
            return new ResolvedValue(key, value, written.Origin) { Stated = value, IsSet = isSet };
        }

        return new ResolvedValue(key, value, written.Origin)
        {
            Stated = Resolve(parser, key, written.Beneath, failed).Stated,
            IsSet = written.Overlay == Overlay.Implied,
            Overlay = written.Overlay,
        };
    }
}
