using System.Buffers.Binary;
using System.Diagnostics;
using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>
/// A running program of the user's, which answers requests over its standard input and output. Frames are a byte for the kind, the
/// length of the body as an unsigned 32-bit number, and the body; all numbers are little-endian. Belongs to one thread at a time.
/// </summary>
internal sealed class ProgramProcess : IDisposable
{
    private const string Ended = "it ended";
    private const int HeadBytes = 5;
    private const int KeptLines = 4;
    private const int LongestLine = 300;

    /// <summary>How long a program may take to end after its input has ended, and its last words to arrive.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>Time that a program has at least for its first answer, before which it loads its libraries.</summary>
    private static readonly TimeSpan Start = TimeSpan.FromMinutes(1);

    /// <summary>Time within which a signal reaches this process too.</summary>
    private static readonly TimeSpan Echo = TimeSpan.FromMilliseconds(300);

    private readonly ProgramCommand _command;
    private readonly TimeSpan _timeout;
    private readonly CancellationToken _cancellation;
    private readonly Process _process;
    private readonly Stream _to;
    private readonly Stream _from;
    private readonly Queue<string> _lastWords = new();
    private readonly Task _listening;
    private readonly Timer _watch;
    private volatile bool _isLate;
    private bool _hasAnswered;

    /// <summary>Starts a program.</summary>
    /// <param name="environment">Variables that it gets beside those of this process.</param>
    /// <param name="timeout">Time for each answer.</param>
    /// <exception cref="ProgramException">There is no such program.</exception>
    public ProgramProcess(
        ProgramCommand command, IReadOnlyDictionary<string, string> environment, TimeSpan timeout, CancellationToken cancellation)
    {
        (_command, _timeout, _cancellation) = (command, timeout, cancellation);
        var program = Executable.Find(command) ?? throw new ProgramException(
            $"there is no program '{command.Words[0]}'; name one on the PATH, or a path from the scenario's folder {command.Folder}");
        var start = new ProcessStartInfo(program, command.Words[1..])
        {
            WorkingDirectory = command.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in environment)
        {
            start.Environment[name] = value;
        }

        try
        {
            _process = Process.Start(start)!;
        }
        catch (System.ComponentModel.Win32Exception exception)
        {
            throw new ProgramException($"{program} does not start: {exception.Message}");
        }

        (_to, _from) = (_process.StandardInput.BaseStream, _process.StandardOutput.BaseStream);
        _listening = Task.Run(Listen, CancellationToken.None);
        _watch = new Timer(_ => End(isLate: true));
    }

    /// <summary>The images that it has got; null for none.</summary>
    public DigitData? Data { get; set; }

    /// <summary>The parameters that it holds, by identity; null when that is not known.</summary>
    public float[]? Holds { get; set; }

    /// <summary>Number of the run for which it aggregates; -1 for none.</summary>
    public long Run { get; set; } = -1;

    private TimeSpan Limit => _hasAnswered || _timeout > Start ? _timeout : Start;

    /// <summary>Sends a request that has no answer.</summary>
    /// <param name="doing">What it is about, for messages, such as <c>training of device 3</c>.</param>
    /// <param name="vectors">Follow the bytes in the body.</param>
    public void Tell(char kind, string doing, ReadOnlySpan<byte> bytes, params ReadOnlySpan<ReadOnlyMemory<float>> vectors)
    {
        long length = bytes.Length;
        foreach (var vector in vectors)
        {
            length += (long)vector.Length * sizeof(float);
        }

        if (length > uint.MaxValue)
        {
            throw new ProgramException($"'{_command}', {doing}: {length} bytes are more than one request holds (4 GB)");
        }

        Span<byte> head = stackalloc byte[HeadBytes];
        head[0] = (byte)kind;
        BinaryPrimitives.WriteUInt32LittleEndian(head[1..], (uint)length);
        _watch.Change(Limit, Timeout.InfiniteTimeSpan);
        try
        {
            _to.Write(head);
            _to.Write(bytes);
            foreach (var vector in vectors)
            {
                _to.Write(MemoryMarshal.AsBytes(vector.Span));
            }

            _to.Flush();
        }
        catch (Exception exception) when (exception is IOException or ObjectDisposedException)
        {
            throw Failure(doing, Ended);
        }
        finally
        {
            _watch.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>Waits for the answer to a request.</summary>
    /// <exception cref="ProgramException">It ended, was too late, or answered something else.</exception>
    public byte[] Hear(char kind, string doing)
    {
        byte[]? answer = null;
        Hear(kind, doing, length => _from.ReadExactly(answer = new byte[length]));
        return answer!;
    }

    /// <summary>Waits for an answer whose length is known.</summary>
    /// <param name="bytes">Receives its beginning.</param>
    /// <param name="vector">Receives the rest.</param>
    /// <exception cref="ProgramException">It ended, was too late, or answered something else.</exception>
    public void Hear(char kind, string doing, byte[] bytes, Memory<float> vector)
    {
        var expected = bytes.Length + ((long)vector.Length * sizeof(float));
        Hear(kind, doing, length =>
        {
            if (length != expected)
            {
                throw Failure(doing, $"it answered {length} bytes; {expected} are right for {vector.Length} parameters");
            }

            _from.ReadExactly(bytes);
            _from.ReadExactly(MemoryMarshal.AsBytes(vector.Span));
        });
    }

    private void Hear(char kind, string doing, Action<uint> read)
    {
        _watch.Change(Limit, Timeout.InfiniteTimeSpan);
        try
        {
            Span<byte> head = stackalloc byte[HeadBytes];
            _from.ReadExactly(head);
            var length = BinaryPrimitives.ReadUInt32LittleEndian(head[1..]);
            if (head[0] != kind || length > Array.MaxLength)
            {
                throw Failure(
                    doing, $"its standard output, which belongs to the simulator, begins with '{Printable(head)}'; "
                        + "import twolayerchain first, then what it prints goes to standard error");
            }

            read(length);
            _hasAnswered = true;
        }
        catch (Exception exception) when (exception is IOException or ObjectDisposedException)
        {
            throw Failure(doing, Ended);
        }
        finally
        {
            _watch.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }
    }

    private static string Printable(ReadOnlySpan<byte> bytes) =>
        string.Concat(bytes.ToArray().Select(one => one is >= (byte)' ' and <= (byte)'~' ? (char)one : '.'));

    /// <summary>What went wrong, with the last lines of its standard error. The program is ended.</summary>
    /// <param name="problem">Such as <c>answered 3 bytes</c>.</param>
    public ProgramException Failure(string doing, string problem)
    {
        if (problem == Ended && _process.WaitForExit(Patience))
        {
            // A signal to both ends the program first: then nothing has failed.
            _cancellation.WaitHandle.WaitOne(Echo);
            problem += $" with exit code {_process.ExitCode}";
        }

        _cancellation.ThrowIfCancellationRequested();
        End(isLate: false);
        _listening.Wait(Patience);
        string[] words;
        lock (_lastWords)
        {
            words = [.. _lastWords];
        }

        var what = _isLate ? $"no answer within {Limit.TotalSeconds:0} s (learning.program-timeout)"
            : problem;
        return new($"'{_command}', {doing}: {what}{(words.Length > 0 ? $"; it wrote: {string.Join(" | ", words)}" : "")}");
    }

    /// <summary>Lets it end by itself, which it does when its input ends, or ends it.</summary>
    public void Dispose()
    {
        try
        {
            _to.Dispose();
        }
        catch (IOException)
        {
            // It has ended.
        }

        if (!_process.WaitForExit(Patience))
        {
            End(isLate: false);
        }

        _watch.Dispose();
        _process.Dispose();
    }

    /// <summary>Ends it and all that it has started.</summary>
    public void End(bool isLate)
    {
        try
        {
            _isLate |= isLate;
            _process.Kill(entireProcessTree: true);
        }
        catch (Exception exception) when (
            exception is InvalidOperationException or System.ComponentModel.Win32Exception or AggregateException)
        {
            // It has ended, or what it had started has.
        }
    }

    private void Listen()
    {
        while (_process.StandardError.ReadLine() is { } line)
        {
            if (!string.IsNullOrWhiteSpace(line))
            {
                lock (_lastWords)
                {
                    _lastWords.Enqueue(line.Trim() is var text && text.Length > LongestLine ? text[..LongestLine] : text);
                    if (_lastWords.Count > KeptLines)
                    {
                        _lastWords.Dequeue();
                    }
                }
            }
        }
    }
}
