using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.Releases;

/// <summary>The build of a release, whose twolayerchain.dll an environment variable names.</summary>
internal sealed class ReleasedProgram(string path)
{
    public const int RejectedInput = 2;

    public string Version => field ??= ReadVersion();

    /// <summary>Returns null if the variable is not set.</summary>
    public static ReleasedProgram? Find(string variable) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } path ? new(path) : null;

    public CliResult Run(string[] arguments)
    {
        using var runner = new CliRunner();
        return runner.Execute("dotnet", [path, .. arguments]);
    }

    private string ReadVersion()
    {
        var version = Regex.Match(Run(["--version"]).Out, @"\d+\.\d+\.\d+");
        Assert.True(version.Success, $"{path} is not the absolute path of a twolayerchain.dll");
        return version.Value;
    }
}
