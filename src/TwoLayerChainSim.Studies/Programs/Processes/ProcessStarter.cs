using System.Text.Json;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Studies.Programs.Sources;

namespace TwoLayerChainSim.Studies.Programs.Processes;

/// <summary>Starts and ends the processes of a learning program.</summary>
/// <remarks>
/// On Linux, the first process of a Python program becomes the <em>template</em>: it stops before the user's script,
/// imports the script's libraries, and forks the other processes. Each of these copies runs the script from its start.
/// </remarks>
/// <param name="timeout">Time allowed for each answer.</param>
internal sealed class ProcessStarter(ProgramCommand command, TimeSpan timeout, CancellationToken cancellation)
    : IDisposable
{
    private readonly Lock _gate = new();
    private readonly Lock _copyGate = new();
    private readonly List<ProgramProcess> _all = [];
    private bool _isStopped;
    private bool _hasStarted;
    private bool _hasCopyAnswered;
    private volatile bool _forks;
    private ProgramProcess? _template;

    /// <summary>The imports of the first copy, until the template has received them.</summary>
    private JsonElement? _libraries;

    /// <summary>True while processes are forked from the template.</summary>
    public bool Forks => _forks;

    /// <summary>The reason why a Python program on Linux is not forked; otherwise empty.</summary>
    public string Obstacle { get; private set; } = "";

    /// <summary>Receives the files that each ending process has overwritten; null to drop them.</summary>
    public OverwrittenFiles? Overwritten { get; set; }

    /// <summary>Starts a process and waits until it is ready. Calls after the first may run in parallel.</summary>
    /// <param name="variables">The environment variables of this process, such as its seed.</param>
    /// <param name="mayFork">False for a process that imports its libraries itself.</param>
    /// <exception cref="ProgramException">The program does not answer correctly.</exception>
    public (ProgramProcess Process, ProgramStartup Startup) Start(
        IReadOnlyDictionary<string, string> variables, bool mayFork = true)
    {
        cancellation.ThrowIfCancellationRequested();
        if (!_hasStarted)
        {
            _hasStarted = true;
            return StartFirst(variables);
        }

        if (mayFork && TryCopy(variables) is { } copy)
        {
            try
            {
                var startup = RequestStartup(copy, RequestHello(copy));
                var isFirst = !Interlocked.Exchange(ref _hasCopyAnswered, true);

                // The first copy imports its libraries itself, so no obstacle concerns it.
                if (startup.Obstacle.Length == 0 || isFirst)
                {
                    return (copy, startup);
                }

                Remove(copy);
            }
            catch (ProgramException) when (!copy.WasAborted)
            {
                // A wrapper may have started Python for another purpose. A real error recurs in the new process.
                StopForking("its script fails in a forked process");
                if (!_hasCopyAnswered)
                {
                    _template!.End(); // After a normal exit, the wrapper would go on to its next command.
                }
            }
        }

        var process = StartNew(variables, offersTemplate: false);
        return (process, RemoveOnFailure(process, _ =>
            ProgramStartup.Request(process, ProgramHello.Request(process, command))));
    }

    /// <summary>Starts all further processes anew. The first reason is kept.</summary>
    public void StopForking(string obstacle)
    {
        _forks = false;
        Obstacle = Obstacle.Length == 0 && OperatingSystem.IsLinux() ? obstacle : Obstacle;
    }

    /// <summary>Ends a process that failed or is no longer needed.</summary>
    public void Remove(ProgramProcess process)
    {
        Unregister(process);
        process.Close(Overwritten);
    }

    /// <summary>Runs a request, and ends the process if it fails.</summary>
    public T RemoveOnFailure<T>(ProgramProcess process, Func<ProgramProcess, T> request)
    {
        try
        {
            return request(process);
        }
        catch
        {
            Remove(process);
            throw;
        }
    }

    /// <summary>
    /// Ends all working processes, including later ones. A thread that is waiting for an answer gets an exception.
    /// </summary>
    public void Stop()
    {
        lock (_gate)
        {
            _isStopped = true;
            _all.ForEach(process => process.End());
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Parallel.ForEach(_all, process => process.Close(Overwritten));
        _template?.Dispose(); // Last, because it also ends its copies.
    }

    private (ProgramProcess, ProgramStartup) StartFirst(IReadOnlyDictionary<string, string> variables)
    {
        var mayFork = OperatingSystem.IsLinux() && Environment.GetEnvironmentVariable("TWOLAYERCHAIN_FORK") != "0";
        var first = StartNew(variables, offersTemplate: mayFork && UsesPython());
        var hello = RequestHello(first);
        if (!hello.IsTemplate)
        {
            return (first, RequestStartup(first, hello));
        }

        // Stop must not end the template, which would kill its copies before their exit handlers have run.
        Unregister(first);
        (_template, _forks) = (first, true);
        var (process, startup) = Start(variables);
        _libraries = startup.Libraries;
        return (process, startup);
    }

    private bool UsesPython() => command.Words.Concat(ProgramFiles.Find(command).Imported).Any(word =>
        word.EndsWith(".py", StringComparison.Ordinal)
            || Path.GetFileName(word).StartsWith("python", StringComparison.Ordinal));

    private ProgramHello RequestHello(ProgramProcess process) =>
        RemoveOnFailure(process, _ => ProgramHello.Request(process, command));

    private ProgramStartup RequestStartup(ProgramProcess process, ProgramHello hello)
    {
        var startup = RemoveOnFailure(process, _ => ProgramStartup.Request(process, hello));
        if (startup.Obstacle.Length > 0 || !hello.ReportsStartup)
        {
            StopForking(startup.Obstacle);
        }

        return startup;
    }

    /// <summary>Returns a copy of the template; null if the caller must start a new process instead.</summary>
    private ProgramProcess? TryCopy(IReadOnlyDictionary<string, string> variables)
    {
        lock (_copyGate)
        {
            if (!_forks)
            {
                return null;
            }

            var (copy, obstacle) = ProcessCopy.Request(_template!, variables, _libraries, cancellation);
            _libraries = null;
            if (copy is null)
            {
                StopForking(obstacle);
                return null;
            }

            return Register(new ProgramProcess(command, copy, timeout, cancellation));
        }
    }

    private ProgramProcess StartNew(IReadOnlyDictionary<string, string> variables, bool offersTemplate)
    {
        var environment = new Dictionary<string, string>(variables)
        {
            // A fixed hash seed makes Python order its sets the same way in every process.
            ["PYTHONHASHSEED"] = Environment.GetEnvironmentVariable("PYTHONHASHSEED") ?? "0",

            // On Windows, Python would print to a pipe in a code page that lacks most characters. PYTHONUTF8 would also
            // change how the program reads its own files.
            ["PYTHONIOENCODING"] = "utf-8:backslashreplace",
        };

        // Several processes work in parallel, so numerical libraries get one thread each.
        foreach (var name in (string[])["OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS", "MKL_NUM_THREADS"])
        {
            environment[name] = Environment.GetEnvironmentVariable(name) ?? "1";
        }

        var packageFolder = Path.Combine(AppContext.BaseDirectory, "python");
        List<string> searchPath = [packageFolder, Environment.GetEnvironmentVariable("PYTHONPATH") ?? ""];
        if (offersTemplate)
        {
            // Python runs this folder's sitecustomize.py before the script.
            searchPath.Insert(0, Path.Combine(packageFolder, "twolayerchain"));
            environment["TWOLAYERCHAIN_SIMULATOR_PID"] = Environment.ProcessId.ToString(CultureInfo.InvariantCulture);
        }

        environment["PYTHONPATH"] = string.Join(Path.PathSeparator, searchPath.Where(folder => folder.Length > 0));
        return Register(new ProgramProcess(command, environment, timeout, cancellation));
    }

    private ProgramProcess Register(ProgramProcess process)
    {
        lock (_gate)
        {
            _all.Add(process);
            if (_isStopped)
            {
                process.End();
            }
        }

        return process;
    }

    private void Unregister(ProgramProcess process)
    {
        lock (_gate)
        {
            _all.Remove(process);
        }
    }
}
