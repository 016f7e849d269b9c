using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Tests.Model.World.Radio;

/// <summary>A transfer of one sender.</summary>
/// <param name="StartSeconds">When it begins.</param>
/// <param name="SizeBits">Its size.</param>
/// <param name="CarrierToNoiseHz">Its link.</param>
internal sealed record SlowJob(double StartSeconds, long SizeBits, double CarrierToNoiseHz);

/// <summary>
/// A deliberately dumb twin of an equally shared channel with block fading: it looks at each coherence block.
/// </summary>
internal static class BlockwiseTwin
{
    /// <summary>When the transfers end, in seconds; job i fades by the key <paramref name="firstKey"/> + i.</summary>
    public static double[] Ends(ChannelOptions options, SlowJob[] jobs, ulong firstKey)
    {
        var left = jobs.Select(job => (double)job.SizeBits).ToArray();
        var ends = new double[jobs.Length];
        var rates = new double[jobs.Length];
        var (now, block) = (0.0, 0L);
        while (ends.Contains(0))
        {
            bool IsSending(int i) => ends[i] == 0 && jobs[i].StartSeconds <= now;
            var share = options.BandwidthHz / Math.Max(1, Enumerable.Range(0, jobs.Length).Count(IsSending));
            var blockEnd = (block + 1) * options.CoherenceTime.TotalSeconds;
            var next = blockEnd;
            for (var i = 0; i < jobs.Length; i++)
            {
                var snr = jobs[i].CarrierToNoiseHz / share * BlockFading.PowerGain(firstKey + (ulong)i, block);
                rates[i] = IsSending(i) ? share * Math.Log2(1 + snr) : 0;
                var change = IsSending(i) ? now + (left[i] / rates[i]) : jobs[i].StartSeconds;
                next = change > now ? Math.Min(next, change) : next;
            }

            for (var i = 0; i < jobs.Length; i++)
            {
                left[i] -= rates[i] * (next - now);
                ends[i] = ends[i] == 0 && left[i] <= 1e-6 ? next : ends[i];
            }

            now = next;
            block += next == blockEnd ? 1 : 0;
        }

        return ends;
    }
}
