using TwoLayerChainSim.Model.Learning.Aggregation;

namespace TwoLayerChainSim.Model.Learning.Training;

/// <summary>
/// The division of a model's parameters into trainable ones and <em>statistics</em>, such as the running mean and
/// variance of batch normalisation.
/// </summary>
/// <remarks>
/// Statistics describe a device's inputs and can be far larger than the weights. Defences and attacks therefore compute
/// cosines, norms and distances from the trainable parameters alone.
/// </remarks>
internal sealed class TrainableParameters
{
    private readonly int _count;
    private readonly ImmutableArray<Range> _statistics;
    private readonly ImmutableArray<Range> _trainable;

    /// <param name="count">The number of all parameters.</param>
    /// <param name="statistics">The places of the statistics: ascending and without overlap.</param>
    public TrainableParameters(int count, ImmutableArray<Range> statistics)
    {
        _count = count;
        _statistics = statistics;
        Index[] starts = [0, .. statistics.Select(range => range.End)];
        Index[] ends = [.. statistics.Select(range => range.Start), count];
        _trainable = [.. starts.Zip(ends, (start, end) => start..end)];
    }

    /// <summary>The division of any model without statistics.</summary>
    public static TrainableParameters All { get; } = new(count: 0, statistics: []);

    public bool HasStatistics => !_statistics.IsEmpty;

    /// <summary>Returns the trainable part of a vector; the vector itself if it has no statistics.</summary>
    public float[] Select(float[] vector) => Applies(vector.Length) ? Gather(vector, _trainable) : vector;

    /// <inheritdoc cref="Select(float[])"/>
    public ModelUpdate Select(ModelUpdate update) =>
        Applies(update.Delta.Length) ? update with { Delta = Gather(update.Delta.Span, _trainable) } : update;

    public ModelUpdate SelectStatistics(ModelUpdate update) =>
        update with { Delta = Gather(update.Delta.Span, _statistics) };

    /// <summary>Returns a vector with the statistics of <paramref name="vector"/> and another trainable part.</summary>
    public float[] Replace(float[] vector, float[] trainable)
    {
        if (!Applies(vector.Length) || trainable.Length != CountParameters(_trainable))
        {
            return trainable;
        }

        float[] replaced = [.. vector];
        Scatter(trainable, _trainable, replaced);
        return replaced;
    }

    /// <summary>Writes both parts to their places in a vector.</summary>
    public void Join(ReadOnlySpan<float> trainable, ReadOnlySpan<float> statistics, Span<float> vector)
    {
        Scatter(trainable, _trainable, vector);
        Scatter(statistics, _statistics, vector);
    }

    private static int CountParameters(ImmutableArray<Range> ranges) =>
        ranges.Sum(range => range.End.Value - range.Start.Value);

    private static float[] Gather(ReadOnlySpan<float> vector, ImmutableArray<Range> ranges)
    {
        var part = new float[CountParameters(ranges)];
        var rest = part.AsSpan();
        foreach (var range in ranges)
        {
            vector[range].CopyTo(rest);
            rest = rest[vector[range].Length..];
        }

        return part;
    }

    private static void Scatter(ReadOnlySpan<float> part, ImmutableArray<Range> ranges, Span<float> vector)
    {
        foreach (var range in ranges)
        {
            var place = vector[range];
            part[..place.Length].CopyTo(place);
            part = part[place.Length..];
        }
    }

    /// <summary>A vector of another length is empty (timing-only) or malformed, and is left as it is.</summary>
    private bool Applies(int length) => HasStatistics && length == _count;
}
