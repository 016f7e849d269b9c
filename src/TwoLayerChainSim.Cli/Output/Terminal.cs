using TwoLayerChainSim.Commands.Pipeline;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The two streams to which a command writes.</summary>
/// <remarks>No other type uses <see cref="Console"/>, so several commands can run in one process at once.</remarks>
/// <param name="Out">Standard output, for results.</param>
/// <param name="Error">Standard error, for messages and progress.</param>
internal sealed record Terminal(TextWriter Out, TextWriter Error)
{
    /// <summary>The streams of this process. Files and pipes get UTF-8, and a screen gets its own encoding.</summary>
    public static Terminal OfProcess => new(
        Console.IsOutputRedirected ? EnsureUnicode(Console.Out, Console.OpenStandardOutput) : Console.Out,
        Console.IsErrorRedirected ? EnsureUnicode(Console.Error, Console.OpenStandardError) : Console.Error)
    {
        IsOutOnScreen = !Console.IsOutputRedirected,
        IsErrorOnScreen = !Console.IsErrorRedirected,
        GetWidth = () => Console.WindowWidth,
        HasStyles = !Console.IsOutputRedirected && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("NO_COLOR"))
            && Spectre.Console.AnsiConsole.Profile.Capabilities.Ansi,
    };

    public bool IsOutOnScreen { get; init; }

    public bool IsErrorOnScreen { get; init; }

    /// <summary>True if answers get bold and coloured text.</summary>
    public bool HasStyles { get; init; }

    /// <summary>The paragraphs that the reader saw before the study ended. The answer does not repeat them.</summary>
    public HashSet<string> ShownEarly { get; } = [];

    /// <summary>The receiver of a study's outcome if another command presents it; null to print it.</summary>
    public Action<ExperimentOutcome>? TakeOutcome { get; init; }

    /// <summary>That command's receiver of a verdict that is known early; null if it waits for the outcome.</summary>
    public Action<string>? TakeEarlyVerdict { get; init; }

    /// <summary>The number of columns of the screen, which the user may change while a command runs.</summary>
    public Func<int> GetWidth { get; init; } = () => 80;

    public void WriteParagraphs(IEnumerable<Paragraph> paragraphs)
    {
        var isAfterBlank = false;
        foreach (var paragraph in paragraphs.Where(part => part.Lines.Length > 0))
        {
            var (isBlank, isShown) = (paragraph == Paragraph.Blank, ShownEarly.Remove(paragraph.Text));
            if (!isShown && !(isAfterBlank && isBlank))
            {
                paragraph.WriteTo(Out, HasStyles);
            }

            // A blank line follows whatever was shown early.
            isAfterBlank = isBlank || isShown;
        }
    }

    /// <summary>Replaces a writer that uses a code page by one that writes UTF-8 without a byte order mark.</summary>
    /// <remarks>Setting <see cref="Console.OutputEncoding"/> would change the user's shell too on Windows.</remarks>
    private static TextWriter EnsureUnicode(TextWriter writer, Func<Stream> openStream) =>
        writer.Encoding.WebName.StartsWith("utf-", StringComparison.Ordinal)
            ? writer
            : TextWriter.Synchronized(new StreamWriter(openStream()) { AutoFlush = true });
}
