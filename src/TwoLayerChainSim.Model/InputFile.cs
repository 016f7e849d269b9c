using System.IO.Compression;
using System.Text;

namespace TwoLayerChainSim.Model;

/// <summary>Files that people bring: plain or packed by gzip, whatever their name says.</summary>
internal static class InputFile
{
    /// <summary>The content of a file.</summary>
    /// <remarks>
    /// Browsers unpack downloads silently and keep the name, so the first two bytes tell what the file is.
    /// </remarks>
    public static Stream Open(string path)
    {
        var file = File.OpenRead(path);
        var isGzip = file.ReadByte() == 0x1F && file.ReadByte() == 0x8B;
        file.Position = 0;
        return isGzip ? new GZipStream(file, CompressionMode.Decompress) : file;
    }

    /// <summary>Reads the content of a file.</summary>
    /// <exception cref="IOException">The file cannot be read, or is damaged.</exception>
    public static T Read<T>(string path, Func<Stream, T> read)
    {
        using var content = Open(path);
        try
        {
            return read(content);
        }
        catch (InvalidDataException exception)
        {
            throw new IOException(
                $"{path}: the gzip stream is damaged or cut off; copy or compress the file again", exception);
        }
    }

    /// <summary>
    /// The text of a file: in the encoding that its first bytes name, else UTF-8 or, where it is none, that of Windows.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read, or is no text.</exception>
    public static string ReadText(string path) => Read(path, content =>
    {
        using var copy = new MemoryStream();
        content.CopyTo(copy);
        var bytes = copy.ToArray();
        if (bytes is [(byte)'P', (byte)'K', 3, 4, ..])
        {
            throw new IOException("it is a workbook or an archive, not a text; save the table as CSV");
        }

        try
        {
            using var text =
                new StreamReader(new MemoryStream(bytes), new UTF8Encoding(false, throwOnInvalidBytes: true));
            return text.ReadToEnd();
        }
        catch (DecoderFallbackException)
        {
            return Encoding.Latin1.GetString(bytes);
        }
    });
}
