namespace TwoLayerChainSim.Model.Incentives.Clustering;

/// <summary>
/// Lloyd's k-means with k-means++ seeding (Arthur and Vassilvitskii 2007), keeping the best of several restarts. Ties
/// go to the lower index, so the result depends only on the points and the random stream.
/// </summary>
internal static class KMeans
{
    /// <summary>Maximum number of passes per restart; k-means normally converges much earlier.</summary>
    private const int MaxPasses = 1_000;

    /// <summary>Clusters points.</summary>
    /// <param name="points">At least one point; all have the same number of coordinates.</param>
    /// <param name="clusters">Number of clusters, at least 1; reduced if there are fewer distinct points.</param>
    /// <param name="restarts">Number of restarts, at least 1.</param>
    /// <returns>The clustering with the smallest sum of squared distances; no cluster is empty.</returns>
    public static Clusters Of(IReadOnlyList<double[]> points, int clusters, int restarts, RandomStream stream)
    {
        Require.That(points.Count > 0 && clusters > 0 && restarts > 0, $"{clusters} clusters of {points.Count} points");
        var best = RunLloyd(points, SeedCentres(points, clusters, stream));
        for (var restart = 1; restart < restarts; restart++)
        {
            var next = RunLloyd(points, SeedCentres(points, clusters, stream));
            best = next.SquaredDistances < best.SquaredDistances ? next : best;
        }

        return best;
    }

    /// <summary>
    /// Standardises each coordinate to mean 0 and standard deviation 1; a constant coordinate becomes 0.
    /// </summary>
    public static IReadOnlyList<double[]> ZScores(IReadOnlyList<double[]> points)
    {
        var scores = points.Select(point => new double[point.Length]).ToArray();
        for (var i = 0; points.Count > 0 && i < points[0].Length; i++)
        {
            var mean = points.Sum(point => point[i]) / points.Count;
            var deviation = Math.Sqrt(points.Sum(point => (point[i] - mean) * (point[i] - mean)) / points.Count);

            // Equal values can have a tiny deviation from rounding. Dividing by it would create differences.
            var varies = deviation > 1e-12 * Math.Abs(mean);
            for (var n = 0; n < scores.Length; n++)
            {
                scores[n][i] = varies ? (points[n][i] - mean) / deviation : 0;
            }
        }

        return scores;
    }

    /// <summary>
    /// Chooses initial centres by k-means++: each next centre is a point drawn with probability proportional to its
    /// squared distance from the nearest centre so far.
    /// </summary>
    private static List<double[]> SeedCentres(IReadOnlyList<double[]> points, int clusters, RandomStream stream)
    {
        List<double[]> centres = [points[stream.NextInt(points.Count)]];
        var distances = points.Select(point => SquaredDistance(point, centres[0])).ToArray();
        while (centres.Count < clusters)
        {
            var total = distances.Sum();
            var hasPointsOffCentres = total > 0;
            if (!hasPointsOffCentres)
            {
                break;
            }

            var drawn = FindByRunningSum(distances, target: stream.NextDouble() * total);
            centres.Add(points[drawn]);
            for (var n = 0; n < distances.Length; n++)
            {
                distances[n] = Math.Min(distances[n], SquaredDistance(points[n], points[drawn]));
            }
        }

        return centres;
    }

    /// <summary>
    /// Returns the index at which the running sum of weights exceeds <paramref name="target"/>. An index with weight 0
    /// is never returned.
    /// </summary>
    private static int FindByRunningSum(double[] weights, double target)
    {
        var last = 0;
        for (var n = 0; n < weights.Length; n++)
        {
            if (weights[n] > 0)
            {
                last = n;
                target -= weights[n];
                if (target < 0)
                {
                    break;
                }
            }
        }

        return last;
    }

    /// <summary>Runs Lloyd's algorithm until no point changes its cluster.</summary>
    /// <param name="centres">The initial centres, at most one per distinct point; updated in place.</param>
    internal static Clusters RunLloyd(IReadOnlyList<double[]> points, List<double[]> centres)
    {
        // The cluster of each point; -1 until the first assignment.
        var clusterOf = new int[points.Count];
        Array.Fill(clusterOf, -1);
        var hasMoved = Assign(points, centres, clusterOf);
        for (var pass = 0; hasMoved && pass < MaxPasses; pass++)
        {
            FillEmptyClusters(points, centres, clusterOf);
            for (var cluster = 0; cluster < centres.Count; cluster++)
            {
                centres[cluster] = Mean(points, clusterOf, cluster);
            }

            hasMoved = Assign(points, centres, clusterOf);
        }

        var squaredDistances = points.Select((point, n) => SquaredDistance(point, centres[clusterOf[n]])).Sum();
        return new Clusters(clusterOf, centres, squaredDistances);
    }

    /// <summary>Moves every point to its nearest centre.</summary>
    /// <returns>True when a point moved.</returns>
    private static bool Assign(IReadOnlyList<double[]> points, List<double[]> centres, int[] clusterOf)
    {
        var moved = false;
        for (var n = 0; n < clusterOf.Length; n++)
        {
            var nearest = Enumerable.Range(0, centres.Count)
                .MinBy(cluster => SquaredDistance(points[n], centres[cluster]));
            moved |= clusterOf[n] != nearest;
            clusterOf[n] = nearest;
        }

        return moved;
    }

    /// <summary>
    /// Moves one point into each empty cluster: the point farthest from its centre, among the clusters with more than
    /// one point.
    /// </summary>
    private static void FillEmptyClusters(IReadOnlyList<double[]> points, List<double[]> centres, int[] clusterOf)
    {
        for (var cluster = 0; cluster < centres.Count; cluster++)
        {
            if (Array.IndexOf(clusterOf, cluster) < 0)
            {
                var farthest = Enumerable.Range(0, clusterOf.Length)
                    .Where(n => clusterOf.Count(other => other == clusterOf[n]) > 1)
                    .MaxBy(n => SquaredDistance(points[n], centres[clusterOf[n]]));
                clusterOf[farthest] = cluster;
            }
        }
    }

    private static double[] Mean(IReadOnlyList<double[]> points, int[] clusterOf, int cluster)
    {
        var clusterPoints = points.Where((_, n) => clusterOf[n] == cluster).ToArray();
        return [.. Enumerable.Range(0, clusterPoints[0].Length).Select(i => clusterPoints.Average(point => point[i]))];
    }

    private static double SquaredDistance(double[] a, double[] b)
    {
        double sum = 0;
        for (var i = 0; i < a.Length; i++)
        {
            sum += (a[i] - b[i]) * (a[i] - b[i]);
        }

        return sum;
    }
}

/// <summary>The result of k-means.</summary>
/// <param name="Members">Cluster of each point, from 0.</param>
/// <param name="Centres">Centre of each cluster. Every cluster has at least one point.</param>
/// <param name="SquaredDistances">Sum of the squared distances of the points from their centres.</param>
internal sealed record Clusters(IReadOnlyList<int> Members, IReadOnlyList<double[]> Centres, double SquaredDistances);
