using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The statements on how a table was read.</summary>
/// <param name="columns">The columns that may be inputs, by their positions.</param>
internal sealed class TableReport(
    TableText text, TableRows rows, SortedDictionary<int, (InputColumn Column, Omission? Omission)> columns)
{
    private const int MaximumExamples = 3;

    private readonly InputColumn[] _roles = [rows.Classes, rows.Devices, rows.Sites];

    /// <summary>The columns that are kept as inputs.</summary>
    public InputColumn[] Inputs { get; } =
        [.. columns.Values.Where(one => one.Omission is null).Select(one => one.Column)];

    private InputColumn[] Leaks => field ??= Array.FindAll(
        Inputs, column => LabelLeaks.IsLeak(column, rows.Labels, rows.Classes.Categories.Length));

    /// <summary>Returns the sentences of every answer on what was left out or changed.</summary>
    public string DescribeChanges()
    {
        var omitted = columns.Values.Where(one => one.Omission is not null)
            .GroupBy(one => one.Omission!.Kind, one => one.Column.Heading)
            .Select(headings => $"{TableText.Quote(headings)} ({headings.Key})");
        var merged = ListExamples(_roles.Concat(Inputs).SelectMany(column => column.MergedSpellings));
        var gaps = Inputs.Sum(column => column.GapCount);
        (string Subject, string Content)[] notes =
        [
            ("No headings", text.HasHeadings ? "" : "columns are named by their position"),
            ("Each file is a site", rows.AreFilesSites ? TableText.Quote(rows.Sites.Categories) : ""),
            ("Spellings merged", merged),
            ("Left out", string.Join("; ", omitted)),
            ("Gaps filled", gaps == 0 ? "" : $"{gaps:N0}"),
        ];
        var sentences = notes.Where(note => note.Content.Length > 0).Select(note => $"{note.Subject}: {note.Content}.");
        return string.Join(' ', sentences);
    }

    public string WarnOfLeaks() => Leaks.Length == 0
        ? ""
        : $"{TableText.Quote(Leaks.Select(column => column.Heading))} may give the label away. Drop with --ignore what "
            + "is not known before the label.";

    public IEnumerable<string> ListWarnings()
    {
        string?[] codings =
        [
            SiteCodings.Describe(rows.Classes, rows.Sites, mayBeLocal: false),
            .. Inputs.Select(column => SiteCodings.Describe(column, rows.Sites, mayBeLocal: true)),
        ];
        var different = ListExamples(codings.OfType<string>(), separator: "; ");
        if (different.Length > 0)
        {
            yield return $"Sites use different values: {different}. Rename those that mean the same.";
        }

        var similar = ListExamples(_roles.SelectMany(column => column.SimilarCategories));
        if (similar.Length > 0)
        {
            yield return $"Common names that differ only in case are kept apart: {similar}.";
        }

        var kept = columns.Where(column => column.Value.Omission is null).Select(column => column.Key);
        var partial = ListExamples(kept.Select(DescribeAbsence).OfType<string>(), separator: "; ");
        if (partial.Length > 0)
        {
            yield return $"The headings differ, which leaves gaps: {partial}.";
        }

        foreach (var warning in text.Warnings.Concat(rows.Warnings))
        {
            yield return warning;
        }
    }

    public ColumnUse DescribeUse(int position)
    {
        var heading = text.Headings[position];
        if (position == rows.LabelColumn)
        {
            return Describe("label", rows.Classes, $"--label; {rows.Classes.Categories.Length} classes");
        }

        if (position == rows.DeviceColumn)
        {
            return Describe("devices", rows.Devices, $"--device-column; {rows.DeviceNames.Length:N0} devices");
        }

        if (position == rows.SiteColumn)
        {
            return Describe("sites", rows.Sites, $"--site-column; {rows.Sites.Categories.Length:N0} sites");
        }

        if (!columns.TryGetValue(position, out var read))
        {
            return new ColumnUse(heading, "left out", heading.Length == 0 ? "no heading" : "--ignore");
        }

        if (read.Omission is { } omission)
        {
            return new ColumnUse(heading, "left out", $"{omission.Kind}: {omission.Evidence}");
        }

        var column = read.Column;
        if (column.IsNumeric)
        {
            var known = Array.FindAll(column.Values, double.IsFinite);
            return Describe("number", column, $"numbers from {known.Min():G6} to {known.Max():G6}");
        }

        var values = $"{column.Categories.Length} values: {TableText.Quote(column.Categories)}";
        return Describe("categories", column, UselessColumns.NamesKey(heading) ? $"an id with only {values}" : values);
    }

    private static string ListExamples(IEnumerable<string> phrases, string separator = ", ") =>
        UserText.JoinFirst([.. phrases.Distinct()], MaximumExamples, separator);

    /// <summary>Names a part that lacks a column, or one of the few that have it; null if all have it.</summary>
    private string? DescribeAbsence(int column)
    {
        var lacking = text.Parts.Where(part => part.FindCell(column) < 0).ToList();
        if (lacking.Count == 0)
        {
            return null;
        }

        var isRare = 2 * lacking.Count > text.Parts.Count;
        var example = isRare ? text.Parts.First(part => part.FindCell(column) >= 0) : lacking[0];
        var others = (isRare ? text.Parts.Count - lacking.Count : lacking.Count) - 1;
        return $"{TableText.Quote([text.Headings[column]])} is {(isRare ? "only" : "missing")} in "
            + text.Locate(example, example.Line) + (others > 0 ? $" and {others} more" : "");
    }

    private ColumnUse Describe(string use, InputColumn column, string reason)
    {
        List<string> reasons = [reason];
        if (column.GapCount > 0)
        {
            reasons.Add($"gaps filled: {column.GapCount:N0}");
        }

        if (column.MergedSpellings.Length > 0)
        {
            reasons.Add($"reads {ListExamples(column.MergedSpellings)}");
        }

        if (column.SimilarCategories.Length > 0)
        {
            reasons.Add($"keeps apart {ListExamples(column.SimilarCategories)}");
        }

        if (Leaks.Contains(column))
        {
            reasons.Add("may give the label away");
        }

        return new ColumnUse(column.Heading, use, string.Join("; ", reasons));
    }
}
