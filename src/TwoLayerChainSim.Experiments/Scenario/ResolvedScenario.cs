using System.Security.Cryptography;
using System.Text;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>
/// A complete, valid, immutable configuration: every key of the table with a checked value in SI units.
/// </summary>
internal sealed class ResolvedScenario
{
    /// <summary>The first line of <see cref="ToYaml"/>, which marks a file as written by the tool.</summary>
    public const string FirstLine = "# Effective scenario: every key with its value.";

    private readonly ProgramFacts? _program;

    internal ResolvedScenario(ImmutableArray<ResolvedValue> values, ProgramFacts? program = null)
    {
        Values = values;
        _program = program;
    }

    /// <summary>The scenario in which every key has its default.</summary>
    public static ResolvedScenario Default => field ??= ScenarioReader.ReadText("{}", "scenario.yaml").Scenario!;

    /// <summary>All keys in the order of the table.</summary>
    public ImmutableArray<ResolvedValue> Values { get; }

    public ScenarioSettings Settings => field ??= ScenarioSettings.FromValues(Values, _program);

    /// <summary>Name of the study; safe as a folder name.</summary>
    public string Name => Settings.Name;

    public ulong Seed => Settings.Seed;

    /// <summary>Whether devices really train; else only delays are measured.</summary>
    public bool Trains => Settings.World.Learning.Mode == LearningMode.Real;

    /// <summary>
    /// SHA-256 over the keys of <see cref="ToYaml"/> and their values in SI units, in lower-case hexadecimal; where
    /// values came from does not matter.
    /// </summary>
    public string ConfigHash => field ??= Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(
        string.Concat(Portable.Select(value => $"{value.Key.Path}={value.Value.SiText(value.Key)}\n")))));

    /// <summary>The first 12 digits of the hash, which prefix the ids of runs.</summary>
    public string Configuration => ConfigHash[..12];

    /// <summary>
    /// All values except folders, whose paths differ between machines. Other keys identify the data in them.
    /// </summary>
    private IEnumerable<ResolvedValue> Portable => Values.Where(value => value.Key.Kind != KeyKind.Folder);

    /// <summary>Key, value and origin of <paramref name="path"/>.</summary>
    /// <param name="path">Dotted key; it must exist.</param>
    public ResolvedValue this[string path]
    {
        get
        {
            var index = ScenarioKeys.IndexOf(path);
            Require.That(index >= 0, $"there is no scenario key {path}");
            return Values[index];
        }
    }

    /// <summary>Applies overrides and validates the resulting scenario.</summary>
    public ScenarioReadResult With(params IEnumerable<ScenarioOverride> overrides) => WithChanges([], overrides);

    /// <summary>Applies the changes of a variant, then overrides, and validates the resulting scenario.</summary>
    public ScenarioReadResult WithChanges(IEnumerable<ResolvedValue> changes, IEnumerable<ScenarioOverride> overrides)
    {
        var diagnostics = new DiagnosticList();
        var binder = new KeyBinder(ScenarioKeys.Table, diagnostics);
        binder.BindResolved(Values.Concat(changes));
        binder.BindOverrides(overrides);
        var read = ScenarioResolver.Resolve(binder.Written, diagnostics);
        return _program is null ? read : read with { Scenario = read.Scenario?.WithProgramFacts(_program) };
    }

    /// <summary>
    /// Returns a copy that includes the facts that the user's training program reported, such as its model size.
    /// </summary>
    public ResolvedScenario WithProgramFacts(ProgramFacts program) => new(Values, program);

    /// <summary>
    /// Returns the text of config.yaml: every key except folders. Reading and writing it again gives the same text.
    /// </summary>
    public string ToYaml()
    {
        var yaml = new StringBuilder($"{FirstLine}\n{ModelRevision.Comment}\n");
        var section = "";
        var hasVariants = Settings.Compare is not { Variants.IsEmpty: true, WhatIf.IsEmpty: true, HasEdge: false };
        foreach (var (key, value, origin) in Portable)
        {
            if (key.Section != section)
            {
                section = key.Section;
                yaml.Append(section).Append(":\n");
            }

            // Comment out a dependent default. As a written value, it would no longer follow a variant's changes.
            var isCommentedOut =
                hasVariants && origin == ValueOrigin.Default && DependentDefaults.Keys.Contains(key.Path);
            yaml.Append(section.Length == 0 ? "" : "  ").Append(isCommentedOut ? "# " : "")
                .Append(key.Leaf).Append(": ").Append(value.Yaml).Append('\n');
        }

        return yaml.ToString();
    }
}
