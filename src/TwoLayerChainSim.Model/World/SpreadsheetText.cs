using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The text of a table in which <c>#</c> begins a comment. A row that begins with a spreadsheet's error, such as <c>#DIV/0!</c>, would
/// vanish as one; here that cell is quoted, so that it is reported like any other wrong value.
/// </summary>
internal sealed partial class SpreadsheetText(TextReader text) : TextReader
{
    private ReadOnlyMemory<char> _rest;

    public override int Read(char[] buffer, int index, int count) => Read(buffer.AsSpan(index, count));

    public override int Read(Span<char> buffer)
    {
        var filled = 0;
        while (filled < buffer.Length && HasMore())
        {
            var count = Math.Min(buffer.Length - filled, _rest.Length);
            _rest.Span[..count].CopyTo(buffer[filled..]);
            _rest = _rest[count..];
            filled += count;
        }

        return filled;
    }

    private bool HasMore()
    {
        if (_rest.IsEmpty && text.ReadLine() is { } line)
        {
            _rest = $"{LeadingError().Replace(line, "\"$0\"")}\n".AsMemory();
        }

        return !_rest.IsEmpty;
    }

    [GeneratedRegex(@"\A#(N/[AD]|NV|[¡¿]?[\p{Lu}/0]+[!?])(?=[,;|\s])")]
    private static partial Regex LeadingError();
}
