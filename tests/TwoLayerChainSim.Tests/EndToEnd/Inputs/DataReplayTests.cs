using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Results with files of images are the same wherever these lie, and replay with these files only.</summary>
[Trait("Category", "EndToEnd")]
public class DataReplayTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    [Fact]
    public void The_configuration_names_the_data_and_not_their_place()
    {
        var images = study.MakeImages();
        var folder = Done(study.Scenario, images);

        var config = File.ReadAllText(Path.Combine(folder, "config.yaml"));
        var hash = ResultFolderCheck.Manifest(folder).GetProperty("dataSetSha256").GetString();
        var name = Path.GetFileName(images);
        Assert.Contains($"  data-name: \"{name}\"\n  data-sha256: \"{hash}\"\n", config, StringComparison.Ordinal);
        Assert.All(
            ResultFolderCheck.Hashes(folder).Keys,
            file =>
                Assert.DoesNotContain(images, File.ReadAllText(Path.Combine(folder, file)), StringComparison.Ordinal));
    }

    [Fact]
    public void The_same_data_at_another_place_give_the_same_bytes()
    {
        var first = Done(study.Scenario, study.MakeImages());

        var again = Done(Path.Combine(first, "config.yaml"), study.MakeImages());

        Assert.Equal(ResultFolderCheck.Hashes(first), ResultFolderCheck.Hashes(again));
    }

    [Fact]
    public void Different_or_missing_data_are_rejected()
    {
        var config = Path.Combine(Done(study.Scenario, study.MakeImages()), "config.yaml");
        var others = study.MakeImages();
        var labels = Path.Combine(others, "t10k-labels-idx1-ubyte");
        var bytes = File.ReadAllBytes(labels);
        bytes[^1] ^= 1;
        File.WriteAllBytes(labels, bytes);

        var (other, none) = (Run(config, "--data", others), Run(config));

        Assert.Equal((2, 2), (other.ExitCode, none.ExitCode));
        Assert.Contains($"{others}: the data do not match learning", other.Error, StringComparison.Ordinal);
        Assert.Contains("--data DIR", none.Error, StringComparison.Ordinal);
    }

    private string Done(string scenario, string images)
    {
        var folder = study.NewFolder();
        var result = Run(scenario, "--data", images, "--output", folder);
        Assert.True(result.ExitCode == 0, result.Error);
        return folder;
    }

    private CliResult Run(string scenario, params string[] more) =>
        InProcessCli.RunReal(["run", scenario, "--progress", "off", "--replications", "1", .. more]);
}
