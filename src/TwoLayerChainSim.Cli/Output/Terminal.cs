namespace TwoLayerChainSim.Cli.Output;

/// <summary>The two streams to which a command writes.</summary>
/// <remarks>No other type uses <see cref="Console"/>, so several commands can run in one process at once.</remarks>
/// <param name="Out">Standard output, for results.</param>
/// <param name="Error">Standard error, for messages and progress.</param>
internal sealed record Terminal(TextWriter Out, TextWriter Error)
{
    /// <summary>The streams of this process.</summary>
    public static Terminal OfProcess => new(Console.Out, Console.Error)
    {
        IsOutOnScreen = !Console.IsOutputRedirected,
        IsErrorOnScreen = !Console.IsErrorRedirected,
        GetWidth = () => Console.WindowWidth,
    };

    public bool IsOutOnScreen { get; init; }

    public bool IsErrorOnScreen { get; init; }

    /// <summary>The number of columns of the screen, which the user may change while a command runs.</summary>
    public Func<int> GetWidth { get; init; } = () => 80;
}
