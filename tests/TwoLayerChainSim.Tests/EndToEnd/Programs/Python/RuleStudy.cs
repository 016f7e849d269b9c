using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>A study of 4 sites with 5 devices each, whose program has no model.</summary>
internal sealed class RuleStudy : IDisposable
{
    private static readonly string[] Small =
    [
        "--sites", "4", "--devices", "20", "--episodes", "3", "--replications", "1", "--set", "learning.model=softmax",
        "--set", "learning.samples-per-device=40", "--set", "learning.validation-samples=40", "--set",
        "learning.train-samples=1000", "--set", "learning.test-samples=300", "--set", "learning.learning-rate=0.3",
        "--environment", "feng2022",
    ];

    private readonly CliRunner _files = new();

    /// <param name="program">The program after its imports; null for none.</param>
    /// <param name="arguments">The command and its options, separated by spaces.</param>
    public CliResult Try(string output, string? program, string arguments)
    {
        File.WriteAllText(
            PathOf($"{output}.py"), $"import numpy as np\nfrom twolayerchain import serve, task\n{program}\n");
        string[] named = ["--set", $"learning.program=['{Python.WithNumpy}', '{PathOf($"{output}.py")}']"];
        return InProcessCli.RunAsTyped(
            [.. arguments.Split(' '), .. Small, .. program is null ? [] : named, "--output", PathOf(output)]);
    }

    /// <summary>Returns the answer of a command that must succeed, on one line.</summary>
    public string Run(string output, string? program, string arguments)
    {
        var result = Try(output, program, arguments);
        Assert.True(result.ExitCode == 0, result.Error);
        return string.Join(' ', result.Out.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    public string PathOf(string name) => Path.Combine(_files.Folder, name);

    public double[] Read(string output, string metric) => ReadEpisodes(PathOf(output), metric);

    public static double[] ReadEpisodes(string folder, string metric)
    {
        double[] values =
        [
            .. ResultFolderCheck.Rows(Path.Combine(folder, "metrics.csv"))
                .Where(row => row["metric"] == metric && row["episode"].Length > 0)
                .Select(row => double.Parse(row["value"])),
        ];
        Assert.NotEmpty(values);
        return values;
    }

    public void AssertSameLoss(string expected, string actual, double tolerance) =>
        Assert.Equal(Read(expected, "loss"), Read(actual, "loss"), (a, b) => Math.Abs(a - b) <= tolerance * a);

    public void Dispose() => _files.Dispose();
}
