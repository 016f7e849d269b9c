using MathNet.Numerics.Statistics;

namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The likely units of rates that a file gives without one. Only its user can choose among them.</summary>
internal sealed class RateGuess(IEnumerable<string> cells)
{
    private const double SlowestLikely = 1e4;
    private const double FastestLikely = 1e11;

    private static readonly string[] Candidates = ["bit/s", "B/s", "kbit/s", "kB/s", "Mbit/s", "Gbit/s"];

    /// <summary>The median without outages; NaN if there is no rate.</summary>
    private readonly double _median =
        cells.Select(CellNumbers.ReadBelowThousand).OfType<double>().Where(rate => rate > 0).Median();

    private readonly bool _hasDecimals = cells.Any(cell => cell.AsSpan().ContainsAny('.', ','));

    /// <summary>The unit for a suggested option.</summary>
    public string Unit => _median switch
    {
        >= 1e6 => "bit/s",
        < 1e3 when _hasDecimals => "Mbit/s",
        _ => "kbit/s",
    };

    /// <summary>Returns a sentence to append to the suggestion; empty if no unit is likely.</summary>
    public string Describe()
    {
        var readings = string.Join(
            ", ",
            from unit in Candidates
            let rate = _median * Units.ParseRate(unit)!.Value
            where rate is >= SlowestLikely and <= FastestLikely
            select FormattableString.Invariant($"{rate / 1e6:0.##} Mbit/s if it is {unit}"));
        return readings.Length == 0 ? "" : $". The unit is a guess: the median of the first rates is {readings}";
    }
}
