using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Privacy;

namespace TwoLayerChainSim.Model.Learning.Quality;

/// <summary>
/// Watermarks that identify the author of a model update (Ma et al. 2022, Algorithm 2). Each device adds a scaled
/// pseudo-noise sequence of +1 and -1 to its update. An update that contains another device's sequence is a copy.
/// </summary>
/// <remarks>
/// Each pair is tested separately; the printed algorithm sums over all devices and cannot tell which was copied. The
/// sequence has 2^15 - 1 elements, not 2^15. Each device uses a different cyclic shift in each episode (learning
/// round). Attackers that compute the shifts are not modelled.
/// </remarks>
public static class Watermark
{
    /// <summary>The period of the sequence.</summary>
    public const int Period = (1 << 15) - 1;

    /// <summary>The change of all shifts per episode; coprime to the period.</summary>
    private const long Stride = 9_973;

    /// <summary>Two periods of the sequence, so that every cyclic shift is a contiguous slice.</summary>
    private static readonly float[] Chips = [.. Sequence().Concat(Sequence()).Select(bit => bit ? 1f : -1f)];

    /// <summary>
    /// Generates one period of the maximum-length sequence of x^15 + x + 1, with the 15-bit shift register of the
    /// authors' code.
    /// </summary>
    public static IEnumerable<bool> Sequence()
    {
        const int last = 14;
        var register = 0b011101101011111; // The register's first stage is the lowest bit.
        for (var i = 0; i < Period; i++)
        {
            var output = (register >> last) & 1;
            yield return output == 1;
            register = ((register << 1) | (output ^ (register & 1))) & Period;
        }
    }

    /// <summary>Returns an update with its device's watermark added.</summary>
    /// <param name="device">The device number; numbers below <see cref="Period"/> have distinct watermarks.</param>
    /// <param name="snrDb">Ratio of update power to watermark power, in dB.</param>
    public static float[] Mark(ReadOnlySpan<float> update, int device, int episode, double snrDb)
    {
        var amplitude = (float)(Rms(update) * Math.Pow(10, -snrDb / 20));
        var marked = new float[update.Length];
        for (var i = 0; i < marked.Length; i++)
        {
            marked[i] = update[i] + (amplitude * Chips[(Shift(device, episode) + i) % Period]);
        }

        return marked;
    }

    /// <summary>
    /// Returns, for each update, whether its correlation with another device's sequence exceeds half of that expected
    /// in a copy.
    /// </summary>
    /// <param name="updates">Marked updates of one episode.</param>
    /// <param name="snrDb">As in <see cref="Mark"/>.</param>
    public static bool[] AreCopies(IReadOnlyList<ModelUpdate> updates, int episode, double snrDb)
    {
        // Derive each watermark's amplitude from the power sent, which is the sum of update and watermark power.
        double[] thresholds =
        [
            .. updates.Select(update =>
                0.5 * update.Delta.Length * Rms(update.Delta.Span) / Math.Sqrt(1 + Math.Pow(10, snrDb / 10))),
        ];
        return
        [
            .. updates.Select((update, j) => Enumerable.Range(0, updates.Count).Any(i =>
                i != j && Correlation(update.Delta.Span, updates[i].Device, episode) > thresholds[i])),
        ];
    }

    /// <summary>
    /// Returns the theoretical probabilities of detecting a copy and of a false alarm for one pair, assuming
    /// independent normal parameters.
    /// </summary>
    /// <param name="length">Number of parameters.</param>
    public static (double Detection, double FalseAlarm) Theory(int length, double snrDb)
    {
        var power = Math.Pow(10, -snrDb / 10);
        var half = Math.Sqrt(length * power) / 2;
        return (GaussianMechanism.NormalCdf(half), GaussianMechanism.NormalCdf(-half / Math.Sqrt(1 + power)));
    }

    /// <summary>Returns the dot product of an update with a device's sequence.</summary>
    private static double Correlation(ReadOnlySpan<float> update, int device, int episode)
    {
        var sequence = Chips.AsSpan(Shift(device, episode), Period);
        var sum = 0.0;
        for (; !update.IsEmpty; update = update[Math.Min(Period, update.Length)..])
        {
            var piece = update[..Math.Min(Period, update.Length)];
            sum += PortableMath.Dot(piece, sequence[..piece.Length]);
        }

        return sum;
    }

    private static int Shift(int device, int episode) => (int)((device + (Stride * episode)) % Period);

    private static double Rms(ReadOnlySpan<float> values) =>
        Math.Sqrt(PortableMath.Dot(values, values) / values.Length);
}
