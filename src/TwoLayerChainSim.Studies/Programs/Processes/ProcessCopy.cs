using System.Buffers.Binary;
using System.IO.Pipes;
using System.Text;
using System.Text.Json;

namespace TwoLayerChainSim.Studies.Programs.Processes;

/// <summary>The request <c>C</c>, on which the template of a program forks a copy of itself.</summary>
/// <remarks>
/// The simulator creates the copy's pipes, and the program opens them through /proc. On a fourth pipe, the status, it
/// reports the copy's process id and later its exit code.
/// </remarks>
internal static class ProcessCopy
{
    private const string Activity = "copying its process";

    /// <summary>Asks the template for a copy.</summary>
    /// <param name="environment">The variables with which the copy runs the script.</param>
    /// <param name="libraries">The imports that the template makes first; null for none.</param>
    /// <returns>The copy, or else the reason why there is none.</returns>
    public static (ProcessFamily? Copy, string Obstacle) Request(
        ProgramProcess template, IReadOnlyDictionary<string, string> environment, JsonElement? libraries,
        CancellationToken cancellation)
    {
        AnonymousPipeServerStream[] pipes =
            [new(PipeDirection.Out), new(PipeDirection.In), new(PipeDirection.In), new(PipeDirection.In)];
        ProcessFamily? copy = null;
        try
        {
            var paths = pipes.Select(pipe => $"/proc/{Environment.ProcessId}/fd/{pipe.GetClientHandleAsString()}");
            var request = new { pipes = paths, environment, libraries };

            // Imports can take long. No copy is running yet, so ending the template loses nothing.
            using var interruption = libraries is null ? default : cancellation.Register(template.End);
            template.ExpectSlowAnswer();
            template.Send('C', Activity, JsonSerializer.SerializeToUtf8Bytes(request));
            var obstacle = Encoding.UTF8.GetString(template.ReceiveAnswer('C', Activity));
            if (obstacle.Length > 0)
            {
                return (null, obstacle);
            }

            // A pipe ends only when all of its writers have closed it, including the simulator.
            Array.ForEach(pipes, pipe => pipe.DisposeLocalCopyOfClientHandle());
            var status = pipes[3];

            // Signals to the ids 1 and below would reach other processes.
            if (ReadNumberAsync(status, cancellation).GetAwaiter().GetResult() is not (> 1 and var id))
            {
                return (null, "its copy did not start");
            }

            copy = new(id, input: pipes[0], output: pipes[1], errors: pipes[2], ReadExitCodeAsync(status));
            return (copy, "");
        }
        catch (ProgramException)
        {
            return (null, "the process that imports its libraries has failed");
        }
        finally
        {
            foreach (var pipe in copy is null ? pipes : [])
            {
                pipe.DisposeLocalCopyOfClientHandle();
                pipe.Dispose();
            }
        }
    }

    private static async Task<int?> ReadExitCodeAsync(Stream status)
    {
        await using (status.ConfigureAwait(false))
        {
            return await ReadNumberAsync(status, CancellationToken.None).ConfigureAwait(false);
        }
    }

    /// <summary>Returns the next 32-bit integer of a pipe, or null at its end.</summary>
    private static async Task<int?> ReadNumberAsync(Stream pipe, CancellationToken cancellation)
    {
        var bytes = new byte[sizeof(int)];
        var count = await pipe.ReadAtLeastAsync(bytes, bytes.Length, throwOnEndOfStream: false, cancellation)
            .ConfigureAwait(false);
        return count == bytes.Length ? BinaryPrimitives.ReadInt32LittleEndian(bytes) : null;
    }
}
