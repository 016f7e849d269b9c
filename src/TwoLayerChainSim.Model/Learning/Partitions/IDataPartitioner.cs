namespace TwoLayerChainSim.Model.Learning;

/// <summary>A rule that divides training samples among devices.</summary>
public interface IDataPartitioner
{
    /// <summary>
    /// Assigns samples to devices and returns each device's sample indices. No sample goes to two devices, and every
    /// device gets at least one.
    /// </summary>
    /// <param name="pool">Indices of the samples that may be used, in random order.</param>
    /// <param name="total">Number of samples to assign, in [<paramref name="devices"/>, pool length].</param>
    /// <param name="data">The training set, for its labels.</param>
    ImmutableArray<ImmutableArray<int>> Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream);
}

/// <summary>Helpers that cut a sequence of samples into the devices' shares.</summary>
internal static class Shares
{
    /// <summary>
    /// Returns the sizes of <paramref name="parts"/> shares that add up to the total and differ by at most one.
    /// </summary>
    public static int[] EvenSizes(int total, int parts)
    {
        var sizes = new int[parts];
        for (var i = 0; i < parts; i++)
        {
            sizes[i] = total / parts + (i < total % parts ? 1 : 0);
        }

        return sizes;
    }

    /// <summary>Splits the samples into consecutive shares of the given sizes.</summary>
    public static ImmutableArray<ImmutableArray<int>> Cut(ReadOnlySpan<int> samples, ReadOnlySpan<int> sizes)
    {
        var parts = ImmutableArray.CreateBuilder<ImmutableArray<int>>(sizes.Length);
        var start = 0;
        foreach (var size in sizes)
        {
            parts.Add(samples.Slice(start, size).ToImmutableArray());
            start += size;
        }

        return parts.MoveToImmutable();
    }
}
