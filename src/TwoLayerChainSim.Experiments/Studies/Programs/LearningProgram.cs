using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>
/// A program of the user's with its running processes. Training and scoring have no memory, so any idle process serves any run;
/// aggregation may remember, so a run that aggregates has one of its own until it ends.
/// </summary>
/// <param name="seed">Seed of the study, from which the program may draw its data.</param>
internal sealed class LearningProgram(
    ProgramCommand command, ulong seed, TimeSpan timeout, CancellationToken cancellation) : IDisposable
{
    /// <summary>Version of the frames; the package <c>twolayerchain</c> has the same.</summary>
    private const int Version = 1;

    private const string Introducing = "introducing itself";
    private const int HelloBytes = 28;

    /// <summary>Parameters of all initial models that are kept for further runs of their replications: 256 MB.</summary>
    private const long MostKept = 1 << 26;

    /// <summary>Bits of what the simulator asks, and of what the program says.</summary>
    private const int Aggregates = 1, HasData = 2;

    private readonly List<ProgramProcess> _idle = [];
    private readonly List<ProgramProcess> _all = [];
    private readonly ConcurrentDictionary<ulong, Lazy<float[]>> _initial = new();
    private bool _isOver;

    /// <summary>The parameters that the program draws from the seed of the study.</summary>
    private float[] _first = [];

    /// <summary>True once another seed gave the same parameters: zeros, or a model that was trained before.</summary>
    private volatile bool _isFixed;

    /// <summary>Starts the program and asks it about its model and its data.</summary>
    /// <exception cref="ProgramException">It does not answer as it should.</exception>
    public ProgramFacts Introduce() => Use(_ => true, process => Greet(process, out _first));

    /// <summary>
    /// The initial model of a replication. Only the program knows what is random in its model and what is pretrained, so it is started
    /// once more with this seed. That process trains nothing: it may have drawn other data.
    /// </summary>
    /// <exception cref="ProgramException">It does not answer as it should.</exception>
    public float[] InitialModel(ulong modelSeed)
    {
        if (!_initial.ContainsKey(modelSeed) && (long)_initial.Count * _first.Length > MostKept)
        {
            _initial.Clear();
        }

        return _isFixed ? _first : _initial.GetOrAdd(modelSeed, key => new(() => Draw(key))).Value;
    }

    private float[] Draw(ulong modelSeed)
    {
        var process = Start(modelSeed);
        try
        {
            Greet(process, out var drawn);
            _isFixed = drawn.AsSpan().SequenceEqual(_first);
            return drawn.Length == _first.Length ? drawn : throw process.Failure(
                Introducing, $"its model has {_first.Length} parameters with one seed and {drawn.Length} with another; fix its size");
        }
        finally
        {
            Remove(process);
        }
    }

    private ProgramFacts Greet(ProgramProcess process, out float[] initial)
    {
        process.Tell('H', Introducing, Bytes(Version));
        var answer = process.Hear('H', Introducing);
        if (answer.Length < HelloBytes || Int(answer, 0) != Version)
        {
            throw process.Failure(
                Introducing, answer.Length < HelloBytes ? $"it answered {answer.Length} bytes"
                    : $"it speaks version {Int(answer, 0)} of the protocol, the simulator {Version}");
        }

        var (parameters, flags, train, test) = (Int(answer, 4), Int(answer, 16), Int(answer, 20), Int(answer, 24));
        var expected = HelloBytes + ((long)parameters * sizeof(float)) + train + test;
        if (parameters < 1 || train < 0 || test < 0 || answer.Length != expected)
        {
            throw process.Failure(Introducing, $"it answered {answer.Length} bytes for {parameters} parameters");
        }

        initial = MemoryMarshal.Cast<byte, float>(answer.AsSpan(HelloBytes, parameters * sizeof(float))).ToArray();
        var operations = BinaryPrimitives.ReadDoubleLittleEndian(answer.AsSpan(8));
        return new ProgramFacts(
            command, parameters, double.IsFinite(operations) && operations > 0 ? operations : 6.0 * parameters, (flags & Aggregates) != 0)
        {
            Data = (flags & HasData) == 0 ? null : Labels(process, answer.AsSpan(^(train + test)..), train),
        };
    }

    /// <summary>Does something with an idle process; one more is started where there is none.</summary>
    /// <param name="isBest">Says which of several it had better be.</param>
    public T Use<T>(Func<ProgramProcess, bool> isBest, Func<ProgramProcess, T> work)
    {
        var process = Take(isBest);
        try
        {
            var result = work(process);
            Return(process);
            return result;
        }
        catch
        {
            Remove(process);
            throw;
        }
    }

    /// <summary>A process for one thread, until it is returned.</summary>
    public ProgramProcess Take(Func<ProgramProcess, bool> isBest)
    {
        lock (_idle)
        {
            cancellation.ThrowIfCancellationRequested();
            if (_idle.Count > 0)
            {
                var best = Math.Max(0, _idle.FindIndex(process => isBest(process)));
                var process = _idle[best];
                _idle.RemoveAt(best);
                return process;
            }
        }

        return Start(seed);
    }

    private ProgramProcess Start(ulong ownSeed)
    {
        var started = new ProgramProcess(command, Environment(ownSeed), timeout, cancellation);
        lock (_idle)
        {
            _all.Add(started);
            if (_isOver)
            {
                started.End(isLate: false);
            }
        }

        return started;
    }

    /// <summary>Gives back a process that did what it was asked for.</summary>
    public void Return(ProgramProcess process)
    {
        lock (_idle)
        {
            _idle.Add(process);
        }
    }

    /// <summary>Ends a process that failed or is no longer needed.</summary>
    public void Remove(ProgramProcess process)
    {
        lock (_idle)
        {
            _all.Remove(process);
        }

        process.Dispose();
    }

    /// <summary>Ends all processes at once, whatever they do; who waits for one is told that all is cancelled.</summary>
    public void Stop()
    {
        lock (_idle)
        {
            _isOver = true;
            _all.ForEach(process => process.End(isLate: false));
        }
    }

    /// <inheritdoc/>
    public void Dispose() => Parallel.ForEach(_all, process => process.Dispose());

    /// <summary>Whole numbers as they stand in a frame.</summary>
    public static byte[] Bytes(params ReadOnlySpan<int> numbers) => MemoryMarshal.AsBytes(numbers).ToArray();

    private static int Int(byte[] bytes, int at) => BinaryPrimitives.ReadInt32LittleEndian(bytes.AsSpan(at));

    private static DigitData Labels(ProgramProcess process, ReadOnlySpan<byte> labels, int train)
    {
        if (train == 0 || labels.Length == train)
        {
            throw process.Failure(Introducing, $"it has {train} training and {labels.Length - train} test samples; both need one at least");
        }

        var classes = 1 + Math.Max((byte)1, labels.ToArray().Max());
        return new(
            LabelledImages.OfLabels([.. labels[..train]], classes), LabelledImages.OfLabels([.. labels[train..]], classes));
    }

    /// <summary>
    /// Each process is one of several that work at the same time, so its libraries get one thread; and what Python draws or orders by
    /// chance is the same every time.
    /// </summary>
    private static Dictionary<string, string> Environment(ulong ownSeed)
    {
        var own = Path.Combine(AppContext.BaseDirectory, "python");
        var path = System.Environment.GetEnvironmentVariable("PYTHONPATH");
        var variables = new Dictionary<string, string>
        {
            ["TWOLAYERCHAIN_SEED"] = ownSeed.ToString(CultureInfo.InvariantCulture),
            ["PYTHONPATH"] = string.IsNullOrEmpty(path) ? own : $"{own}{Path.PathSeparator}{path}",
        };
        foreach (var (name, value) in ((string, string)[])
            [("PYTHONHASHSEED", "0"), ("OMP_NUM_THREADS", "1"), ("OPENBLAS_NUM_THREADS", "1"), ("MKL_NUM_THREADS", "1")])
        {
            variables[name] = System.Environment.GetEnvironmentVariable(name) ?? value;
        }

        return variables;
    }
}
