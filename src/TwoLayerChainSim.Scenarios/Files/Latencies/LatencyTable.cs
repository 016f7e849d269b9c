namespace TwoLayerChainSim.Scenarios.Files.Latencies;

/// <summary>
/// The round-trip times between places, such as cities, from a latency file. The file holds a square matrix
/// (<see cref="LatencySquare"/>) or one pair of places per row (<see cref="LatencyPairs"/>).
/// </summary>
/// <remarks>
/// Repeated measurements of one direction are averaged. A zero between two places means "not measured", because
/// measuring scripts start from a table of zeros. The exception is a table with no positive value between different
/// places: its zeros are real and describe a network without delay.
/// </remarks>
internal sealed class LatencyTable
{
    public const int MaximumPlaces = 2_000;

    private readonly Dictionary<(int From, int To), Samples> _samples = [];
    private readonly int _lastLine;
    private bool _hasPositiveValue;

    /// <param name="lastLine">The line that an error names if a pair of places is nowhere in the file.</param>
    public LatencyTable(ImmutableArray<string> places, int lastLine)
    {
        Places = places;
        _lastLine = lastLine;
    }

    /// <summary>The places, in the order of the file.</summary>
    public ImmutableArray<string> Places { get; }

    /// <summary>What the reader ignored or assumed. Each location is a line number, without the file.</summary>
    public ReadReport Report { get; init; } = new("1");

    /// <summary>Reads a table of either layout.</summary>
    /// <exception cref="FormatException">The text is invalid; the message begins with the line number.</exception>
    public static LatencyTable Read(string text)
    {
        var cells = new LatencyCells(text);

        var scale = new LatencyScale(cells.Numbers);

        // Titles may name the unit. A title's text is the last cell of its row.
        foreach (var title in cells.Titles)
        {
            scale.AddTitle(title[title.Length - 1], title.Line);
        }

        // Try a matrix that lacks the names of its places, then a list of pairs, and last a matrix with names.
        if (LatencySquare.AddMissingNames(cells) is { } namedRows)
        {
            return LatencySquare.Read(namedRows, cells, scale);
        }

        return LatencyColumns.Find(cells) is { } columns
            ? LatencyPairs.Read(columns, cells, scale)
            : LatencySquare.Read(cells.Rows, cells, scale);
    }

    /// <summary>Adds one measurement between two places, given by their indices.</summary>
    /// <param name="roundTripMs">Null for an empty cell.</param>
    public void Add(int from, int to, double? roundTripMs, int line)
    {
        var samples = _samples.GetValueOrDefault((from, to)) with { Line = line };
        if (roundTripMs > 0)
        {
            samples = samples with { SumMs = samples.SumMs + roundTripMs.Value, Count = samples.Count + 1 };
            _hasPositiveValue |= from != to;
        }

        _samples[(from, to)] = samples with { HasZero = samples.HasZero || roundTripMs == 0 };
    }

    /// <summary>Returns the mean round trip in ms in one direction; null if it was not measured.</summary>
    public double? GetRoundTripMs(int from, int to) =>
        _samples.GetValueOrDefault((from, to)) is { Count: > 0 } samples ? samples.SumMs / samples.Count : null;

    /// <summary>Checks that every two of these places have a round trip in at least one direction.</summary>
    /// <exception cref="FormatException">Two places have none.</exception>
    public void RequireRoundTrips(IEnumerable<string> places)
    {
        int[] indices = [.. places.Select(place => Places.IndexOf(place)).Where(index => index >= 0).Distinct()];
        foreach (var (position, from) in indices.Index())
        {
            foreach (var to in indices.AsSpan(0, position))
            {
                RequireRoundTrip(from, to);
            }
        }
    }

    private void RequireRoundTrip(int from, int to)
    {
        var there = _samples.GetValueOrDefault((from, to));
        var back = _samples.GetValueOrDefault((to, from));
        var hasZero = there.HasZero || back.HasZero;
        var isMeasured = there.Count + back.Count > 0;
        var isRealZero = hasZero && !_hasPositiveValue;
        if (isMeasured || isRealZero)
        {
            return;
        }

        var pair = $"a round trip from {UserText.Quote(Places[from])} to {UserText.Quote(Places[to])}, or back";
        const string Advice = "add it, or list only measured places in backbone.regions";
        if (hasZero)
        {
            throw LatencyError.Expected(
                there.HasZero ? there.Line : back.Line,
                $"{pair}, found 0 ms, and a zero means not measured; {Advice}; write 0.001 for places "
                    + $"without distance");
        }

        throw LatencyError.Expected(there.Line > 0 ? there.Line : _lastLine, $"{pair}; {Advice}");
    }

    /// <summary>The measurements of one direction.</summary>
    /// <param name="Count">Number of positive values.</param>
    /// <param name="Line">The line of the last entry for this direction, even an empty one; 0 if it has none.</param>
    private readonly record struct Samples(double SumMs, int Count, int Line, bool HasZero);
}
