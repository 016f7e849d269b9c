using System.Diagnostics.Metrics;

namespace TwoLayerChainSim.Engine;

/// <summary>The counters of the engine's work, which tests and tools such as dotnet-counters can read.</summary>
internal static class EngineMeter
{
    private static readonly Meter Meter = new("TwoLayerChainSim.Engine");

    public static Counter<long> Events { get; } = Meter.CreateCounter<long>("events");
}
