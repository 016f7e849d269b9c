using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Studies.Results;

/// <summary>Something that varies in a <see cref="ResultGrid"/>.</summary>
/// <param name="Name">A noun such as "crashed sites".</param>
/// <param name="Format">Returns a run's value, such as "2". Different values give different texts.</param>
/// <param name="Describe">Adds the noun to one or more formatted values, as in "0 to 2 crashed sites".</param>
internal sealed record GridAxis(string Name, Func<PlannedRun, string> Format, Func<string, string> Describe)
{
    /// <summary>Returns a number by which the values are ordered; null if they have no order.</summary>
    public Func<PlannedRun, double>? Locate { get; init; }

    /// <summary>Returns a point's value. That is a range if variants have their own sizes.</summary>
    public string GetValue(PointResult point)
    {
        string[] values = [.. point.Designs.OrderBy(run => Locate?.Invoke(run)).Select(Format)];
        return values[0] == values[^1] ? values[0] : $"{values[0]} to {values[^1]}";
    }
}
