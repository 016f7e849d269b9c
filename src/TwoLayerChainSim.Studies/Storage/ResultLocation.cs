namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The folder for a study's results, and the handling of results that are already there.</summary>
internal sealed record ResultLocation
{
    /// <summary>
    /// The folder for the results, absolute or relative to the working directory. If null (the default), a new folder
    /// <c>ROOT/SCENARIO/TIME-HASH</c> is created, named by the UTC start time and the hash of the configuration.
    /// </summary>
    public string? Output { get; init; }

    /// <summary>
    /// The folder under which result folders are created if <see cref="Output"/> is null. Default <c>output</c>.
    /// </summary>
    public string Root { get; init; } = "output";

    /// <summary>
    /// Whether to move an existing result folder aside to <c>.bak-N</c> instead of failing. Default false.
    /// </summary>
    public bool Force { get; init; }

    /// <summary>Whether to resume an earlier study in <see cref="Output"/>, if there is one. Default false.</summary>
    public bool Resume { get; init; }

    /// <summary>
    /// Returns the default folder. An <paramref name="attempt"/> above 1 adds a suffix, for studies that start in the
    /// same second.
    /// </summary>
    internal string DefaultFolder(string scenario, string configSha256, DateTimeOffset startedUtc, int attempt)
    {
        var time = startedUtc.UtcDateTime.ToString("yyyyMMdd-HHmmss", CultureInfo.InvariantCulture);
        var suffix = attempt == 1 ? string.Empty : $"-{attempt}";
        return Path.Combine(Root, scenario, $"{time}-{configSha256[..6]}{suffix}");
    }
}
