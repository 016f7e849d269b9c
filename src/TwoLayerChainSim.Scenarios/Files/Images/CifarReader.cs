using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Networks;

namespace TwoLayerChainSim.Scenarios.Files.Images;

/// <summary>
/// The reader for the binary version of CIFAR-10 (Krizhevsky 2009). A record in a file is one image: a label byte
/// followed by 32 × 32 red, green and blue planes. The reader interleaves the channels, as
/// <see cref="ConvolutionalNetwork"/> expects.
/// </summary>
internal static class CifarReader
{
    private const int Pixels = 32 * 32;
    private const int Channels = 3;
    private const int RecordBytes = 1 + (Channels * Pixels);
    private const int Classes = 10;
    private const string TestFile = "test_batch.bin";

    /// <summary>Maximum number of records in a file: ten times that of the original files.</summary>
    private const int MaximumRecords = 100_000;

    /// <summary>Returns true if a folder contains CIFAR-10 binary files.</summary>
    public static bool IsIn(string directory) => File.Exists(Path.Combine(directory, TestFile));

    /// <summary>
    /// Returns the folder that contains the binary files: either the given folder or its subfolder
    /// <c>cifar-10-batches-bin</c>, which unpacking the official archive creates. Returns null if neither does.
    /// </summary>
    /// <exception cref="DataFormatException">The folder contains the Python version instead.</exception>
    public static string? FolderIn(string directory)
    {
        const string PythonFolder = "cifar-10-batches-py";
        if (FindBinaryFolder(directory) is { } folder)
        {
            return folder;
        }

        var isPythonVersion = File.Exists(Path.Combine(directory, "data_batch_1")) // Its files have no extension.
            || Directory.Exists(Path.Combine(directory, PythonFolder));
        if (isPythonVersion)
        {
            throw new DataFormatException(
                $"{directory}: these are CIFAR-10 files for Python; the binary version is read here");
        }

        return null;
    }

    /// <summary>Returns the folder or subfolder with the binary files; null if there is none.</summary>
    internal static string? FindBinaryFolder(string directory) =>
        Array.Find([directory, Path.Combine(directory, "cifar-10-batches-bin")], IsIn);

    /// <summary>Loads the training and the test images of a directory.</summary>
    /// <exception cref="DataFormatException">A file is missing or cannot be used.</exception>
    public static DigitData LoadDirectory(string directory)
    {
        string[] batches = [.. Directory.EnumerateFiles(directory, "data_batch_*.bin").Order(StringComparer.Ordinal)];
        return batches.Length == 0
            ? throw new DataFormatException($"{directory}: {TestFile} is there, but no data_batch_1.bin")
            : new DigitData(Load(batches), Load([Path.Combine(directory, TestFile)]));
    }

    private static LabelledImages Load(string[] files)
    {
        byte[][] contents = [.. files.Select(Read)];
        var records = contents.Sum(content => content.Length) / RecordBytes;
        var pixels = new byte[records * Channels * Pixels];
        var labels = new byte[records];
        var image = 0;
        foreach (var content in contents)
        {
            for (var start = 0; start < content.Length; start += RecordBytes, image++)
            {
                labels[image] = content[start];
                for (var i = 0; i < Channels * Pixels; i++)
                {
                    var pixel = i % Pixels;
                    var channel = i / Pixels;
                    pixels[(((image * Pixels) + pixel) * Channels) + channel] = content[start + 1 + i];
                }
            }
        }

        return new LabelledImages(
            ImmutableCollectionsMarshal.AsImmutableArray(pixels), ImmutableCollectionsMarshal.AsImmutableArray(labels),
            Channels * Pixels, Classes);
    }

    private static byte[] Read(string file)
    {
        try
        {
            var length = new FileInfo(file).Length;
            if (length == 0 || length % RecordBytes != 0 || length > (long)MaximumRecords * RecordBytes)
            {
                throw new DataFormatException(
                    $"{file}: {length} bytes, expected 1 to {MaximumRecords} records of {RecordBytes} bytes");
            }

            var content = File.ReadAllBytes(file);
            for (var start = 0; start < content.Length; start += RecordBytes)
            {
                if (content[start] >= Classes)
                {
                    throw new DataFormatException(
                        $"{file}: offset {start}, label: found {content[start]}, expected 0..{Classes - 1}");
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
