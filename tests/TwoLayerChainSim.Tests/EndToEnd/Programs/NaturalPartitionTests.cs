namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>A program's data may name the owner of each sample, as LEAF's data name their writers.</summary>
[Trait("Category", "EndToEnd")]
public class NaturalPartitionTests
{
    /// <summary>
    /// A program in which writer w has 40 + 10 w samples, each with the feature w. Its accuracy rises by 0.1 in each
    /// episode in which every device holds exactly the samples of one writer.
    /// </summary>
    private const string Writers = """
        writers = np.repeat(np.arange(6), 40 + 10 * np.arange(6))
        data = (writers, np.arange(len(writers)) % 3, np.zeros(30), np.arange(30) % 3)
        def train(net, x, y): net += 0.1 * (len(set(x)) == 1 and len(x) == 40 + 10 * x[0])
        serve(np.zeros(1), train, lambda net, x, y: (net[0], 1.0), data=data, owners=[f"f{w}" for w in writers])
        """;

    [PythonFact]
    public void Each_device_holds_one_owner_unless_another_partition_is_chosen()
    {
        using var study = new ToyStudy(Writers);

        Assert.Equal(0.2, study.RunToAccuracy(), 1e-6);
        Assert.Contains("partition: auto  # = natural", File.ReadAllText(study.PathOf("out/config.yaml")));
        Assert.Equal(0, study.RunToAccuracy("learning.partition=iid"));
    }

    [PythonTheory]
    [InlineData("aggregation.check=none", 390, false)]
    [InlineData("aggregation.check=cosine", 390, false)]
    [InlineData("aggregation.check=roni", 390 - (6 * 30), true)]
    [InlineData("scheme=two-layer", 390 - (6 * 30), true)]
    [Trait("Category", "LongPrograms")]
    public void Validation_sets_take_samples_only_for_a_defence_that_reads_them(string defence, int trained, bool warns)
    {
        using var study = new ToyStudy("""
            writers = np.repeat(np.arange(6), 40 + 10 * np.arange(6))
            data = (writers, np.arange(len(writers)) % 3, np.zeros(30), np.arange(30) % 3)
            def train(net, x, y): net[1:] += 1 + np.random.random(99)
            serve(np.zeros(100), train, lambda net, x, y: (net[0], 1.0), data=data, owners=writers,
                  aggregate=lambda model, updates, samples: np.r_[samples.sum() / 1000, model[1:]])
            """);

        var result = study.Run(defence, "network.mec-nodes=6", "learning.validation-samples=30");

        Assert.Equal(trained / 1000.0, study.Values("accuracy")[^1], 1e-6);
        Assert.Equal(warns, result.Error.Contains("take 180 of the devices' 390 samples", StringComparison.Ordinal));
    }

    [PythonTheory]
    [InlineData("np.arange(200) % 3", "3 owners for 4 devices")]
    [InlineData("[1, 2]", "found 2 for 200 training samples")]
    [InlineData("None", "the data name no owners")]
    public void Unusable_owners_are_explained(string owners, string message)
    {
        using var study = new ToyStudy(
            $"serve(np.zeros(1), lambda net, x, y: net + 1, lambda *_: (0.5, 1), data=data, owners={owners})");

        var result = study.Run("learning.partition=natural");

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }
}
