using System.Runtime.CompilerServices;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>The training and test samples of a learning task: any images, or the rows of a table.</summary>
/// <param name="Train">Samples that are partitioned over devices and validation sets.</param>
/// <param name="Test">Samples on which the global model is measured; no device ever trains on them.</param>
public sealed record DigitData(LabelledImages Train, LabelledImages Test)
{
    // A field would take part in the record's equality, and a copy with other owners would keep it.
    private static readonly ConditionalWeakTable<DigitData, DataProfile> Profiles = [];

    /// <summary>The number of each training sample's owner, such as its writer; empty if the data name none.</summary>
    internal ImmutableArray<int> Owners { get; init; } = [];

    /// <summary>A sentence for the answer about a choice that the reader had to make; empty if it made none.</summary>
    internal string Note { get; init; } = "";

    /// <summary>True if the images come from a CSV file with few, dark pixels under headings that are words.</summary>
    internal bool LooksLikeTable { get; init; }

    internal DataProfile Profile => Profiles.GetValue(this, DataProfile.Measure);
}
