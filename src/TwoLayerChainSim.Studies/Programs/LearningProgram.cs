using System.Collections.Concurrent;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>A user's learning program and its running processes.</summary>
/// <remarks>
/// Every process runs the program's script, so all that train must build the same data from the seed of the study.
/// If processes are forked, each run normally has its own. Otherwise the runs share those that train.
/// </remarks>
/// <param name="seed">Seed of the study, from which the program may draw its data.</param>
/// <param name="timeout">Time allowed for each answer.</param>
internal sealed class LearningProgram(
    ProgramCommand command, ulong seed, TimeSpan timeout, CancellationToken cancellation) : IDisposable
{
    /// <summary>Maximum number of parameters in the cache of initial models: 256 MB of floats.</summary>
    private const long MaxCachedParameters = 1 << 26;

    private const string SeedAdvice =
        "import twolayerchain before you draw random numbers, and give other generators a seed";

    private readonly ProcessStarter _processes = new(command, timeout, cancellation);
    private readonly ConcurrentDictionary<ulong, Lazy<float[]>> _initialModels = new();
    private readonly List<string> _notes = [];
    private readonly List<string> _warnings = [];

    /// <summary>Keeps a start that overwrites files apart from other starts and from requests that read them.</summary>
    private readonly ReaderWriterLockSlim _filesGate = new();
    private ProcessPool? _sharedPool;
    private bool _isIntroduced;

    /// <summary>A started process that has not trained yet.</summary>
    private ProgramProcess? _unused;

    /// <summary>A file or folder that every process writes when it starts; null if there is none.</summary>
    private string? _overwrittenFile;

    /// <summary>True if new processes must include their frozen layers in the model that they transmit.</summary>
    /// <remarks>
    /// Frozen layers are declared not to be trained, so they are normally left out. <c>Introduce</c> sets this field if
    /// it finds that training changes them nevertheless.
    /// </remarks>
    private bool _transmitsFrozenLayers;

    /// <summary>The model and the data that the program builds from the seed of the study.</summary>
    private ProgramStartup _reference = null!;

    /// <summary>
    /// True if all replications start from the model of <see cref="_reference"/>, because another seed gives the same
    /// model, such as zeros or a pretrained one, or gives other data.
    /// </summary>
    private bool _isModelFixed;

    /// <summary>
    /// The number of devices that a shared process is told to expect, in <c>TWOLAYERCHAIN_DEVICES</c>. Such a process
    /// serves several runs, whose exact numbers of devices may differ.
    /// </summary>
    public int TypicalDevices { get; init; } = 1;

    /// <summary>Receives the files that processes overwrite during the runs.</summary>
    public OverwrittenFiles? Overwritten { get; init; }

    /// <summary>True if killing a process would leave files behind, or leave them unreadable.</summary>
    public bool NeedsExit => _reference.NeedsExit;

    /// <summary>Starts the program, asks it to describe itself, and checks it.</summary>
    /// <param name="trains">False if the study only times the training, so that one process suffices.</param>
    /// <param name="check">Completes the program's facts.</param>
    /// <exception cref="ProgramException">The program does not answer correctly.</exception>
    public ProgramFacts Introduce(bool trains, Func<ProgramHello, ProgramFacts> check)
    {
        var facts = check(Prepare(trains));
        if (facts.TrainsFrozenLayers)
        {
            // The check saw "frozen" layers change. Start again, this time with them as part of the transmitted model.
            _transmitsFrozenLayers = true;
            facts = check(Prepare(trains));
        }

        _isIntroduced = true;
        return facts with { Notes = [.. facts.Notes, .. _notes], Warnings = [.. facts.Warnings, .. _warnings] };
    }

    /// <summary>Returns the initial model of a replication.</summary>
    /// <remarks>
    /// Only the program knows which parameters are random and which are pretrained, so a process with
    /// <paramref name="modelSeed"/> creates the model. The model counts only if that process has the study's data:
    /// with another split, the script may have fitted it to the study's test samples.
    /// </remarks>
    /// <exception cref="ProgramException">The program does not answer correctly.</exception>
    public float[] GetInitialModel(ulong modelSeed)
    {
        if (_isModelFixed)
        {
            return _reference.Hello.InitialModel;
        }

        var cachedParameters = (long)_initialModels.Count * _reference.Hello.InitialModel.Length;
        if (cachedParameters > MaxCachedParameters && !_initialModels.ContainsKey(modelSeed))
        {
            _initialModels.Clear();
        }

        return _initialModels.GetOrAdd(modelSeed, key => new Lazy<float[]>(() => DrawInitialModel(key))).Value;
    }

    /// <summary>Returns the processes for one run: a pool of its own unless the runs share one.</summary>
    public ProcessPool OpenPool() => _sharedPool ?? new ProcessPool(this, isShared: false);

    /// <summary>Returns an unused process with the seed of the study. <see cref="Remove"/> ends it.</summary>
    /// <exception cref="ProgramException">The program does not answer correctly.</exception>
    public ProgramProcess StartWorker()
    {
        cancellation.ThrowIfCancellationRequested();
        WatchFiles();
        if (Interlocked.Exchange(ref _unused, null) is { } ready)
        {
            return ready;
        }

        var (process, startup) = Start(seed, TypicalDevices);
        if (FindConflict(startup) is { } conflict)
        {
            Remove(process);
            throw conflict;
        }

        return process;
    }

    /// <summary>Starts a process with any seed. The caller ends it with <see cref="Remove"/>.</summary>
    /// <exception cref="ProgramException">The program does not answer correctly.</exception>
    public (ProgramProcess Process, ProgramStartup Startup) StartWithSeed(ulong processSeed, int devices)
    {
        WatchFiles();
        return Start(processSeed, devices);
    }

    /// <summary>Runs a request, and ends the process if it fails.</summary>
    public T RemoveOnFailure<T>(ProgramProcess process, Func<ProgramProcess, T> request)
    {
        _filesGate.EnterReadLock();
        try
        {
            return _processes.RemoveOnFailure(process, request);
        }
        finally
        {
            _filesGate.ExitReadLock();
        }
    }

    /// <inheritdoc cref="ProcessStarter.Remove"/>
    public void Remove(ProgramProcess process) => _processes.Remove(process);

    /// <inheritdoc cref="ProcessStarter.Stop"/>
    public void Stop() => _processes.Stop();

    /// <inheritdoc/>
    public void Dispose()
    {
        _processes.Dispose();
        _filesGate.Dispose();
    }

    /// <summary>Counts overwritten files from the first process of a run on. Until then, nothing can be lost.</summary>
    private void WatchFiles() => _processes.Overwritten = _isIntroduced ? Overwritten : null;

    private (ProgramProcess Process, ProgramStartup Startup) Start(ulong processSeed, int devices)
    {
        var variables = CreateVariables(processSeed, devices);
        if (_overwrittenFile is null)
        {
            return _processes.Start(variables);
        }

        _filesGate.EnterWriteLock();
        try
        {
            return _processes.Start(variables);
        }
        finally
        {
            _filesGate.ExitWriteLock();
        }
    }

    private Dictionary<string, string> CreateVariables(ulong processSeed, int devices)
    {
        var variables = new Dictionary<string, string>
        {
            ["TWOLAYERCHAIN_SEED"] = processSeed.ToString(CultureInfo.InvariantCulture),
            ["TWOLAYERCHAIN_DEVICES"] = devices.ToString(CultureInfo.InvariantCulture),
        };
        if (_transmitsFrozenLayers)
        {
            variables["TWOLAYERCHAIN_TRANSMIT_FROZEN"] = "1";
        }

        return variables;
    }

    /// <summary>Starts the process for the check, and decides whether the runs share processes.</summary>
    private ProgramHello Prepare(bool trains)
    {
        _notes.Clear();
        _warnings.Clear();
        _reference = Restart(seed);
        if (trains)
        {
            CompareStarts();
        }

        // A process for each run would truncate the others' log, or remove their cache at its exit. Sharing avoids
        // that, unless further processes have to draw initial models.
        var sharesFiles = _overwrittenFile is not null && _isModelFixed;
        _sharedPool = _processes.Forks && !sharesFiles ? null : new ProcessPool(this, isShared: true);
        var reason = _processes.Obstacle.Length > 0 ? $"is not forked, because {_processes.Obstacle}"
            : sharesFiles && _processes.Forks ? $"writes {Path.GetFileName(_overwrittenFile)} whenever it starts"
            : null;
        if (trains && reason is not null && !_reference.Hello.Facts.KeepsState)
        {
            _notes.Add($"'{command}' {reason}; its runs share processes");
        }

        return _reference.Hello;
    }

    /// <summary>Finds out what depends on the seed, and what the seed does not determine.</summary>
    /// <remarks>The seed of the study comes last, so that the files that the script writes belong to it.</remarks>
    private void CompareStarts()
    {
        var first = _reference;
        var other = first.Hello.Facts.HasOnlyRules ? first : Restart(seed ^ 1);
        _reference = Restart(seed);
        _overwrittenFile = first.Files.Intersect(_reference.Files).FirstOrDefault();
        if (!_reference.Matches(first))
        {
            // Only the first process imported its libraries itself, and it may have filled a cache.
            var second = _reference;
            _reference = Restart(seed, mayFork: false);
            if (_processes.Forks && _reference.Matches(first))
            {
                _processes.StopForking("its model or data change if its libraries are imported beforehand");
                CompareStarts();
                return;
            }

            ReportDifferences(second);
        }

        var (isSameModel, isSameData) = (other.HasSameModel(_reference), other.HasSameData(_reference));
        _isModelFixed = isSameModel || !isSameData;
        if (!isSameModel && !isSameData)
        {
            _notes.Add($"'{command}': its data depend on the seed, so all replications start from the one model that "
                + "was built with these data; split with a fixed seed to give each replication its own model");
        }
    }

    /// <summary>Replaces the unused process. The two never overlap, because they may write the same files.</summary>
    private ProgramStartup Restart(ulong processSeed, bool mayFork = true)
    {
        if (Interlocked.Exchange(ref _unused, null) is { } former)
        {
            Remove(former);
        }

        (_unused, var startup) = _processes.Start(CreateVariables(processSeed, TypicalDevices), mayFork);
        return startup;
    }

    /// <summary>Rejects or warns of a program that has built something else from the seed of the study.</summary>
    private void ReportDifferences(ProgramStartup startup)
    {
        if (FindConflict(startup) is { } conflict)
        {
            throw conflict;
        }

        if (!startup.Matches(_reference))
        {
            var subject = startup.HasSameModel(_reference) ? "samples" : "initial model";
            _warnings.Add(
                $"'{command}': the seed does not determine its {subject}, so results cannot be repeated; {SeedAdvice}");
        }
    }

    /// <summary>Returns an error if a process with the seed of the study would give wrong results.</summary>
    private ProgramException? FindConflict(ProgramStartup startup)
    {
        // The simulator sends the labels of the reference. Other samples are tolerable if the model ignores them.
        var hasModelOfOtherData = !startup.HasSameData(_reference) && !startup.HasSameModel(_reference);
        if (hasModelOfOtherData || !startup.HasSameLabels(_reference))
        {
            return CreateFailure("its data differ from process to process with the same seed, so samples, labels and "
                + $"model would come from different splits; {SeedAdvice}");
        }

        // Frozen parameters are never sent, so all processes must create the same ones.
        return startup.FrozenChecksum == _reference.FrozenChecksum ? null : CreateFailure(
            "its frozen layers differ from process to process; import twolayerchain before you build net, "
                + "so that their random weights are seeded");
    }

    private float[] DrawInitialModel(ulong modelSeed)
    {
        var (process, startup) = Start(modelSeed, TypicalDevices);
        Remove(process);
        var first = _reference.Hello.InitialModel;
        var model = startup.HasSameData(_reference) ? startup.Hello.InitialModel : first;
        return model.Length == first.Length ? model : throw CreateFailure(
            $"its model has {first.Length} parameters with one seed and {model.Length} with another; fix its size");
    }

    private ProgramException CreateFailure(string problem) => new($"'{command}', {ProgramHello.Activity}: {problem}");
}
