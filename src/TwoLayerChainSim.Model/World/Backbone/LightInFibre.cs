namespace TwoLayerChainSim.Model.World.Backbone;

/// <summary>The lower limit that distance puts on the delay of a link between two listed sites.</summary>
internal static class LightInFibre
{
    /// <summary>The length up to which a link can lie within a city.</summary>
    private const double CityMetres = 150_000;

    private static readonly double MetresPerSecond = new BackboneImportOptions().PropagationMetresPerSecond;

    /// <summary>Returns the link with the time of light over its great-circle distance as its minimum delay.</summary>
    /// <remarks>
    /// A link in a city is returned unchanged if its mean delay covers that time. The scenario's distribution then
    /// describes such links as they were measured, and their length is already part of it.
    /// </remarks>
    /// <param name="sites">The nodes to which the link's ends refer, each with a position.</param>
    public static BackboneLink Limit(BackboneLink link, ImmutableArray<BackboneNode> sites)
    {
        var metres = sites[link.From].Location!.Value.DistanceMetres(sites[link.To].Location!.Value);
        var seconds = metres / MetresPerSecond;
        var isCovered = metres <= CityMetres && seconds <= link.Delay.MeanSeconds;
        return isCovered ? link : link with { MinimumDelay = SimDuration.FromSeconds(seconds) };
    }
}
