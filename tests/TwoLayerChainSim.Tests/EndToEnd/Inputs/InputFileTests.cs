using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Results know the content of the files that their runs read, and not where these lay.</summary>
[Trait("Category", "EndToEnd")]
public sealed class InputFileTests : IDisposable
{
    private const string Yaml = """
        episodes: 1
        replications: 2
        scheme: flchain
        attacks: {malfunctioning-mec-nodes: 0}
        network: {mec-nodes: 2, devices-per-mec: 1}
        learning: {mode: timing-only}
        backbone: {file: networks/net.graphml}

        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("tlc-inputs-").FullName;

    public InputFileTests()
    {
        Directory.CreateDirectory(PathOf("study", "networks"));
        File.WriteAllText(PathOf("study", "s.yaml"), Yaml);
        Use("near");
    }

    [Fact]
    public void A_study_is_moved_with_its_results_and_run_again()
    {
        Done("run", PathOf("study", "s.yaml"), "--output", PathOf("study", "out", "first"));
        foreach (var file in Directory.EnumerateFiles(PathOf("study", "out", "first")))
        {
            Assert.DoesNotContain(_folder, File.ReadAllText(file), StringComparison.Ordinal);
        }

        Directory.Move(PathOf("study"), PathOf("moved"));
        var config = PathOf("moved", "out", "first", "config.yaml");
        Done("validate", config);
        Done("run", config, "--output", PathOf("second"));

        Assert.Equal(
            File.ReadAllBytes(PathOf("moved", "out", "first", "metrics.csv")),
            File.ReadAllBytes(PathOf("second", "metrics.csv")));
    }

    [Fact]
    public void Parts_with_different_network_files_cannot_be_collected()
    {
        Done("run", PathOf("study", "s.yaml"), "--output", PathOf("parts"), "--part", "1/2");
        Use("far");
        Done("run", PathOf("study", "s.yaml"), "--output", PathOf("parts"), "--part", "2/2");

        Refused("input-files was", "collect", PathOf("parts"), "--output", PathOf("all"));
    }

    [Fact]
    public void A_changed_network_file_with_the_same_name_is_detected()
    {
        Done("run", PathOf("study", "s.yaml"), "--output", PathOf("study", "out"));
        Use("far");

        Refused("input-files was", "run", PathOf("study", "s.yaml"), "--output", PathOf("study", "out"), "--resume");
        Refused("its content is not that of input-files", "validate", PathOf("study", "out", "config.yaml"));
        var doctor = InProcessCli.RunReal("doctor", PathOf("study", "out"));
        Assert.Equal(1, doctor.ExitCode);
        Assert.Contains(
            "networks/net.graphml, which the runs read, was changed", doctor.Error, StringComparison.Ordinal);
        Done(
            "validate", PathOf("study", "out", "config.yaml"), "--set", "input-files=[]", "--set",
            $"backbone.file={Network}");
    }

    /// <summary>
    /// Sweeping the rate until it saturates is what a planner does; what is beyond is named, and ends at once.
    /// </summary>
    [Fact]
    public void An_overload_is_rejected_in_a_single_run_and_reported_in_a_sweep()
    {
        File.WriteAllText(PathOf("load.yaml"), """
            environment: feng2022
            episodes: 2
            replications: 1
            scheme: flchain
            network: {mec-nodes: 4, devices-per-mec: 1}
            learning: {mode: timing-only}
            backbone: {rate: 10 Mbit/s}

            """);
        const string carried = "the links carry at most 9,765 transactions/s; the slowest is ";

        Refused(carried, "run", PathOf("load.yaml"), "--set", "transactions.rate=15000", "--output", PathOf("refused"));
        var swept = InProcessCli.RunReal(
            "sweep", PathOf("load.yaml"), "--axis", "transactions.rate=100,15000", "--output", PathOf("swept"),
            "--progress", "off");

        Assert.True(swept.ExitCode == 0, swept.Error);
        Assert.Contains(
            "Overloaded and not run: flchain, transactions.rate = 15000. There " + carried, Words(swept.Out),
            StringComparison.Ordinal);
        Assert.Contains(carried, File.ReadAllText(PathOf("swept", "report.html")), StringComparison.Ordinal);

        var near = InProcessCli.RunReal(
            "run", PathOf("load.yaml"), "--set", "transactions.rate=9700", "--output", PathOf("near"));
        Assert.Contains("9,700 transactions/s fill 99 % of the link", Words(near.Out), StringComparison.Ordinal);
        Assert.DoesNotContain("transactions/s fill", Words(swept.Out), StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private string Network => PathOf("study", "networks", "net.graphml");

    private static string Words(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static void Done(string verb, params string[] arguments)
    {
        var result =
            InProcessCli.RunReal([verb, .. arguments, .. verb == "run" ? (string[])["--progress", "off"] : []]);
        Assert.True(result.ExitCode == 0, result.Error);
    }

    private static void Refused(string because, params string[] arguments)
    {
        var result = InProcessCli.RunReal(arguments);
        Assert.Equal(2, result.ExitCode);
        Assert.Contains(because, result.Error, StringComparison.Ordinal);
    }

    private string PathOf(params string[] names) => Path.Combine([_folder, .. names]);

    private void Use(string network) =>
        File.Copy(
            Path.Combine(AppContext.BaseDirectory, "Data", "parts", $"{network}.graphml"), Network, overwrite: true);
}
