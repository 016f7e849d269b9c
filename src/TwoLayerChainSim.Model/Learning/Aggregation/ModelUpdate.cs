using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>One device's contribution to an episode.</summary>
/// <param name="Device">Stable number of the device; unique within an aggregation.</param>
/// <param name="Weight">
/// Weight before normalisation, normally the number of samples trained on; finite and at least 0.
/// </param>
/// <param name="Delta">The device's trained parameters minus the parameters of the global model.</param>
public readonly record struct ModelUpdate(int Device, double Weight, ReadOnlyMemory<float> Delta)
{
    /// <summary>The privacy noise for which an update check allows; by default none.</summary>
    internal NoiseAllowance Noise { get; init; }
}

/// <summary>The reason why an update was rejected before aggregation.</summary>
public enum RefusalReason
{
    /// <summary>The update's length differs from the number of parameters.</summary>
    WrongDimension,

    /// <summary>The update holds a NaN or an infinity.</summary>
    NotFinite,

    /// <summary>The weight is NaN, infinite or negative.</summary>
    InvalidWeight,
}

/// <summary>An update that was rejected, with the reason.</summary>
public readonly record struct RefusedUpdate(int Device, RefusalReason Reason);
