namespace TwoLayerChainSim.Model.World;

/// <summary>
/// Converts the values of a latency file to round trips in ms, according to its titles and headings. Values are round
/// trips in ms unless one of these names another unit, or one-way delays.
/// </summary>
internal sealed class LatencyScale(CellNumbers numbers)
{
    private const double MaximumMs = 1e6;

    private double? _unitMs;
    private bool? _isOneWay;
    private bool _namesDelay;

    /// <summary>The error for a title that names another quantity; thrown only if no heading names a delay.</summary>
    private FormatException? _titleError;

    /// <summary>Takes the unit and direction from the heading of the values.</summary>
    /// <exception cref="FormatException">It names another quantity, or contradicts an earlier heading.</exception>
    public void AddHeading(string text, int line)
    {
        var heading = new LatencyHeading(text);
        if (heading.IsOtherQuantity)
        {
            throw OtherQuantity(text, line);
        }

        Add(heading, text, line);
    }

    /// <summary>Takes the unit and direction from free text, which may also mention other quantities.</summary>
    /// <exception cref="FormatException">It contradicts an earlier heading.</exception>
    public void AddTitle(string text, int line)
    {
        var heading = new LatencyHeading(text);
        if (heading.IsOtherQuantity)
        {
            _titleError ??= OtherQuantity(text, line);
        }

        Add(heading, text, line);
    }

    /// <summary>Returns the round trip in ms that a cell stands for; null for a missing value.</summary>
    /// <param name="unitMs">The unit of this cell in ms; null for the unit of the file.</param>
    /// <exception cref="FormatException">The cell holds no valid delay.</exception>
    public double? ToRoundTripMs(string cell, int line, double? unitMs = null)
    {
        if (_titleError is not null && !_namesDelay)
        {
            throw _titleError;
        }

        if (LatencyCells.IsMissing(cell))
        {
            return null;
        }

        if (numbers.IsAmbiguous(cell))
        {
            throw LatencyError.Expected(
                line, $"a number without thousands separators, found '{LatencyError.Echo(cell)}'");
        }

        var hasOwnUnit = cell.EndsWith("ms", StringComparison.OrdinalIgnoreCase);
        var delayMs = numbers.Read(cell) * (hasOwnUnit ? 1 : unitMs ?? _unitMs ?? 1);
        if (delayMs is not (>= 0 and <= MaximumMs))
        {
            throw LatencyError.Expected(
                line,
                $"0 to {MaximumMs} ms, found '{LatencyError.Echo(cell)}'; leave the cell empty if it was not measured");
        }

        return _isOneWay == true ? 2 * delayMs : delayMs;
    }

    private void Add(LatencyHeading heading, string text, int line)
    {
        _namesDelay |= heading.IsDelay;
        _unitMs ??= heading.UnitMs;
        if (heading.UnitMs is { } unitMs && unitMs != _unitMs)
        {
            throw LatencyError.Expected(
                line, $"one unit for all round trips, found another in '{LatencyError.Echo(text)}'");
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
                    + $"'{LatencyError.Echo(text)}'; "
                + "remove the wrong word");
        }
    }

    private static FormatException OtherQuantity(string text, int line) => LatencyError.Expected(
        line,
        $"round trips or one-way delays, but '{LatencyError.Echo(text)}' names another quantity; if the values are "
        + "round trips, write 'rtt (ms)' there; backbone.file takes positions and link speeds");
}
