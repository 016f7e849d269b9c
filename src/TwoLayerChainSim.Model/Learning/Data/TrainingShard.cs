using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Learning.Training;

namespace TwoLayerChainSim.Model.Learning.Data;

/// <summary>
/// The part of a data set that one device or MEC node trains on, with the labels to learn. An honest device has the
/// true labels. A label-poisoning attack replaces them by <see cref="WithLabels"/>, which affects no other shard.
/// </summary>
internal sealed class TrainingShard
{
    private readonly ImmutableArray<int> _indices;
    private readonly ImmutableArray<byte> _labels;

    /// <summary>Creates a shard with the true labels.</summary>
    /// <param name="indices">Indices of the samples in the data set.</param>
    public TrainingShard(LabelledImages data, ImmutableArray<int> indices)
        : this(data, indices, [.. indices.Select(index => data.Labels[index])])
    {
    }

    private TrainingShard(LabelledImages data, ImmutableArray<int> indices, ImmutableArray<byte> labels)
    {
        Require.That(labels.Length == indices.Length, $"{labels.Length} labels for {indices.Length} samples");
        foreach (var label in labels)
        {
            Require.That(label < data.ClassCount, $"label {label} is not below {data.ClassCount}");
        }

        Data = data;
        _indices = indices;
        _labels = labels;
    }

    /// <summary>The data set that the samples are from.</summary>
    public LabelledImages Data { get; }

    /// <summary>Number of samples.</summary>
    public int Count => _indices.Length;

    /// <summary>Indices of the samples in <see cref="Data"/>.</summary>
    public ReadOnlySpan<int> Indices => _indices.AsSpan();

    /// <summary>The labels to learn, one per sample; not necessarily the true ones.</summary>
    public ReadOnlySpan<byte> Labels => _labels.AsSpan();

    /// <summary>The classes of all devices that train the same model; null if only this shard counts.</summary>
    internal ClassSurpluses? Peers { get; private init; }

    internal bool HasTrueLabels => Enumerable.Range(0, Count).All(i => _labels[i] == Data.Labels[_indices[i]]);

    /// <summary>Returns a hash of the sample indices, their labels and their order.</summary>
    public ulong Hash()
    {
        var hash = Peers?.Hash ?? 0;
        for (var i = 0; i < Count; i++)
        {
            // Pack the sample index and its one-byte label into one number.
            hash = StableHash.Combine(hash, ((ulong)_indices[i] << 8) | _labels[i]);
        }

        return hash;
    }

    /// <summary>Returns a range of consecutive samples with their labels.</summary>
    /// <param name="first">Position of the first sample in this shard.</param>
    public TrainingShard Slice(int first, int count) =>
        new(Data, _indices.Slice(first, count), _labels.Slice(first, count)) { Peers = Peers };

    /// <summary>Concatenates shards of one data set.</summary>
    /// <param name="shards">At least one shard.</param>
    public static TrainingShard Join(IReadOnlyList<TrainingShard> shards) => new(
        shards[0].Data, [.. shards.SelectMany(shard => shard._indices)],
        [.. shards.SelectMany(shard => shard._labels)]);

    /// <summary>Returns a shard with these samples and other labels.</summary>
    /// <param name="labels">One label per sample, below the number of classes.</param>
    public TrainingShard WithLabels(ReadOnlySpan<byte> labels) =>
        new(Data, _indices, labels.ToImmutableArray()) { Peers = Peers };

    /// <summary>Returns a shard with these samples and their true labels.</summary>
    public TrainingShard WithTrueLabels() => new(Data, _indices) { Peers = Peers };

    /// <summary>Returns a shard with only the first samples.</summary>
    /// <param name="count">Number of samples, at most <see cref="Count"/>.</param>
    public TrainingShard First(int count) => new(Data, _indices[..count], _labels[..count]) { Peers = Peers };

    internal TrainingShard WithPeers(ClassSurpluses peers) => new(Data, _indices, _labels) { Peers = peers };
}
