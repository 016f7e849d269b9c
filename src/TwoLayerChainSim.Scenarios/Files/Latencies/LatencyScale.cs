namespace TwoLayerChainSim.Scenarios.Files.Latencies;

/// <summary>
/// Converts the values of a latency file to round trips in ms. Values are taken as round trips in ms unless a title or
/// a column heading names another unit or one-way delays.
/// </summary>
/// <remarks>A heading names the column of the values. A title is free text that accompanies the table.</remarks>
/// <param name="numbers">The parser for the numbers in the table's cells.</param>
internal sealed class LatencyScale(CellNumbers numbers)
{
    private const double MaximumMs = 1e6;

    private double? _unitMs;
    private bool? _isOneWay;
    private bool _anyTextNamesDelay;

    /// <summary>
    /// The error for a title that names a quantity other than delay, such as bandwidth. It is thrown only if no title
    /// or heading names a delay.
    /// </summary>
    private FormatException? _titleError;

    /// <summary>Takes the unit, and whether delays are one-way, from the heading of the values.</summary>
    /// <exception cref="FormatException">
    /// The heading names a quantity other than delay, or contradicts itself or an earlier heading.
    /// </exception>
    public void AddHeading(string text, int line)
    {
        var heading = new LatencyHeading(text);
        if (heading.IsOtherQuantity)
        {
            throw OtherQuantityError(text, line);
        }

        Add(heading, text, line);
    }

    /// <summary>
    /// Works like <see cref="AddHeading"/> for free text, such as a title, which may mention other quantities besides
    /// the delay.
    /// </summary>
    /// <exception cref="FormatException">It contradicts an earlier heading.</exception>
    public void AddTitle(string text, int line)
    {
        var heading = new LatencyHeading(text);
        if (heading.IsOtherQuantity)
        {
            _titleError ??= OtherQuantityError(text, line);
        }

        Add(heading, text, line);
    }

    /// <summary>Returns the round trip in ms that a cell stands for; null for a missing value.</summary>
    /// <param name="unitMs">The unit of this cell in ms; null for the unit of the file.</param>
    /// <exception cref="FormatException">The cell holds no valid delay.</exception>
    public double? ToRoundTripMs(string cell, int line, double? unitMs = null)
    {
        if (_titleError is not null && !_anyTextNamesDelay)
        {
            throw _titleError;
        }

        if (Gaps.IsMissing(cell))
        {
            return null;
        }

        if (numbers.IsAmbiguous(cell))
        {
            var shortenedCell = UserText.Quote(cell);
            throw LatencyError.Expected(line, $"a number without thousands separators, found '{shortenedCell}'");
        }

        // The suffix "ms" overrides any other unit. If no unit is named anywhere, the value is in ms too.
        var endsWithMs = cell.EndsWith("ms", StringComparison.OrdinalIgnoreCase);
        var msPerUnit = endsWithMs ? 1 : (unitMs ?? _unitMs ?? 1);
        var delayMs = numbers.Read(cell) * msPerUnit;
        var isValid = delayMs >= 0 && delayMs <= MaximumMs; // False for null, which means that the cell is no number.
        if (!isValid)
        {
            throw LatencyError.Expected(
                line,
                $"0 to {MaximumMs} ms, found '{UserText.Quote(cell)}'; leave the cell empty if it was not measured");
        }

        return _isOneWay == true ? 2 * delayMs : delayMs;
    }

    /// <summary>Records the unit and the kind of delay that a heading names, and rejects contradictions.</summary>
    private void Add(LatencyHeading heading, string text, int line)
    {
        _anyTextNamesDelay |= heading.IsDelay;
        _unitMs ??= heading.UnitMs;
        if (heading.UnitMs is { } unitMs && unitMs != _unitMs)
        {
            throw LatencyError.Expected(
                line, $"one unit for all round trips, found another in '{UserText.Quote(text)}'");
        }

        if (!heading.IsOneWay && !heading.IsRoundTrip)
        {
            return;
        }

        _isOneWay ??= heading.IsOneWay;
        if ((heading.IsOneWay && heading.IsRoundTrip) || heading.IsOneWay != _isOneWay)
        {
            throw LatencyError.Expected(
                line,
                $"either one-way delays or round trips, but the headings name both, here in "
                    + $"'{UserText.Quote(text)}'; remove the wrong word");
        }
    }

    private static FormatException OtherQuantityError(string text, int line) => LatencyError.Expected(
        line,
        $"round trips or one-way delays, but '{UserText.Quote(text)}' names another quantity; if the values are "
        + "round trips, write 'rtt (ms)' there; backbone.file takes positions and link speeds");
}
