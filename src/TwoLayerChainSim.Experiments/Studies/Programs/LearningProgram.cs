using System.Collections.Concurrent;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>A user's learning program and its running processes.</summary>
/// <remarks>
/// The program is started once. If it can fork, that process, the <em>original</em>, only makes copies of itself, and
/// no copy serves two runs. Otherwise every process is started anew, and the runs share those that train.
/// </remarks>
/// <param name="seed">Seed of the study, from which the program may draw its data.</param>
/// <param name="timeout">Time allowed for each answer.</param>
internal sealed class LearningProgram(
    ProgramCommand command, ulong seed, TimeSpan timeout, CancellationToken cancellation) : IDisposable
{
    /// <summary>Maximum number of parameters in the cache of initial models: 256 MB of floats.</summary>
    private const long MaxCachedParameters = 1 << 26;

    private readonly Lock _gate = new();
    private readonly Lock _copyGate = new();
    private readonly List<ProgramProcess> _all = [];
    private readonly ConcurrentDictionary<ulong, Lazy<float[]>> _initialModels = new();
    private bool _isStopped;
    private ProcessPool? _sharedPool;

    /// <summary>The process that makes copies; null if the program makes none.</summary>
    private ProgramProcess? _original;

    /// <summary>A started process that has not trained yet.</summary>
    private ProgramProcess? _unused;

    /// <summary>True once a copy has failed to run the program's script again.</summary>
    private volatile bool _needsNewProcessForSeed;

    /// <summary>True if new processes must include their frozen layers in the model that they transmit.</summary>
    /// <remarks>
    /// Frozen layers are declared not to be trained, so they are normally left out. <c>Introduce</c> sets this field if
    /// it finds that training changes them nevertheless.
    /// </remarks>
    private bool _transmitsFrozenLayers;

    /// <summary>The initial model that the program draws from the seed of the study.</summary>
    private float[] _firstModel = [];

    /// <summary>
    /// True once another seed has given the same parameters as <see cref="_firstModel"/>. The initial model is then
    /// independent of the seed, as a model of zeros or a pretrained one is.
    /// </summary>
    private volatile bool _isModelFixed;

    /// <summary>Checksum of the first process's frozen parameters; null if the program reports none.</summary>
    private uint? _frozenChecksum;

    /// <summary>
    /// The number of devices that a shared process is told to expect, in <c>TWOLAYERCHAIN_DEVICES</c>. Such a process
    /// serves several runs, whose exact numbers of devices may differ.
    /// </summary>
    public int TypicalDevices { get; init; } = 1;

    /// <summary>The program's reason for making no copies; empty if it makes them or does not offer to.</summary>
    public string CopyObstacle { get; private set; } = "";

    /// <summary>Starts the program, asks it to describe itself, and checks it.</summary>
    /// <param name="check">Completes the program's facts.</param>
    /// <exception cref="ProgramException">The program does not answer correctly.</exception>
    public ProgramFacts Introduce(Func<ProgramHello, ProgramFacts> check)
    {
        var facts = check(StartOriginal());
        if (!facts.TrainsFrozenLayers)
        {
            return facts;
        }

        // The check saw "frozen" layers change. Start again, this time with them as part of the transmitted model.
        _transmitsFrozenLayers = true;
        _original?.Dispose();
        _original = null;
        return check(StartOriginal());
    }

    /// <summary>Returns the initial model of a replication.</summary>
    /// <remarks>
    /// Only the program knows which parameters are random and which are pretrained, so its script runs again with
    /// <paramref name="modelSeed"/> to create the model. That process is then ended: a script draws its data from the
    /// same seed, and training must use the data drawn from the study's seed.
    /// </remarks>
    /// <exception cref="ProgramException">The program does not answer correctly.</exception>
    public float[] GetInitialModel(ulong modelSeed)
    {
        if (_isModelFixed)
        {
            return _firstModel;
        }

        var cachedParameters = (long)_initialModels.Count * _firstModel.Length;
        if (cachedParameters > MaxCachedParameters && !_initialModels.ContainsKey(modelSeed))
        {
            _initialModels.Clear();
        }

        return _initialModels.GetOrAdd(modelSeed, key => new Lazy<float[]>(() => DrawInitialModel(key))).Value;
    }

    /// <summary>Returns the processes for one run: a pool of its own if the program makes copies.</summary>
    public ProcessPool OpenPool() => _sharedPool ?? new ProcessPool(this, isShared: false);

    /// <summary>Returns an unused process with the seed of the study. <see cref="Remove"/> ends it.</summary>
    /// <exception cref="ProgramException">The program does not answer correctly.</exception>
    public ProgramProcess StartWorker()
    {
        cancellation.ThrowIfCancellationRequested();
        if ((Interlocked.Exchange(ref _unused, null) ?? TryCopy(environment: null)) is { } ready)
        {
            return ready;
        }

        return RequireSameFrozenLayers(Start(CreateEnvironment(seed, TypicalDevices)));
    }

    /// <summary>Checks that the seed determines the frozen parameters, which copies merely inherit.</summary>
    /// <exception cref="ProgramException">They differ when the script runs again.</exception>
    public void CheckFrozenLayers()
    {
        const uint ChecksumOfNothing = 0;
        if (_original is not null && _frozenChecksum is not (null or ChecksumOfNothing))
        {
            Remove(RequireSameFrozenLayers(StartWithSeed(seed, TypicalDevices).Process));
        }
    }

    /// <summary>Runs the program's script with another seed. The caller ends it with <see cref="Remove"/>.</summary>
    /// <exception cref="ProgramException">The program does not answer correctly.</exception>
    public (ProgramProcess Process, ProgramHello Hello) StartWithSeed(ulong modelSeed, int devices)
    {
        var environment = CreateEnvironment(modelSeed, devices);
        if (!_needsNewProcessForSeed && TryCopy(environment) is { } copy)
        {
            try
            {
                return RequestHello(copy);
            }
            catch (ProgramException)
            {
                // Some calls of libraries work only once in a process. A real error recurs in the new process.
                _needsNewProcessForSeed = true;
            }
        }

        return RequestHello(Start(environment));
    }

    /// <summary>Ends a process that failed or is no longer needed.</summary>
    public void Remove(ProgramProcess process)
    {
        lock (_gate)
        {
            _all.Remove(process);
        }

        process.Dispose();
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
        Parallel.ForEach(_all, process => process.Dispose());
        _original?.Dispose(); // Last, because it also ends its copies.
    }

    private Dictionary<string, string> CreateEnvironment(ulong processSeed, int devices)
    {
        var packageFolder = Path.Combine(AppContext.BaseDirectory, "python");
        var userPath = Environment.GetEnvironmentVariable("PYTHONPATH");
        var variables = new Dictionary<string, string>
        {
            ["TWOLAYERCHAIN_SEED"] = processSeed.ToString(CultureInfo.InvariantCulture),
            ["TWOLAYERCHAIN_DEVICES"] = devices.ToString(CultureInfo.InvariantCulture),
            ["PYTHONPATH"] =
                string.IsNullOrEmpty(userPath) ? packageFolder : packageFolder + Path.PathSeparator + userPath,

            // A fixed hash seed makes Python order its sets the same way in every process.
            ["PYTHONHASHSEED"] = Environment.GetEnvironmentVariable("PYTHONHASHSEED") ?? "0",
        };

        // Several processes work in parallel, so numerical libraries get one thread each.
        foreach (var name in (string[])["OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS", "MKL_NUM_THREADS"])
        {
            variables[name] = Environment.GetEnvironmentVariable(name) ?? "1";
        }

        if (_transmitsFrozenLayers)
        {
            variables["TWOLAYERCHAIN_TRANSMIT_FROZEN"] = "1";
        }

        return variables;
    }

    private ProgramHello StartOriginal()
    {
        var (first, hello) = RequestHello(Start(CreateEnvironment(seed, TypicalDevices)));
        _firstModel = hello.InitialModel;
        _frozenChecksum = hello.SupportsInspection ? ProgramHello.RequestFrozenChecksum(first) : null;
        ProcessFamily? copy = null;
        if (hello.MakesCopies && OperatingSystem.IsLinux())
        {
            (copy, CopyObstacle) = ProcessCopy.Request(first, command.Folder, environment: null, cancellation);
        }

        _sharedPool = copy is null ? new ProcessPool(this, isShared: true) : null;
        _unused = copy is null ? first : Register(new ProgramProcess(command, copy, timeout, cancellation));
        if (copy is not null)
        {
            // Stop must not signal the original: its exit handlers would overwrite the logs of its copies.
            lock (_gate)
            {
                _all.Remove(first);
                _original = first;
            }
        }

        return hello;
    }

    private float[] DrawInitialModel(ulong modelSeed)
    {
        var (process, hello) = StartWithSeed(modelSeed, TypicalDevices);
        try
        {
            var model = hello.InitialModel;
            if (model.Length != _firstModel.Length)
            {
                throw process.CreateFailure(
                    ProgramHello.Activity,
                    $"its model has {_firstModel.Length} parameters with one seed and {model.Length} with another; "
                        + "fix its size");
            }

            _isModelFixed = model.AsSpan().SequenceEqual(_firstModel);
            return model;
        }
        finally
        {
            Remove(process);
        }
    }

    /// <summary>Returns a copy of the original; null if the caller must start a new process instead.</summary>
    private ProgramProcess? TryCopy(IReadOnlyDictionary<string, string>? environment)
    {
        lock (_copyGate)
        {
            try
            {
                return _original is not null
                    && ProcessCopy.Request(_original, command.Folder, environment, cancellation).Copy is { } copy
                        ? Register(new ProgramProcess(command, copy, timeout, cancellation))
                        : null;
            }
            catch (ProgramException)
            {
                _original!.Dispose();
                _original = null;
                return null;
            }
        }
    }

    /// <summary>Frozen parameters are never sent, so a process must create the same ones as the first did.</summary>
    private ProgramProcess RequireSameFrozenLayers(ProgramProcess process) => RemoveOnFailure(process, _ =>
        _frozenChecksum is not { } expected || ProgramHello.RequestFrozenChecksum(process) == expected
            ? process
            : throw process.CreateFailure(
                ProgramHello.Activity,
                "its frozen layers differ from process to process; import twolayerchain before you build net, "
                    + "so that their random weights are seeded"));

    private (ProgramProcess, ProgramHello) RequestHello(ProgramProcess process) =>
        RemoveOnFailure(process, _ => (process, ProgramHello.Request(process, command)));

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

    private ProgramProcess Start(IReadOnlyDictionary<string, string> environment) =>
        Register(new ProgramProcess(command, environment, timeout, cancellation));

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
}
