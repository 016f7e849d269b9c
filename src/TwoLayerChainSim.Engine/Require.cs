using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Engine;

/// <summary>
/// Assertions that are checked in every build. A broken invariant fails the run instead of giving a wrong result.
/// </summary>
internal static class Require
{
    /// <summary>Asserts that <paramref name="condition"/> holds.</summary>
    /// <param name="message">The error message; it is formatted only if the condition is false.</param>
    public static void That(
        [DoesNotReturnIf(false)] bool condition,
        [InterpolatedStringHandlerArgument(nameof(condition))] ref InvariantMessage message)
    {
        if (!condition)
        {
            throw new InvariantException(message.ToText());
        }
    }

    /// <summary>Asserts that <paramref name="condition"/> holds, with a constant message.</summary>
    public static void That([DoesNotReturnIf(false)] bool condition, string message)
    {
        if (!condition)
        {
            throw new InvariantException(message);
        }
    }
}

/// <summary>A broken invariant of the simulator: a bug, not bad input.</summary>
internal sealed class InvariantException(string message) : Exception(message);

/// <summary>
/// Formats the message of <see cref="Require"/> only when the condition is false (no allocation otherwise).
/// </summary>
[InterpolatedStringHandler]
internal ref struct InvariantMessage
{
    private DefaultInterpolatedStringHandler _inner;
    private readonly bool _enabled;

    /// <summary>Called by the compiler.</summary>
    public InvariantMessage(int literalLength, int formattedCount, bool condition, out bool shouldAppend)
    {
        _enabled = shouldAppend = !condition;
        _inner = _enabled
            ? new DefaultInterpolatedStringHandler(
                literalLength, formattedCount, System.Globalization.CultureInfo.InvariantCulture)
            : default;
    }

    /// <summary>Called by the compiler for a literal part.</summary>
    public void AppendLiteral(string value) => _inner.AppendLiteral(value);

    /// <summary>Appends an interpolated value; called by the compiler.</summary>
    public void AppendFormatted<T>(T value) => _inner.AppendFormatted(value);

    /// <summary>Returns the message; empty if the condition was true.</summary>
    public string ToText() => _enabled ? _inner.ToStringAndClear() : string.Empty;
}
