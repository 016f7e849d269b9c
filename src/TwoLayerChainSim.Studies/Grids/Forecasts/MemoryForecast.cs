namespace TwoLayerChainSim.Studies.Grids.Forecasts;

/// <summary>The estimated peak memory of a study, for dry runs and for a warning before a real one.</summary>
/// <param name="threads">The number of runs that execute at once.</param>
internal sealed class MemoryForecast(IEnumerable<PlannedRun> runs, int threads)
{
    private const double Gigabyte = 1e9;

    /// <summary>The smallest estimate that a dry run mentions. The simulator itself needs about as much.</summary>
    private const double NotableBytes = 0.2 * Gigabyte;

    /// <summary>The largest part of the memory that the cache of updates takes.</summary>
    private const double MaxCacheShare = 1.0 / 8;

    /// <summary>The size of the updates that the cache keeps for further runs, if they fit.</summary>
    private readonly double _sharedBytes = SharedTraining.CountRepeatedParameters(runs) * sizeof(float);

    /// <summary>
    /// The estimates of the largest runs, which start first and therefore execute together. Each is the memory for
    /// images and models (<c>MemoryBytes</c>) plus that for the links and messages of the local chains.
    /// </summary>
    private readonly double[] _largestRunBytes =
        [.. runs.Select(run => run.Size.MemoryBytes + run.Size.LocalChainBytes).OrderDescending().Take(threads)];

    /// <summary>The ending for the title of a dry run's table; empty if the runs are small.</summary>
    public string TitleSuffix => _largestRunBytes.Length > 0 && _largestRunBytes[0] >= NotableBytes
        ? $"; the largest needs about {FormatBytes(_largestRunBytes[0])} of memory"
        : "";

    /// <summary>Returns a warning if the runs probably need more than the available memory; otherwise null.</summary>
    public string? FindWarning(double availableBytes)
    {
        var cache = Math.Min(_sharedBytes, MaxCacheShare * availableBytes);
        var peak = _largestRunBytes.Sum() + cache;
        if (peak <= availableBytes)
        {
            return null;
        }

        var oneRunFits = _largestRunBytes[0] + cache <= availableBytes;
        var advice = oneRunFits ? "--threads" : "network.devices-per-mec, network.mec-nodes or the size of the model";
        return $"the runs may need about {FormatBytes(peak)} of memory, but {FormatBytes(availableBytes)} are "
            + $"available; lower {advice}";
    }

    private static string FormatBytes(double bytes) => FormattableString.Invariant($"{bytes / Gigabyte:0.0} GB");
}
