using System.Buffers.Binary;
using System.Text;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Images;

/// <summary>An array of whole numbers from 0 to 255, read from NumPy's format (numpy.lib.format).</summary>
/// <param name="Shape">The sizes of the dimensions, each at least 1.</param>
/// <param name="Values">The values in row-major order.</param>
internal sealed partial record NpyArray(int[] Shape, byte[] Values)
{
    /// <summary>The offset of the header's length, after the magic text and the two bytes of the version.</summary>
    private const int LengthOffset = 8;

    /// <summary>The longest header that NumPy itself reads.</summary>
    private const int MaximumHeaderLength = 10_000;

    private const string SaveAdvice = "save whole numbers from 0 to 255, as numpy.uint8";

    /// <summary>Parses the content of a .npy file.</summary>
    /// <param name="source">The file and the array's name, with which an error message begins.</param>
    /// <exception cref="DataFormatException">The content is damaged, or holds other values.</exception>
    public static NpyArray Parse(ReadOnlySpan<byte> content, string source)
    {
        var header = ReadHeader(content, out var dataOffset);
        var (type, sizes) = (TypeField().Match(header), ShapeField().Match(header));
        if (!type.Success || !sizes.Success)
        {
            throw new DataFormatException($"{source}: found no header of a plain NumPy array; {SaveAdvice}");
        }

        if (IntegerType().Match(type.Groups[1].Value) is not { Success: true } integer)
        {
            throw new DataFormatException(
                $"{source}: found the type '{UserText.Quote(type.Groups[1].Value)}'; {SaveAdvice}, or "
                + ImageLimits.ProgramAdvice);
        }

        int[] shape = [.. sizes.Groups[1].Captures.Select(size => int.Parse(size.Value, CultureInfo.InvariantCulture))];
        if (FortranOrder().IsMatch(header) && shape.Count(size => size > 1) > 1)
        {
            throw new DataFormatException($"{source}: found Fortran order; save numpy.ascontiguousarray of the array");
        }

        var width = integer.Groups["width"].Value[0] - '0';
        var data = content[dataOffset..];
        var declaredBytes = shape.Aggregate((double)width, (product, size) => product * size);
        if (data.IsEmpty || data.Length != declaredBytes)
        {
            throw new DataFormatException(
                $"{source}: found {data.Length} bytes for the shape {FormatShape(shape)}; expected "
                + $"{(declaredBytes == 0 ? "at least one value" : $"{declaredBytes}")}");
        }

        var isBigEndian = integer.Groups["order"].Value == ">";
        var isSigned = integer.Groups["kind"].Value == "i";
        return new NpyArray(shape, Narrow(data, width, isBigEndian, isSigned, source));
    }

    public static string FormatShape(IEnumerable<int> shape) => $"({string.Join(", ", shape)})";

    /// <summary>Returns the text of the header, a Python dictionary; empty if the content has none.</summary>
    private static string ReadHeader(ReadOnlySpan<byte> content, out int dataOffset)
    {
        dataOffset = 0;
        if (content.Length < LengthOffset + 4 || content[0] != 0x93 || !content[1..].StartsWith("NUMPY"u8))
        {
            return "";
        }

        var majorVersion = content[LengthOffset - 2];
        var (start, length) = majorVersion == 1
            ? (LengthOffset + 2, BinaryPrimitives.ReadUInt16LittleEndian(content[LengthOffset..]))
            : (LengthOffset + 4, BinaryPrimitives.ReadUInt32LittleEndian(content[LengthOffset..]));
        if (length > Math.Min(MaximumHeaderLength, content.Length - start))
        {
            return "";
        }

        dataOffset = start + (int)length;
        return Encoding.Latin1.GetString(content[start..dataOffset]);
    }

    /// <summary>Returns the lowest byte of each integer, after checking that it holds the whole value.</summary>
    private static byte[] Narrow(ReadOnlySpan<byte> data, int width, bool isBigEndian, bool isSigned, string source)
    {
        if (width == 1 && !isSigned)
        {
            return data.ToArray();
        }

        var values = new byte[data.Length / width];
        for (var i = 0; i < values.Length; i++)
        {
            var integer = data.Slice(i * width, width);
            values[i] = isBigEndian ? integer[^1] : integer[0];
            var higherBytes = isBigEndian ? integer[..^1] : integer[1..];
            var isNegativeByte = width == 1 && values[i] > sbyte.MaxValue;
            if (isNegativeByte || higherBytes.ContainsAnyExcept((byte)0))
            {
                var value = new System.Numerics.BigInteger(integer, isUnsigned: !isSigned, isBigEndian);
                throw new DataFormatException($"{source}: value {i}: found {value}, expected 0..255");
            }
        }

        return values;
    }

    [GeneratedRegex(@"'descr':\s*'([^']*)'")]
    private static partial Regex TypeField();

    [GeneratedRegex(@"\A(?<order>[<>|])(?<kind>[iu])(?<width>[1248])\z")]
    private static partial Regex IntegerType();

    /// <summary>Matches up to eight sizes. Python 2, which wrote Keras's files, may put an L after a number.</summary>
    [GeneratedRegex(@"'shape':\s*\((?:([0-9]{1,9})L?(?:,\s*|(?=\)))){1,8}\)")]
    private static partial Regex ShapeField();

    [GeneratedRegex(@"'fortran_order':\s*True")]
    private static partial Regex FortranOrder();
}
