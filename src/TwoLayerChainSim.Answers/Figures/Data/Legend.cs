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

    /// <summary>Creates the legend of a command that runs the last variant under its scheme's id.</summary>
    public static Legend OfLastVariant(ResolvedScenario scenario) =>
        scenario.Settings.Compare.Variants is [.., var variant]
            ? new([variant with { Id = scenario.Settings.Scheme }])
            : OfSchemes;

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

        // There are five dash patterns and five markers. In each further cycle of five variants, they shift against
        // each other, which keeps the styles distinct.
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

    /// <inheritdoc cref="Variant.IsOwn"/>
    public bool IsOwn(string id) => IndexOf(id) >= 0 && variants[IndexOf(id)].IsOwn;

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

    /// <summary>Gives a built-in design its usual colour, and a user's variant that of its name.</summary>
    private static string[] ChooseColors(ImmutableArray<Variant> variants)
    {
        var colors = variants.Where(variant => variant.Parent is null && !variant.IsOwn).ToDictionary(
            variant => variant.Id, variant => SchemeStyle.GetColorAmongVariants(Variant.FindDesign(variant.Family)!));
        if (colors.Count == variants.Length && colors.Count > 1 && colors.Values.Distinct().Count() == 1)
        {
            return [.. variants.Select((_, index) => SchemeStyle.Colors[index % SchemeStyle.Colors.Count])];
        }

        void Take(Variant variant, IEnumerable<string> wanted) => colors[variant.Id] =
            wanted.Concat(SpareColors).Concat(SchemeStyle.Colors).Except(colors.Values).FirstOrDefault(wanted.First());

        // If two names give the same colour, the later variant keeps it, because run and plan show only the last.
        foreach (var variant in variants.Where(variant => variant.IsOwn).Reverse())
        {
            Take(variant, SchemeStyle.ListColorsOfVariant(variant.Family));
        }

        var families = variants.Where(variant => variant.Parent is null && !variant.IsOwn).GroupBy(one => one.Family);
        foreach (var repeated in families.SelectMany(family => family.Skip(1)))
        {
            Take(repeated, [colors[repeated.Id]]);
        }

        Variant FindParent(Variant variant) => variants.FirstOrDefault(other => other.Name == variant.Parent, variant);
        return [.. variants.Select(variant => colors[FindParent(variant).Id])];
    }

    private int IndexOf(string id) => variants.Select(variant => variant.Id).ToList().IndexOf(id);
}
