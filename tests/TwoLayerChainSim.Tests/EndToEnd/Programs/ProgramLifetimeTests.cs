using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>A learning program exits normally, leaves no process behind, and cannot block the simulator.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Linux")]
public class ProgramLifetimeTests
{
    /// <summary>Python code that starts children which inherit the pipes, and records them as started.</summary>
    private const string StartChildren = """
        import subprocess
        from concurrent.futures import ProcessPoolExecutor
        pool = ProcessPoolExecutor(1)
        for child in [pool.submit(os.getpid).result(), subprocess.Popen(["sleep", "1000"]).pid]:
            (here / "started" / str(child)).touch()

        """;

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void A_program_flushes_its_log_runs_its_exit_handlers_and_leaves_no_child()
    {
        using var folder = new ProgramFolder(StartChildren + """
            import atexit
            log = open("log", "a")
            print("start", file=log)
            atexit.register(print, "exit", file=log)
            serve(net, train, score)
            """);
        var result = Run(folder);

        Assert.True(result.ExitCode == 0, result.Error);

        // Each start records three processes. The process of the self-check is killed, so that it leaves no log.
        var normalExits = (folder.Started.Length / 3) - 1;
        Assert.True(normalExits > 0);
        var expected = Enumerable.Repeat<string[]>(["start", "exit"], normalExits);
        Assert.Equal(expected.SelectMany(lines => lines), File.ReadAllLines(folder.PathOf("log")));
        Assert.Empty(folder.Left());
    }

    [PythonTheory]
    [InlineData("os.kill(os.getpid(), 9)", "10 h", "it ended with exit code 137")]
    [InlineData("time.sleep(1000)", "5 s", "no answer within 5 s")]
    [Trait("Category", "LongPrograms")]
    public void A_failure_is_reported_although_children_keep_the_pipes_open(
        string fault, string timeout, string message)
    {
        using var folder = new ProgramFolder(StartChildren + $"""
            def faulty(net, x, y):
                {fault}
            serve(net, faulty, score)
            """);
        var result = Run(folder, "--set", $"learning.program-timeout={timeout}");

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
        Assert.Empty(folder.Left());
    }

    [PythonTheory]
    [InlineData("pass", 0)]
    [InlineData("os.kill(os.getpid(), 9)", 1)]
    [Trait("Category", "LongPrograms")]
    public void Children_that_a_forked_copy_starts_end_with_it(string fault, int exitCode)
    {
        using var folder = new ProgramFolder($"""
            import subprocess
            def train_with_child(net, x, y):
                (here / "started" / str(subprocess.Popen(["sleep", "1000"]).pid)).touch()
                if task.episode == 2: {fault}
                train(net, x, y)
            serve(net, train_with_child, score)
            """);
        var result = Run(folder);

        Assert.True(result.ExitCode == exitCode, result.Error);
        Assert.DoesNotContain("not forked", result.Error, StringComparison.Ordinal);
        Assert.Empty(folder.Left());
    }

    [PythonFact]
    public void A_wrapper_that_exits_is_reported_although_its_child_keeps_the_pipes_open()
    {
        using var folder = new ProgramFolder();
        var wrapper = folder.PathOf("wrapper.sh");
        File.WriteAllText(wrapper, "cd \"${0%/*}\"\nmkdir started\nsleep 1000 &\ntouch started/$!\nexit 3\n");
        var result = Run(folder, "--set", $"learning.program=[sh, '{wrapper}']");

        Assert.Contains("it ended with exit code 3", result.Error, StringComparison.Ordinal);
        Assert.Single(folder.Started);
        Assert.Empty(folder.Left());
    }

    [PythonFact]
    public void Children_of_a_program_do_not_outlive_a_killed_simulator()
    {
        // The program waits until the simulator is gone, so it has to end its children itself.
        using var folder = new ProgramFolder(StartChildren + """
            (here / "ready").touch()
            while not (here / "killed").exists():
                time.sleep(0.02)
            serve(net, train, score)
            """);
        using var cli = new CliRunner();
        using var simulator = cli.Start("run", folder.Scenario, "--output", folder.PathOf("results"), "--threads", "1");
        while (!File.Exists(folder.PathOf("ready")) && !simulator.HasExited)
        {
            Thread.Sleep(20);
        }

        simulator.Kill();
        Assert.True(simulator.WaitForExit(TimeSpan.FromMinutes(1)));
        File.WriteAllText(folder.PathOf("killed"), "");
        Assert.True(File.Exists(folder.PathOf("ready")));
        Assert.Empty(folder.Left());
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void A_thread_that_never_ends_does_not_cost_the_log()
    {
        using var folder = new ProgramFolder("""
            import threading
            threading.Thread(target=time.sleep, args=(1000,)).start()
            log = open("log", "a")
            print("start", file=log)
            serve(net, train, score)
            """);
        var result = Run(folder, "--set", "learning.mode=timing-only");

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal(folder.Started.Length, File.ReadAllLines(folder.PathOf("log")).Length);
        Assert.Empty(folder.Left());
    }

    [PythonFact]
    public void Training_may_spawn_workers_without_a_main_guard()
    {
        using var folder = new ProgramFolder("""
            import functools, multiprocessing
            get_pool = functools.cache(lambda: multiprocessing.get_context("spawn").Pool(1))
            def train_with_worker(net, x, y):
                assert get_pool().apply(abs, (-1,)) == 1
                train(net, x, y)
            serve(net, train_with_worker, score)
            """);
        var result = Run(folder);

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Empty(folder.Left());
    }

    [PythonFact]
    public void Workers_that_start_workers_are_told_to_use_a_main_guard()
    {
        using var folder = new ProgramFolder("""
            import multiprocessing
            multiprocessing.get_context("spawn").Pool(1).apply(abs, (-1,))
            serve(net, train, score)
            """);
        var result = Run(folder);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains("put the code that starts them under if __name__", result.Error, StringComparison.Ordinal);
        Assert.Empty(folder.Left());
    }

    private static CliResult Run(ProgramFolder folder, params string[] options) => folder.Study(
        "run", "results", ["--threads", "1", "--scheme", "vanilla-plain", "--set", "replications=1", .. options]);
}
