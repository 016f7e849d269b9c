using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Text;

namespace TwoLayerChainSim.Scenarios.Files.Images;

/// <summary>The writer of an archive of arrays that <c>numpy.load</c> reads without pickles.</summary>
internal sealed class NpzWriter(Stream output) : IDisposable
{
    /// <summary>The length of the description, with which the values begin at a multiple of 64 bytes.</summary>
    private const byte HeaderLength = 118;

    private readonly ZipArchive _archive = new(output, ZipArchiveMode.Create, leaveOpen: true);

    /// <param name="rows">The rows of a matrix; null for a vector.</param>
    public void Add(string name, float[] values, int? rows = null) => Write(
        name, "f4", rows is null ? $"{values.Length}" : $"{rows}, {values.Length / rows}", values);

    public void Add(string name, double[] values) => Write(name, "f8", $"{values.Length}", values);

    public void Add(string name, int[] values) => Write(name, "i4", $"{values.Length}", values);

    public void Add(string name, string[] texts)
    {
        var width = Math.Max(1, texts.Max(text => text.Length));
        var characters = texts.SelectMany(
            text => text.EnumerateRunes().Select(rune => rune.Value).Concat(new int[width]).Take(width));
        Write(name, $"U{width}", $"{texts.Length}", characters.ToArray());
    }

    public void Dispose() => _archive.Dispose();

    private void Write<T>(string name, string type, string shape, T[] values)
        where T : struct
    {
        // A fixed date gives the same bytes in every run.
        var entry = _archive.CreateEntry($"{name}.npy", CompressionLevel.NoCompression);
        entry.LastWriteTime = new DateTimeOffset(1980, 1, 1, 0, 0, 0, TimeSpan.Zero);
        var header = $"{{'descr': '<{type}', 'fortran_order': False, 'shape': ({shape},)}}".PadRight(HeaderLength - 1);
        using var stream = entry.Open();
        stream.Write([0x93, .. "NUMPY"u8, 1, 0, HeaderLength, 0, .. Encoding.ASCII.GetBytes($"{header}\n")]);
        stream.Write(MemoryMarshal.AsBytes(values.AsSpan()));
    }
}
