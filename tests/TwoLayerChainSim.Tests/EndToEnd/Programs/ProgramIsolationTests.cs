namespace TwoLayerChainSim.Tests.Experiments.Studies.Programs;

/// <summary>A program is started once, and every run gets a fresh copy of it.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Linux")]
public class ProgramIsolationTests
{
    private const string Serve = "serve(np.zeros(1), train, lambda net, x, y: (net[0], 1.0), data=data)";
    private const string NoFork = "os.environ['TWOLAYERCHAIN_FORK'] = '0'";

    /// <summary>A step of 0.1 for the first 8 calls of a process, which are those of one run, and then 0.</summary>
    private const string Schedule = """
        calls = []
        def train(net, x, y):
            calls.append(1)
            net += 0.1 * (len(calls) <= 8)
        """;

    [PythonFact]
    public void State_does_not_reach_the_next_run_and_its_leak_between_devices_is_named()
    {
        using var study = new ToyStudy($"{Schedule}\n{Serve}");

        var result = study.Run("replications=3");

        Assert.Equal([0.1, 0.2, 0.1, 0.2, 0.1, 0.2], study.Values("accuracy").Select(value => Math.Round(value, 6)));
        Assert.Contains("warning: The program keeps state between calls", result.Error, StringComparison.Ordinal);
        Assert.Contains("! The program keeps state", result.Out, StringComparison.Ordinal);
    }

    [PythonFact]
    public void A_leak_found_by_one_part_is_named_when_the_parts_are_collected()
    {
        using var study = new ToyStudy($"{Schedule}\n{Serve}");
        Assert.Equal(0, study.Execute("run", "--part", "1/1").ExitCode);

        var result = Cli.InProcessCli.RunReal(["collect", study.PathOf("out"), "--output", study.PathOf("all")]);

        Assert.Contains("! The program keeps state", result.Out, StringComparison.Ordinal);
    }

    [PythonTheory]
    [InlineData("", 1)]
    [InlineData(NoFork, 5)]
    public void Installed_packages_are_imported_once_unless_forking_is_off(string setUp, int imports)
    {
        using var study = new ToyStudy($"""
            {setUp}
            sys.path.append(os.path.abspath("site-packages"))
            import library
            serve(np.random.random(1) / 2, lambda net, x, y: net + 0.1, lambda net, x, y: (net[0], 1.0), data=data)
            """);
        Directory.CreateDirectory(study.PathOf("site-packages"));
        File.WriteAllText(study.PathOf("site-packages/library.py"), "print('import', file=open('imports', 'a'))");

        study.RunToAccuracy("replications=3");

        // Without forking: the self-check, three initial models and the process that trains.
        Assert.Equal(imports, File.ReadAllLines(study.PathOf("imports")).Length);
    }

    [PythonTheory]
    [InlineData("net = np.random.random(1) / 4")]
    [InlineData("np.random.seed(1); import random; net = np.array([random.random() / 4])")]
    [InlineData("net = np.random.default_rng(int(os.environ['TWOLAYERCHAIN_SEED'])).random(1) / 4")]
    [InlineData("from own import net")]
    [InlineData("os.chdir('site-packages'); sys.path.append(os.getcwd()); from installed import net")]
    [InlineData("import multiprocessing; multiprocessing.set_start_method('spawn'); net = np.random.random(1) / 4")]
    public void Copies_give_the_same_results_as_new_processes(string model)
    {
        double[] Run(string setUp, int threads)
        {
            using var study = new ToyStudy($"""
                {setUp}
                {model}
                offset = np.random.random() / 10
                def train(net, x, y): net += offset + np.random.random() / 10
                serve(net, train, lambda net, x, y: (net[0], 1.0), data=data)
                """);
            const string Module = "import numpy; net = numpy.random.random(1) / 4";
            Directory.CreateDirectory(study.PathOf("site-packages"));
            File.WriteAllText(study.PathOf("site-packages/installed.py"), Module);
            File.WriteAllText(study.PathOf("own.py"), Module);
            study.Threads = threads;
            study.RunToAccuracy("replications=2");
            return study.Values("accuracy");
        }

        var copied = Run("", threads: 4);

        Assert.Equal(Run(NoFork, threads: 1), copied);
        Assert.NotEqual(copied[0], copied[2]);
    }

    [PythonTheory]
    [InlineData("from threading import *; Thread(target=Event().wait, daemon=True).start()", "threads")]
    [InlineData("import subprocess; child = subprocess.Popen(['sleep', '99'])", "processes")]
    [InlineData("import sqlite3; base = sqlite3.connect('base')", "database")]
    [InlineData("import atexit, tempfile; atexit.register(os.rmdir, tempfile.mkdtemp(dir='.'))", "mkdtemp")]
    public void A_program_that_cannot_be_forked_runs_in_new_processes_and_says_why(string setUp, string obstacle)
    {
        using var study = new ToyStudy($"{setUp}\ndef train(net, x, y): net += 0.1\n{Serve}");

        var result = study.Run();

        Assert.Matches($"note: .* is not forked, because .*{obstacle}", result.Error);
        Assert.Equal(0.2, study.Values("accuracy")[^1], 1e-6);
    }

    [PythonFact]
    public void Copies_keep_temporary_files_read_on_their_own_and_write_the_last_checkpoint()
    {
        using var study = new ToyStudy($"""
            import tempfile
            log = open("log", "a")
            print("start", file=log)
            with tempfile.TemporaryDirectory(dir=".", prefix="scratch") as folder:
                np.full(99, 0.1).tofile(folder + "/steps")
                steps = open(folder + "/steps", "rb", buffering=0)
                def train(net, x, y):
                    assert os.path.exists(folder) and steps.tell() <= 8 * 8
                    net += np.frombuffer(steps.read(8))
                try:
                    {Serve}
                finally:
                    if task.episode: print("trained", file=log)
                    open("checkpoint", "w").write(str(task.episode > 0))
            """);

        Assert.Equal(0.2, study.RunToAccuracy("replications=3"), 1e-6);

        // The script runs a second time, to find that the initial model does not depend on the seed.
        Assert.Equal(["start", "start", "trained", "trained", "trained"], File.ReadAllLines(study.PathOf("log")));
        Assert.Equal("True", File.ReadAllText(study.PathOf("checkpoint")));
        Assert.Empty(Directory.GetDirectories(study.PathOf(""), "scratch*"));
    }

    [PythonFact("torch")]
    public void A_layer_that_training_freezes_is_trainable_again_for_the_next_device()
    {
        using var study = new ToyStudy(
            """
            import torch
            net = torch.nn.ParameterDict({"body": torch.zeros(1), "head": torch.zeros(1)})
            def train(net, x, y):
                if task.device == 0: net["body"].requires_grad_(False)
                (-net["body"] - net["head"]).sum().backward()
                torch.optim.SGD(net.parameters(), lr=0.1).step()
            serve(net, train, lambda net, x, y: (net["body"].item(), 1.0), data=data)
            """,
            Python.Find("torch"));

        var result = study.Run();

        Assert.Equal(2 * 0.1 * 3 / 4, study.Values("accuracy")[^1], 1e-6);
        Assert.DoesNotMatch("warning|not forked", result.Error);
    }
}
