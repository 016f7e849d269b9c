using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The sentence that names the classes of a table with their shares of all rows.</summary>
internal static class ClassList
{
    /// <param name="limit">The most classes to name. Beyond it, the commonest and the rarest are named.</param>
    public static string Describe(EncodedTable table, int limit)
    {
        var (train, test) = (table.Data.Train, table.Data.Test);
        double GetShare(int label) =>
            100.0 * (train.CountsByClass[label] + test.CountsByClass[label]) / (train.Count + test.Count);
        string Name(int label) => $"{TableText.Quote([table.ClassNames[label]])} {Format(GetShare(label))} %";

        int[] labels = [.. Enumerable.Range(0, table.ClassNames.Length).OrderByDescending(GetShare)];
        if (labels.Length <= limit)
        {
            return $"Classes: {string.Join(", ", labels.Select(Name))}.";
        }

        return $"Classes: {string.Join(", ", labels[..(limit - 2)].Select(Name))}, and {labels.Length - limit + 2} "
            + $"more down to {Name(labels[^1])}.";
    }

    /// <summary>Formats a percentage so that it is never rounded to 0 or 100.</summary>
    private static string Format(double percent) => percent is < 0.1 or > 99.9 ? $"{percent:0.####}" : $"{percent:0.#}";
}
