using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Text;

namespace TwoLayerChainSim.Studies.Programs.Processes;

/// <summary>The files that the processes of a study's programs have overwritten, such as a log.</summary>
internal sealed class OverwrittenFiles
{
    private const int MaxPathBytes = 1 << 16;
    private const int MaxNamedFiles = 5;

    private readonly ConcurrentDictionary<string, int> _writers = new();

    /// <summary>Reads the frames <c>W</c>, in which an exiting process names each such file once.</summary>
    public async Task ReadAsync(Stream output, CancellationToken stop)
    {
        var header = new byte[ProgramProcess.HeaderBytes];
        while (await output.ReadAtLeastAsync(header, header.Length, throwOnEndOfStream: false, stop)
                .ConfigureAwait(false) == header.Length
            && header[0] == 'W'
            && BinaryPrimitives.ReadUInt32LittleEndian(header.AsSpan(1)) is <= MaxPathBytes and var length)
        {
            var path = new byte[length];
            await output.ReadExactlyAsync(path, stop).ConfigureAwait(false);
            _writers.AddOrUpdate(Encoding.UTF8.GetString(path), 1, (_, count) => count + 1);
        }
    }

    /// <summary>Returns a warning about the files that several processes have overwritten; null for none.</summary>
    public string? DescribeLoss()
    {
        // A file that the program has removed was only temporary.
        string[] files =
        [
            .. _writers.Where(file => file.Value > 1).Select(file => file.Key).Where(File.Exists)
                .Order(StringComparer.Ordinal),
        ];
        var others = files.Length > MaxNamedFiles ? $" and {files.Length - MaxNamedFiles} more" : "";
        return files.Length == 0
            ? null
            : $"several processes of the program overwrote {string.Join(", ", files.Take(MaxNamedFiles))}{others}, "
                + "so only the last one's output is left; to keep that of all runs, append (mode \"a\") "
                + "or put os.getpid() into the file's name";
    }
}
