using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.World.Traces;
using TwoLayerChainSim.Model.World.Wireless;

namespace TwoLayerChainSim.Model.World;

/// <summary>The way simultaneous senders divide a radio channel.</summary>
public enum Contention
{
    [Choice("Equal parts of the band, changing as senders come and go", "[P] OFDMA")]
    EqualShare,

    [Choice("One at a time, with the whole band", "[P] TDMA")]
    Fifo,

    [Choice("Each device owns a fixed equal part", "Kim 2020 (FDMA)")]
    Dedicated,
}

/// <summary>The bandwidth, contention and fading of a radio channel, and the rates that follow from them.</summary>
/// <remarks>
/// Time is divided into <em>coherence blocks</em>, during each of which the fading gain of a link is constant.
/// </remarks>
public sealed record ChannelOptions
{
    /// <summary>
    /// Bandwidth in Hz, positive; with <see cref="Contention.Dedicated"/> that of each sender. Default 20 MHz.
    /// </summary>
    public double BandwidthHz { get; init; } = 20e6;

    /// <summary>How senders divide the bandwidth. Default equal share.</summary>
    public Contention Contention { get; init; } = Contention.EqualShare;

    /// <summary>
    /// How the gain of a link varies through fading. Default block fading: a new gain in each coherence block.
    /// </summary>
    public FadingMode Fading { get; init; } = FadingMode.Block;

    /// <summary>Time during which a gain is constant, positive. Default 10 ms.</summary>
    public SimDuration CoherenceTime { get; init; } = SimDuration.FromMilliseconds(10);

    /// <summary>
    /// With one gain per transfer (<see cref="FadingMode.PerTransfer"/>), a transfer waits until the power gain is at
    /// least this high. Default 0.01 (−20 dB). Without this rule, gains near 0 make the mean transfer time infinite.
    /// </summary>
    public double OutageGain { get; init; } = 0.01;

    /// <summary>True if the channel consists of cables, which carry 1 bit/s/Hz on every path.</summary>
    internal bool IsWired { get; init; }

    /// <summary>The measured rates that replace the radio model; null for none.</summary>
    internal MeasuredLinks? Measured { get; init; }

    /// <summary>The formula for the rate without fading.</summary>
    internal RateModel RateModel { get; init; }

    /// <summary>True if one transmitter serves all senders, which then also divide its power.</summary>
    internal bool SharesPower { get; init; }

    /// <summary>Returns the index of the coherence block that contains an instant.</summary>
    public long BlockAt(SimTime time) => time.Nanoseconds / CoherenceTime.Nanoseconds;

    /// <summary>Returns the first instant of a coherence block.</summary>
    public SimTime BlockStart(long block) => new(block * CoherenceTime.Nanoseconds);

    /// <summary>Returns the rate of a sender in bit/s.</summary>
    /// <param name="shareHz">The sender's share of the bandwidth in Hz.</param>
    /// <param name="block">The coherence block whose gain counts.</param>
    public double BitsPerSecond(RadioPath path, double shareHz, long block) =>
        IsWired || Fading is FadingMode.None or FadingMode.Ergodic
            ? ComputeMeanRate(path, shareHz)
            : ShannonRate.BitsPerSecond(shareHz, path.WorstSnr(GetNoiseHz(shareHz), block));

    /// <summary>Returns the rate of a sender in bit/s, averaged over the fading.</summary>
    internal double ComputeMeanRate(RadioPath path, double shareHz) => Fading switch
    {
        _ when IsWired => shareHz,
        _ when Measured is { } links => links.ToShare(shareHz) * path.Links.Min(link => links.GetMeanRate(link.Device)),
        FadingMode.None =>
            LinkRate.Compute(RateModel, shareHz, path.WorstMeanSnr(GetNoiseHz(shareHz)), path.IsUplink),
        _ => ShannonRate.RayleighMeanBitsPerSecond(shareHz, path.MeanWorstSnr(GetNoiseHz(shareHz))),
    };

    /// <summary>Returns a copy with measured rates, which already contain any fading.</summary>
    internal ChannelOptions UseRates(MeasuredLinks? measured) =>
        measured is null ? this : this with { Measured = measured, Fading = FadingMode.None };

    /// <summary>Returns the bits sent during consecutive whole coherence blocks under block fading.</summary>
    /// <param name="shareHz">The sender's share of the bandwidth in Hz.</param>
    /// <param name="first">The first block.</param>
    /// <param name="count">The number of blocks.</param>
    public double Bits(RadioPath path, double shareHz, long first, long count)
    {
        if (count >= FadingSum.MinimumBlocks)
        {
            // For many blocks, draw the sum of their bit/s per Hz at once from its approximate distribution. The first
            // link stands for the path. The random stream is derived from that link and the range of blocks, so
            // repeated calls give the same result.
            var key = StableHash.Combine(StableHash.Combine(path.Links[0].Key, (ulong)first), (ulong)count);
            var snr = path.MeanWorstSnr(GetNoiseHz(shareHz));
            var spectralEfficiencySum = FadingSum.Draw(new RandomStream(key), snr, count);
            return shareHz * spectralEfficiencySum * CoherenceTime.TotalSeconds;
        }

        var bitsPerSecond = 0.0;
        for (var block = first; block < first + count; block++)
        {
            bitsPerSecond += BitsPerSecond(path, shareHz, block);
        }

        return bitsPerSecond * CoherenceTime.TotalSeconds;
    }

    /// <summary>Returns the bandwidth over which the whole transmit power would be spread.</summary>
    private double GetNoiseHz(double shareHz) => SharesPower ? BandwidthHz : shareHz;
}
