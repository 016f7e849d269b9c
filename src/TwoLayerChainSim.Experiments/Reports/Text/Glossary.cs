using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// The definitions of abbreviations that may appear in the text that a command prints about its results.
/// </summary>
internal static class Glossary
{
    private static readonly (string Short, string Long)[] Words =
    [
        ("BFT", "Byzantine fault tolerant consensus"),
        ("PoW", "proof of work"),
        ("LMUC", "local chain of the devices at one site"),
        ("GMUC", "global chain of the sites"),
        ("D2D", "from device to device"),
        ("IID", "the same mix of labels on every device"),
        ("CI", "confidence interval"),
    ];

    /// <summary>Returns one line that defines the abbreviations in the sentences; empty if they have none.</summary>
    public static string Define(IEnumerable<string> sentences)
    {
        var text = string.Join(' ', sentences);
        var used = Words.Where(word => Regex.IsMatch(text, $@"\b{word.Short}\b"))
            .Select(word => $"{word.Short}: {word.Long}").ToArray();
        return used.Length == 0 ? string.Empty : $"({string.Join("; ", used)}.)";
    }
}
