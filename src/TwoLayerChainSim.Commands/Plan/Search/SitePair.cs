using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>One option of a plan that seeks the fewest sites. Fewer sites are cheaper, and then fewer shards.</summary>
/// <param name="DevicesPerSite">The most devices of all tasks at a site.</param>
internal readonly record struct SitePair(int Sites, int Shards, int DevicesPerSite)
{
    private int LargestShard => Rounding.Up((double)Sites / Shards);

    public static SitePair Of(PlanCandidate candidate) =>
        new(candidate.Sites, candidate.Shards, candidate.DevicesPerSite);

    public bool IsCheaperThan(SitePair other) => (Sites, Shards).CompareTo((other.Sites, other.Shards)) < 0;

    /// <summary>Returns the seconds that an episode of this pair takes at least, given a run of another.</summary>
    /// <remarks>
    /// The messages of a vote grow with the square of its members. So no stage is assumed to shrink faster than the
    /// square of the devices per site, of the sites per shard, or of the shards.
    /// </remarks>
    /// <param name="hasSteadyChains">False if timeouts or queues can make the global chain slower than that.</param>
    public double BoundSeconds(SitePair other, PlanSample run, bool hasSteadyChains)
    {
        var betweenSites = run.Stages.Where(stage => DelayStage.BetweenSites.Contains(stage.Stage))
            .Sum(stage => stage.Seconds);
        var withinSites = run.MeanSeconds - betweenSites;

        // Fewer sites interfere less.
        var devices = Shrink(DevicesPerSite, other.DevicesPerSite);
        var bound = withinSites * devices * devices * Shrink(Sites, other.Sites);
        if (hasSteadyChains)
        {
            var members = Shrink(LargestShard, other.LargestShard);
            var updates = Shrink((double)LargestShard / Sites, (double)other.LargestShard / other.Sites);
            var shards = Shrink(Shards, other.Shards);
            bound += betweenSites * members * Math.Min(members, updates) * shards * shards;
        }

        // The stages are means, which one slow episode can raise.
        return bound * Math.Min(1, run.Delays.Min() / run.MeanSeconds);
    }

    private static double Shrink(double size, double formerSize) => Math.Min(1, size / formerSize);
}
