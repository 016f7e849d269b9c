using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Figures.Data;

/// <summary>Helpers that read and label the values of a study's axes.</summary>
/// <remarks>An axis of several keys that vary together is written <c>a+b</c>.</remarks>
internal static class Swept
{
    public const string Scheme = "scheme";

    /// <summary>
    /// Returns a run's value on an axis. On an axis of several keys, the keys' values are joined by "+". Keys with the
    /// value "none" (switched off) are left out. If all keys are left out, the result is "none".
    /// </summary>
    public static string GetValue(RunKey run, string axis)
    {
        string[] values = [.. axis.Split('+').Select(key => key == Scheme ? run.Scheme : run.GetSweptValue(key))];
        string[] active = values.Length == 1 ? values : [.. values.Where(value => value != "none")];
        return active.Length == 0 ? "none" : string.Join('+', active);
    }

    /// <summary>Returns a run's value on an axis with any unit, such as <c>1 Gbit/s</c>.</summary>
    public static string GetValueWithUnit(RunKey run, string axis)
    {
        var value = GetValue(run, axis);
        var number = axis == Scheme ? null : CsvNumbers.TryParse(value);
        return number is null ? value : FormatQuantity(number.Value, GetUnit(axis));
    }

    /// <summary>Returns a run's values on several axes, joined by commas.</summary>
    public static string GetPoint(RunKey run, IEnumerable<string> axes) =>
        string.Join(", ", axes.Select(axis => GetValue(run, axis)));

    public static double? GetValue(IEnumerable<MetricRow> run, Metric metric) =>
        Measurement.GetFinal(run.Select(row => row.Measurement), metric);

    /// <summary>Returns the status that voids a row's value. Only costs mislead when a design has failed.</summary>
    public static DesignStatus Judge(MetricRow row, Metric metric) =>
        MetricRanking.IsVoidedByFailure(metric) ? row.Status : DesignStatus.Worked;

    /// <summary>Returns the display text of an axis value, such as <c>shards 4</c> or a scheme's label.</summary>
    public static string DescribeValue(string axis, string value, Legend? legend = null) =>
        axis == Scheme ? (legend ?? Legend.OfSchemes).Label(value) : $"{GetShortName(axis)} {value}";

    /// <summary>Returns an axis name without section prefixes: <c>rate</c> for <c>backbone.rate</c>.</summary>
    public static string GetShortName(string axis) =>
        string.Join("-", axis.Split('+').Select(key => key[(key.LastIndexOf('.') + 1)..]));

    /// <summary>Returns the file name of the figure of a metric over an axis.</summary>
    public static string GetFigureId(Metric metric, string axis) =>
        $"{metric.Name.Replace('_', '-')}-by-{GetShortName(axis)}";

    /// <summary>Returns the SI unit of an axis; <c>1</c> for dimensionless numbers and for words.</summary>
    public static string GetUnit(string axis)
    {
        var keyIndex = ScenarioKeys.IndexOf(axis);
        return axis == Flag.ModelSize.Name ? "B"
            : keyIndex < 0 ? "1" : ScenarioKeys.All[keyIndex].Dimension?.SiUnit ?? "1";
    }

    /// <summary>Returns a metric's name in words, with a capital letter.</summary>
    public static string Title(Metric metric) => Phrases.Capitalise(PlainNames.NameMetric(metric));

    /// <summary>Returns the name of a metric's value for a run, with a capital letter.</summary>
    public static string TitleSummary(Metric metric) => Phrases.Capitalise(PlainNames.NameSummary(metric));

    /// <summary>Returns an axis's name in words, with a capital letter.</summary>
    public static string Title(string axis) => Phrases.Capitalise(PlainNames.NameKey(axis));

    /// <summary>
    /// Formats a value with its unit. Rates, frequencies and sizes get a prefix, as in <c>20 Mbit/s</c>.
    /// </summary>
    public static string FormatQuantity(double value, string unit)
    {
        string[] prefixes = ["", "k", "M", "G"];
        var hasPrefix = (unit is "bit/s" or "Hz" or "bit" or "B") && value >= 1;
        var powerOfThousand = hasPrefix ? Math.Min(prefixes.Length - 1, (int)Math.Log10(value) / 3) : 0;
        var number = (value / Math.Pow(1000, powerOfThousand)).ToString("G12", CultureInfo.InvariantCulture);
        return unit == "1" ? number : $"{number} {prefixes[powerOfThousand]}{unit}";
    }
}
