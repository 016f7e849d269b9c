namespace TwoLayerChainSim.Studies.Programs.Processes;

/// <summary>Blocking reads and writes on a program's standard streams that another thread can abort.</summary>
/// <remarks>
/// Killing a program may not end a blocked read, because a child process of the program can keep the pipe open. The
/// read itself must therefore be cancelled. Only asynchronous calls can be cancelled, and they cannot use spans, so
/// all data passes through a buffer.
/// </remarks>
/// <param name="input">The program's standard input.</param>
/// <param name="output">The program's standard output.</param>
/// <param name="abort">Makes current and later calls throw <see cref="OperationCanceledException"/>.</param>
internal sealed class AbortablePipes(Stream input, Stream output, CancellationToken abort)
{
    private const int BufferBytes = 1 << 18;

    private readonly byte[] _buffer = new byte[BufferBytes];

    /// <summary>Writes all bytes to the program.</summary>
    public void Write(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var count = Math.Min(bytes.Length, BufferBytes);
            bytes[..count].CopyTo(_buffer);
            input.WriteAsync(_buffer.AsMemory(0, count), abort).AsTask().GetAwaiter().GetResult();
            bytes = bytes[count..];
        }
    }

    /// <summary>Sends any bytes that the stream has buffered.</summary>
    public void Flush() => input.FlushAsync(abort).GetAwaiter().GetResult();

    /// <summary>Fills a span with bytes from the program.</summary>
    /// <exception cref="EndOfStreamException">The program closed its output.</exception>
    public void ReadExactly(Span<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var count = Math.Min(bytes.Length, BufferBytes);
            output.ReadExactlyAsync(_buffer, 0, count, abort).AsTask().GetAwaiter().GetResult();
            _buffer.AsSpan(0, count).CopyTo(bytes);
            bytes = bytes[count..];
        }
    }

    /// <summary>Closes the program's input, which tells it to exit.</summary>
    public void CloseInput()
    {
        try
        {
            input.Dispose();
        }
        catch (IOException)
        {
            // The program has already exited.
        }
    }
}
