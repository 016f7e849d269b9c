namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>The lines of a file, one after the other, however long the file is.</summary>
internal static class FileLines
{
    private const int FirstBuffer = 1 << 18;

    /// <summary>Where each line that ends begins, and its bytes without the end, which are valid until the next one.</summary>
    public static IEnumerable<(long Start, ReadOnlyMemory<byte> Line)> Of(Stream file)
    {
        var buffer = new byte[FirstBuffer];
        long before = 0; // Bytes of the file before those in the buffer.
        for (int begin = 0, searched = 0, filled = 0; ;)
        {
            var end = buffer.AsSpan(searched, filled - searched).IndexOf((byte)'\n');
            if (end >= 0)
            {
                end += searched;
                yield return (before + begin, buffer.AsMemory(begin, end - begin));
                begin = searched = end + 1;
                continue;
            }

            buffer.AsSpan(begin, filled - begin).CopyTo(buffer);
            (before, filled, begin) = (before + begin, filled - begin, 0);
            searched = filled;
            if (filled == buffer.Length)
            {
                Array.Resize(ref buffer, (int)Math.Min(Array.MaxLength, 2L * buffer.Length));
            }

            var read = file.Read(buffer, filled, buffer.Length - filled);
            if (read == 0)
            {
                yield break;
            }

            filled += read;
        }
    }
}
