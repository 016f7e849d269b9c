namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The detection of a failure for lack of memory, and its explanation for the user.</summary>
internal static class MemoryShortage
{
    /// <summary>The memory that this process may use, in bytes. It respects the limit of a container.</summary>
    public static long AvailableBytes => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>The error message, which names the settings that need the most memory.</summary>
    public static string Message => string.Create(
        CultureInfo.InvariantCulture,
        $"out of memory: {AvailableBytes / 1e9:0.0#} GB are not enough. Lower --threads, network.devices-per-mec, "
        + $"network.mec-nodes or the size of the model or study. If runs have finished, --resume keeps them.");

    /// <summary>Returns whether an exception, or any exception that it wraps, reports a lack of memory.</summary>
    public static bool IsCauseOf(Exception? exception) => exception switch
    {
        null => false,
        OutOfMemoryException => true,
        AggregateException several => several.InnerExceptions.Any(IsCauseOf),
        _ => IsCauseOf(exception.InnerException),
    };
}
