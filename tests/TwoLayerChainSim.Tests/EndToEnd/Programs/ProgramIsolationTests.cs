using System.IO.Compression;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>Every run gets a forked copy of a program, which behaves like a new process.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Linux")]
public class ProgramIsolationTests
{
    private const string Serve = "serve(np.zeros(1), train, lambda net, x, y: (net[0], 1.0), data=data)";
    private const string NoFork = "os.environ['TWOLAYERCHAIN_FORK'] = '0'";
    private const string ImportLibrary = "sys.path.insert(1, os.path.abspath('site-packages')); import sklearn";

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

        var result = InProcessCli.RunReal(["collect", study.PathOf("out"), "--output", study.PathOf("all")]);

        Assert.Contains("! The program keeps state", result.Out, StringComparison.Ordinal);
    }

    /// <remarks>Without forking: three starts before the study, two initial models and one that trains.</remarks>
    [PythonTheory]
    [InlineData("", 2)]
    [InlineData(NoFork, 6)]
    [Trait("Category", "Soak")]
    public void Runs_share_the_import_of_a_library_with_the_settings_made_before_it(string setUp, int imports)
    {
        using var study = new ToyStudy($"""
            {setUp}
            os.environ["MODE"] = os.environ.get("MODE", "") + "set"
            {ImportLibrary}
            serve(np.random.random(1) / 2, lambda net, x, y: net + 0.1, lambda net, x, y: (net[0], 1.0), data=data)
            """);
        InstallLibrary(study, "import os; print('noise'); print(os.environ['MODE'], file=open('imports', 'a'))");

        study.RunToAccuracy("replications=2");

        Assert.Equal(Enumerable.Repeat("set", imports), File.ReadAllLines(study.PathOf("imports")));
    }

    [PythonTheory]
    [InlineData("'Summary.'; import os, sys; from sklearn import mode", "", "None")]
    [InlineData("import own, sklearn", "own.py", "set set")]
    [InlineData("import twolayerchain, sklearn", "", "None None")]
    [InlineData("import sklearn", "colorsys.py", "None set set set set")]
    [Trait("Category", "LongPrograms")]
    public void A_library_is_imported_once_if_nothing_before_it_can_affect_it(string start, string own, string imports)
    {
        using var study = new ToyStudy($"def train(net, x, y): net += 0.1\n{Serve}");
        Prepend(study, start);
        InstallLibrary(study, "import colorsys, os; mode = os.getenv('MODE'); print(mode, file=open('imports', 'a'))");
        File.WriteAllText(study.PathOf("start.sh"), "PYTHONPATH=$PYTHONPATH:$PWD/site-packages exec $1 m.py");
        if (own.Length > 0)
        {
            File.WriteAllText(study.PathOf(own), "import os; os.environ['MODE'] = 'set'");
        }

        File.WriteAllText(
            study.PathOf("toy.yaml"),
            File.ReadAllText(study.PathOf("toy.yaml")).Replace("program: [", "program: [sh, start.sh, "));

        study.RunToAccuracy();

        Assert.Equal(imports.Split(' '), File.ReadAllLines(study.PathOf("imports")));
    }

    [PythonTheory]
    [InlineData("log = open('log', 'a'); log.write('x')")]
    [InlineData("import atexit; atexit.register(lambda: open('log', 'a').write('x'))")]
    [InlineData("class Log:\n def __del__(self, open=open): open('log', 'ab', 0).write(b'x')\nlog = Log()")]
    public void A_copy_finalises_the_objects_of_its_script_like_a_new_process(string setUp)
    {
        using var study = new ToyStudy($"{setUp}\ndef train(net, x, y): net += 0.1\n{Serve}");

        study.RunToAccuracy();

        // Two starts before the self-check, whose process is killed, and the run.
        Assert.Equal("xxx", File.ReadAllText(study.PathOf("log")));
    }

    [PythonTheory]
    [InlineData("net = np.random.random(1) / 4")]
    [InlineData("np.random.seed(1); import random; net = np.array([random.random() / 4])")]
    [InlineData("net = np.random.default_rng(int(os.environ['TWOLAYERCHAIN_SEED'])).random(1) / 4")]
    [InlineData("from own import net")]
    [InlineData("os.chdir('site-packages'); sys.path.append(os.getcwd()); from installed import net")]
    [InlineData("import multiprocessing; multiprocessing.set_start_method('spawn'); net = np.random.random(1) / 4")]
    [Trait("Category", "LongPrograms")]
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
    [InlineData("", "from threading import *; Thread(target=Event().wait, daemon=True).start()", "threads")]
    [InlineData("os.environ['CACHE'] = str(os.getpid())", "", "sets CACHE")]
    [InlineData("sys.patch = 1", "from sys import patch", "cannot be imported")]
    [InlineData("", "import numpy; numpy.random.random()", "imported beforehand")]
    [Trait("Category", "LongPrograms")]
    public void A_program_that_cannot_be_forked_runs_in_new_processes_and_says_why(
        string setUp, string library, string obstacle)
    {
        using var study = new ToyStudy($"""
            {setUp}
            {ImportLibrary}
            data[0][:] = np.random.random()
            def train(net, x, y): net += 0.1
            {Serve}
            """);
        InstallLibrary(study, library);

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

        // The script starts three times before the study, the last time for the self-check.
        string[] trained = ["start", "trained"];
        Assert.Equal(
            ["start", "start", .. trained, .. trained, .. trained, .. trained], File.ReadAllLines(study.PathOf("log")));
        Assert.Equal("True", File.ReadAllText(study.PathOf("checkpoint")));
        Assert.Empty(Directory.GetDirectories(study.PathOf(""), "scratch*"));
    }

    [PythonTheory]
    [InlineData("f'cache{os.getpid()}'", "np.zeros(1)", 2)]
    [InlineData("'cache'", "np.zeros(1)", 2)]
    [InlineData("'cache'", "np.random.random(1) / 1e9", 1)]
    [Trait("Category", "LongPrograms")]
    public void A_program_may_remove_its_files_in_finally_and_at_exit(string folder, string model, int threads)
    {
        using var study = new ToyStudy($"""
            import atexit
            folder = {folder}
            os.makedirs(folder, exist_ok=True)
            atexit.register(os.rmdir, folder)
            np.save(folder + "/step.npy", 0.1)
            def train(net, x, y): net += np.load(folder + "/step.npy")
            try:
                serve({model}, train, lambda net, x, y: (net[0], 1.0), data=data)
            finally:
                os.remove(folder + "/step.npy")
            """);
        study.Threads = threads;

        Assert.Equal(0.2, study.RunToAccuracy("replications=3"), 1e-6);
        Assert.Empty(Directory.GetDirectories(study.PathOf(""), "cache*"));
    }

    [PythonTheory]
    [InlineData("at")]
    [InlineData("wt")]
    [Trait("Category", "Soak")]
    public void A_compressed_log_in_a_module_of_the_user_has_the_lines_of_all_runs(string mode)
    {
        using var study = new ToyStudy($"""
            from own import log
            def train(net, x, y): print(task.episode, file=log, flush=True)
            with log: {Serve}
            """);
        File.WriteAllText(study.PathOf("own.py"), $"import gzip; log = gzip.open('log.gz', '{mode}')");

        study.RunToAccuracy("replications=2");

        using var stream = new GZipStream(File.OpenRead(study.PathOf("log.gz")), CompressionMode.Decompress);
        using var log = new StreamReader(stream);
        Assert.Equal(2 * 4, log.ReadToEnd().Count(episode => episode == '2'));
    }

    [PythonTheory]
    [InlineData("", "np.random.random(1) / 2", 1)]
    [InlineData("", "np.zeros(1)", 2)]
    [InlineData(NoFork, "np.random.random(1) / 2", 1)]
    [Trait("Category", "LongPrograms")]
    public void A_log_that_processes_overwrite_is_named_with_the_remedy(string setUp, string model, int threads)
    {
        // With its rule, a run has two processes even if one thread does all the training.
        using var study = new ToyStudy($"""
            {setUp}
            kept = [open("start.log", "w"), open("appended.log", "a"), open(str(os.getpid()) + ".log", "w")]
            serve({model}, lambda net, x, y: net + 0.1, lambda net, x, y: (net[0], 1.0), data=data,
                  select=lambda d: d.ids)
            """);
        const string BeforeImport = "import atexit; atexit.register(open, 'exit.log', 'w'); f = open('early.log', 'w')";
        Prepend(study, BeforeImport);
        study.Threads = threads;

        var result = study.Run("replications=2");

        Assert.Equal(0, result.ExitCode);
        Assert.Matches(@"warning: .* overwrote \S+early.log, \S+exit.log, \S+start.log, so .* append", result.Error);
    }

    [PythonTheory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void A_log_that_only_training_writes_is_named_if_a_run_is_lost(int replications, bool isLost)
    {
        using var study = new ToyStudy($"""
            def train(net, x, y): open("train.log", "w").close()
            {Serve}
            """);

        var result = study.Run($"replications={replications}");

        Assert.Equal(isLost, result.Error.Contains("train.log", StringComparison.Ordinal));
    }

    [PythonFact]
    [Trait("Category", "Soak")]
    public void Each_copy_has_its_own_threads_child_processes_and_database_connection()
    {
        using var study = new ToyStudy($"""
            import concurrent.futures, sqlite3, subprocess
            pool = concurrent.futures.ThreadPoolExecutor(1)
            child = pool.submit(subprocess.Popen, ["cat"], stdin=subprocess.PIPE).result()
            base = sqlite3.connect("base")
            base.execute("create table if not exists log (episode)")
            def train(net, x, y):
                net += pool.submit(float, "0.1").result()
                base.execute("insert into log values (?)", [task.episode])
            try:
                {Serve}
            finally:
                base.commit()
                print(*base.execute("select count(*) from log where episode = 2").fetchone(), file=open("rows", "w"))
            """);

        var result = study.Run("replications=2");

        Assert.DoesNotContain("share processes", result.Error, StringComparison.Ordinal);
        Assert.Equal(["8"], File.ReadAllLines(study.PathOf("rows")));
    }

    [PythonTheory]
    [InlineData("$1 -u -m m; true", true)]
    [InlineData("$1 -c pass; $1 m.py", false)]
    [Trait("Category", "LongPrograms")]
    public void A_wrapper_may_start_the_program(string script, bool isForked)
    {
        using var study = new ToyStudy($"def train(net, x, y): net += 0.1\n{Serve}");
        File.WriteAllText(study.PathOf("start.sh"), $"cd \"${{0%/*}}\"; {script}");

        var result = study.Run($"learning.program=[sh, '{study.PathOf("start.sh")}', '{Python.WithNumpy}']");

        Assert.Equal(isForked, !result.Error.Contains("not forked", StringComparison.Ordinal));
        Assert.Equal(0.2, study.Values("accuracy")[^1], 1e-6);
    }

    [PythonFact("torch")]
    [Trait("Category", "LongPrograms")]
    public void A_layer_that_training_freezes_is_trainable_again_for_the_next_device()
    {
        using var study = new ToyStudy(
            """
            import torch
            net = torch.nn.ParameterDict({"body": torch.zeros(1), "head": torch.zeros(1)})
            def train(net, x, y):
                assert torch.are_deterministic_algorithms_enabled()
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

    private static void Prepend(ToyStudy study, string source) =>
        File.WriteAllText(study.PathOf("m.py"), $"{source}\n{File.ReadAllText(study.PathOf("m.py"))}");

    /// <summary>Writes a stand-in for one of the libraries that the template imports.</summary>
    private static void InstallLibrary(ToyStudy study, string source)
    {
        Directory.CreateDirectory(study.PathOf("site-packages"));
        File.WriteAllText(study.PathOf("site-packages/sklearn.py"), source);
    }
}
