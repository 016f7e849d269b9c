using System.Security.Cryptography;
using System.Text;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>A complete, valid, immutable configuration: every key of the table with a checked value in SI units.</summary>
internal sealed class ResolvedScenario
{
    /// <summary>How <see cref="ToYaml"/> begins.</summary>
    public const string FirstLine = "# Effective scenario: every key with its value.";

    private readonly ProgramFacts? _program;

    internal ResolvedScenario(ImmutableArray<ResolvedValue> values, ProgramFacts? program = null) =>
        (Values, _program) = (values, program);

    /// <summary>What a scenario without any key is.</summary>
    public static ResolvedScenario Default => field ??= ScenarioReader.ReadText("{}", "scenario.yaml").Scenario!;

    /// <summary>All keys in the order of the table.</summary>
    public ImmutableArray<ResolvedValue> Values { get; }

    public ScenarioSettings Settings => field ??= ScenarioSettings.Of(Values, _program);

    /// <summary>Name of the study; safe as a folder name.</summary>
    public string Name => Settings.Name;

    public ulong Seed => Settings.Seed;

    /// <summary>Whether devices really train; else only delays are measured.</summary>
    public bool Trains => Settings.World.Learning.Mode == LearningMode.Real;

    /// <summary>
    /// SHA-256 over the keys of <see cref="ToYaml"/> and their values in SI units, in lower-case hexadecimal; where values came
    /// from does not matter.
    /// </summary>
    public string ConfigHash => field ??= Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(
        string.Concat(Portable.Select(value => $"{value.Key.Path}={value.Value.SiText(value.Key)}\n")))));

    /// <summary>The first digits of the hash, with which the ids of runs begin.</summary>
    public string Configuration => ConfigHash[..12];

    /// <summary>
    /// All values but folders: where data lie differs between machines; their name and hash are keys of their own.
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

    /// <summary>The same scenario with other values, checked like the first one.</summary>
    public ScenarioReadResult With(params IEnumerable<ScenarioOverride> overrides) => WithChanges([], overrides);

    /// <summary>The same with the changes of a variant, then other values.</summary>
    public ScenarioReadResult WithChanges(IEnumerable<ResolvedValue> changes, IEnumerable<ScenarioOverride> overrides)
    {
        var diagnostics = new DiagnosticList();
        var binder = new KeyBinder(ScenarioKeys.Table, diagnostics);
        binder.BindResolved(Values.Concat(changes));
        binder.BindOverrides(overrides);
        var read = ScenarioResolver.Resolve(binder.Written, diagnostics);
        return _program is null ? read : read with { Scenario = read.Scenario?.Knowing(_program) };
    }

    /// <summary>The same scenario with what its program said of itself.</summary>
    public ResolvedScenario Knowing(ProgramFacts program) => new(Values, program);

    /// <summary>
    /// The effective configuration: every key but folders, as YAML that reads back to the same values and is then the same text.
    /// </summary>
    public string ToYaml()
    {
        var yaml = new StringBuilder($"{FirstLine}\n{ModelRevision.Comment}\n");
        var section = "";
        var varies = Settings.Compare is not { Variants.IsEmpty: true, WhatIf.IsEmpty: true, HasEdge: false };
        foreach (var (key, value, origin) in Portable)
        {
            if (key.Section != section)
            {
                section = key.Section;
                yaml.Append(section).Append(":\n");
            }

            // Written out, such a default would no longer follow what a variant changes.
            var follows = varies && origin == ValueOrigin.Default && DependentDefaults.Keys.Contains(key.Path);
            yaml.Append(section.Length == 0 ? "" : "  ").Append(follows ? "# " : "")
                .Append(key.Leaf).Append(": ").Append(value.Yaml).Append('\n');
        }

        return yaml.ToString();
    }
}
