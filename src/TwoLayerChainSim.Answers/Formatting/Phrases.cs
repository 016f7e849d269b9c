using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Answers.Formatting;

/// <summary>Lists, ranges and counts in words.</summary>
internal static partial class Phrases
{
    /// <summary>A private character that stands for a space at which no line may break.</summary>
    public const char BoundSpace = '\uE000';

    /// <summary>Replaces the space between a number and its unit by <see cref="BoundSpace"/>.</summary>
    public static string BindUnits(string text) => SpaceBeforeUnit().Replace(text, $"{BoundSpace}");

    public static string[] SplitSentences(string text) => text.Length == 0 ? [] : SpaceBetweenSentences().Split(text);

    /// <summary>Returns "a", "a and b" or "a, b and c".</summary>
    public static string Join(IEnumerable<string> items, string conjunction = "and") =>
        items.ToArray() is [.. { Length: > 0 } others, var last]
            ? $"{string.Join(", ", others)} {conjunction} {last}"
            : string.Concat(items);

    /// <summary>Joins the first distinct names, and counts the others.</summary>
    public static string JoinFirst(IEnumerable<string> names, int limit = 3)
    {
        string[] all = [.. names.Distinct()];
        return Join(all.Length > limit ? [.. all[..limit], $"{all.Length - limit} more"] : all);
    }

    /// <summary>Returns the text that all items have; null if they differ, or if there are none.</summary>
    public static string? FindCommon(IEnumerable<string> texts)
    {
        string[] distinct = [.. texts.Distinct().Take(2)];
        return distinct.Length == 1 ? distinct[0] : null;
    }

    public static string Capitalise(string text) => char.ToUpperInvariant(text[0]) + text[1..];

    /// <summary>Returns "2" or "2 to 5.5".</summary>
    public static string FormatRange(IEnumerable<double> values, string format = "0.#")
    {
        string[] texts = [.. values.Order().Select(value => value.ToString(format, CultureInfo.InvariantCulture))];
        return texts[0] == texts[^1] ? texts[0] : $"{texts[0]} to {texts[^1]}";
    }

    /// <summary>Returns the range of some counts followed by a noun, which is plural unless all counts are 1.</summary>
    public static string Count(IEnumerable<int> counts, string noun) =>
        AddNoun(FormatRange(counts.Select(count => (double)count)), noun);

    /// <summary>Returns "1 device" or "2.5 devices".</summary>
    public static string CountMean(double mean, string noun) => AddNoun(FormatRange([mean], "#,0.#"), noun);

    /// <summary>Breaks a text into lines at its spaces. A longer word stays whole.</summary>
    public static List<string> Wrap(string text, int length)
    {
        var lines = new List<string>();
        foreach (var word in text.Split(' '))
        {
            if (lines.Count > 0 && lines[^1].Length + 1 + word.Length <= length)
            {
                lines[^1] += $" {word}";
            }
            else
            {
                lines.Add(word);
            }
        }

        return lines;
    }

    /// <summary>Returns the clause that follows two means whose standing is unconfirmed.</summary>
    public static string DescribeDoubt(int replications, string claim = "the difference") => replications == 1
        ? $"one replication cannot confirm {claim}"
        : $"{replications} replications are too few to confirm {claim}";

    public static string AddNoun(string amount, string noun) => amount == "1" ? $"1 {noun}" : $"{amount} {noun}s";

    [GeneratedRegex(@"(?<=\d) (?=(?:%|×|[mµ]?s|min|h|[kMGT]?(?:B|bit|Hz|J|W)|k?m)(?![\w'-]))|(?<=\d ×) ")]
    private static partial Regex SpaceBeforeUnit();

    [GeneratedRegex(@"(?<=[.?])(?<!\b(?:Fig|al|St)\.) ")]
    private static partial Regex SpaceBetweenSentences();
}
