using System.Numerics;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Learning.Compression;

/// <summary>Settings for compressing model updates by top-k sparsification and quantisation.</summary>
public sealed record CompressionOptions
{
    /// <summary>Bits of a parameter in single precision.</summary>
    internal const int FullBits = 32;

    [Setting("Share of parameters an update keeps, largest first; their positions are sent too",
        "Aji & Heafield 2017, arXiv 1704.05021 (top-k)", 0.0001, 1)]
    public double Keep { get; init; } = 1;

    [Setting(
        "Bits per parameter including the sign, with uniform steps and unbiased random rounding; 32 is "
            + "single precision",
        "Alistarh 2017, arXiv 1610.02132", 2, FullBits)]
    public int Bits { get; init; } = FullBits;

    [Setting("Whether a device carries the compression error over to its next update", "Stich 2018, arXiv 1809.07599",
        When = "learning.mode=real", AlsoNeeds = "compression.keep!=1 or compression.bits!=32 or privacy.group!=0")]
    public bool ErrorFeedback { get; init; } = true;

    /// <summary>True if updates are sparsified, quantised or both.</summary>
    public bool IsActive => Keep < 1 || Bits < FullBits;

    /// <summary>Returns the number of parameters that a compressed update keeps.</summary>
    /// <param name="parameters">Parameters of the model, at least 1.</param>
    public int Kept(int parameters) => Rounding.Up(Keep * parameters);

    /// <summary>
    /// Returns the size of a compressed update in bits, without the sender's digital signature. It consists of the kept
    /// values, the size of the quantisation step as one float, and the positions of the kept values as a list of
    /// indices or as a bitmap, whichever is smaller.
    /// </summary>
    /// <param name="parameters">Parameters of the model, at least 1.</param>
    public long SizeBits(int parameters)
    {
        long kept = Kept(parameters);
        var bitsPerIndex = BitOperations.Log2((uint)parameters - 1) + 1;
        var bitmapBits = parameters;
        var positionBits = kept == parameters ? 0 : Math.Min(bitmapBits, kept * bitsPerIndex);
        var stepBits = Bits < FullBits ? FullBits : 0;
        return (kept * Bits) + stepBits + positionBits;
    }
}
