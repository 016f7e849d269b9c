using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>A temporary folder with a scenario of four devices and no attack, for programs that keep state.</summary>
internal sealed class FederationFolder : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tlc-federation-");
    private int _studies;

    /// <param name="python">The interpreter.</param>
    /// <param name="arguments">Its arguments, separated by commas.</param>
    public FederationFolder(string python, string arguments) => Write("scenario.yaml", $$"""
        name: federation
        scheme: vanilla-plain
        episodes: 3
        replications: 1
        network: {mec-nodes: 4, devices-per-mec: 1}
        attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}
        learning:
          program: ['{{python}}', {{arguments}}]
          train-samples: 400
          test-samples: 10
          samples-per-device: 20
          validation-samples: 20
        """);

    public string PathOf(string name) => Path.Combine(_folder.FullName, name);

    public void Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(name))!);
        File.WriteAllText(PathOf(name), text);
    }

    /// <summary>Runs a command into a new result folder and returns all that it printed.</summary>
    public string Run(string command, int threads = 1, bool succeeds = true, params string[] settings)
    {
        var output = PathOf($"out{++_studies}");
        string[] options = ["--output", output, "--progress", "off", "--threads", $"{threads}"];
        var overrides = settings.SelectMany(setting => new[] { "--set", setting });
        var result = InProcessCli.RunReal([command, PathOf("scenario.yaml"), .. options, .. overrides]);
        Assert.True(result.ExitCode == 0 == succeeds, result.Out + result.Error);
        return result.Out + result.Error;
    }

    /// <summary>Returns a metric of the last study, ordered by run and episode.</summary>
    public double[] Read(string metric) =>
    [
        .. ResultFolderCheck.Rows(PathOf($"out{_studies}/metrics.csv"))
            .Where(row => row["metric"] == metric)
            .Select(row => double.Parse(row["value"])),
    ];

    /// <summary>
    /// Asserts that a metric of the last study has these values, up to the rounding of 32-bit models.
    /// </summary>
    public void AssertCurve(string metric, params double[] expected) =>
        Assert.Equal(expected, Read(metric), (left, right) => Math.Abs(left - right) <= 1e-5 * Math.Max(1, left));

    public void Dispose() => _folder.Delete(recursive: true);
}
