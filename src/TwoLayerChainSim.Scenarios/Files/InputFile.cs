using System.IO.Compression;
using System.Text;

namespace TwoLayerChainSim.Scenarios.Files;

/// <summary>
/// Reads the user's input files. A file may be plain or compressed with gzip, whatever its extension.
/// </summary>
internal static class InputFile
{
    public const string ArchiveProblem = "it is a workbook or an archive, not a text; save the table as CSV";

    /// <summary>The maximum content of a file that is held in memory as one text, in bytes.</summary>
    public const long MaximumTextBytes = 250 * Megabyte;

    /// <summary>Excel's workbooks are ZIP archives too.</summary>
    private const string ZipSignature = "PK\u0003\u0004";

    private const int Megabyte = 1_000_000;

    /// <summary>The maximum content of a gzip file, in bytes. A small gzip file can expand a thousand times.</summary>
    private const long MaximumDecompressedBytes = 1000 * Megabyte;

    /// <summary>The maximum length of a line, in bytes. Readers hold at least one line in memory.</summary>
    private const long MaximumLineBytes = 64 * Megabyte;

    private static readonly UTF8Encoding StrictUtf8 =
        new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <summary>Returns the regular file with content at a path or behind its links; otherwise null.</summary>
    /// <remarks>A device or a pipe has no length, and reading it may block or never end.</remarks>
    public static FileInfo? FindFileWithContent(string path)
    {
        var file = new FileInfo(path);
        var target = file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true);
        return target is FileInfo { Exists: true, Length: > 0 } found ? found : null;
    }

    /// <summary>Opens a file and decompresses it if it starts with the gzip signature 1F 8B.</summary>
    /// <remarks>The extension is not reliable, because browsers may decompress a download and keep its name.</remarks>
    public static Stream Open(string path)
    {
        var file = File.OpenRead(path);
        var isGzip = file.ReadByte() == 0x1F && file.ReadByte() == 0x8B;
        file.Position = 0;
        return isGzip ? new GZipStream(file, CompressionMode.Decompress) : file;
    }

    /// <summary>Checks a file against the size limits, and then reads its content.</summary>
    /// <exception cref="IOException">The file cannot be read, is damaged, or is too large.</exception>
    public static T Read<T>(string path, Func<Stream, T> read) => Read(path, maximumBytes: long.MaxValue, read);

    /// <summary>Reads the first characters of a file, whatever its size.</summary>
    /// <exception cref="IOException">The file cannot be read or is damaged.</exception>
    public static string ReadBeginning(string path, int length) => Read(path, maximumBytes: null, content =>
    {
        using var text = new StreamReader(content);
        var characters = new char[length];
        return new string(characters, startIndex: 0, length: text.ReadBlock(characters));
    });

    /// <summary>
    /// Reads a file as text, in the encoding that its byte order mark names or else in UTF-8. A file that is not valid
    /// UTF-8 is read as Latin-1, which is close to the Western code page of Windows.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read, is too large, or is no text.</exception>
    public static string ReadText(string path) => ReadText(path, MaximumTextBytes);

    /// <inheritdoc cref="ReadText(string)"/>
    public static string ReadText(string path, long maximumBytes) => Read(path, maximumBytes, content =>
    {
        using var copy = new MemoryStream();
        content.CopyTo(copy);
        var bytes = copy.ToArray();
        if (bytes.AsSpan().StartsWith(Encoding.ASCII.GetBytes(ZipSignature)))
        {
            throw new IOException(ArchiveProblem);
        }

        try
        {
            using var text = new StreamReader(new MemoryStream(bytes), StrictUtf8);
            return text.ReadToEnd();
        }
        catch (DecoderFallbackException)
        {
            return Encoding.Latin1.GetString(bytes);
        }
    });

    /// <summary>Lets a reader open a file several times, in the encoding of <see cref="ReadText(string)"/>.</summary>
    /// <exception cref="IOException">The file cannot be read, is damaged, is too large, or is no text.</exception>
    public static T ReadRepeatedly<T>(string path, long maximumBytes, Func<Func<TextReader>, T> read) =>
        Read(path, maximumBytes, content =>
        {
            if (ReadBeginning(path, ZipSignature.Length) == ZipSignature)
            {
                throw new IOException($"{path}: {ArchiveProblem}");
            }

            var encoding = FindEncoding(content);
            return read(() => new StreamReader(Open(path), encoding, bufferSize: 1 << 16));
        });

    /// <summary>Counts line breaks without storing the content, and stops as soon as they exceed a number.</summary>
    /// <exception cref="IOException">The file cannot be read or is damaged.</exception>
    public static long CountLinesUpTo(string path, long maximum) => Read(path, maximumBytes: null, content =>
    {
        var buffer = new byte[1 << 16];
        long feeds = 0, returns = 0, totalBytes = 0;
        int count;
        while (Math.Max(feeds, returns) <= maximum && totalBytes <= MaximumDecompressedBytes
            && (count = content.Read(buffer)) > 0)
        {
            feeds += buffer.AsSpan(0, count).Count((byte)'\n');
            returns += buffer.AsSpan(0, count).Count((byte)'\r');
            totalBytes += content is GZipStream ? count : 0;
        }

        return Math.Max(feeds, returns);
    });

    private static T Read<T>(string path, long? maximumBytes, Func<Stream, T> read)
    {
        try
        {
            if (maximumBytes is { } limit)
            {
                CheckSize(path, limit);
            }

            using var content = Open(path);
            return read(content);
        }
        catch (InvalidDataException exception)
        {
            throw new IOException(
                $"{path}: the gzip stream is damaged or cut off; copy or compress the file again", exception);
        }
        catch (OutOfMemoryException)
        {
            throw new IOException($"{path}: the file does not fit into memory; keep only the part that you need");
        }
    }

    private static Encoding FindEncoding(Stream content)
    {
        using var text = new StreamReader(content, StrictUtf8, bufferSize: 1 << 16, leaveOpen: true);
        var buffer = new char[1 << 16];
        try
        {
            while (text.Read(buffer) > 0)
            {
                // Decoding alone finds the bytes that are not UTF-8.
            }

            return StrictUtf8;
        }
        catch (DecoderFallbackException)
        {
            return Encoding.Latin1;
        }
    }

    /// <summary>Scans the content without storing it, and throws as soon as it exceeds a limit.</summary>
    private static void CheckSize(string path, long maximumBytes)
    {
        using var content = Open(path);
        var buffer = new byte[1 << 16];
        long totalBytes = 0;
        long lineBytes = 0;
        int count;
        while ((count = content.Read(buffer)) > 0)
        {
            // A line that fits in the buffer is far below the limit. So measure only the line that is still unfinished
            // at the end of the buffer; it may have begun in an earlier buffer.
            var lastLineEnd = buffer.AsSpan(0, count).LastIndexOfAny((byte)'\n', (byte)'\r');
            lineBytes = lastLineEnd < 0 ? lineBytes + count : count - lastLineEnd - 1;
            totalBytes += count;
            if (lineBytes > MaximumLineBytes)
            {
                throw new IOException(
                    $"{path}: a line is longer than {MaximumLineBytes / Megabyte} MB; check that this is the right "
                    + "file, and save it with line breaks");
            }

            if (totalBytes > maximumBytes)
            {
                throw new IOException(
                    $"{path}: the content is larger than {maximumBytes / Megabyte} MB; "
                    + "keep only the part that you need");
            }

            if (totalBytes > MaximumDecompressedBytes && content is GZipStream)
            {
                throw new IOException(
                    $"{path}: the decompressed content is larger than {MaximumDecompressedBytes / Megabyte} MB; "
                    + "keep only the part that you need, or decompress the file first");
            }
        }
    }
}
