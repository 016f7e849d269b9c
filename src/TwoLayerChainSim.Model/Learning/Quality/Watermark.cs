using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Privacy;

namespace TwoLayerChainSim.Model.Learning.Quality;

/// <summary>
/// Watermarks that identify the author of a model update (Ma et al. 2022, Algorithm 2). Each device adds a scaled
/// pseudo-noise sequence of +1 and -1 to its update. An update that contains another device's sequence is a copy.
/// </summary>
/// <remarks>
/// This differs from the paper in two ways. Each pair of devices is tested separately, whereas the paper's algorithm
/// sums over all devices and cannot tell which one was copied. And the sequence has 2^15 - 1 elements, not 2^15. All
/// devices use that one sequence, each with its own cyclic shift, which changes in each episode. Attackers that compute
/// the shifts are not modelled.
/// </remarks>
internal static class Watermark
{
    /// <summary>The standard deviations that a correlation exceeds by chance in 1 of 30,000 pairs.</summary>
    private const double ChanceDeviations = 4;

    /// <summary>The period of the sequence.</summary>
    public const int Period = (1 << 15) - 1;

    /// <summary>The amount by which every device's shift grows per episode; coprime to the period.</summary>
    private const long Stride = 9_973;

    /// <summary>
    /// The sequence as values of +1 and -1 (chips). It is stored twice, so that every cyclic shift is a contiguous
    /// slice.
    /// </summary>
    private static readonly float[] Chips = [.. Sequence().Concat(Sequence()).Select(bit => bit ? 1f : -1f)];

    /// <summary>
    /// Generates one period of the maximum-length sequence of the polynomial x^15 + x + 1, with the 15-bit
    /// linear-feedback shift register of the code that Ma et al. released.
    /// </summary>
    public static IEnumerable<bool> Sequence()
    {
        const int lastStage = 14;
        const int registerMask = (1 << 15) - 1;
        var register = 0b011101101011111; // The initial state. The register's first stage is the lowest bit.
        for (var i = 0; i < Period; i++)
        {
            var output = (register >> lastStage) & 1;
            yield return output == 1;
            register = ((register << 1) | (output ^ (register & 1))) & registerMask;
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
    /// Returns, for each update, whether it is a copy: whether its correlation with another device's sequence exceeds
    /// half of the correlation that a copy of that device's update would have.
    /// </summary>
    /// <param name="updates">Marked updates of one episode.</param>
    /// <param name="snrDb">As in <see cref="Mark"/>.</param>
    public static bool[] AreCopies(IReadOnlyList<ModelUpdate> updates, int episode, double snrDb)
    {
        double[] thresholds = [.. updates.Select(update => ComputeCopyThreshold(update.Delta.Span, snrDb))];
        double[] floors = [.. updates.Select(GetFloor)];
        var indices = Enumerable.Range(0, updates.Count);
        return [.. indices.Select(suspect => indices.Any(author => IsCopyOf(suspect, author)))];

        bool IsCopyOf(int suspect, int author) => suspect != author
            && Correlation(updates[suspect].Delta.Span, updates[author].Device, episode)
                > Math.Max(thresholds[author], floors[suspect]);

        // The suspect's privacy noise can be far larger than the watermark of an author with a larger budget. So can
        // the chance correlation of its update, beside an author whose update is tiny.
        double GetFloor(ModelUpdate update, int index) => Math.Max(
            update.Noise.Reach * Math.Sqrt(update.Delta.Length),
            Math.Min(thresholds[index], ChanceDeviations * Rms(update.Delta.Span) * Math.Sqrt(update.Delta.Length)));
    }

    /// <summary>
    /// Returns the theoretical probabilities of detecting a copy and of a false alarm for one pair, assuming
    /// independent normal parameters.
    /// </summary>
    /// <param name="length">Number of parameters.</param>
    public static (double Detection, double FalseAlarm) Theory(int length, double snrDb)
    {
        // The power of the watermark, relative to the power of the update.
        var power = Math.Pow(10, -snrDb / 10);

        // Take the standard deviation of a parameter as 1.
        // - A copy's correlation has the mean length · sqrt(power) and the standard deviation sqrt(length).
        // - The threshold is half of that mean. Below, it is divided by that standard deviation.
        // - An honest update's correlation has the mean 0. Its own watermark widens the deviation by sqrt(1 + power).
        var threshold = Math.Sqrt(length * power) / 2;
        return (GaussianMechanism.NormalCdf(threshold), GaussianMechanism.NormalCdf(-threshold / Math.Sqrt(1 + power)));
    }

    /// <summary>Returns half of the expected correlation of a marked update with its own device's sequence.</summary>
    /// <remarks>
    /// That correlation is the number of parameters times the watermark's amplitude. The marked update has 1 + SNR
    /// times the power of the watermark, where SNR is <paramref name="snrDb"/> as a linear ratio. The amplitude is
    /// therefore the marked update's root mean square divided by sqrt(1 + SNR).
    /// </remarks>
    private static double ComputeCopyThreshold(ReadOnlySpan<float> marked, double snrDb) =>
        0.5 * marked.Length * Rms(marked) / Math.Sqrt(1 + Math.Pow(10, snrDb / 10));

    /// <summary>
    /// Returns the dot product of an update with a device's sequence, which repeats for longer updates.
    /// </summary>
    private static double Correlation(ReadOnlySpan<float> update, int device, int episode)
    {
        var sequence = Chips.AsSpan(Shift(device, episode), Period);
        var sum = 0.0;
        for (var start = 0; start < update.Length; start += Period)
        {
            var piece = update.Slice(start, Math.Min(Period, update.Length - start));
            sum += PortableMath.Dot(piece, sequence[..piece.Length]);
        }

        return sum;
    }

    private static int Shift(int device, int episode) => (int)((device + (Stride * episode)) % Period);

    private static double Rms(ReadOnlySpan<float> values) =>
        Math.Sqrt(PortableMath.Dot(values, values) / values.Length);
}
