namespace TwoLayerChainSim.Studies.Storage.Disk;

/// <summary>A streaming line reader that works on bytes and reports each line's file offset.</summary>
internal static class FileLines
{
    private const int InitialBufferBytes = 1 << 18;

    /// <summary>
    /// Yields the offset and bytes of each line, without its line feed. An unterminated last line is skipped, because
    /// an interrupted write may have left it incomplete.
    /// </summary>
    /// <remarks>The bytes are valid only until the next line is requested.</remarks>
    public static IEnumerable<(long Start, ReadOnlyMemory<byte> Line)> Read(Stream file)
    {
        var buffer = new byte[InitialBufferBytes];
        long bufferOffset = 0; // The file offset of the buffer's first byte.
        var begin = 0; // The start of the current line in the buffer.
        var searched = 0; // The end of the part that was searched for a line feed.
        var filled = 0; // The end of the valid bytes.
        while (true)
        {
            var lineFeedOffset = buffer.AsSpan(searched, filled - searched).IndexOf((byte)'\n');
            if (lineFeedOffset >= 0)
            {
                var end = searched + lineFeedOffset;
                yield return (bufferOffset + begin, buffer.AsMemory(begin, end - begin));
                begin = searched = end + 1;
                continue;
            }

            buffer.AsSpan(begin, filled - begin).CopyTo(buffer);
            bufferOffset += begin;
            filled -= begin;
            begin = 0;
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
