using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>
/// A text reader that passes CSV text through, but puts quotation marks around a spreadsheet error value, such as
/// <c>#DIV/0!</c>, at the start of a line. The CSV parser then reads it as a cell, which is reported as invalid,
/// instead of silently skipping the row as a <c>#</c> comment.
/// </summary>
/// <param name="onComment">Receives the line number and the text of each comment.</param>
internal sealed partial class SpreadsheetText(TextReader text, Action<int, string>? onComment = null) : TextReader
{
    private ReadOnlyMemory<char> _restOfLine;
    private int _line;
    private bool _isInQuotedCell;

    /// <summary>Returns true for a spreadsheet's error value.</summary>
    public static bool IsError(string cell) => LeadingError().IsMatch($"{cell} ");

    public override int Read(char[] buffer, int index, int count) => Read(buffer.AsSpan(index, count));

    public override int Read(Span<char> buffer)
    {
        var filled = 0;
        while (filled < buffer.Length && TryFillLine())
        {
            var count = Math.Min(buffer.Length - filled, _restOfLine.Length);
            _restOfLine.Span[..count].CopyTo(buffer[filled..]);
            _restOfLine = _restOfLine[count..];
            filled += count;
        }

        return filled;
    }

    private bool TryFillLine()
    {
        if (_restOfLine.IsEmpty && text.ReadLine() is { } line)
        {
            var escaped = _isInQuotedCell ? line : LeadingError().Replace(line, "\"$0\"");
            _restOfLine = $"{escaped}\n".AsMemory();
            _line++;
            if (!_isInQuotedCell && escaped.StartsWith('#'))
            {
                onComment?.Invoke(_line, line);
            }
            else if (line.AsSpan().Count('"') % 2 == 1)
            {
                _isInQuotedCell = !_isInQuotedCell && OpenCell().IsMatch(line);
            }
        }

        return !_restOfLine.IsEmpty;
    }

    /// <summary>Matches error values in several languages, such as #N/A, #NV, #REF! and #¡VALOR!.</summary>
    [GeneratedRegex(@"\A#(N/[AD]|NV|[¡¿]?[\p{Lu}/0]+[!?])(?=[,;|\s])")]
    private static partial Regex LeadingError();

    /// <summary>Matches a quoted cell that continues in the next line.</summary>
    [GeneratedRegex("(\\A|[,;|\\s])\"([^\"]|\"\")*\\z")]
    private static partial Regex OpenCell();
}
