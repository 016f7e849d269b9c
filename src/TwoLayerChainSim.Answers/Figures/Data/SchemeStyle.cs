using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios;

namespace TwoLayerChainSim.Answers.Figures.Data;

/// <summary>
/// The plot styles and the display order of schemes, incentives and the committees of the command <c>stress</c>.
/// </summary>
internal static class SchemeStyle
{
    /// <summary>Colour of text and axes.</summary>
    public const string Black = PlotStyle.Black;

    /// <summary>Colour of the page.</summary>
    public const string White = PlotStyle.White;

    /// <summary>Colour of grid lines.</summary>
    public const string Grid = "#D9D9D9";

    /// <summary>Colours that no scheme has, with a contrast of 3:1 on the light and the dark page.</summary>
    public const string Violet = "#7B52D3", Ochre = "#A07800", Grey = "#808080";

    /// <summary>The built-in variants that are often drawn beside their scheme, and so need other colours.</summary>
    private static readonly (string Scheme, string Name, PlotStyle Style)[] Companions =
    [
        (TwoLayerScheme.Entry.Name, BuiltInVariants.TwoLayerAveragedId,
            new("Two-layer averaged", Violet, Dash: "9 2", Marker.Circle, IsOpen: true)),
        (FlChainScheme.Entry.Name, BuiltInVariants.FlChainCheckedId,
            new("FLchain checked", Ochre, Dash: "3 3", Marker.Diamond, IsOpen: true)),
    ];

    /// <summary>The fixed styles, in display order.</summary>
    private static readonly (string Name, PlotStyle Style)[] Known =
    [
        .. SchemeCatalog.Entries.SelectMany(entry => Companions.Where(design => design.Scheme == entry.Name)
            .Select(design => (design.Name, design.Style)).Prepend((entry.Name, entry.Style))),

        // The command "stress" plots the probability that a committee fails, for a random shard and for the whole GMUC.
        //   no suffix:    the simulated probability
        //   -closed-form: its exact formula
        //   -bound:       an upper bound on it
        //   -captured:    the probability that the Byzantine members get their own value decided
        ("shard", new("Random shard", PlotStyle.Blue, Dash: "", Marker.Circle, IsOpen: false)),
        ("shard-closed-form", new("Shard, closed form", PlotStyle.Blue, "1.5 2.5", Marker.Square, IsOpen: true)),
        ("shard-bound", new("Shard, bound", PlotStyle.Blue, "1.5 2.5", Marker.Square, IsOpen: true)),
        ("shard-captured", new("Shard, captured", PlotStyle.Purple, "9 2", Marker.Diamond, IsOpen: false)),
        ("gmuc", new("All sites", PlotStyle.Vermillion, "5 2.5", Marker.Triangle, IsOpen: false)),
        ("gmuc-closed-form",
            new("All sites, closed form", PlotStyle.Vermillion, "1.5 1.5", Marker.TriangleDown, IsOpen: true)),
        ("gmuc-bound",
            new("All sites, bound", PlotStyle.Vermillion, "1.5 1.5", Marker.TriangleDown, IsOpen: true)),
        ("gmuc-captured",
            new("All sites, captured", PlotStyle.Green, "6 2 1.5 2", Marker.Diamond, IsOpen: true)),
        .. IncentiveCatalog.Entries.Select(entry => (entry.Name, entry.Style)),
    ];

    /// <summary>The palette for curves without a fixed style.</summary>
    public static IReadOnlyList<string> Colors { get; } =
        [PlotStyle.Blue, PlotStyle.Vermillion, PlotStyle.Green, PlotStyle.Purple, PlotStyle.Black];

    /// <summary>The palette for users' variants, with the same contrast. No built-in design has one of them.</summary>
    public static IReadOnlyList<string> VariantColors { get; } =
        ["#6B86E8", "#A0603C", "#1695A3", "#D6285B", "#6B8E23", "#C02BC0"];

    /// <summary>Lists the colours of a user's variant: its own, and then those for when that is taken.</summary>
    public static IEnumerable<string> ListColorsOfVariant(string name)
    {
        var first = (int)(StableHash.Of(Variant.CreateId(name, earlier: [])) % (ulong)VariantColors.Count);
        return VariantColors.Skip(first).Concat(VariantColors.Take(first));
    }

    /// <summary>Returns the style of a scheme. An unknown name gets a style derived from a hash of the name.</summary>
    public static PlotStyle Get(string scheme)
    {
        var rank = Rank(scheme);
        if (rank < Known.Length)
        {
            return Known[rank].Style;
        }

        if (DesignNames.FindVariant(scheme) is { } variant)
        {
            var shape = (Marker)(BuiltInVariants.All.IndexOf(variant) % 5);
            return new(variant.Name, GetFamilyColor(DesignNames.GetScheme(scheme)), "3 3", shape, IsOpen: true);
        }

        // Read the hash as a mixed-radix number, whose digits choose among 5 colours, 3 dashes, 5 markers and 2 fills.
        // Each divisor is the product of the earlier counts: 5, then 15, then 75.
        var hash = StableHash.Of(scheme);
        string[] dashes = ["3 3", "8 3 3 3", "12 3"];
        var color = Colors[(int)(hash % 5)];
        var dash = dashes[(int)(hash / 5 % 3)];
        var marker = (Marker)(int)(hash / 15 % 5);
        return new PlotStyle(scheme, color, dash, marker, IsOpen: hash / 75 % 2 == 0);
    }

    /// <summary>Returns the position of a scheme in legends and tables. Unknown names come last.</summary>
    public static int Rank(string scheme)
    {
        var index = Array.FindIndex(Known, known => known.Name == scheme);
        return index < 0 ? Known.Length : index;
    }

    /// <summary>Returns the colour of a scheme or a built-in variant in a list of variants.</summary>
    public static string GetColorAmongVariants(string id) =>
        Companions.Any(design => design.Name == id) ? Get(id).Color : GetFamilyColor(DesignNames.GetScheme(id));

    /// <summary>Returns the colour of a scheme's variants. Edge averaging is a form of FLchain.</summary>
    private static string GetFamilyColor(string scheme) =>
        Get(scheme == FlChainScheme.EdgeAveraging.Name ? FlChainScheme.Entry.Name : scheme).Color;
}
