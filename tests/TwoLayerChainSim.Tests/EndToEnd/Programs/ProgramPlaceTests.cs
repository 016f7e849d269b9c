using TwoLayerChainSim.Studies.Programs.Processes;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>A program runs from any working folder, with any code page and under each of Python's names.</summary>
[Trait("Category", "EndToEnd")]
public sealed class ProgramPlaceTests : IDisposable
{
    private const string Rule = """
        from twolayerchain import serve
        weight = float(open("weight.txt").read())
        def reputation(devices):
            print("passed → α")
            return weight * devices.passed
        serve(reputation=reputation)
        """;

    private const string Plan = "plan s.yaml --sites 4 --devices 8 --quick";

    private readonly CliRunner _project = new();
    private readonly CliRunner _elsewhere = new();

    public ProgramPlaceTests()
    {
        Directory.CreateDirectory(Path.Combine(_project.Folder, "own"));
        _project.Write("own/rule.py", Rule);
        _project.Write("rule.py", Rule);
        _project.Write("weight.txt", "0.5");
        _project.Write("measured.csv", "metric,value,unit,fit\ndelay,3,s,yes\n");
    }

    [PythonTheory]
    [InlineData(Plan, "recommended.yaml", "own/rule.py")]
    [InlineData(Plan, "recommended.yaml", "-m, own.rule")]
    [InlineData("calibrate measured.csv s.yaml --fit consensus.processing", "calibrated.yaml", "own/rule.py")]
    [InlineData("run s.yaml", "config.yaml", "own/rule.py")]
    [InlineData("run s.yaml", "config.yaml", "'PROJECT/rule.py'")]
    [Trait("Category", "LongPrograms")]
    public void A_written_scenario_and_its_rerun_find_the_programs_data(string command, string file, string arguments)
    {
        WriteScenario($"{Python.WithNumpy}, {arguments.Replace("PROJECT", _project.Folder)}");
        Run(_project, [.. command.Split(' '), "--output", "first"]);
        var second = Path.Combine(_project.Folder, "second");

        Run(_elsewhere, "run", Path.Combine(_project.Folder, "first", file), "--output", second);
        Run(_elsewhere, "run", Path.Combine(second, "config.yaml"));
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void A_result_far_from_its_program_names_the_key_that_finds_it()
    {
        WriteScenario($"{Python.WithNumpy}, rule.py");
        Run(_project, "run", "s.yaml", "--output", Path.Combine(_elsewhere.Folder, "far"));

        Assert.Contains("--set learning.program-directory=PATH", _elsewhere.Run("run", "far/config.yaml").Error);
        Run(_elsewhere, "run", "far/config.yaml", "--set", $"learning.program-directory={_project.Folder}");
    }

    [PythonFact]
    public void A_rule_prints_any_character_under_a_code_page()
    {
        WriteScenario($"{Python.WithNumpy}, rule.py");
        _project.Environment["PYTHONIOENCODING"] = "cp1252";

        Run(_project, "run", "s.yaml", "--output", "out");

        Assert.Contains("passed → α", File.ReadAllText(Path.Combine(_project.Folder, "out", "rules.log")));
    }

    [PythonTheory]
    [Trait("Category", "Linux")]
    [InlineData("python3", "py")]
    [InlineData("py", "python")]
    [Trait("Category", "LongPrograms")]
    public void Python_is_found_under_another_name_and_before_an_alias_of_the_store(string named, string installed)
    {
        WriteScenario($"{named}, rule.py");
        var aliases = Directory.CreateDirectory(Path.Combine(_elsewhere.Folder, "WindowsApps")).FullName;
        _elsewhere.Write("WindowsApps/python3", "");
        _elsewhere.Write(installed, $"#!/bin/sh\nexec '{Python.WithNumpy}' \"$@\"\n");
        _elsewhere.Execute("chmod", "+x", installed);
        File.CreateSymbolicLink(Path.Combine(_elsewhere.Folder, "dotnet"), Executable.FindOnPath("dotnet")!);
        _project.Environment["PATH"] = $"{aliases}:{_elsewhere.Folder}";

        Run(_project, "run", "s.yaml");
    }

    public void Dispose()
    {
        _project.Dispose();
        _elsewhere.Dispose();
    }

    private static void Run(CliRunner cli, params string[] arguments)
    {
        var result = cli.Run([.. arguments, "--threads", "1"]);
        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Contains("note: starts ", result.Error);
    }

    private void WriteScenario(string program) => _project.Write("s.yaml", $$"""
        episodes: 2
        replications: 1
        network: {mec-nodes: 4, devices-per-mec: 2}
        learning: {mode: timing-only, program: [{{program}}]}
        """);
}
