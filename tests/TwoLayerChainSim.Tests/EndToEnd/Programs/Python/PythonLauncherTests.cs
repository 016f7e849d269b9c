using System.Text.Json;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>How the Python package reads the simulator's command from the variable TWOLAYERCHAIN.</summary>
[Trait("Category", "EndToEnd")]
public sealed class PythonLauncherTests : IDisposable
{
    private readonly CliRunner _cli = new();

    public PythonLauncherTests() => _cli.Environment["PYTHONPATH"] = Path.Combine(SourceTree.Root, "python");

    [PythonTheory]
    [InlineData(@"C:\tools\twolayerchain.exe", @"C:\tools\twolayerchain.exe")]
    [InlineData(@"\\server\o'neil\twolayerchain.exe", @"\\server\o'neil\twolayerchain.exe")]
    [InlineData(@"C:\Program Files\tlc\twolayerchain.exe", @"C:\Program Files\tlc\twolayerchain.exe")]
    [InlineData(@"dotnet ""C:\My Tools\twolayerchain.dll""", "dotnet", @"C:\My Tools\twolayerchain.dll")]
    [InlineData("my tools/simulator", "my tools/simulator")]
    [InlineData(@"my\ tools/simulator", "my tools/simulator")]
    [InlineData("dotnet run --project my tools --", "dotnet", "run", "--project", "my tools", "--")]
    public void A_path_or_a_command_line_is_split_into_the_intended_words(string value, params string[] expected)
    {
        Directory.CreateDirectory(Path.Combine(_cli.Folder, "my tools"));
        _cli.Write("my tools/simulator", "");
        var result = RunPython(value, "import json; print(json.dumps(twolayerchain._launcher.find_command()))");

        Assert.Equal(expected, JsonSerializer.Deserialize<string[]>(result.Out));
    }

    [PythonFact]
    public void A_simulator_that_does_not_exist_is_named_with_the_variable()
    {
        var result = RunPython(@"C:\tools\twolayerchain.exe", "twolayerchain.run()");

        Assert.Matches(@"SimulatorError: .*'C:\\tools\\twolayerchain.exe' does not start.*TWOLAYERCHAIN", result.Error);
    }

    public void Dispose() => _cli.Dispose();

    private CliResult RunPython(string variable, string code)
    {
        _cli.Environment["TWOLAYERCHAIN"] = variable;
        return _cli.Execute(Python.WithNumpy!, "-c", $"import twolayerchain; {code}");
    }
}
