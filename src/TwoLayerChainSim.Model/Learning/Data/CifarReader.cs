using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// Reads CIFAR-10 in its binary version (Krizhevsky 2009): records of a label and 32 × 32 pixels of red, then green, then blue. The
/// channels of a pixel are put side by side, as <see cref="ConvolutionalNetwork"/> wants them.
/// </summary>
public static class CifarReader
{
    private const int Pixels = 32 * 32;
    private const int Channels = 3;
    private const int RecordBytes = 1 + (Channels * Pixels);
    private const int Classes = 10;
    private const string TestFile = "test_batch.bin";

    /// <summary>Records of the largest file that is read: ten times the original ones.</summary>
    private const int MostRecords = 100_000;

    /// <summary>True for a folder that holds such files.</summary>
    public static bool IsIn(string directory) => File.Exists(Path.Combine(directory, TestFile));

    /// <summary>The folder with such files: a given one, or the one in it that unpacking makes; null when they are not there.</summary>
    /// <exception cref="DataFormatException">They are there in the version for Python.</exception>
    public static string? FolderIn(string directory)
    {
        const string Python = "cifar-10-batches-py";
        string[] folders = [directory, Path.Combine(directory, "cifar-10-batches-bin")];
        return Array.Find(folders, IsIn)
            ?? (File.Exists(Path.Combine(directory, "data_batch_1")) || Directory.Exists(Path.Combine(directory, Python))
                ? throw new DataFormatException($"{directory}: these are CIFAR-10 files for Python; the binary version is read here")
                : null);
    }

    /// <summary>Loads the training and the test images of a directory.</summary>
    /// <exception cref="DataFormatException">A file is missing or cannot be used.</exception>
    public static DigitData LoadDirectory(string directory)
    {
        string[] batches = [.. Directory.EnumerateFiles(directory, "data_batch_*.bin").Order(StringComparer.Ordinal)];
        return batches.Length == 0
            ? throw new DataFormatException($"{directory}: {TestFile} is there, but no data_batch_1.bin")
            : new(Load(batches), Load([Path.Combine(directory, TestFile)]));
    }

    private static LabelledImages Load(string[] files)
    {
        byte[][] contents = [.. files.Select(Read)];
        var records = contents.Sum(content => content.Length) / RecordBytes;
        var (pixels, labels, at) = (new byte[records * Channels * Pixels], new byte[records], 0);
        foreach (var content in contents)
        {
            for (var start = 0; start < content.Length; start += RecordBytes, at++)
            {
                labels[at] = content[start];
                for (var i = 0; i < Channels * Pixels; i++)
                {
                    pixels[(at * Channels * Pixels) + (i % Pixels * Channels) + (i / Pixels)] = content[start + 1 + i];
                }
            }
        }

        return new(
            ImmutableCollectionsMarshal.AsImmutableArray(pixels), ImmutableCollectionsMarshal.AsImmutableArray(labels),
            Channels * Pixels, Classes);
    }

    private static byte[] Read(string file)
    {
        try
        {
            var length = new FileInfo(file).Length;
            if (length == 0 || length % RecordBytes != 0 || length > (long)MostRecords * RecordBytes)
            {
                throw new DataFormatException(
                    $"{file}: {length} bytes, expected 1 to {MostRecords} records of {RecordBytes} bytes");
            }

            var content = File.ReadAllBytes(file);
            for (var start = 0; start < content.Length; start += RecordBytes)
            {
                if (content[start] >= Classes)
                {
                    throw new DataFormatException($"{file}: offset {start}, label: found {content[start]}, expected 0..{Classes - 1}");
                }
            }

            return content;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new DataFormatException($"{file}: {e.Message}");
        }
    }
}
