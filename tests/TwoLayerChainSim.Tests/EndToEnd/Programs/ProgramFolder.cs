using System.Diagnostics;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>
/// A folder with a scenario and a learning program, which is a softmax regression unless a test says otherwise.
/// </summary>
internal sealed class ProgramFolder : IDisposable
{
    /// <summary>Every process, also a forked one, writes its number into the folder <c>started</c>.</summary>
    private const string Program = """
        import os, pathlib, sys, time
        here = pathlib.Path(__file__).parent
        (here / "started").mkdir(exist_ok=True)
        def record(): (here / "started" / str(os.getpid())).touch()
        record()
        if os.name == "posix": os.register_at_fork(after_in_child=record)
        import numpy as np
        from twolayerchain import serve, task

        def outputs(net, x):
            z = x @ net[:7840].reshape(784, 10) + net[7840:]
            e = np.exp(z - z.max(1, keepdims=True))
            return e / e.sum(1, keepdims=True)

        def train(net, x, y):
            for batch in np.array_split(np.random.permutation(len(y)), max(1, len(y) // 10)):
                error = (outputs(net, x[batch]) - np.eye(10)[y[batch]]) / len(batch)
                net[:7840] -= 0.1 * (x[batch].T @ error).ravel()
                net[7840:] -= 0.1 * error.sum(0)

        def score(net, x, y):
            p = outputs(net, x)
            return (p.argmax(1) == y).mean(), -np.log(p[np.arange(len(y)), y] + 1e-9).mean()

        def first_time(name):                    # true once, whichever process asks
            try:
                return bool(os.open(here / name, os.O_CREAT | os.O_EXCL)) or True
            except FileExistsError:
                return False

        net = np.zeros(7850)

        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tlc-program-");

    /// <param name="end">Last lines of the program.</param>
    /// <param name="yaml">More of the scenario.</param>
    public ProgramFolder(string end = "serve(net, train, score)", string yaml = "")
    {
        WriteProgram(end);
        File.WriteAllText(
            Scenario,
            TinyStudy.Yaml.Replace("  model: softmax\n", $"  program: [{Python.WithNumpy}, model.py]\n") + yaml);
    }

    public string Scenario => PathOf("tiny.yaml");

    /// <summary>Programs that were started.</summary>
    public int[] Started => Directory.Exists(PathOf("started"))
        ? [.. Directory.EnumerateFiles(PathOf("started")).Select(path => int.Parse(Path.GetFileName(path)))]
        : [];

    public string PathOf(string name) => Path.Combine(_folder.FullName, name);

    public void WriteProgram(string end) => File.WriteAllText(PathOf("model.py"), Program + end + "\n");

    /// <summary>Calls the command line with the scenario, in this process.</summary>
    public CliResult Run(string verb, params string[] more) => InProcessCli.RunReal([verb, Scenario, .. more]);

    /// <summary>Calls a verb that writes a result folder.</summary>
    public CliResult Study(string verb, string output, params string[] more) =>
        Run(verb, ["--output", PathOf(output), "--progress", "off", .. more]);

    /// <summary>Waits until no program runs any more; says which do after a minute.</summary>
    public int[] Left()
    {
        for (var clock = Stopwatch.StartNew(); clock.Elapsed < TimeSpan.FromSeconds(60); Thread.Sleep(20))
        {
            if (!Started.Any(IsRunning))
            {
                return [];
            }
        }

        return [.. Started.Where(IsRunning)];
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static bool IsRunning(int id)
    {
        try
        {
            return !Process.GetProcessById(id).HasExited;
        }
        catch (ArgumentException)
        {
            return false;
        }
    }
}
