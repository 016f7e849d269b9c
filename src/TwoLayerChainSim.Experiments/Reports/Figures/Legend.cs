using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>Name, style and order of what a study compares: its variants, else schemes.</summary>
internal sealed class Legend(ImmutableArray<Variant> variants)
{
    private static readonly string[] Dashes = ["", "5 2.5", "6 2 1.5 2", "9 2", "1.5 2.5"];

    public static Legend OfSchemes { get; } = new([]);

    public bool HasVariants => !variants.IsEmpty;

    /// <summary>The table that says what each id stands for; none without variants.</summary>
    public ImmutableArray<ResultTable> Tables => variants.IsEmpty ? [] :
    [
        ResultTable.Of(
            "variants",
            "Variants",
            [
                new("scheme", "string", "id of the variant in the other tables", variant => variant.Id),
                new("name", "string", "its name", variant => variant.Name),
                new("settings", "string", "the keys that it changes", variant => variant.Settings),
            ],
            variants),
    ];

    public PlotStyle Style(string id) => IndexOf(id) is >= 0 and var i
        ? new(variants[i].Name, SchemeStyle.Colors[i % 5], Dashes[(i + (2 * (i / 5))) % 5], (Marker)((i + (i / 5)) % 5), i / 5 % 2 == 1)
        : SchemeStyle.Of(id);

    public string Label(string id) => Style(id).Label;

    public int Rank(string id) => variants.IsEmpty ? SchemeStyle.Rank(id) : IndexOf(id);

    /// <summary>A figure with a curve per scheme, in the names and the order of the variants.</summary>
    public Figure Apply(Figure figure) => variants.IsEmpty ? figure : figure with
    {
        Curves = [.. figure.Curves.OrderBy(curve => Rank(curve.Scheme)).Select(curve => curve with { Style = Style(curve.Scheme) })],
    };

    private int IndexOf(string id) => variants.Select(variant => variant.Id).ToList().IndexOf(id);
}
