using Spectre.Console;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The role of a paragraph, which a screen shows by its style.</summary>
internal enum Emphasis
{
    None,
    Headline,
    Command,
    Warning,
}

/// <summary>Lines of an answer that belong together. Their text is the same with and without styles.</summary>
internal sealed record Paragraph(string[] Lines, Emphasis Emphasis = Emphasis.None)
{
    public const int Width = 80;

    public static Paragraph Blank { get; } = new([string.Empty]);

    public string Text => string.Join('\n', Lines);

    public static Paragraph Wrap(string text, Emphasis emphasis = Emphasis.None) =>
        new([.. TextTable.ToLines(text, Width)], emphasis);

    public void WriteTo(TextWriter writer, bool hasStyles)
    {
        if (!hasStyles || Emphasis == Emphasis.None)
        {
            Array.ForEach(Lines, writer.WriteLine);
            return;
        }

        var style = Emphasis switch
        {
            Emphasis.Headline => new Style(decoration: Decoration.Bold),
            Emphasis.Command => new Style(decoration: Decoration.Dim),
            _ => new Style(foreground: Color.Olive), // Spectre's name for the terminal's ordinary yellow.
        };
        var console = AnsiConsole.Create(new AnsiConsoleSettings
        {
            Ansi = AnsiSupport.Yes,
            ColorSystem = ColorSystemSupport.Standard,
            Interactive = InteractionSupport.No,
            Out = new AnsiConsoleOutput(writer),
        });

        // The lines are wrapped already, and a command must stay whole.
        console.Profile.Width = int.MaxValue;
        foreach (var line in Lines)
        {
            console.Write(new Text(line, style));
            writer.WriteLine();
        }
    }
}
