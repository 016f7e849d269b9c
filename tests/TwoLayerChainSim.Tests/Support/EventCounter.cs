using System.Diagnostics.Metrics;
using TwoLayerChainSim.Engine;

namespace TwoLayerChainSim.Tests.Support;

/// <summary>Counts the events that one call simulates, on any threads, while other tests run.</summary>
internal static class EventCounter
{
    private static readonly AsyncLocal<long[]?> Count = new();

    public static (T Result, long Events) Measure<T>(Func<T> call)
    {
        long[] own = [0];
        using var listener = new MeterListener();
        listener.SetMeasurementEventCallback<long>(
            (_, events, _, _) => Interlocked.Add(ref own[0], Count.Value == own ? events : 0));
        listener.EnableMeasurementEvents(EngineMeter.Events);
        Count.Value = own;
        return (call(), own[0]);
    }
}
