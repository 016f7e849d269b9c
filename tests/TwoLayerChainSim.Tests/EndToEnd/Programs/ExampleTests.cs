using TwoLayerChainSim.Cli;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>The files of the folder examples, as they stand.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Linux")]
public sealed class ExampleTests : IDisposable
{
    private static readonly string Examples = Path.Combine(SourceTree.Root, "examples");

    /// <summary>Sizes that take seconds.</summary>
    private static readonly string[] Small =
    [
        "--set", "episodes=3", "--set", "replications=1", "--set", "compare.delay-replications=1", "--set",
        "compare.delay-devices=[5]",
        "--set", "compare.accuracy-schemes=[two-layer, vanilla-plain]", "--set",
        "compare.delay-schemes=[vanilla-plain]",
        "--set", "learning.samples-per-device=60", "--set", "network.devices-per-mec=4", "--progress", "off",
    ];

    private readonly CliRunner _cli = new();

    public static TheoryData<string> Files =>
        [.. Directory.EnumerateFiles(Examples).Select(path => Path.GetFileName(path)).Where(name => name[0] != '.')];

    [Theory]
    [MemberData(nameof(Files))]
    public void An_example_fits_on_a_screen(string name) =>
        Assert.InRange(File.ReadLines(Path.Combine(Examples, name)).Count(), 1, 40);

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void A_table_of_ones_own_runs_through_compare() => Compares("my-table.yaml", "numpy", leastAccuracy: 0.6);

    [PythonFact("torch")]
    [Trait("Category", "LongManual")]
    public void A_model_in_PyTorch_runs_through_compare() => Compares("my-model.yaml", "torch", leastAccuracy: 0.1);

    [PythonFact("numpy, pandas")]
    [Trait("Category", "LongManual")]
    public void A_study_from_Python_prints_its_answer_and_a_table()
    {
        UsePython("numpy, pandas");
        _cli.Environment["TWOLAYERCHAIN"] = $"dotnet {_cli.Program}";
        _cli.Environment["PYTHONPATH"] = Path.Combine(SourceTree.Root, "python");
        var result = _cli.Execute("python", Path.Combine(Examples, "my_study.py"));

        Works(result);
        Assert.Contains("after episode 10", result.Out, StringComparison.Ordinal);
        Assert.Matches(@"episode +\n", result.Out);
        Assert.Matches(@"\n10 +0\.\d+ ", result.Out);
    }

    [PythonFact]
    public void Python_shows_progress_and_warnings_and_raises_messages_without_progress()
    {
        _cli.Environment["TWOLAYERCHAIN"] =
            "sh " + _cli.Write("fails.sh", @"printf 'warning: odd\n\r50 done\r \rerror: no\n' >&2; exit 2");
        _cli.Environment["PYTHONPATH"] = Path.Combine(SourceTree.Root, "python");

        var error = _cli.Execute(Python.WithNumpy!, "-c", "import twolayerchain; twolayerchain.run()").Error;

        Assert.Matches("(?s)warning: odd\n.*\r50 done.*Traceback.*SimulatorError: warning: odd\nno\n$", error);
    }

    [Fact]
    [Trait("Category", "LongManual")]
    public void A_scheme_and_a_SimSharp_process_in_one_file_each_run_from_a_package_in_an_empty_folder()
    {
        var feed = Path.Combine(_cli.Folder, "feed");
        var project = Path.Combine(SourceTree.Root, "src", "TwoLayerChainSim.Library");
        Works(_cli.Execute("dotnet", "pack", "--no-build", "-c", SourceTree.Configuration, project, "-o", feed));

        // What the library depends on is on this machine already; the library itself must come from the new package.
        var known = Environment.GetEnvironmentVariable("NUGET_PACKAGES")
            ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");
        _cli.Write("nuget.config", $"""
            <configuration>
              <packageSources><clear /><add key="here" value="feed" /></packageSources>
              <fallbackPackageFolders><clear /><add key="known" value="{known}" /></fallbackPackageFolders>
            </configuration>
            """);
        _cli.Environment["NUGET_PACKAGES"] = Path.Combine(_cli.Folder, "packages");
        _cli.Write("my-scheme.cs", File.ReadAllText(Path.Combine(Examples, "my-scheme.cs")));
        _cli.Write("study.yaml", TinyStudy.Yaml
            + "  accuracy-schemes: [vanilla-plain, peer-fl]\n  delay-schemes: [two-layer, peer-fl]\n");

        var result = _cli.Execute(
            "dotnet", "run", "my-scheme.cs", "--", "compare", "study.yaml", "--output", "results", "--progress", "off");

        Works(result);
        Assert.Contains("Peers", result.Out, StringComparison.Ordinal);
        Assert.Contains(
            "peer-fl", File.ReadAllText(Path.Combine(_cli.Folder, "results", "summary.csv")), StringComparison.Ordinal);
        var config = File.ReadAllText(Path.Combine(_cli.Folder, "results", "config.yaml"));
        Assert.Matches("^# With peer-fl of my-scheme.cs, SHA-256 [0-9a-f]{64}\n", config);
        AssertThatTheMaintenanceCrewTakesNodesDown();
        AssertThatTheRulesPayTenTokens(
            "dotnet", "run", "my-rules.cs", "--", "compare", "my-rules.yaml", "--variant", "Built-in:", "--variant",
            "Mine: device-rules=mine");
        AssertThatABuiltInNameIsRefused();
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void The_example_of_rules_is_compared_with_the_built_in_ones()
    {
        _cli.Environment["TWOLAYERCHAIN_PYTHON"] = Python.WithNumpy!;
        AssertThatTheRulesPayTenTokens("compare", "my-rules.yaml");
    }

    [PythonTheory]
    [Trait("Category", "LongManual")]
    [InlineData("my-rules", "^.*Mine .*Built-in")]
    [InlineData("my-controller", @"^No design reaches an accuracy of 0\.8.* Bandit .*All devices")]
    public void New_writes_an_example_of_rules_that_runs_in_an_empty_folder(string example, string verdict)
    {
        _cli.Environment["TWOLAYERCHAIN_PYTHON"] = Python.WithNumpy!;

        Works(_cli.Run("new", "select", "--from", example));
        var result = _cli.Run("compare", "select.yaml", "--episodes", "3", "--replications", "2");

        Works(result);
        Assert.Matches(verdict, result.Out);
    }

    [Fact]
    public void New_writes_the_examples_under_the_name_of_the_study()
    {
        Works(_cli.Run("new", "mine", "--python", "--csharp"));

        string Written(string name) => File.ReadAllText(Path.Combine(_cli.Folder, name));
        Assert.Equal(File.ReadAllText(Path.Combine(Examples, "my_model.py")), Written("mine.py"));
        Assert.Equal(File.ReadAllText(Path.Combine(Examples, "my-scheme.cs")), Written("mine.cs"));
        Assert.Contains("  program: [python, mine.py] ", Written("mine.yaml"), StringComparison.Ordinal);
        Assert.Matches(@"designs: \[.*, peer-fl\]", Written("mine.yaml"));
        Assert.Contains("mine.yaml exists", _cli.Run("new", "mine").Error, StringComparison.Ordinal);
    }

    public void Dispose() => _cli.Dispose();

    private void AssertThatTheRulesPayTenTokens(params string[] command)
    {
        foreach (var file in Directory.GetFiles(Examples, "my?rules.*"))
        {
            _cli.Write(Path.GetFileName(file), File.ReadAllText(file));
        }

        string[] words = [.. command, "--episodes", "3", "--replications", "1", "--output", "rules"];
        Works(words[0] == "dotnet" ? _cli.Execute("dotnet", words[1..]) : _cli.Run(words));

        var paid = ResultFolderCheck.Rows(Path.Combine(_cli.Folder, "rules", "summary.csv"))
            .Single(row => (row["scheme"], row["metric"], row["episode"]) == ("mine", "payment", ""));
        Assert.Matches(@"^(10$|10\.000|9\.999)", paid["mean"]);
        Assert.Contains("Mine, malicious", File.ReadAllText(Path.Combine(_cli.Folder, "rules/figures/reputation.svg")));
    }

    /// <summary>Runs my-process.cs, with the package that the calling test has made available.</summary>
    private void AssertThatTheMaintenanceCrewTakesNodesDown()
    {
        _cli.Write("my-process.cs", File.ReadAllText(Path.Combine(Examples, "my-process.cs")));
        string[] run =
            ["run", "--set", "learning.mode=timing-only", "--set", "attacks.malfunctioning-mec-nodes=0", "--output"];

        Works(_cli.Execute("dotnet", ["run", "my-process.cs", "--", .. run, "with-crew"]));
        Works(_cli.Run([.. run, "without-crew"]));

        string[] ReadDelays(string folder) =>
        [
            .. ResultFolderCheck.Rows(Path.Combine(_cli.Folder, folder, "metrics.csv"))
                .Where(row => row["metric"] == "delay" && row["episode"].Length > 0).Select(row => row["value"]),
        ];
        var withCrew = ReadDelays("with-crew");
        var withoutCrew = ReadDelays("without-crew");

        // The first service is due after 10 s, which is after the first episode and before the last.
        Assert.Equal(withoutCrew[0], withCrew[0]);
        Assert.NotEqual(withoutCrew[^1], withCrew[^1]);
    }

    private void AssertThatABuiltInNameIsRefused()
    {
        const string Metric = """new Metric<EpisodeReport>("bytes_total", "1", "Mine.", _ => 42)""";
        _cli.Write("my-scheme.cs", File.ReadAllText(Path.Combine(Examples, "my-scheme.cs"))
            .Replace("PeerFl.Entry);", $"PeerFl.Entry, {Metric});", StringComparison.Ordinal));

        var result = _cli.Execute("dotnet", "run", "my-scheme.cs", "--", "run");

        Assert.Equal(ExitCodes.BadInput, result.ExitCode);
        Assert.Contains("there is a Metric 'bytes_total' already", result.Error, StringComparison.Ordinal);
    }

    /// <summary>Makes <c>python</c> an interpreter that has some modules.</summary>
    private void UsePython(string modules)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_cli.Folder, "bin"));
        File.CreateSymbolicLink(Path.Combine(folder.FullName, "python"), Python.Find(modules)!);
        _cli.Environment["PATH"] = $"{folder.FullName}{Path.PathSeparator}{Environment.GetEnvironmentVariable("PATH")}";
    }

    private void Compares(string scenario, string modules, double leastAccuracy)
    {
        UsePython(modules);
        using var process = _cli.Start(["compare", Path.Combine(Examples, scenario), "--output", "results", .. Small]);
        Works(CliRunner.Finish(process, TimeSpan.FromMinutes(3)));

        var accuracy = ResultFolderCheck.Rows(Path.Combine(_cli.Folder, "results", "metrics.csv"))
            .Where(row => row["metric"] == "accuracy" && row["episode"] == "3")
            .Select(row => double.Parse(row["value"])).ToArray();
        Assert.Equal(2, accuracy.Length);
        Assert.All(accuracy, share => Assert.InRange(share, leastAccuracy, 1));
    }

    private static void Works(CliResult result) => Assert.True(result.ExitCode == 0, result.Out + result.Error);
}
