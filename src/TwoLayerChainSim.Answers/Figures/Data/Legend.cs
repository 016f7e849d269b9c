using TwoLayerChainSim.Model;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Figures.Data;

/// <summary>The labels, plot styles and order of the designs that a study compares.</summary>
internal sealed class Legend(ImmutableArray<Variant> variants)
{
    /// <summary>Dash patterns: alternating lengths of dashes and gaps in points. The empty one is solid.</summary>
    private static readonly string[] Dashes = ["", "5 2.5", "6 2 1.5 2", "9 2", "1.5 2.5"];

    private static readonly string[] SpareColors = [SchemeStyle.Violet, SchemeStyle.Ochre, SchemeStyle.Grey];

    private readonly string[] _colors = ChooseColors(variants);

    /// <summary>The legend of a study without variants.</summary>
    public static Legend OfSchemes { get; } = new([]);

    public bool HasVariants => !variants.IsEmpty;

    /// <summary>The name of a study's only design, which may be a variant under its scheme's id; else null.</summary>
    public string? SoleDesign { get; init; }

    /// <summary>
    /// A list with one table, which gives each variant's id, name and settings; an empty list without variants.
    /// </summary>
    public ImmutableArray<ResultTable> Tables => variants.IsEmpty ? [] :
    [
        ResultTable.Of(
            "variants",
            "Variants",
            [
                // In result files, a variant's id takes the place of the scheme's name, hence the column name.
                new("scheme", "string", "id of the variant in the other tables", variant => variant.Id),
                new("name", "string", "its name", variant => variant.Name),
                new("settings", "string", "the keys that it changes", variant => LocalPaths.Record(variant.Settings)),
            ],
            variants),
    ];

    /// <summary>Returns the plot style of a variant or a scheme.</summary>
    public PlotStyle Style(string id)
    {
        var index = IndexOf(id);
        if (index < 0 && id.EndsWith(PublicNetwork.Suffix, StringComparison.Ordinal))
        {
            var style = Style(id[..^PublicNetwork.Suffix.Length]);
            return style with { Label = $"{style.Label} in {PublicNetwork.Name}" };
        }

        if (index < 0)
        {
            return SchemeStyle.Get(id) with { Label = SchemeStyle.Get(SoleDesign ?? id).Label };
        }

        // There are five colours, five dash patterns and five markers, so the colours repeat after five variants. In
        // each further cycle, the dashes and markers shift against the colours, which keeps the styles distinct.
        const int choices = 5;
        var cycle = index / choices;
        return new PlotStyle(
            variants[index].Name,
            _colors[index],
            Dashes[(index + (2 * cycle)) % choices],
            (Marker)((index + cycle) % choices),
            IsOpen: cycle % 2 == 1);
    }

    public string Label(string id) => Style(IndexOf(id) < 0 ? DesignNames.RemoveLimitPrefix(id) : id).Label;

    /// <summary>Returns the label that the variants of a design with different numbers of shards share.</summary>
    public string Family(string id) => IndexOf(id) < 0 ? Label(id) : variants[IndexOf(id)].Family;

    /// <summary>Creates an axis with one category for each design.</summary>
    public FigureAxis CreateAxis(string column, IReadOnlyList<string> designs) => new(column, "Design", Unit: "1")
    {
        Names = [.. designs],
        Labels = [.. designs.Select(Label)],
    };

    /// <summary>Returns a variant or a scheme as the user writes it.</summary>
    public string Name(string id) => IndexOf(id) < 0 ? id : Label(id);

    /// <summary>Returns the position of a variant or a scheme in legends and tables.</summary>
    public int Rank(string id) => variants.IsEmpty ? SchemeStyle.Rank(id) : IndexOf(id);

    /// <summary>Returns the figure with its curves in the styles and the order of the variants.</summary>
    public Figure Apply(Figure figure) => variants.IsEmpty && SoleDesign is null ? figure : figure with
    {
        Curves =
        [
            .. figure.Curves.OrderBy(curve => Rank(curve.Scheme))
                .Select(curve => curve with { Style = Style(curve.Scheme) }),
        ],
    };

    /// <summary>Gives each variant its scheme's colour, unless that would not tell a user's variants apart.</summary>
    private static string[] ChooseColors(ImmutableArray<Variant> variants)
    {
        string[] schemes =
        [
            .. variants.SelectMany(variant => variant.Changes.Where(one => one.Key.Path == DesignNames.Key).Take(1))
                .Select(scheme => scheme.Value.Text),
        ];
        string[] colors =
        [
            .. variants.Zip(schemes, (variant, scheme) =>
                SchemeStyle.FindOwnColor(DesignNames.RemoveLimitPrefix(variant.Id))
                ?? SchemeStyle.GetFamilyColor(scheme)),
        ];
        if (schemes.Length < variants.Length || colors.Distinct().Count() < 2)
        {
            return [.. variants.Select((_, index) => SchemeStyle.Colors[index % SchemeStyle.Colors.Count])];
        }

        var repeated = Enumerable.Range(0, variants.Length)
            .Where(index => DesignNames.FindVariant(DesignNames.RemoveLimitPrefix(variants[index].Id)) is null)
            .GroupBy(index => schemes[index])
            .SelectMany(family => family.Skip(1));
        string[] unused = [.. SpareColors.Concat(SchemeStyle.Colors).Except(colors)];
        foreach (var (index, color) in repeated.Zip(unused))
        {
            colors[index] = color;
        }

        return colors;
    }

    private int IndexOf(string id) => variants.Select(variant => variant.Id).ToList().IndexOf(id);
}
