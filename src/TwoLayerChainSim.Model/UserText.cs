using System.Text;

namespace TwoLayerChainSim.Model;

/// <summary>Shortens users' texts for messages.</summary>
internal static class UserText
{
    private const int MaximumQuoteLength = 60;

    /// <summary>Returns a text from a file for a message: shortened, and with "?" for each control character.</summary>
    public static string Quote(string text) => QuoteUpTo(text, MaximumQuoteLength);

    /// <inheritdoc cref="Quote(string)"/>
    public static string QuoteUpTo(string text, int length) =>
        string.Concat(Shorten(text, length).EnumerateRunes().Select(rune => Rune.IsControl(rune) ? "?" : $"{rune}"));

    /// <summary>Lists the first few of the user's names for a message.</summary>
    public static string QuoteFirst(IEnumerable<string> names, int limit) =>
        JoinFirst([.. names.Select(name => $"'{Quote(name)}'")], limit);

    public static string JoinFirst(string[] items, int limit, string separator = ", ") =>
        string.Join(separator, items.Take(limit)) + (items.Length > limit ? $" and {items.Length - limit} more" : "");

    /// <summary>Returns the first characters of a text, followed by "..." if it has more.</summary>
    public static string Shorten(string text, int length)
    {
        var end = text.EnumerateRunes().Take(length).Sum(rune => rune.Utf16SequenceLength);
        return end < text.Length ? $"{text[..end]}..." : text;
    }
}
