namespace TwoLayerChainSim.Model;

/// <summary>The multiples of hertz, in files and in scenarios.</summary>
internal static class FrequencyUnits
{
    public static ImmutableArray<(string Symbol, int PowerOfTen)> All { get; } =
        [("Hz", 0), ("kHz", 3), ("MHz", 6), ("GHz", 9)];
}
