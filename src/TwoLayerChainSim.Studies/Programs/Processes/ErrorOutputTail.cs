namespace TwoLayerChainSim.Studies.Programs.Processes;

/// <summary>The last lines that a program wrote to its standard error, kept for failure messages.</summary>
internal sealed class ErrorOutputTail
{
    private const int MaximumLines = 4;
    private const int MaximumLineLength = 300;

    private readonly Queue<string> _lines = new();

    /// <summary>Returns the kept lines, the oldest first.</summary>
    public string[] GetLines()
    {
        lock (_lines)
        {
            return [.. _lines];
        }
    }

    /// <summary>Keeps a line, and drops the oldest one beyond the limit.</summary>
    /// <remarks>Blank lines are skipped, and so are those with which Python underlines the line above.</remarks>
    public void Add(string line)
    {
        var text = line.Trim();
        if (text.Trim('^', '~').Length == 0)
        {
            return;
        }

        lock (_lines)
        {
            _lines.Enqueue(text[..Math.Min(text.Length, MaximumLineLength)]);
            if (_lines.Count > MaximumLines)
            {
                _lines.Dequeue();
            }
        }
    }
}
