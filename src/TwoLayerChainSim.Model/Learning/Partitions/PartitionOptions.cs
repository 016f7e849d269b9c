namespace TwoLayerChainSim.Model.Learning.Partitions;

/// <summary>The amounts of training data for devices and validation sets.</summary>
internal sealed record PartitionOptions
{
    /// <summary>Number of devices, at least 1.</summary>
    public required int Devices { get; init; }

    /// <summary>
    /// Mean samples per device, at least 1. With null, the default, the devices share all samples that are not in a
    /// validation set.
    /// </summary>
    public int? SamplesPerDevice { get; init; }

    /// <summary>Number of held-out validation sets, one for each MEC node that checks updates; default 0.</summary>
    public int ValidationSets { get; init; }

    /// <summary>Samples in each validation set, drawn uniformly from the training set; default 0.</summary>
    public int ValidationSize { get; init; }

    /// <summary>
    /// False if no defence reads the validation sets. In a natural partition they then take no samples from devices.
    /// </summary>
    internal bool UsesValidationSets { get; init; } = true;
}
