using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>How everything looks that a curve can stand for: what the catalogues say, and the committees of the verb stress.</summary>
internal static class SchemeStyle
{
    /// <summary>Colour of text and axes.</summary>
    public const string Black = PlotStyle.Black;

    /// <summary>Colour of the page.</summary>
    public const string White = PlotStyle.White;

    public const string Grid = "#D9D9D9";

    private static readonly (string Name, PlotStyle Style)[] Known =
    [
        .. SchemeCatalog.Entries.Select(entry => (entry.Name, entry.Style)),
        ("shard", new("Random shard", PlotStyle.Blue, "", Marker.Circle, false)),
        ("shard-closed-form", new("Shard, closed form", PlotStyle.Blue, "1.5 2.5", Marker.Square, true)),
        ("shard-bound", new("Shard, bound", PlotStyle.Blue, "1.5 2.5", Marker.Square, true)),
        ("shard-captured", new("Shard, captured", PlotStyle.Purple, "9 2", Marker.Diamond, false)),
        ("gmuc", new("Whole GMUC", PlotStyle.Vermillion, "5 2.5", Marker.Triangle, false)),
        ("gmuc-closed-form", new("GMUC, closed form", PlotStyle.Vermillion, "1.5 1.5", Marker.TriangleDown, true)),
        ("gmuc-bound", new("GMUC, bound", PlotStyle.Vermillion, "1.5 1.5", Marker.TriangleDown, true)),
        ("gmuc-captured", new("GMUC, captured", PlotStyle.Green, "6 2 1.5 2", Marker.Diamond, true)),
        .. IncentiveCatalog.Entries.Select(entry => (entry.Name, entry.Style)),
    ];

    public static IReadOnlyList<string> Colors { get; } =
        [PlotStyle.Blue, PlotStyle.Vermillion, PlotStyle.Green, PlotStyle.Purple, PlotStyle.Black];

    /// <summary>The look of a scheme; one that is not known gets one of its own, which depends on its name only.</summary>
    public static PlotStyle Of(string scheme)
    {
        if (Rank(scheme) is var rank && rank < Known.Length)
        {
            return Known[rank].Style;
        }

        var hash = Engine.StableHash.Of(scheme);
        string[] dashes = ["3 3", "8 3 3 3", "12 3"];
        return new(scheme, Colors[(int)(hash % 5)], dashes[(int)(hash / 5 % 3)], (Marker)(int)(hash / 15 % 5), hash / 75 % 2 == 0);
    }

    /// <summary>Position of a scheme in legends and tables: the known ones first, in their fixed order.</summary>
    public static int Rank(string scheme)
    {
        var index = Array.FindIndex(Known, known => known.Name == scheme);
        return index < 0 ? Known.Length : index;
    }
}
