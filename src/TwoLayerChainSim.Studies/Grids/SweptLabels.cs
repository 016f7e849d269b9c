using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The labels under which the values of a study's axes appear in result tables.</summary>
/// <remarks>
/// A number or a plain name is its own label, and a quantity is given in SI units. Any other value, such as a list or
/// a site name with spaces, becomes its words joined by hyphens. If an earlier value of the same key already has that
/// label, a number is appended: <c>a-b</c>, <c>a-b-2</c>.
/// </remarks>
internal sealed class SweptLabels
{
    private readonly Dictionary<(string Key, string Text), string> _labels = [];
    private readonly HashSet<(string Key, string Label)> _taken = [];

    /// <summary>Returns the label of a value. Equal values get the same label, and different values never do.</summary>
    public string GetLabel(ResolvedValue value)
    {
        var key = value.Key.Path;
        var text = value.Key.Kind switch
        {
            KeyKind.Quantity => NumberText.FormatShortest(value.Value.Number),
            KeyKind.Folder => Path.GetFileName(Path.TrimEndingDirectorySeparator(value.Value.Text)),
            _ => value.Value.RecordedYaml,
        };

        // Files in different folders may have the same name.
        var identity = value.Key.Kind is KeyKind.File or KeyKind.Folder ? value.Value.Text : text;
        if (_labels.TryGetValue((key, identity), out var known))
        {
            return known;
        }

        var words = NameRule.IsValue(text) ? text : NameRule.JoinWords(text);
        var stem = words.Length > 0 ? words : "none";
        var label = Shorten(stem, NameRule.MaxLength);
        for (var number = 2; !_taken.Add((key, label)); number++)
        {
            var suffix = FormattableString.Invariant($"-{number}");
            label = Shorten(stem, NameRule.MaxLength - suffix.Length) + suffix;
        }

        _labels.Add((key, identity), label);
        return label;
    }

    private static string Shorten(string text, int characters) => string.Concat(text.EnumerateRunes().Take(characters));
}
