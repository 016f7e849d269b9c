using System.Buffers.Binary;
using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Studies.Programs.Processes;

/// <summary>
/// One running process of a user's learning program, which answers requests over its standard streams.
/// </summary>
/// <remarks>
/// Requests and answers are frames: one byte for the kind, the body's length as an unsigned 32-bit number, and the
/// body. All numbers are little-endian. One thread uses a process at a time, but any thread may call <see cref="End"/>.
/// </remarks>
internal sealed class ProgramProcess : IDisposable
{
    public const int HeaderBytes = 5;

    /// <summary>The problem that is reported when a pipe breaks. The exit code is appended to it.</summary>
    private const string Exited = "it ended";

    /// <summary>
    /// Part of the error that Python's multiprocessing prints when a script lacks the guard <c>if __name__ ==
    /// "__main__":</c>, so that each worker process starts workers of its own.
    /// </summary>
    private const string MissingGuardSymptom = "finished its bootstrapping phase";

    /// <summary>The time that a program has to exit after its input is closed.</summary>
    private static readonly TimeSpan ExitTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The time to wait for the last error output after the program has exited or has been told to terminate. Its child
    /// processes may still be writing.
    /// </summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(2);

    /// <summary>The minimum timeout of the first answer, which includes loading the program's libraries.</summary>
    private static readonly TimeSpan MinimumStartTimeout = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The time to wait for cancellation after the program has ended. Ctrl+C reaches both the program and the
    /// simulator, and the program may react first.
    /// </summary>
    private static readonly TimeSpan SignalDelay = TimeSpan.FromMilliseconds(300);

    private readonly ProgramCommand _command;
    private readonly TimeSpan _timeout;
    private readonly CancellationToken _cancellation;

    private readonly ProcessFamily _family;
    private readonly AbortablePipes _pipes;
    private readonly ErrorOutputTail _errorOutput = new();
    private readonly CancellationTokenSource _abort = new();
    private readonly Timer _timeoutTimer;

    /// <summary>Completes when the program and its descendants are gone.</summary>
    private readonly Task _cleanup;

    /// <summary>
    /// The error text if the simulator ended the program after a timeout or after the program printed
    /// <c>MissingGuardSymptom</c>; otherwise null.
    /// </summary>
    private volatile string? _abortReason;
    private bool _hasAnswered;

    /// <summary>Starts a program.</summary>
    /// <param name="environment">Variables to add to the simulator's own.</param>
    /// <param name="timeout">The time limit of each request and each answer.</param>
    /// <exception cref="ProgramException">The program does not exist or does not start.</exception>
    public ProgramProcess(
        ProgramCommand command, IReadOnlyDictionary<string, string> environment, TimeSpan timeout,
        CancellationToken cancellation)
        : this(command, Start(command, environment), timeout, cancellation)
    {
    }

    /// <summary>Connects to a process that is already running.</summary>
    public ProgramProcess(
        ProgramCommand command, ProcessFamily family, TimeSpan timeout, CancellationToken cancellation)
    {
        _command = command;
        _timeout = timeout;
        _cancellation = cancellation;
        _family = family;
        _pipes = new AbortablePipes(family.Input, family.Output, _abort.Token);
        _timeoutTimer = new Timer(_ => EndAfterTimeout());
        _cleanup = Task.Run(SuperviseAsync, CancellationToken.None);
    }

    /// <summary>Receives what the rules print; null to drop it.</summary>
    public RuleLog? Log { get; set; }

    public DigitData? LastSentData { get; set; }

    public float[]? LastSentParameters { get; set; }

    /// <summary>True if the simulator ended the program because it would not have answered.</summary>
    public bool WasAborted => _abortReason is not null;

    /// <summary>The configured timeout, raised to <see cref="MinimumStartTimeout"/> until the first answer.</summary>
    private TimeSpan CurrentTimeout => !_hasAnswered && _timeout < MinimumStartTimeout ? MinimumStartTimeout : _timeout;

    /// <summary>Gives the next answer as much time as the first, because it also loads libraries.</summary>
    public void ExpectSlowAnswer() => _hasAnswered = false;

    /// <summary>Sends a request without waiting for an answer.</summary>
    /// <param name="activity">The activity for failure messages, such as <c>training of device 3</c>.</param>
    /// <param name="bytes">The start of the body.</param>
    /// <param name="vectors">The rest of the body.</param>
    /// <exception cref="ProgramException">The program exited or did not read the request in time.</exception>
    public void Send(
        char kind, string activity, ReadOnlySpan<byte> bytes, params ReadOnlySpan<ReadOnlyMemory<float>> vectors)
    {
        long length = bytes.Length;
        foreach (var vector in vectors)
        {
            length += (long)vector.Length * sizeof(float);
        }

        if (length > uint.MaxValue)
        {
            throw new ProgramException(
                $"'{_command}', {activity}: {length} bytes are more than one request holds (4 GB)");
        }

        Span<byte> header = stackalloc byte[HeaderBytes];
        header[0] = (byte)kind;
        BinaryPrimitives.WriteUInt32LittleEndian(header[1..], (uint)length);
        _timeoutTimer.Change(CurrentTimeout, Timeout.InfiniteTimeSpan);
        try
        {
            _pipes.Write(header);
            _pipes.Write(bytes);
            foreach (var vector in vectors)
            {
                _pipes.Write(MemoryMarshal.AsBytes(vector.Span));
            }

            _pipes.Flush();
        }
        catch (Exception exception) when (IsBrokenPipe(exception))
        {
            throw CreateFailure(activity, Exited);
        }
        finally
        {
            _timeoutTimer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>Waits for an answer of any length and returns its body.</summary>
    /// <exception cref="ProgramException">The program exited, timed out or sent another kind of frame.</exception>
    /// <param name="answerQuestion">Answers each frame <c>R</c> that comes first; null if none may.</param>
    public byte[] ReceiveAnswer(char kind, string activity, Action<byte[]>? answerQuestion = null)
    {
        byte[] body = [];
        void ReadBody(uint length)
        {
            body = new byte[length];
            _pipes.ReadExactly(body);
        }

        while (Receive(kind, activity, ReadBody, otherKind: answerQuestion is null ? null : 'R') != kind)
        {
            answerQuestion!(body);
        }

        return body;
    }

    /// <summary>Waits for an answer whose body exactly fills the given buffers.</summary>
    /// <param name="bytes">Receives the start of the body.</param>
    /// <param name="vector">Receives the rest of the body.</param>
    /// <exception cref="ProgramException">The program exited, timed out or sent another kind or length.</exception>
    public void ReceiveAnswer(char kind, string activity, byte[] bytes, Memory<float> vector)
    {
        var expected = bytes.Length + ((long)vector.Length * sizeof(float));
        Receive(kind, activity, length =>
        {
            if (length != expected)
            {
                throw CreateFailure(
                    activity, $"it answered {length} bytes; {expected} are right for {vector.Length} parameters");
            }

            _pipes.ReadExactly(bytes);
            _pipes.ReadExactly(MemoryMarshal.AsBytes(vector.Span));
        });
    }

    /// <summary>Waits for an answer in JSON and converts it.</summary>
    /// <exception cref="ProgramException">The answer is missing or malformed.</exception>
    public T ReceiveJson<T>(char kind, string activity, Func<JsonElement, T> convert)
    {
        var answer = ReceiveAnswer(kind, activity);
        try
        {
            using var json = JsonDocument.Parse(answer);
            return convert(json.RootElement);
        }
        catch (Exception exception) when (
            exception is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            throw CreateFailure(activity, $"its answer is not the expected JSON: {exception.Message}");
        }
    }

    /// <summary>Ends the program and returns an exception that describes a problem, with its last output.</summary>
    /// <param name="problem">A clause such as <c>it answered 3 bytes</c>.</param>
    /// <exception cref="OperationCanceledException">
    /// The study was cancelled, so the program is not at fault.
    /// </exception>
    public ProgramException CreateFailure(string activity, string problem)
    {
        _timeoutTimer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        if (problem == Exited && WaitForExit())
        {
            // If Ctrl+C ended the program, let the cancellation arrive, so that no failure is reported.
            _cancellation.WaitHandle.WaitOne(SignalDelay);
            problem += _family.Exit.Result is { } code ? $" with exit code {code}" : "";
        }

        End();
        _cancellation.ThrowIfCancellationRequested();
        _cleanup.Wait(ExitTimeout, CancellationToken.None);
        var lines = _errorOutput.GetLines();
        var output = lines.Length > 0 ? $"; it wrote: {string.Join(" | ", lines)}" : "";
        return new ProgramException($"'{_command}', {activity}: {_abortReason ?? problem}{output}");
    }

    /// <summary>Aborts the current request and terminates the program with its descendants. Does not wait.</summary>
    public void End()
    {
        lock (_abort)
        {
            if (!_abort.IsCancellationRequested)
            {
                _family.Terminate();
                _abort.Cancel();
            }
        }
    }

    /// <summary>Kills the program and its descendants at once, without a chance to flush or clean up.</summary>
    public void Kill() => _family.Kill();

    /// <summary>Lets the program exit normally by closing its input, then kills any process that remains.</summary>
    public void Dispose() => Close(overwritten: null);

    /// <inheritdoc cref="Dispose"/>
    /// <param name="overwritten">Receives the files that the program names while it exits; null to drop them.</param>
    public void Close(OverwrittenFiles? overwritten)
    {
        // The names are always read, because a full pipe would block the exit. An aborted pipe may be within a frame.
        using var stopReading = new CancellationTokenSource();
        var reading = _abort.IsCancellationRequested
            ? Task.CompletedTask
            : (overwritten ?? new()).ReadAsync(_family.Output, stopReading.Token);
        _timeoutTimer.Dispose();
        _family.TrackDescendants();
        _pipes.CloseInput();
        if (!WaitForExit())
        {
            End();
        }

        _cleanup.Wait(CancellationToken.None);
        stopReading.CancelAfter(GracePeriod); // A process that escaped the kill could keep the pipe open.
        reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        _family.Dispose();
        _abort.Dispose();
    }

    private static ProcessFamily Start(ProgramCommand command, IReadOnlyDictionary<string, string> environment)
    {
        var program = Executable.Find(command) ?? throw new ProgramException(
            $"there is no program '{command.Words[0]}'; "
                + $"name one on the PATH, or a path from the scenario's folder {command.Folder}");
        var start = new ProcessStartInfo(program, command.Words[1..])
        {
            WorkingDirectory = command.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardErrorEncoding = Encoding.UTF8,
        };
        foreach (var (name, value) in environment)
        {
            start.Environment[name] = value;
        }

        try
        {
            return new ProcessFamily(start);
        }
        catch (Win32Exception exception)
        {
            throw new ProgramException($"{program} does not start: {exception.Message}");
        }
    }

    private bool WaitForExit() => _family.Exit.Wait(ExitTimeout, CancellationToken.None);

    private void EndAfterTimeout()
    {
        _abortReason ??= $"no answer within {CurrentTimeout.TotalSeconds:0} s (learning.program-timeout)";
        End();
    }

    /// <summary>Reads the header of an answer and passes the body's length to a function that reads the body.</summary>
    /// <exception cref="RuleException">A rule has sent the cause of its failure in place of an answer.</exception>
    /// <returns>The kind of the frame.</returns>
    private char Receive(char kind, string activity, Action<uint> readBody, char? otherKind = null)
    {
        Span<byte> header = stackalloc byte[HeaderBytes];
        _timeoutTimer.Change(CurrentTimeout, Timeout.InfiniteTimeSpan);
        try
        {
            var length = FrameHeader.Read(_pipes, header, isFromRule: kind is 'R' or 'A' or 'K', Log);
            if ((header[0] != kind && header[0] != otherKind) || length > Array.MaxLength)
            {
                // The header is not the expected one, most likely because the program printed text. The Python package
                // twolayerchain redirects such text to standard error once it is imported.
                throw CreateFailure(
                    activity,
                    $"its standard output, which belongs to the simulator, begins with '{ToPrintable(header)}'; "
                        + "import twolayerchain first, then what it prints goes to standard error");
            }

            readBody(length);
        }
        catch (Exception exception) when (IsBrokenPipe(exception))
        {
            throw CreateFailure(activity, Exited);
        }
        finally
        {
            _timeoutTimer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        if (!_hasAnswered)
        {
            _hasAnswered = true;

            // The program has finished starting. Record its child processes, so that they can be killed if it crashes.
            _family.TrackDescendants();
        }

        return (char)header[0];
    }

    /// <summary>Waits until the program exits or is ended, then kills what remains and aborts the pipes.</summary>
    private async Task SuperviseAsync()
    {
        using var stopReading = new CancellationTokenSource();
        var errorOutputClosed = ReadErrorOutputAsync(stopReading.Token);
        Task exited = _family.Exit;
        await exited.WaitAsync(_abort.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        // Allow time for last output. Standard error closes when all processes that inherited it have exited.
        await Task.WhenAll(exited, errorOutputClosed).WaitAsync(GracePeriod, CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _family.Kill();
        End();

        // A process that escaped the kill could keep standard error open forever.
        stopReading.CancelAfter(GracePeriod);
        await errorOutputClosed.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task ReadErrorOutputAsync(CancellationToken stop)
    {
        while (await _family.Errors.ReadLineAsync(stop).ConfigureAwait(false) is { } line)
        {
            _errorOutput.Add(line);
            if (line.Contains(MissingGuardSymptom, StringComparison.Ordinal))
            {
                // Stop now: Python's process pool would replace the failing workers forever.
                _abortReason ??= "its worker processes import the script and start workers of their own; "
                    + "put the code that starts them under if __name__ == \"__main__\":";
                End();
            }
        }
    }

    /// <summary>
    /// Returns whether a read or write failed because the program is gone or <see cref="End"/> aborted the pipes.
    /// </summary>
    /// <remarks>A cancellation of the whole study (<c>_cancellation</c>) does not count as a broken pipe.</remarks>
    private bool IsBrokenPipe(Exception exception) => exception is IOException or ObjectDisposedException
        || (exception is OperationCanceledException cancelled && cancelled.CancellationToken != _cancellation);

    private static string ToPrintable(ReadOnlySpan<byte> bytes) =>
        string.Concat(bytes.ToArray().Select(value => value is >= (byte)' ' and <= (byte)'~' ? (char)value : '.'));
}
