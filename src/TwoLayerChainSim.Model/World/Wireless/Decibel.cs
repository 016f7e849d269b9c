namespace TwoLayerChainSim.Model.World.Wireless;

/// <summary>Conversions between decibels and power ratios.</summary>
internal static class Decibel
{
    /// <summary>Converts a level in dB to a power ratio: 10^(dB/10).</summary>
    /// <param name="decibels">Level in dB.</param>
    public static double ToRatio(double decibels) => Math.Pow(10, decibels / 10);

    /// <summary>Converts a power ratio to a level in dB: 10·log10(ratio).</summary>
    /// <param name="ratio">Power ratio, positive.</param>
    public static double FromRatio(double ratio) => 10 * Math.Log10(ratio);
}
