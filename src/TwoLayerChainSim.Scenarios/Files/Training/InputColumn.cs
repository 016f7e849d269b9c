using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The values of one column of a table: numbers, or the indices of categories. NaN is a gap.</summary>
/// <param name="Categories">The texts in sorted order; empty for numbers.</param>
internal sealed record InputColumn(string Heading, double[] Values, string[] Categories)
{
    public const int MaximumCategories = 100;

    public bool IsNumeric => Categories.Length == 0;

    public int GapCount => Values.Count(double.IsNaN);

    /// <summary>A phrase for each spelling that is read as another.</summary>
    public string[] MergedSpellings { get; private init; } = [];

    /// <summary>A phrase for each pair of categories that differ only in case.</summary>
    public string[] SimilarCategories { get; private init; } = [];

    /// <summary>Reads cells as categories. Those that are numbers are in numerical order.</summary>
    public static InputColumn FromTexts(string heading, string[] cells, Predicate<string> isGap)
    {
        var spellings = new Spellings(cells.Where(cell => !isGap(cell)));
        var categories = Sort(spellings.Names);
        var indices = categories.Index().ToDictionary(category => category.Item, category => category.Index);
        double Encode(string cell) => spellings.FindName(cell) is { } name ? indices[name] : double.NaN;

        return new InputColumn(heading, Array.ConvertAll(cells, Encode), categories)
        {
            MergedSpellings = [.. spellings.Merged],
            SimilarCategories = [.. spellings.KeptApart],
        };
    }

    /// <summary>Reads cells with far too many different texts for an input, without sorting or merging those.</summary>
    public static InputColumn FromFreeTexts(string heading, string[] cells)
    {
        var indices = new Dictionary<string, int>();
        double Encode(string cell) => indices.TryAdd(cell, indices.Count) ? indices.Count - 1 : indices[cell];

        var values = Array.ConvertAll(cells, cell => Gaps.IsGap(cell) ? double.NaN : Encode(cell));
        return new InputColumn(heading, values, [.. indices.Keys]);
    }

    public static string[] Sort(IEnumerable<string> names) =>
    [
        .. names.OrderBy(CellNumbers.ReadBelowThousand).ThenBy(name => name, StringComparer.OrdinalIgnoreCase)
            .ThenBy(name => name, StringComparer.Ordinal),
    ];

    /// <summary>Lists the inputs of the model. Only the training rows decide their scaling.</summary>
    public TableFeature[] ListFeatures(int[] trainingRows)
    {
        if (!IsNumeric)
        {
            return Array.ConvertAll(Categories, category => new TableFeature(Heading, category));
        }

        double[] known = [.. trainingRows.Select(row => Values[row]).Where(double.IsFinite).DefaultIfEmpty()];
        var mean = known.Average();
        var deviation = Math.Sqrt(known.Average(value => (value - mean) * (value - mean)));
        return [new TableFeature(Heading, Category: "", mean, known.Min() < known.Max() ? deviation : 1)];
    }
}
