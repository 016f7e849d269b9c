using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>Reads the runs of a study by the axes that vary, which may be several keys <c>a+b</c>, and names them.</summary>
internal static class Swept
{
    public const string Scheme = "scheme";

    /// <summary>The value of an axis; of several keys those that are something.</summary>
    public static string ValueOf(RunKey run, string axis)
    {
        string[] values = [.. axis.Split('+').Select(key => key == Scheme ? run.Scheme : run.ValueOf(key))];
        string[] some = values.Length == 1 ? values : [.. values.Where(value => value != "none")];
        return some.Length == 0 ? "none" : string.Join('+', some);
    }

    /// <summary>The values of several axes.</summary>
    public static string PointOf(RunKey run, IEnumerable<string> axes) =>
        string.Join(", ", axes.Select(axis => ValueOf(run, axis)));

    /// <summary>The number of the whole run, or that of its last episode; of several tasks the mean.</summary>
    public static double? ValueOf(IEnumerable<MetricRow> run, Metric metric) => run
        .Select(row => row.Measurement).Where(measurement => measurement.Metric == metric).GroupBy(measurement => measurement.Task)
        .Average(task => task.MaxBy(measurement => measurement.Episode ?? int.MaxValue).Value);

    /// <summary>An axis at one of its values, for people.</summary>
    public static string Named(string axis, string value, Legend? legend = null) =>
        axis == Scheme ? (legend ?? Legend.OfSchemes).Label(value) : $"{Leaf(axis)} {value}";

    /// <summary>An axis without its sections.</summary>
    public static string Leaf(string axis) => string.Join("-", axis.Split('+').Select(key => key[(key.LastIndexOf('.') + 1)..]));

    /// <summary>The unit of its values; <c>1</c> for numbers without dimension and for words.</summary>
    public static string UnitOf(string axis) =>
        ScenarioKeys.IndexOf(axis) is >= 0 and var index ? ScenarioKeys.All[index].Dimension?.SiUnit ?? "1" : "1";

    public static string Title(Metric metric) => char.ToUpperInvariant(metric.Name[0]) + metric.Name[1..].Replace('_', ' ');

    /// <summary>A value with a handy unit, such as <c>20 Mbit/s</c>.</summary>
    public static string Quantity(double value, string unit)
    {
        var thousands = unit is "bit/s" or "Hz" or "bit" && value >= 1 ? Math.Min(3, (int)Math.Log10(value) / 3) : 0;
        var number = (value / Math.Pow(1000, thousands)).ToString("G12", CultureInfo.InvariantCulture);
        return unit == "1" ? number : $"{number} {new[] { "", "k", "M", "G" }[thousands]}{unit}";
    }
}
