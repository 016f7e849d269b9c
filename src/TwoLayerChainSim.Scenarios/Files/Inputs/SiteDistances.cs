namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>The statement of an answer that the distances in a list of sites determine the delays of links.</summary>
internal static class SiteDistances
{
    /// <summary>Returns the phrase; null if on no link light needs longer than the scenario's mean delay.</summary>
    /// <exception cref="InputException">A file is invalid.</exception>
    public static string? DescribeDelays(params IEnumerable<ResolvedScenario> scenarios)
    {
        // A mesh has up to half a million links, so it is built only once for the points that share it.
        var longestSeconds = scenarios
            .Where(scenario => BackboneFile.FindSiteList(scenario) is not null)
            .DistinctBy(GetMeshIdentity)
            .SelectMany(scenario => BackboneFile.Load(scenario).Links)
            .Where(link => link.MinimumDelay.TotalSeconds > link.Delay.MeanSeconds)
            .Max(link => (double?)link.MinimumDelay.TotalSeconds);
        return longestSeconds is { } seconds
            ? FormattableString.Invariant($"delays from the sites' distances (up to {1000 * seconds:G3} ms)")
            : null;
    }

    private static object GetMeshIdentity(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        return (world.BackboneFile, world.MecNodes, world.Sites, world.Backbone.Delay.MeanSeconds);
    }
}
