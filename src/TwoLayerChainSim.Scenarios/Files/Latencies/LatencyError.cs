namespace TwoLayerChainSim.Scenarios.Files.Latencies;

/// <summary>
/// Errors in a latency file, a CSV table of round-trip times between places such as cities. Each message begins with
/// the line number; the caller adds the file name.
/// </summary>
internal static class LatencyError
{
    public static FormatException Expected(int line, string expected) =>
        new(FormattableString.Invariant($"{line}: expected {expected}"));

    public static FormatException TooManyPlaces(int line) =>
        Expected(line, $"at most {LatencyTable.MaximumPlaces} places; keep only the places that you need");
}
