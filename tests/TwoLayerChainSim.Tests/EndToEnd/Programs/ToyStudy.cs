using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>
/// Two episodes of four honest devices with 20 samples each, trained by a few lines of Python. Most tests add 0.1 to a
/// parameter and report it as the accuracy, so a correct run ends at 0.2.
/// </summary>
internal sealed class ToyStudy : IDisposable
{
    private const string Preamble = """
        import os, sys
        from twolayerchain import serve, task
        import numpy as np
        data = (np.zeros((200, 2)), np.arange(200) % 3, np.zeros((30, 2)), np.arange(30) % 3)

        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tlc-toy-");

    /// <param name="program">The program, after imports and a variable <c>data</c> with three classes.</param>
    /// <param name="python">The interpreter; by default one that has numpy.</param>
    public ToyStudy(string program, string? python = null)
    {
        File.WriteAllText(PathOf("m.py"), Preamble + program + "\n");
        File.WriteAllText(PathOf("toy.yaml"), $$"""
            scheme: vanilla-plain
            episodes: 2
            replications: 1
            network: {mec-nodes: 4, devices-per-mec: 1}
            learning:
              program: ['{{python ?? Python.WithNumpy}}', m.py]
              data: program
              samples-per-device: 20
              validation-samples: 10
            attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}
            """);
    }

    public int Threads { get; set; } = 1;

    public string PathOf(string name) => Path.Combine(_folder.FullName, name);

    /// <summary>Runs the command <c>run</c> with <c>key=value</c> overrides.</summary>
    public CliResult Run(params string[] overrides) =>
        Execute("run", [.. overrides.SelectMany(setting => new[] { "--set", setting })]);

    public CliResult Execute(string command, params string[] options) => InProcessCli.RunReal(
        [
            command, PathOf("toy.yaml"), "--output", PathOf("out"), "--force", "--progress", "off",
            "--threads", $"{Threads}", .. options,
        ]);

    /// <summary>Runs the study, requires success, and returns the last accuracy.</summary>
    public double RunToAccuracy(params string[] overrides)
    {
        var result = Run(overrides);
        Assert.True(result.ExitCode == 0, result.Error);
        return Values("accuracy")[^1];
    }

    /// <summary>Returns the values of a metric in each episode of the last study.</summary>
    public double[] Values(string metric) =>
    [
        .. ResultFolderCheck.Rows(PathOf("out/metrics.csv"))
            .Where(row => row["metric"] == metric && row["episode"].Length > 0)
            .Select(row => double.Parse(row["value"])),
    ];

    public void Dispose() => _folder.Delete(recursive: true);
}
