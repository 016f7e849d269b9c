namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>Where the results of a run go.</summary>
public sealed record ResultLocation
{
    /// <summary>
    /// The exact folder; null (default) for <c>Root/scenario/UTC time-config hash</c>. A relative path starts at the working
    /// directory.
    /// </summary>
    public string? Output { get; init; }

    /// <summary>The folder of all results, for the default layout. Default <c>output</c>.</summary>
    public string Root { get; init; } = "output";

    /// <summary>Moves an existing result folder aside to <c>.bak-N</c> instead of refusing it. Default false.</summary>
    public bool Force { get; init; }

    /// <summary>Takes up what an earlier run left in <see cref="Output"/>, if anything. Default false.</summary>
    public bool Resume { get; init; }

    /// <summary>The folder of the default layout; a second run in the same second gets the next free <paramref name="attempt"/>.</summary>
    internal string DefaultFolder(string scenario, string configSha256, DateTimeOffset startedUtc, int attempt)
    {
        var time = startedUtc.UtcDateTime.ToString("yyyyMMdd-HHmmss", CultureInfo.InvariantCulture);
        var suffix = attempt == 1 ? string.Empty : $"-{attempt}";
        return Path.Combine(Root, scenario, $"{time}-{configSha256[..6]}{suffix}");
    }
}
