using System.Collections.Concurrent;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>A user's learning program and the pool of its running processes.</summary>
/// <remarks>
/// Most programs keep no state between requests, so any idle process can serve any run. The pool grows on demand. A
/// program that keeps state, such as a Flower app, gets its processes from <c>StartExclusive</c> instead.
/// </remarks>
/// <param name="seed">Seed of the study, from which the program may draw its data.</param>
/// <param name="timeout">Time allowed for each answer.</param>
internal sealed class LearningProgram(
    ProgramCommand command, ulong seed, TimeSpan timeout, CancellationToken cancellation) : IDisposable
{
    /// <summary>Maximum number of parameters in the cache of initial models: 256 MB of floats.</summary>
    private const long MaxCachedParameters = 1 << 26;

    private readonly Lock _gate = new();
    private readonly List<ProgramProcess> _idle = [];
    private readonly List<ProgramProcess> _all = [];
    private readonly ConcurrentDictionary<ulong, Lazy<float[]>> _initialModels = new();
    private bool _isStopped;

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

    /// <summary>Starts the program, asks it to describe itself, and checks that first process.</summary>
    /// <param name="check">Completes the program's facts. It may train, so the process is discarded afterwards.</param>
    /// <exception cref="ProgramException">The program does not answer correctly.</exception>
    public ProgramFacts Introduce(Func<ProgramProcess, ProgramHello, ProgramFacts> check)
    {
        var facts = IntroduceProcess(check);
        if (!facts.TrainsFrozenLayers)
        {
            return facts;
        }

        // The check saw "frozen" layers change. Start again, this time with them as part of the transmitted model.
        _transmitsFrozenLayers = true;
        return IntroduceProcess(check);
    }

    /// <summary>Returns the initial model of a replication.</summary>
    /// <remarks>
    /// Only the program knows which parameters are random and which are pretrained, so a new process is started with
    /// <paramref name="modelSeed"/> to create the model. That process is then ended: a process draws its data from the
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

    /// <summary>Runs a request on a process of the pool. The process is removed if the request fails.</summary>
    /// <param name="model">The model that the request needs; a process that already holds it is preferred.</param>
    public T RunOnPooledProcess<T>(float[] model, Func<ProgramProcess, T> request)
    {
        var process = Reserve(model);
        try
        {
            var result = request(process);
            Return(process);
            return result;
        }
        catch
        {
            Remove(process);
            throw;
        }
    }

    /// <summary>Reserves an idle process, or starts one, until <see cref="Return"/> or <see cref="Remove"/>.</summary>
    /// <param name="model">A process that already holds this model is preferred.</param>
    public ProgramProcess Reserve(float[]? model)
    {
        lock (_gate)
        {
            cancellation.ThrowIfCancellationRequested();
            if (_idle.Count > 0)
            {
                var process = _idle.Find(candidate => candidate.LastSentParameters == model) ?? _idle[0];
                _idle.Remove(process);
                return process;
            }
        }

        return StartWorker();
    }

    /// <summary>
    /// Starts a process outside the pool, for one task of a program that keeps state. The caller ends it with
    /// <see cref="Remove"/>.
    /// </summary>
    public ProgramProcess StartExclusive(ulong modelSeed, int devices) => Start(modelSeed, devices);

    /// <summary>Puts a working process back into the pool.</summary>
    public void Return(ProgramProcess process)
    {
        lock (_gate)
        {
            _idle.Add(process);
        }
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
    /// Kills all processes, including those started later. A thread that is waiting for an answer gets an exception.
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
    public void Dispose() => Parallel.ForEach(_all, process => process.Dispose());

    private static Dictionary<string, string> CreateEnvironment(ulong processSeed, int devices)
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

        return variables;
    }

    private ProgramFacts IntroduceProcess(Func<ProgramProcess, ProgramHello, ProgramFacts> check)
    {
        var process = Start(seed);
        try
        {
            var hello = ProgramHello.Request(process, command);
            _firstModel = hello.InitialModel;
            _frozenChecksum = hello.SupportsInspection ? ProgramHello.RequestFrozenChecksum(process) : null;
            return check(process, hello);
        }
        finally
        {
            Remove(process);
        }
    }

    private float[] DrawInitialModel(ulong modelSeed)
    {
        var process = Start(modelSeed);
        try
        {
            var model = ProgramHello.Request(process, command).InitialModel;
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

    /// <summary>
    /// Starts a process for the pool. Frozen parameters are never sent to a process, so it must create the same ones as
    /// the first process did.
    /// </summary>
    private ProgramProcess StartWorker()
    {
        var process = Start(seed);
        try
        {
            if (_frozenChecksum is { } expected && ProgramHello.RequestFrozenChecksum(process) != expected)
            {
                throw process.CreateFailure(
                    ProgramHello.Activity,
                    "its frozen layers differ from process to process; import twolayerchain before you build net, "
                        + "so that their random weights are seeded");
            }

            return process;
        }
        catch
        {
            Remove(process);
            throw;
        }
    }

    private ProgramProcess Start(ulong processSeed, int? devices = null)
    {
        var environment = CreateEnvironment(processSeed, devices ?? TypicalDevices);
        if (_transmitsFrozenLayers)
        {
            environment["TWOLAYERCHAIN_TRANSMIT_FROZEN"] = "1";
        }

        var process = new ProgramProcess(command, environment, timeout, cancellation);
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
