using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd.Programs;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>No result file has the path of the working or home folder, and each still finds its inputs.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Linux")]
public sealed class PrivatePathTests : IDisposable
{
    private const string Small = "--devices 8 --episodes 2 --set learning.mode=timing-only";
    private const string Links = "from,to,rate (Mbit/s),delay (ms)\nA,B,50,3\nB,C,30,6\nC,D,20,10\n";

    private const string Rule = """
        import os, warnings
        from twolayerchain import serve, task
        def reputation(devices):
            print(__file__, os.getcwd())
            warnings.warn("careful")
            if os.environ.get("FAILS") and devices.episode > 1:
                open(os.path.abspath("missing.txt"))
            return devices.passed
        serve(reputation=reputation)
        """;

    private readonly CliRunner _work = new();
    private readonly CliRunner _home = new();

    public PrivatePathTests()
    {
        _work.Environment["HOME"] = _home.Folder;
        foreach (var place in new[] { _work, _home })
        {
            place.Write("links.csv", Links);
            place.Write("other.csv", Links.Replace("50", "70"));
            place.Write("rule.py", Rule);
            place.Write("t.csv", "x,y\n" + string.Concat(Enumerable.Range(0, 400).Select(n => $"{n % 7},{n % 2}\n")));
        }
    }

    [Theory]
    [InlineData("run --replications 1 --network WORK/links.csv")]
    [InlineData("sweep --replications 1 --axis backbone.file=WORK/links.csv,HOME/other.csv --output WORK/out")]
    [InlineData(
        "sweep --replications 1 --data WORK/t.csv --label y --axis learning.data-directory=WORK/t.csv,HOME/t.csv")]
    [InlineData("plan --quick --data HOME/t.csv --label y --network HOME/links.csv")]
    [InlineData("compare --quick --variant Mine:backbone.file=HOME/other.csv --network WORK/links.csv")]
    [InlineData("plan --quick --network HOME/links.csv --output HOME/out")]
    [InlineData("why --network WORK/links.csv --trace WORK/t.json --play HOME/p.html")]
    public void A_finished_study_has_none(string command)
    {
        Run($"{command} {Small}");

        AssertNoPath();
    }

    [Fact]
    public void Parts_have_none_and_can_be_collected()
    {
        _home.Write("s.yaml", "replications: 2");
        Run($"run HOME/s.yaml {Small} --network HOME/links.csv --part 1/1 --output WORK/parts");
        Run("collect WORK/parts --output WORK/out");

        AssertNoPath();
    }

    [Fact]
    public void An_interrupted_study_has_none()
    {
        using var process = _work.Start(Split($"run {Small} --replications 5000 --threads 1 --output WORK/out"));
        InterruptionTests.WaitForRuns(process, Path.Combine(_work.Folder, "out"), least: 1);
        InterruptionTests.Send("TERM", process);
        CliRunner.Finish(process);

        Assert.Contains("Interrupted", File.ReadAllText(Path.Combine(_work.Folder, "out", "report.html")));
        AssertNoPath();
    }

    [PythonTheory]
    [InlineData(".")]
    [InlineData("HOME")]
    public void Rules_that_print_and_fail_leave_none(string place)
    {
        var program = $"--set learning.program=[{Python.WithNumpy},{place}/rule.py]";
        Run($"plan --sites 4 --quick {Small} {program} --output WORK/plan");
        Run("run plan/recommended.yaml --output again");
        Run("run again/config.yaml --output third");
        var variant = $"Mine:scheme=two-layer,learning.program=[{Python.WithNumpy},{place}/rule.py]";
        Run($"compare --quick --designs flchain {Small} --variant {variant} --output c");
        Run("compare c/config.yaml --output d");
        _work.Environment["FAILS"] = "1";
        _work.Run(Split($"run {Small} --replications 1 {program} --output WORK/out"));

        var log = File.ReadAllText(Path.Combine(_work.Folder, "out", "rules.log"));
        Assert.Contains("rule.py:5: UserWarning", log);
        Assert.Contains("'missing.txt'", log);
        AssertNoPath();
    }

    [Fact]
    public void A_home_folder_that_is_a_link_is_left_out_too()
    {
        var link = Directory.CreateSymbolicLink(Path.Combine(_work.Folder, ".link"), _home.Folder);
        _work.Environment["HOME"] = link.FullName;

        Run($"plan --quick --sites 4 --data HOME/t.csv --label y {Small} --output out");

        link.Delete();
        Assert.Contains("~/t.csv", File.ReadAllText(Path.Combine(_work.Folder, "out", "recommended.yaml")));
        AssertNoPath();
    }

    [PythonFact]
    public void A_program_on_an_axis_leaves_none()
    {
        Run($"sweep --replications 1 {Small} --axis learning.program=[{Python.WithNumpy},HOME/rule.py],[] --output a");
        Run("sweep a/config.yaml --output b");

        AssertNoPath();
    }

    [PythonTheory]
    [InlineData("WORK")]
    [InlineData("HOME")]
    public void Parts_that_start_in_different_folders_belong_to_one_study(string place)
    {
        _home.Environment["HOME"] = _home.Folder;
        var command = $"run --replications 2 {Small} --set learning.program=[{Python.WithNumpy},{place}/rule.py]";

        Run($"{command} --part 1/2 --output WORK/parts");
        Assert.Equal(0, _home.Run(Split($"{command} --part 2/2 --output WORK/parts")).ExitCode);

        Run("collect parts --output out");
        Run("run out/config.yaml --output again");
    }

    [PythonTheory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_changed_program_of_a_variant_is_noticed_from_any_folder(bool spellsOutHome)
    {
        _home.Environment["HOME"] = _home.Folder;
        var variant = $"Mine:scheme=two-layer,learning.program=[{Python.WithNumpy},HOME/rule.py]";
        Run($"compare --quick --designs flchain {Small} --variant {variant} --output c");
        var config = Path.Combine(_work.Folder, "c", "config.yaml");
        File.WriteAllText(config, File.ReadAllText(config).Replace("~/", spellsOutHome ? $"{_home.Folder}/" : "~/"));
        _home.Write("rule.py", Rule.Replace("careful", "changed"));

        var rerun = _home.Run("compare", config, "--output", "d");

        Assert.Contains("is not the program that produced the results", rerun.Error);
    }

    public void Dispose()
    {
        _work.Dispose();
        _home.Dispose();
    }

    private string[] Split(string command) =>
        [.. command.Split(' ').Select(word => word.Replace("WORK", _work.Folder).Replace("HOME", _home.Folder))];

    private void Run(string command)
    {
        var result = _work.Run(Split(command));
        Assert.True(result.ExitCode == 0, result.Error);
    }

    /// <remarks>Libraries keep their caches in hidden folders of the home folder.</remarks>
    private void AssertNoPath()
    {
        string[] folders = [_work.Folder, _home.Folder];
        var leaks =
            from folder in folders
            from file in Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            where !file.StartsWith(Path.Combine(_home.Folder, "."), StringComparison.Ordinal)
            let text = File.ReadAllText(file)
            where folders.Any(one => text.Contains(Path.GetFileName(one), StringComparison.OrdinalIgnoreCase))
            select file;
        Assert.Empty(leaks);
    }
}
