namespace TwoLayerChainSim.Model.Incentives.Clustering;

/// <summary>
/// The assignment of devices to types. The contract incentive offers each type its own CPU frequency and reward.
/// </summary>
/// <remarks>
/// Feng et al. 2022 cluster devices with a neural network that the paper does not specify. This class stands in for it.
/// Devices below the minimum reputation are rejected. The features of the others are standardised to z-scores, and an
/// autoencoder optionally compresses these. Then k-means clusters the devices. The clusters, ranked by mean reputation,
/// are the types. Acceptance, similarity and then samples decide between equal reputations.
/// </remarks>
/// <param name="TypeOf">Type of each device, from 0 for the lowest reputation; null for a rejected device.</param>
/// <param name="Shares">
/// Each type's share of the devices that are not rejected; positive, with sum 1. Empty when all are rejected.
/// </param>
internal sealed record DeviceTypes(IReadOnlyList<int?> TypeOf, IReadOnlyList<double> Shares)
{
    /// <summary>Number of full-batch training steps of the autoencoder.</summary>
    private const int LearningSteps = 500;

    /// <summary>Restarts of k-means.</summary>
    private const int Restarts = 10;

    /// <summary>Clusters the devices into types.</summary>
    public static DeviceTypes Of(IReadOnlyList<DeviceFeatures> devices, ClusteringOptions options, RandomStream stream)
    {
        var types = new int?[devices.Count];
        int[] trusted =
            [.. Enumerable.Range(0, devices.Count).Where(n => devices[n].Reputation >= options.ReputationMin)];
        if (trusted.Length == 0)
        {
            return new DeviceTypes(types, []);
        }

        var scores = KMeans.ZScores([.. trusted.Select(n => ToVector(devices[n]))]);
        var points = options.Method == ClusteringMethod.Autoencoder ? Encode(scores, stream) : scores;
        var clusters = KMeans.Of(points, options.Types, Restarts, stream);
        var clusterOfPoint = clusters.Members;
        var clusterOfDevice = trusted.Zip(clusterOfPoint).ToDictionary();

        // Without rounding, the means of equal values could differ with the sizes of their clusters.
        double Average(IEnumerable<int> cluster, Func<DeviceFeatures, double> feature) =>
            Math.Round(cluster.Average(n => feature(devices[n])), digits: 9);

        // The devices of each cluster, the worst cluster first.
        int[][] ranked =
        [
            .. trusted.GroupBy(device => clusterOfDevice[device])
                .OrderBy(cluster => Average(cluster, device => device.Reputation))
                .ThenBy(cluster => Average(cluster, device => device.AcceptedRate))
                .ThenBy(cluster => Average(cluster, device => device.Similarity))
                .ThenBy(cluster => Average(cluster, device => device.RelativeSamples))
                .ThenBy(cluster => cluster.First())
                .Select(cluster => cluster.ToArray()),
        ];
        foreach (var (type, cluster) in ranked.Index())
        {
            foreach (var device in cluster)
            {
                types[device] = type;
            }
        }

        return new DeviceTypes(types, [.. ranked.Select(cluster => (double)cluster.Length / trusted.Length)]);
    }

    private static double[] ToVector(DeviceFeatures device) =>
    [
        device.Reputation, device.AcceptedRate, device.Similarity, device.ElapsedRatio, device.RelativeSamples,
        device.CompletionRate,
    ];

    private static IReadOnlyList<double[]> Encode(IReadOnlyList<double[]> scores, RandomStream stream)
    {
        var network = new Autoencoder(scores[0].Length, stream);
        network.Train(scores, LearningSteps);
        return [.. scores.Select(network.Encode)];
    }
}

/// <summary>The features by which a device is clustered.</summary>
/// <remarks>
/// Feng et al. 2022 name "historical statistics of reputations" and "behaviors of devices" but give no list, so this
/// project chose these six.
/// </remarks>
/// <param name="Reputation">The device's recorded reputation, [0, 1].</param>
/// <param name="AcceptedRate">Share of its updates of the last rounds that were accepted, [0, 1].</param>
/// <param name="Similarity">Cosine of the angle between its update and the median of the round, [-1, 1].</param>
/// <param name="ElapsedRatio">Actual over expected training time: 1 for a device that is as fast as agreed.</param>
/// <param name="RelativeSamples">Number of samples relative to the mean of all devices, positive.</param>
/// <param name="CompletionRate">Share of the rounds it was selected for in which it delivered, [0, 1].</param>
internal readonly record struct DeviceFeatures(
    double Reputation, double AcceptedRate, double Similarity, double ElapsedRatio, double RelativeSamples,
    double CompletionRate);
