using System.Numerics.Tensors;

namespace TwoLayerChainSim.Model.Learning.Compression;

/// <summary>
/// The compressor of the model updates of one learning task: top-k sparsification, then quantisation. With error
/// feedback, each sender's compression error is added to its next update.
/// </summary>
public sealed class UpdateCompression(CompressionOptions options)
{
    /// <summary>The compression error of each sender's last update.</summary>
    private readonly Dictionary<int, float[]> _residuals = [];

    /// <summary>True if compression changes updates.</summary>
    public bool IsActive => options.IsActive;

    /// <summary>Returns an update as its receivers see it after compression.</summary>
    /// <param name="sender">Number of the sender, under which its compression error is stored.</param>
    /// <param name="stream">The stream for stochastic rounding.</param>
    public float[] Compress(int sender, float[] update, RandomStream stream) =>
        Compress(sender, update, stream, grid: null);

    /// <param name="grid">The grid that all senders share; null if each scales its own to its largest value.</param>
    internal float[] Compress(int sender, float[] update, RandomStream stream, RoundingGrid? grid)
    {
        var corrected = (float[])update.Clone();
        if (_residuals.GetValueOrDefault(sender) is { } residual)
        {
            TensorPrimitives.Add(corrected, residual, corrected);
        }

        var sent = KeepLargest(corrected, count: options.Kept(parameters: corrected.Length));

        if (grid is { Clips: true })
        {
            grid.Counter?.Add(update, sent, (float)grid.Limit);
            TensorPrimitives.Clamp(sent, (float)-grid.Limit, (float)grid.Limit, sent);
        }

        if (grid is not null || options.Bits < CompressionOptions.FullBits)
        {
            // MaxMagnitude keeps the sign, so the step may be negative. The rounding is unbiased with either sign.
            Quantise(sent, grid?.Limit ?? TensorPrimitives.MaxMagnitude(sent), grid?.Bits ?? options.Bits, stream);
        }

        if (options.ErrorFeedback)
        {
            TensorPrimitives.Subtract(corrected, sent, corrected);
            _residuals[sender] = corrected;
        }

        return sent;
    }

    /// <summary>
    /// Keeps the <paramref name="count"/> values of largest magnitude and zeroes the others. Among equal magnitudes,
    /// the lower indices are kept.
    /// </summary>
    private static float[] KeepLargest(float[] values, int count)
    {
        if (count == values.Length)
        {
            return (float[])values.Clone();
        }

        var magnitudes = new float[values.Length];
        TensorPrimitives.Abs(values, magnitudes);
        var sorted = (float[])magnitudes.Clone();
        Array.Sort(sorted);

        // The smallest magnitude that is kept, and how many of the kept values have exactly that magnitude.
        var threshold = sorted[^count];
        var tiesToKeep = sorted.AsSpan()[^count..].Count(threshold);
        var largest = new float[values.Length];
        for (var i = 0; i < values.Length; i++)
        {
            if (magnitudes[i] > threshold)
            {
                largest[i] = values[i];
            }
            else if (magnitudes[i] == threshold && tiesToKeep > 0)
            {
                largest[i] = values[i];
                tiesToKeep--;
            }
        }

        return largest;
    }

    /// <summary>Rounds each value up or down at random, without bias, to a multiple of the step size.</summary>
    private static void Quantise(float[] values, double limit, int bits, RandomStream stream)
    {
        // One bit holds the sign, and the others hold the magnitude as a number of steps.
        var step = limit / ((1L << (bits - 1)) - 1);
        for (var i = 0; i < values.Length; i++)
        {
            // Zeros, such as the values that sparsification dropped, stay zero and use no random number.
            if (values[i] != 0)
            {
                values[i] = (float)(Math.Floor((values[i] / step) + stream.NextDouble()) * step);
            }
        }
    }
}

/// <summary>Evenly spaced values between minus and plus a limit.</summary>
/// <param name="Clips">False for a sender that continues the grid beyond the limit.</param>
internal sealed record RoundingGrid(int Bits, double Limit, bool Clips, ClippingCounter? Counter = null);
