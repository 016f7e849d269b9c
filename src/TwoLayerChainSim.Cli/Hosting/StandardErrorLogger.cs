using Microsoft.Extensions.Logging;

namespace TwoLayerChainSim.Cli.Hosting;

/// <summary>The logging provider that writes each message to standard error, as one undecorated line.</summary>
/// <remarks>
/// The console provider of .NET is not used, because it writes from a background queue. Its lines would appear out of
/// order with the progress line and the answer.
/// </remarks>
internal sealed class StandardErrorLogger(Terminal terminal) : ILoggerProvider, ILogger
{
    /// <summary>True if only errors are written. It is set once the option <c>--quiet</c> has been parsed.</summary>
    public bool IsQuiet { get; set; }

    /// <summary>Returns this instance, because all categories are written in the same way.</summary>
    public ILogger CreateLogger(string categoryName) => this;

    public bool IsEnabled(LogLevel logLevel) => logLevel >= (IsQuiet ? LogLevel.Error : LogLevel.Information);

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (IsEnabled(logLevel))
        {
            terminal.Error.WriteLine(formatter(state, exception));
        }
    }

    /// <summary>Returns null, because scopes are not shown.</summary>
    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    /// <summary>Does nothing, because standard error stays open.</summary>
    public void Dispose()
    {
    }
}
