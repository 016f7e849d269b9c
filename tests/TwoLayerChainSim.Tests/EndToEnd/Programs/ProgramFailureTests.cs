using System.Diagnostics;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>Whatever a learning program does wrong: a message that says it, nothing lost, no process left.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Linux")]
public class ProgramFailureTests
{
    [PythonTheory]
    [InlineData(
        "crash", "1 / 0",
        "training of device 2 in episode 2: it ended with exit code 1; it wrote: .*ZeroDivisionError: "
            + "division by zero")]
    [InlineData(
        "nan", "net[7] = np.nan",
        "training of device 2 in episode 2: parameter 7 of its answer is NaN; try a lower learning rate")]
    [InlineData("kill", "os.kill(os.getpid(), 9)", "training of device 2 in episode 2: it ended with exit code 137")]
    [InlineData(
        "hang", "time.sleep(1000)",
        @"training of device 2 in episode 2: no answer within 5 s \(learning.program-timeout\)")]
    [InlineData("samples", "return len(y) + 1", "training of device 2 in episode 2: it reports using 21 of 20 samples")]
    public void One_run_fails_with_its_reason_and_the_others_are_kept(string name, string fault, string message)
    {
        // In the second replication: the first time is that of the first one, since they run one after the other.
        using var folder = new ProgramFolder($"""
            def faulty(net, x, y):
                train(net, x, y)
                if task.episode == 2 and task.device == 2 and not first_time("once") and first_time("twice"):
                    {fault}
            serve(net, faulty, score)
            """);
        var patience = name == "hang" ? "5 s" : "5 min";
        string[] arguments =
        [
            "run", folder.Scenario, "--output", folder.PathOf(name), "--threads", "1", "--set", "replications=3",
            "--set", $"learning.program-timeout={patience}", "--scheme", "vanilla-plain",
            "--set", "attacks.malicious-fraction=0", "--set", "attacks.malfunctioning-mec-nodes=0",
        ];

        // Reading an answer in time needs the thread pool, which other tests fill in this process.
        using var cli = new CliRunner();
        var result = name == "hang" ? cli.Run(arguments) : InProcessCli.RunReal(arguments);

        Assert.Equal(1, result.ExitCode);
        Assert.Matches(
            $"error: 1 of 3 runs failed; tiny, vanilla-plain, replication 1, seed 1: '.*model.py', {message}",
            result.Error);
        Assert.Equal(["1", "0", "1"], Completed(folder, name));
        Assert.Empty(folder.Left());
    }

    [PythonTheory]
    [InlineData("print('hello'); sys.stdout.flush(); os.system('echo there'); serve(net, train, score)", 0, "")]
    [InlineData("os.write(1, b'never seen'); serve(net, train, score)", 0, "")]
    [InlineData(
        "raise RuntimeError('no data')", 2,
        "introducing itself: it ended with exit code 1; it wrote: .*RuntimeError: no data")]
    [InlineData("pass", 2, "introducing itself: it ended with exit code 0")]
    [InlineData("serve('net', train, score)", 2, "TypeError: net must be a PyTorch module, or numpy arrays of floats")]
    [InlineData(
        "serve(net, train, score, data=([1], [0.5], [1], [0]))", 2, "labels must be whole numbers from 0 to 255")]
    [InlineData(
        "serve(net, train, score, data=([1], [1], [1], [0]))", 2,
        @"learning\.data: '.*model\.py' has data of its own; allowed: program")]
    [InlineData(
        "serve(net, train, lambda *_: (3, 0))", 2,
        "self-check: it reports an accuracy of 3; expected a share from 0 to 1")]
    public void What_is_wrong_from_the_start_is_said_before_anything_is_written(
        string end, int exitCode, string message)
    {
        using var folder = new ProgramFolder(end);
        var result = folder.Study("run", "results", "--set", "replications=1", "--scheme", "vanilla-plain");

        Assert.Equal(exitCode, result.ExitCode);
        Assert.Matches(message, result.Error);
        Assert.Equal(exitCode != 2, Directory.Exists(folder.PathOf("results")));
        Assert.Empty(folder.Left());
    }

    [PythonFact]
    public void Who_writes_to_standard_output_before_the_import_is_told_so()
    {
        using var folder = new ProgramFolder();
        File.WriteAllText(
            folder.PathOf("model.py"), "import os\nos.write(1, b'Loading data')\nimport time\ntime.sleep(100)\n");
        var result = folder.Study("run", "results");

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(
            "its standard output, which belongs to the simulator, begins with 'Loadi'", result.Error,
            StringComparison.Ordinal);
    }

    [PythonFact]
    public void A_program_that_does_not_exist_is_named_with_a_way_out()
    {
        using var folder = new ProgramFolder();
        var result = folder.Study("run", "results", "--set", "learning.program=[no-such-program, model.py]");

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(
            "--set: learning.program: there is no program 'no-such-program'; name one on the PATH", result.Error,
            StringComparison.Ordinal);
    }

    [PythonTheory]
    [InlineData("INT", 130)]
    [InlineData("KILL", 137)]
    public void No_process_outlives_the_simulator(string signal, int exitCode)
    {
        using var folder = new ProgramFolder("""
            def slow(net, x, y):
                (here / "training").touch()
                time.sleep(1000)
            serve(net, slow, score)
            """);
        using var cli = new CliRunner();
        using var process = cli.Start("run", folder.Scenario, "--output", folder.PathOf("results"), "--threads", "2");
        while (!File.Exists(folder.PathOf("training")) && !process.HasExited)
        {
            Thread.Sleep(20);
        }

        using (var kill = Process.Start("kill", [$"-{signal}", $"{process.Id}"]))
        {
            kill.WaitForExit();
        }

        var result = CliRunner.Finish(process);
        Assert.Equal(exitCode, result.ExitCode);
        Assert.Empty(folder.Left());
        Assert.DoesNotContain("error", result.Error, StringComparison.Ordinal);
    }

    private static string[] Completed(ProgramFolder folder, string output) =>
    [
        .. ResultFolderCheck.Rows(folder.PathOf($"{output}/metrics.csv")).Where(row => row["metric"] == "completed")
            .OrderBy(row => row["replication"]).Select(row => row["value"]),
    ];
}
