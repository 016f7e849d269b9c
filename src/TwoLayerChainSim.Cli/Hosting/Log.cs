using Microsoft.Extensions.Logging;

namespace TwoLayerChainSim.Cli.Hosting;

/// <summary>The commands' access to the host's logger, for notes, warnings and errors.</summary>
/// <remarks>
/// The logger belongs to the flow of control that called <see cref="Use"/>, including the threads that it starts.
/// Several hosts can therefore run in one process. Outside a host, all messages go straight to standard error.
/// </remarks>
internal static class Log
{
    private static readonly AsyncLocal<ILogger?> HostLogger = new();
    private static readonly ILogger DefaultLogger = new StandardErrorLogger(Terminal.OfProcess);

    /// <summary>True if notes and warnings are hidden.</summary>
    public static bool IsQuiet => !Logger.IsEnabled(LogLevel.Information);

    private static ILogger Logger => HostLogger.Value ?? DefaultLogger;

    /// <summary>Sends the messages of the current flow of control to a logger.</summary>
    public static void Use(ILogger logger) => HostLogger.Value = logger;

    /// <summary>Logs a line of information without a prefix, such as the speed of a campaign.</summary>
    public static void Status(string line) => Write(LogLevel.Information, line);

    public static void Note(string text) => Write(LogLevel.Information, $"note: {text}");

    public static void Warning(string text) => Write(LogLevel.Warning, $"warning: {text}");

    public static void Error(string text) => Write(LogLevel.Error, $"error: {text}");

    /// <summary>Logs a complete line, to which no prefix is added.</summary>
    public static void Write(LogLevel level, string line) => Logger.WriteLine(level, line);

    /// <summary>Logs a line literally. A message template would treat braces in a user's text as fields.</summary>
    public static void WriteLine(this ILogger logger, LogLevel level, string line) =>
        logger.Log(level, eventId: default, state: line, exception: null, formatter: (text, _) => text);
}
