namespace TwoLayerChainSim.Tests.Support;

/// <summary>The size of the tests that try many random cases.</summary>
/// <remarks>
/// Their classes have the category <c>Scaled</c>. The README's command runs the first fifth of their cases, and
/// tests/soak.runsettings runs all.
/// </remarks>
internal static class Soak
{
    private const int Divisor = 5;

    public static bool IsOn { get; } = Environment.GetEnvironmentVariable("TLC_SOAK") == "1";

    /// <summary>Returns the number of cases or replications to run, given that of the soak tests.</summary>
    public static int Scale(int full) => IsOn ? full : (full + Divisor - 1) / Divisor;
}
