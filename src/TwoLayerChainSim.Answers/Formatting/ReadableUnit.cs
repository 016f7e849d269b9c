using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Formatting;

/// <summary>A unit in which values have few digits, such as MB for a metric in bytes.</summary>
/// <param name="Symbol">The unit as it is shown; <c>1</c> for a plain number.</param>
/// <param name="Size">The size of the unit in the unit of the result files.</param>
internal readonly record struct ReadableUnit(string Symbol, double Size)
{
    private const string Million = "million";

    /// <summary>Chooses the unit for a typical value. Times, energies and tokens keep theirs.</summary>
    public static ReadableUnit Choose(string unit, double value)
    {
        string[] prefixes = ["", "k", "M", "G", "T"];
        var power = value < 1 ? 0 : Math.Min(prefixes.Length - 1, (int)Math.Log10(value) / 3);
        return unit switch
        {
            "B" or "bit" or "bit/s" or "Hz" => new(prefixes[power] + unit, Math.Pow(1000, power)),
            "1" => value >= 1e6 ? new(Million, 1e6) : new("1", 1),
            _ => new(unit, 1),
        };
    }

    /// <summary>Chooses a unit for one row. Terabytes would hide how far it lies above rows in gigabytes.</summary>
    public static ReadableUnit ChooseForCell(string unit, double value) => Choose(unit, Math.Min(value, 1e9));

    /// <summary>Formats a table's value in the unit that suits it; null for no value.</summary>
    public static string? Format(double? value, string unit, int digits = 3)
    {
        var readable = ChooseForCell(unit, value ?? 0);
        return value is { } known ? EstimateText.WithUnit(known / readable.Size, readable.Symbol, digits) : null;
    }

    /// <summary>Formats a value for a sentence, in which "1.58 1/s" would read as two numbers.</summary>
    public string Format(double value) =>
        value == 0 ? "0" : EstimateText.WithUnit(value / Size, Symbol == "1/s" ? "per second" : Symbol);

    /// <summary>Returns the heading of a column in this unit, narrow enough for five metrics side by side.</summary>
    public string FormatHeading(string name) =>
        Phrases.Capitalise(Symbol == "1" ? name : $"{name} ({(Symbol == Million ? "10⁶" : Symbol)})");

    public Estimate Convert(Estimate estimate) => estimate with
    {
        Mean = estimate.Mean / Size,
        StandardDeviation = estimate.StandardDeviation / Size,
        Low = estimate.Low / Size,
        High = estimate.High / Size,
    };
}
