namespace TwoLayerChainSim.Model.World;

/// <summary>
/// Errors in a latency file, a CSV table of round-trip times between places such as cities. Each message begins with
/// the line number; the caller adds the file name.
/// </summary>
internal static class LatencyError
{
    private const int MaximumEchoLength = 60;

    public static FormatException Expected(int line, string expected) =>
        new(FormattableString.Invariant($"{line}: expected {expected}"));

    public static FormatException TooManyPlaces(int line) =>
        Expected(line, $"at most {LatencyTable.MaximumPlaces} places; keep only the places that you need");

    /// <summary>
    /// Returns the text of a table cell for quoting in a message: shortened, and with "?" for each control character.
    /// </summary>
    public static string Echo(string cell)
    {
        var characters = cell.EnumerateRunes().Take(MaximumEchoLength + 1).ToArray();
        var shown = characters.Take(MaximumEchoLength)
            .Select(character => System.Text.Rune.IsControl(character) ? "?" : character.ToString());
        return string.Concat(shown) + (characters.Length > MaximumEchoLength ? "..." : "");
    }
}
