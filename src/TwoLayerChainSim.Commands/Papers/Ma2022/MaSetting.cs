namespace TwoLayerChainSim.Commands.Papers.Ma2022;

/// <summary>The scenario shared by the reproductions of Ma et al. 2022: the scheme BLADE-FL with 20 clients.</summary>
internal static class MaSetting
{
    /// <summary>The citation of the paper.</summary>
    public const string Paper = "Ma et al. 2022 (IEEE Computational Intelligence Magazine 17(3))";

    // Each client's data consists of 4 slices of the samples sorted by label, so it has about 4 classes.
    private const string Scenario = """
        scheme: blade-fl
        episodes: 15
        network: { mec-nodes: 4, devices-per-mec: 5 }
        learning:
          train-samples: 4000
          test-samples: 1000
          samples-per-device: 100
          validation-samples: 1
          partition: label-shards
          shards-per-device: 4
          local-epochs: 1
        radio: { fading: none }
        """;

    /// <summary>Returns the note on how the scenario differs from the paper's.</summary>
    public static string DescribeDeviations(ReproductionSettings settings) =>
        // The limit of 5 is TrainingRuns.MaxReplications.
        $"{settings.Images} instead of Fashion-MNIST and CIFAR-10; 20 clients with 4 classes each; at most 5 "
            + $"replications.";

    /// <summary>Runs variants of the scenario; returns the reports by variant, replication and episode.</summary>
    /// <param name="variants">The overrides of each variant, each as <c>key=value</c>.</param>
    public static EpisodeReport[][][] Run(ReproductionSettings settings, params IReadOnlyList<string[]> variants) =>
        settings.Run(Scenario, variants);
}
