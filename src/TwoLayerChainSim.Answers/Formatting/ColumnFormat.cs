namespace TwoLayerChainSim.Answers.Formatting;

/// <summary>The one unit and number of decimals of the values that a short answer's table compares.</summary>
internal readonly record struct ColumnFormat(ReadableUnit Unit, int Decimals)
{
    /// <summary>The most digits of the largest value, whatever the smallest one needs.</summary>
    private const int MaxDigits = 5;

    private const double SecondsPerHour = 3600;

    /// <summary>Chooses the unit as well, by the smallest value.</summary>
    public static ColumnFormat Choose(Metric metric, IEnumerable<double> values)
    {
        var smallest = values.Select(Math.Abs).Where(value => value > 0).DefaultIfEmpty().Min();
        var unit = metric.Unit == "s" && smallest >= 2 * SecondsPerHour
            ? new ReadableUnit("h", SecondsPerHour)
            : ReadableUnit.Choose(metric.Unit, Math.Max(smallest, values.DefaultIfEmpty().Max() / 1e4));
        return Choose(metric, values, unit);
    }

    /// <param name="values">The values in the unit of the metric.</param>
    public static ColumnFormat Choose(Metric metric, IEnumerable<double> values, ReadableUnit unit)
    {
        double[] sizes = [.. values.Select(value => Math.Abs(value) / unit.Size).Where(size => size > 0).Order()];
        var isScore = LearningScore.IsScore(metric) || metric.Name.StartsWith("recall_", StringComparison.Ordinal);
        if (isScore || (metric.IsShare && sizes.All(size => size >= 0.1)))
        {
            // Scores count as equal to within one point.
            return new(unit, Decimals: 2);
        }

        if (sizes.Length == 0)
        {
            return new(unit, Decimals: 0);
        }

        static int CountDecimals(double size, int digits) => digits - 1 - (int)Math.Floor(Math.Log10(size));

        // The low values are the rivals for the first place, but a single tiny one would only add digits.
        var ofLow = CountDecimals(sizes[sizes.Length / 3], digits: metric.Unit == "B" || metric.IsShare ? 2 : 3);
        var ofSmallest = Math.Min(CountDecimals(sizes[0], digits: 2), CountDecimals(sizes[^1], MaxDigits));
        var decimals = Math.Max(ofLow, ofSmallest);
        return new(unit, Math.Clamp(decimals, 0, 12));
    }

    public string FormatNumber(double value) => Math.Round(value / Unit.Size, Decimals, MidpointRounding.AwayFromZero)
        .ToString($"F{Decimals}", CultureInfo.InvariantCulture).Replace('-', '−');

    public string Format(double value) =>
        Unit.Symbol == "1" ? FormatNumber(value) : $"{FormatNumber(value)} {Unit.Symbol}";
}
