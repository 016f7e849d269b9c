using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Scenarios.Files.GraphMl;

/// <summary>The estimation of missing node positions as the median position of neighbouring nodes.</summary>
internal static class NeighbourPositions
{
    /// <summary>
    /// Gives each node without a position the median latitude and longitude of those neighbours that have one. It
    /// repeats this in rounds until nothing changes; a round uses only positions from earlier rounds. Longitudes are
    /// treated as plain numbers, so neighbours on both sides of the date line can give a poor estimate.
    /// </summary>
    /// <param name="located">The position of each node, or null; filled in place.</param>
    /// <returns>The number of positions filled in.</returns>
    public static int Fill(GeoLocation?[] located, (int From, int To)[] edges)
    {
        var neighbours =
            edges.Concat(edges.Select(edge => (From: edge.To, To: edge.From))).ToLookup(e => e.From, e => e.To);
        var filled = 0;
        var candidates = Enumerable.Range(0, located.Length);
        while (true)
        {
            var found = candidates
                .Where(node => located[node] is null)
                .Select(node => (Node: node, Known: GetNeighbourLocations(node)))
                .Where(entry => entry.Known.Length > 0)
                .ToArray();
            foreach (var (node, known) in found)
            {
                located[node] = new GeoLocation(
                    known.Select(place => place.LatitudeDegrees).Median(),
                    known.Select(place => place.LongitudeDegrees).Median());
            }

            filled += found.Length;
            if (found.Length == 0)
            {
                return filled;
            }

            // Only neighbours of the newly located nodes can be located in the next round.
            candidates = found.SelectMany(entry => neighbours[entry.Node]).Distinct();
        }

        GeoLocation[] GetNeighbourLocations(int node) =>
            [.. neighbours[node].Distinct().Select(other => located[other]).OfType<GeoLocation>()];
    }
}
