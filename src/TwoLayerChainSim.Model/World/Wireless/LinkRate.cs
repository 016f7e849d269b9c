using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.World.Wireless;

namespace TwoLayerChainSim.Model.World;

/// <summary>The formula for the rate of a radio link.</summary>
public enum RateModel
{
    /// <summary>The capacity of the channel, which is an upper bound.</summary>
    [Choice("Shannon's capacity, an upper bound for real radios", "Feng 2022, Simulation setting")]
    Shannon,

    /// <summary>The rate of LTE with one antenna and without fading.</summary>
    [Choice("A reduced and capped Shannon rate, without fading", "3GPP TR 36.942, Annex A; fitted to LTE in ns-3.37")]
    Practical,
}

/// <summary>The rate of an uplink, a downlink or a D2D link at a constant signal quality.</summary>
internal static class LinkRate
{
    /// <summary>The peak of LTE in ns-3.37. The other constants are fitted; see docs/evidence/validation.md.</summary>
    private const double PeakBitsPerHertz = 3.7;

    private const double Efficiency = 0.55;

    private static readonly double UplinkGap = Decibel.ToRatio(6);
    private static readonly double DownlinkGap = Decibel.ToRatio(3);

    /// <summary>Returns the rate in bit/s. A D2D link counts as a downlink.</summary>
    /// <param name="sinr">The ratio of the signal to interference and noise.</param>
    public static double Compute(RateModel model, double bandwidthHz, double sinr, bool isUplink) =>
        model == RateModel.Shannon
            ? ShannonRate.BitsPerSecond(bandwidthHz, sinr)
            : Math.Min(
                PeakBitsPerHertz * bandwidthHz,
                Efficiency * ShannonRate.BitsPerSecond(bandwidthHz, sinr / (isUplink ? UplinkGap : DownlinkGap)));
}
