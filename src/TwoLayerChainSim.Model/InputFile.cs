using System.IO.Compression;
using System.Text;

namespace TwoLayerChainSim.Model;

/// <summary>
/// Reads the user's input files. A file may be plain or compressed with gzip, whatever its extension.
/// </summary>
internal static class InputFile
{
    /// <summary>Opens a file and decompresses it if it starts with the gzip signature 1F 8B.</summary>
    /// <remarks>The extension is not reliable, because browsers may decompress a download and keep its name.</remarks>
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
    /// Reads a file as text, in the encoding that its byte order mark names or else in UTF-8. A file that is not valid
    /// UTF-8 is read as Latin-1, which is close to the Western code page of Windows.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read, or is no text.</exception>
    public static string ReadText(string path) => Read(path, content =>
    {
        using var copy = new MemoryStream();
        content.CopyTo(copy);
        var bytes = copy.ToArray();
        var hasZipSignature = bytes is [(byte)'P', (byte)'K', 3, 4, ..]; // Excel workbooks are ZIP archives too.
        if (hasZipSignature)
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
