namespace TwoLayerChainSim.Tests.Support;

/// <summary>The policy for tests that need a tool besides the .NET SDK.</summary>
internal static class OptionalTool
{
    /// <summary>
    /// Whether the tools that .ci/run installs must be present, so that a test without its tool fails.
    /// </summary>
    public static bool IsRequired { get; } = Environment.GetEnvironmentVariable("CI") == "true";
}
