using System.Buffers.Binary;
using System.IO.Compression;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Images;

/// <summary>
/// One IDX file of unsigned bytes (format: yann.lecun.com/exdb/mnist), plain or gzip. The header is checked against the
/// real length of the content before anything of the declared size is allocated.
/// </summary>
/// <remarks>
/// Two checks guard against gzip bombs, which are small files that expand to a huge size. First, a large content may be
/// at most 100 times the size of its gzip file. Images expand only 2 to 20 times, while Deflate allows 1032 times (zlib
/// technical notes). Second, the bytes are counted without being stored, so a false header cannot cause a large
/// allocation. The count stops one byte beyond the declared size, which is enough to detect trailing bytes.
/// </remarks>
internal sealed class IdxFile
{
    /// <summary>The code of the element type "unsigned byte" in the magic number.</summary>
    private const int UnsignedByte = 0x08;

    private readonly string _path;

    private IdxFile(string path, int[] sizes)
    {
        _path = path;
        Sizes = sizes;
    }

    /// <summary>Sizes of the dimensions, each at least 1.</summary>
    public IReadOnlyList<int> Sizes { get; }

    private long ContentLength => Sizes.Aggregate(1L, (product, size) => product * size);

    /// <summary>Bytes of the header: 4 for the magic number and 4 for the size of each dimension.</summary>
    private int HeaderLength => 4 + 4 * Sizes.Count;

    /// <summary>Reads and checks the header and the length.</summary>
    /// <param name="path">The file, plain or gzip whatever its name.</param>
    /// <param name="dimensions">Expected number of dimensions: 3 for images, 1 for labels.</param>
    /// <exception cref="DataFormatException">The file cannot be used.</exception>
    public static IdxFile Open(string path, int dimensions) => TranslateErrors(path, () =>
    {
        using var stream = InputFile.Open(path); // A GZipStream if the file is compressed.
        var file = new IdxFile(path, ReadHeader(path, stream, dimensions));
        var maximumContent = ImageLimits.GetMaximumExpandedBytes(path);
        if (stream is GZipStream && file.ContentLength > maximumContent)
        {
            // A suspected gzip bomb. If the declared values are real, the user can unpack the file, because plain files
            // skip this check.
            throw CreateException(
                path,
                $"{file.Declaration}, expected at most {maximumContent} in a gzip file of this size; unpack it if "
                    + $"they are real");
        }

        var length = file.HeaderLength + CountUpTo(stream, file.ContentLength + 1);
        var declared = file.HeaderLength + file.ContentLength;
        if (length < declared)
        {
            throw CreateException(
                path, $"offset {length}: the file ends, expected {declared} bytes ({file.Declaration})");
        }

        if (length > declared)
        {
            throw CreateException(
                path, $"offset {declared}: found trailing bytes, expected the end of the file ({file.Declaration})");
        }

        return file;
    });

    /// <summary>Reads the content after the header.</summary>
    public byte[] ReadContent() => TranslateErrors(_path, () =>
    {
        using var stream = InputFile.Open(_path);
        stream.ReadExactly(new byte[HeaderLength]);
        var content = new byte[ContentLength];
        stream.ReadExactly(content);
        return content;
    });

    /// <summary>Creates an exception whose message begins with this file's path.</summary>
    public DataFormatException CreateError(string problem) => CreateException(_path, problem);

    private string Declaration => $"the header declares {string.Join(" x ", Sizes)} values";

    private static int[] ReadHeader(string path, Stream stream, int dimensions)
    {
        Span<byte> header = stackalloc byte[4 + 4 * dimensions];
        var read = stream.ReadAtLeast(header, header.Length, throwOnEndOfStream: false);
        if (read < header.Length)
        {
            throw CreateException(path, $"offset {read}: the file ends, expected a header of {header.Length} bytes");
        }

        // The bytes of the magic number are 0, 0, the element type and the number of dimensions.
        var expected = (UnsignedByte << 8) | dimensions;
        var magic = BinaryPrimitives.ReadInt32BigEndian(header);
        if (magic != expected)
        {
            throw CreateException(path, $"offset 0, magic number: found 0x{magic:X8}, expected 0x{expected:X8} "
                + $"(unsigned bytes, {dimensions} dimension{(dimensions == 1 ? "" : "s")})");
        }

        var sizes = new int[dimensions];
        var product = 1L;
        for (var i = 0; i < dimensions; i++)
        {
            var offset = 4 + 4 * i;
            var size = BinaryPrimitives.ReadUInt32BigEndian(header[offset..]);
            product *= size;
            if (size == 0 || size > ImageLimits.MaximumContentBytes || product > ImageLimits.MaximumContentBytes)
            {
                throw CreateException(
                    path, $"offset {offset}, size of dimension {i + 1}: found {size}, expected at least 1 and at most "
                        + $"{ImageLimits.MaximumContentBytes} values in all");
            }

            sizes[i] = (int)size;
        }

        return sizes;
    }

    private static long CountUpTo(Stream stream, long limit)
    {
        var buffer = new byte[1 << 16];
        var count = 0L;
        while (count < limit)
        {
            var read = stream.Read(buffer, 0, (int)Math.Min(buffer.Length, limit - count));
            if (read == 0)
            {
                break;
            }

            count += read;
        }

        return count;
    }

    private static T TranslateErrors<T>(string path, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (InvalidDataException)
        {
            throw CreateException(path, "the gzip stream is damaged, expected a complete gzip file");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            throw CreateException(path, $"cannot be read: {failure.Message}");
        }
    }

    private static DataFormatException CreateException(string path, string problem) => new($"{path}: {problem}");
}
