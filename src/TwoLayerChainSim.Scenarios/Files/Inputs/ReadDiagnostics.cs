using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>The messages about an input file that was accepted: its warnings, and what its reader ignored.</summary>
/// <remarks>
/// All ignored fields of a file share one message. It is a warning if one of them may matter, and otherwise a note.
/// </remarks>
internal static class ReadDiagnostics
{
    private const int MaximumNames = 15;

    /// <summary>The words that mark a field as a description, even if its values are numbers.</summary>
    private static readonly HashSet<string> DescriptiveWords =
    [
        "id", "suid", "no", "number", "index", "unnamed", "name", "label", "note", "notes", "remark", "remarks",
        "comment", "comments", "type", "model", "version", "code", "postcode", "zip", "address", "year", "date", "imei",
        "alt", "altitude", "elevation", "height", "accuracy", "color", "colour", "width", "size", "r", "g", "b", "x",
        "y", "z", "run", "row",
    ];

    /// <summary>Returns the messages about the file that a scenario key names.</summary>
    /// <param name="numbersAdvice">
    /// The advice for a column or a link attribute of numbers that no hint explains; null if such a field is harmless.
    /// </param>
    public static IEnumerable<ScenarioDiagnostic> List(
        ResolvedScenario scenario, string key, ReadReport report, IEnumerable<HeadingHint> hints,
        string? numbersAdvice = null)
    {
        var origin = scenario[key].Origin;
        ScenarioDiagnostic Warn(string text) => new(Severity.Warning, origin, key, text);
        var notes = report.Notes.Select(text => Warn(text) with { IsNote = true });
        var warnings = report.Warnings.Select(Warn).Concat(notes);
        return DescribeIgnored(report.Ignored, [.. hints], numbersAdvice) is { } ignored
            ? warnings.Append(ignored with
            {
                Origin = origin,
                Key = key,
                Problem = $"{report.Location}: {ignored.Problem}",
            })
            : warnings;
    }

    /// <summary>Warns of each item of the key <c>columns</c> that no file has.</summary>
    public static IEnumerable<ScenarioDiagnostic> ListUnusedColumns(
        ResolvedScenario scenario, ReadReport[] reports) =>
        from item in scenario.Settings.Columns
        let old = ColumnNames.Split(item)!.Value.Old
        where !reports.Any(report => report.Renamed.Any(heading => UnicodeForms.MatchInAnyCase(heading, old)))
        select new ScenarioDiagnostic(
            Severity.Warning, scenario[ScenarioSettings.ColumnsKey].Origin, ScenarioSettings.ColumnsKey,
            $"no table of traces, links, sites or devices has the column '{UserText.Quote(old)}'; give its heading, "
            + "or its position if the table has no headings");

    /// <summary>Returns one message, without an origin, that names the fields; null if there are none.</summary>
    public static ScenarioDiagnostic? DescribeIgnored(
        IEnumerable<IgnoredField> fields, ImmutableArray<HeadingHint> hints, string? numbersAdvice)
    {
        var byAdvice = fields.DistinctBy(field => (field.Kind, field.Name)).ToLookup(FindAdvice);
        string[] parts =
        [
            .. byAdvice.OrderBy(group => group.Key is null)
                .Select(group => ListNames(group) + (group.Key is null ? "" : $" ({group.Key})")),
        ];
        return parts.Length == 0
            ? null
            : new ScenarioDiagnostic(Severity.Warning, Origin: default, Key: "", $"ignored {string.Join("; ", parts)}")
            {
                IsNote = byAdvice.All(group => group.Key is null),
            };

        string? FindAdvice(IgnoredField field)
        {
            if (hints.FirstOrDefault(hint => hint.AppliesTo(field)) is { } hint)
            {
                return hint.Advice;
            }

            var isDescriptive = field.Kind == IgnoredField.NodeAttribute
                || DescriptiveWords.Overlaps(ColumnHeading.SplitWords(field.Name));
            return field.HasNumbers && !isDescriptive ? numbersAdvice : null;
        }
    }

    private static string ListNames(IEnumerable<IgnoredField> fields) => string.Join(
        " and ",
        fields.GroupBy(field => field.Kind, field => field.Name).Select(names =>
        {
            var count = names.Count();
            var shown = names.Take(MaximumNames).Select(name => $"'{UserText.Quote(name)}'");
            var more = count > MaximumNames ? $" and {count - MaximumNames} more" : "";
            return $"the {names.Key}{(count > 1 ? "s" : "")} {string.Join(", ", shown)}{more}";
        }));
}
