using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios;

/// <summary>The comments of a written scenario that record the <see cref="Provenance"/> of its keys.</summary>
/// <remarks>A mark repeats its value, so that a line that the user has edited counts as chosen.</remarks>
internal static partial class ChosenKeys
{
    private const string Prefix = "# Chosen ";
    private const int KeysPerLine = 3;

    /// <summary>Writes the comments of a config.yaml, whose lines also have the defaults.</summary>
    public static string WriteComments(IEnumerable<ResolvedValue> values)
    {
        var chosen = values.Where(value => value.SetBy == Setter.User).Select(value => value.Key.Path);
        return string.Concat(chosen.Chunk(KeysPerLine).Select(line => $"{Prefix}{string.Join(", ", line)}\n"))
            + WriteMarks(values);
    }

    /// <summary>Writes a comment for each value that was assumed, or that an option implied.</summary>
    public static string WriteMarks(IEnumerable<ResolvedValue> values) => string.Concat(
        from value in values
        where value.SetBy == Setter.Assumption || value.ImpliedBy is not null
        let verb = value.SetBy == Setter.Assumption ? "Assumed" : "Implied"
        let flag = value.ImpliedBy is { } cause ? $" by {cause.Option}" : ""
        let old = value.Source.Replaced
        let kind = old?.Layer == ValueLayer.Template ? "the default " : ""
        let replaced = old is { IsWritten: true } ? $" in place of {kind}{old.Value.Yaml}" : ""
        select $"# {verb}{flag}: {value.Key.Path}={value.Value.Yaml}{replaced}\n");

    /// <summary>Writes the comment for a value of the template that is not the user's choice.</summary>
    public static string WriteTemplateMark(ResolvedValue value) =>
        value.Layer == ValueLayer.Template ? $"# Default: {value.Key.Path}={value.Value.Yaml}\n" : "";

    public static bool HasMarks(string text) => Mark().IsMatch(text.ReplaceLineEndings("\n"));

    public static HashSet<string> Read(StoredConfig stored) =>
        [.. stored.FindComments(Prefix).SelectMany(line => line.Split(", ")).Select(ScenarioKeys.GetCurrentName)];

    /// <summary>Returns the provenance of each key of a file.</summary>
    /// <remarks>
    /// In a config.yaml, a value that does not follow from the recorded keys is the user's too. Its line was edited, or
    /// the file lacks the record.
    /// </remarks>
    public static Func<string, Provenance> Restore(string text, ResolvedScenario lines)
    {
        var marks = Mark().Matches(text.ReplaceLineEndings("\n"))
            .Select(mark => mark.Groups).ToLookup(mark => mark["key"].Value);
        if (lines.Stored is not { } stored)
        {
            return key => ReadMark(marks[key], lines[key], lines[key].Layer) ?? lines[key].Source;
        }

        var chosen = Read(stored);
        var needed = Reduce(
            [.. lines.Values.Where(value => value.IsWritten)],
            isKept: key => chosen.Contains(key) || marks.Contains(key));
        return key => ReadMark(marks[key], lines[key], ValueLayer.Stored) ?? new(ValueLayer.Stored, needed[key].SetBy);
    }

    /// <summary>Returns the scenario that sets only the kept keys, and those that its defaults would miss.</summary>
    /// <param name="values">Written values, which the result repeats.</param>
    public static ResolvedScenario Reduce(ResolvedValue[] values, Predicate<string> isKept)
    {
        var layers = ScenarioLayers.CreateEmpty();
        layers.Set(values.Where(value => isKept(value.Key.Path)));
        while (ListMissing(layers, values) is [var first, ..] missing)
        {
            // Each added key may move dependent defaults, so those are added last, and one by one.
            var independent = missing.Where(value => !DependentDefaults.Keys.Contains(value.Key.Path));
            layers.Set(independent.DefaultIfEmpty(first));
        }

        return layers.Draft;
    }

    private static ResolvedValue[] ListMissing(ScenarioLayers layers, ResolvedValue[] values)
    {
        var draft = DependentDefaults.Apply(layers.Draft);
        return Array.FindAll(
            values, one => !draft.IsWritten(one.Key.Path) && draft[one.Key.Path].Value.Yaml != one.Value.Yaml);
    }

    /// <summary>Returns null unless a mark has the value of the line.</summary>
    private static Provenance? ReadMark(IEnumerable<GroupCollection> marks, ResolvedValue line, ValueLayer layer)
    {
        // The name of a variant may change its quotes when it is read.
        static string Unquote(string yaml) => string.Concat(yaml.Split('"', '\''));
        if (marks.LastOrDefault(one => Unquote(one["value"].Value) == Unquote(line.Value.Yaml)) is not { } mark)
        {
            return null;
        }

        var replaced = ResolvedScenario.Default[line.Key.Path];
        if (mark["old"].Success)
        {
            var parsed = ScenarioLayers.CreateEmpty();
            parsed.Set(new ScenarioOverride(line.Key.Path, mark["old"].Value));
            var source = new Provenance(mark["template"].Success ? ValueLayer.Template : layer);
            replaced = parsed.Draft[line.Key.Path] with { Origin = line.Origin, Source = source };
        }

        var flag = Flag.FindOption(mark["flag"].Value);
        var setter = mark["verb"].Value == "Assumed" ? Setter.Assumption : Setter.User;
        return mark["verb"].Value == "Default"
            ? new(ValueLayer.Template)
            : new(layer, setter, flag, flag is null ? null : replaced);
    }

    [GeneratedRegex(
        @"^# (?<verb>Assumed|Implied|Default)( by (?<flag>\S+))?: (?<key>[a-z0-9.-]+)=(?<value>.*?)"
            + @"( in place of (?<template>the default )?(?<old>.*?))? ?$",
        RegexOptions.Multiline)]
    private static partial Regex Mark();
}
