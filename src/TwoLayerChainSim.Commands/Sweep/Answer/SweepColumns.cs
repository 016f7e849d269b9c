using TwoLayerChainSim.Answers.Findings;
using static TwoLayerChainSim.Answers.Figures.Data.Swept;

namespace TwoLayerChainSim.Commands.Sweep.Answer;

/// <summary>The names of a sweep's curves in CSV files. <see cref="SweepLabels"/> has the displayed words.</summary>
/// <param name="axes">The swept keys, the horizontal axis first.</param>
internal sealed class SweepColumns(IReadOnlyList<string> axes)
{
    /// <summary>Names a curve by its values on the other axes, or else by its scheme.</summary>
    /// <param name="run">Any run of the curve.</param>
    public Curve NameCurve(Curve curve, RunKey run)
    {
        if (axes is [Scheme])
        {
            return curve with { Scheme = "every-design" };
        }

        if (axes.Count == 1)
        {
            return curve with { Scheme = run.Scheme };
        }

        var id = Join(axis => axis == Scheme ? run.Scheme : CurveChart.ToSlug(Identify(axis, GetValue(run, axis))));
        return curve with { Scheme = id, FullName = Join(axis => Identify(axis, GetValueWithUnit(run, axis))) };
    }

    /// <summary>Names a run's values on the third and further axes, for the file name of its heat map.</summary>
    public string NameHeatMap(RunKey run) =>
        string.Join(", ", axes.Skip(2).Select(axis => Identify(axis, GetValue(run, axis))));

    private string Join(Func<string, string> nameAxis) => string.Join('-', axes.Skip(1).Select(nameAxis));

    private static string Identify(string axis, string value) =>
        axis == Scheme ? value : $"{GetShortName(axis)} {value}";
}
