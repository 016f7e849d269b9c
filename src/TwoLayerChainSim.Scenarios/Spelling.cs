using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios;

/// <summary>The translation of usual ways to type a word, a rate or a list into the form that results store.</summary>
internal static partial class Spelling
{
    /// <summary>The spellings of bits per second, without MBps, MBPS and mb/s, which may mean bytes.</summary>
    public const string BitRatePattern = "[kKmMgG]?(bps|[bB]its?/s(ec)?)|[kKMG]b/s";

    /// <summary>Returns the word that differs from a text only in case, or else the text.</summary>
    public static string MatchCase(string text, IEnumerable<string> words)
    {
        string[] matches = [.. words.Where(word => word.Equals(text, StringComparison.OrdinalIgnoreCase))];
        return matches is [var only] ? only : text;
    }

    /// <summary>Rewrites a unit such as <c>Mbps</c> as <c>Mbit/s</c>, and returns any other as it is.</summary>
    public static string NormaliseRate(string symbol)
    {
        var prefix = symbol is [not ('b' or 'B'), ..] ? MatchCase(symbol[..1], ["k", "M", "G"]) : string.Empty;
        return BitRate().IsMatch(symbol) ? $"{prefix}bit/s" : symbol;
    }

    /// <summary>Gives all items the unit of the last one, if the others are bare numbers, as in 1,5,20MB.</summary>
    public static string[] ShareUnit(string[] items)
    {
        if (items is not [.. var others, var last] || others.Any(item => NumberText.FindProblem(item) is not null))
        {
            return items;
        }

        var unit = Quantity().Match(last).Groups["unit"].Value;

        // Beside percentages, 0.1 is a share already.
        var hasShares = unit.EndsWith('%') && others.Any(item => item.Contains('.') && ReadNumber(item) <= 1);
        return hasShares ? items : [.. others.Select(item => item + unit), last];
    }

    /// <summary>Returns whether a comma may be part of a number, as in 12,5% or 2,5,7,5%.</summary>
    /// <remarks>Three or more numbers that only rise or only fall are taken to be a list.</remarks>
    public static bool MayHaveDecimalComma(string list)
    {
        if (list.StartsWith('[') || list.Contains(", ", StringComparison.Ordinal))
        {
            return false;
        }

        double[] numbers = [.. list.Trim(',').Split(',').Select(ReadNumber)];
        var steps = numbers.Zip(numbers.Skip(1), (first, second) => second - first);
        var isOrdered = steps.All(step => step > 0) || steps.All(step => step < 0);
        return numbers.Length < 3 || !isOrdered;
    }

    private static double ReadNumber(string item)
    {
        var digits = Quantity().Match(item).Groups["number"].Value;
        return double.TryParse(digits, CultureInfo.InvariantCulture, out var number) ? number : double.NaN;
    }

    [GeneratedRegex($@"\A({BitRatePattern})\z")]
    private static partial Regex BitRate();

    [GeneratedRegex(@"\A\s*(?<number>-?[0-9.]+([eE][+-]?[0-9]+)?)(?<unit>\s*(%|[A-Za-z/]+))?\s*\z")]
    private static partial Regex Quantity();
}
