using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Studies.Programs.Processes;

/// <summary>
/// A process, the leader, and all processes that it starts, which can be ended even after the leader is gone.
/// </summary>
/// <remarks>
/// On Unix the leader has its own process group, which its descendants inherit. The <c>setsid</c> program creates the
/// group; where that is missing (macOS), the simulator's Python package does so. On Linux, descendants that leave
/// the group are tracked by process id. On Windows, only the descendants of a running leader can be ended.
/// </remarks>
internal sealed class ProcessFamily : IDisposable
{
    private const int KillSignal = 9;
    private const int TerminateSignal = 15;

    private readonly Lock _gate = new();

    /// <summary>
    /// The start time of each known descendant, by process id. It distinguishes the descendant from a later process
    /// that reuses the id.
    /// </summary>
    private readonly Dictionary<int, string> _descendants = [];
    private readonly int _id;

    /// <summary>The leader if it is a child of the simulator; null if a program has forked it.</summary>
    private readonly Process? _child;
    private bool _isKilled;

    /// <summary>Starts a process in a new process group.</summary>
    /// <exception cref="Win32Exception">The process does not start.</exception>
    public ProcessFamily(ProcessStartInfo start)
    {
        // A file that is not executable is started without setsid, so that Process.Start itself reports the error.
        if (OperatingSystem.IsLinux() && IsExecutable(start.FileName) && Executable.FindOnPath("setsid") is { } setsid)
        {
            // setsid replaces itself with the program, so the process id and the exit code are the program's.
            start.ArgumentList.Insert(0, start.FileName);
            start.FileName = setsid;
        }

        _child = Process.Start(start)!;
        _id = _child.Id;
        Input = _child.StandardInput.BaseStream;
        Output = _child.StandardOutput.BaseStream;
        Errors = _child.StandardError;
        Exit = WaitForExitAsync(_child);
    }

    /// <summary>Takes over a process that a program has forked, and that leads its own process group.</summary>
    public ProcessFamily(int id, Stream input, Stream output, Stream errors, Task<int?> exit)
    {
        _id = id;
        Input = input;
        Output = output;
        Errors = new StreamReader(errors);
        Exit = exit;
    }

    public Stream Input { get; }

    public Stream Output { get; }

    public StreamReader Errors { get; }

    /// <summary>Completes when the leader has exited, with its exit code if that is known.</summary>
    public Task<int?> Exit { get; }

    /// <summary>Remembers the leader's current descendants; they cannot be found once it has exited.</summary>
    public void TrackDescendants()
    {
        lock (_gate)
        {
            if (OperatingSystem.IsLinux() && !_isKilled)
            {
                TrackChildren(_id);
            }
        }
    }

    /// <summary>Asks the process group to exit. Windows has no such request, so the processes are killed.</summary>
    public void Terminate()
    {
        TrackDescendants();
        lock (_gate)
        {
            if (!_isKilled && (OperatingSystem.IsWindows() || SendSignal(-_id, TerminateSignal) != 0))
            {
                Kill();
            }
        }
    }

    /// <summary>
    /// Kills all processes of the family. Later calls do nothing, because the ids may belong to other processes by
    /// then.
    /// </summary>
    public void Kill()
    {
        lock (_gate)
        {
            if (_isKilled)
            {
                return;
            }

            if (!Exit.IsCompleted)
            {
                TrackDescendants();
            }

            _isKilled = true;
            try
            {
                _child?.Kill(entireProcessTree: true);
            }
            catch (Exception exception)
                when (exception is InvalidOperationException or Win32Exception or AggregateException)
            {
                // The process or one of its descendants has already exited.
            }

            if (!OperatingSystem.IsWindows())
            {
                _ = SendSignal(-_id, KillSignal);
                foreach (var (id, _) in _descendants.Where(known => ReadStartTime(known.Key) == known.Value))
                {
                    _ = SendSignal(id, KillSignal);
                }
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Kill();
        Output.Dispose();
        Errors.Dispose();
        _child?.Dispose();
    }

    private static async Task<int?> WaitForExitAsync(Process process)
    {
        await process.WaitForExitAsync(CancellationToken.None).ConfigureAwait(false);
        return process.ExitCode;
    }

    /// <summary>Remembers all descendants of a process. Linux lists the ids of the children for each thread.</summary>
    private void TrackChildren(int parent)
    {
        try
        {
            var childIds = Directory.GetDirectories($"/proc/{parent}/task")
                .Select(thread => ReadProcFile($"{thread}/children"))
                .SelectMany(list => list.Split(' ', StringSplitOptions.RemoveEmptyEntries));
            foreach (var childId in childIds)
            {
                var child = int.Parse(childId, CultureInfo.InvariantCulture);
                if (ReadStartTime(child) is { } startTime)
                {
                    _descendants[child] = startTime;
                    TrackChildren(child);
                }
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The parent has exited.
        }
    }

    /// <summary>Returns the start time of a Linux process in clock ticks, or null if it does not exist.</summary>
    private static string? ReadStartTime(int id)
    {
        // The start time is the 20th field after the command name, which is in parentheses and may contain spaces.
        const int StartTimeIndex = 19;
        var fields = ReadProcFile($"/proc/{id}/stat").Split(") ")[^1].Split(' ');
        return fields.ElementAtOrDefault(StartTimeIndex);
    }

    /// <summary>Returns the text of a file under /proc, or an empty string if its process has exited.</summary>
    private static string ReadProcFile(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    private static bool IsExecutable(string file) =>
        OperatingSystem.IsWindows() || File.GetUnixFileMode(file).HasFlag(UnixFileMode.UserExecute);

    /// <summary>
    /// Sends a signal to a process, or to a process group if the id is negative. Returns 0 on success.
    /// </summary>
    [DllImport("libc", EntryPoint = "kill")]
    private static extern int SendSignal(int id, int signal);
}
