using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Incentives.Clustering;

/// <summary>The feature space in which k-means clusters the devices.</summary>
internal enum ClusteringMethod
{
    [Choice("By z-scores of six features of reputation and behaviour", "[P]")]
    KMeans,

    // The network is an autoencoder with these layer widths. Its input is the six z-scores, and the two numbers are its
    // middle layer.
    [Choice("By the two numbers to which a 6-8-2-8-6 network reduces these scores", "Feng 2022; [P] network")]
    Autoencoder,
}

/// <summary>Settings for clustering devices into the types of the contract incentive.</summary>
/// <remarks>The papers do not specify the clustering.</remarks>
internal sealed record ClusteringOptions
{
    [Setting("Maximum number of device types, clustered by reputation and behaviour",
        "[P]; Kang 2019: 10", 1, 100)]
    public int Types { get; init; } = 3;

    [Setting("How devices are divided into types", "Feng 2022; [P]", Name = "clustering")]
    public ClusteringMethod Method { get; init; } = ClusteringMethod.KMeans;

    [Setting("Number of recent rounds that decide a device's type", "[P]", 1, 10_000)]
    public int Rounds { get; init; } = 10;

    [Setting("Devices with a lower reputation are offered no contract", "Kang 2019, Table II", 0, 1)]
    public double ReputationMin { get; init; } = 0.5;
}
