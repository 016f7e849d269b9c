using System.Text;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>
/// The loader of scenario files. It checks their size and encoding, and also finds the built-in scenarios.
/// </summary>
internal static class ScenarioText
{
    /// <summary>The size of the largest scenario file in bytes: 16 MiB.</summary>
    public const int SizeLimit = 16 << 20;

    private static readonly UTF8Encoding StrictUtf8 =
        new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <summary>
    /// Returns the text of a file, or of the shipped scenario or game of this name. On failure, it adds an error to the
    /// diagnostics and returns null.
    /// </summary>
    /// <param name="isGame">Whether the file describes a game.</param>
    public static string? LoadOrShipped(string file, bool isGame, DiagnosticList diagnostics)
    {
        var localCopy = $"{file}.yaml";
        if (ShippedScenario.Find(file, isGame) is not { } shipped)
        {
            var suggestionIfMissing =
                File.Exists(localCopy) ? localCopy : ShippedScenario.FindClosestName(file, isGame);
            return Load(file, diagnostics, suggestionIfMissing);
        }

        // The name is that of a built-in scenario. If the current folder has an edited file NAME.yaml, the user may
        // mean that file, so report an error instead of silently choosing one.
        if (File.Exists(localCopy) && !IsUnchangedCopy(localCopy, shipped, name: file))
        {
            diagnostics.Error(
                new ValueOrigin(file), key: "", "is a built-in name, but this folder has a file that differs from it",
                suggestion: localCopy);
            return null;
        }

        return shipped.Text;
    }

    /// <summary>Returns whether a file is an unedited copy of a built-in scenario.</summary>
    private static bool IsUnchangedCopy(string path, ShippedScenario shipped, string name)
    {
        var text = Load(path, new DiagnosticList());
        return text == shipped.Text || text == shipped.CopyNamed(name);
    }

    /// <summary>Returns the text of a file. On failure, it adds an error to the diagnostics and returns null.</summary>
    /// <param name="suggestion">The name to suggest if the file does not exist.</param>
    public static string? Load(string file, DiagnosticList diagnostics, string? suggestion = null)
    {
        if (file.Length == 0)
        {
            diagnostics.Error(new("command line"), key: "", "an argument is empty; name a file, or leave it out");
            return null;
        }

        var origin = new ValueOrigin(file);
        try
        {
            using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            var buffer = new byte[SizeLimit + 1]; // The extra byte reveals a file that is too large.
            var length = stream.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
            return Decode(buffer.AsSpan(0, length), origin, diagnostics);
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            diagnostics.Error(origin, key: "", "no such file", suggestion: suggestion);
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            diagnostics.Error(
                origin, key: "", Directory.Exists(file) ? "is a folder, not a file" : $"cannot be read: {e.Message}");
        }

        return null;
    }

    /// <summary>Decodes UTF-8 and drops a byte order mark. On failure, it reports an error and returns null.</summary>
    public static string? Decode(ReadOnlySpan<byte> bytes, ValueOrigin origin, DiagnosticList diagnostics)
    {
        var problem = bytes switch
        {
            { Length: > SizeLimit } => "larger than 16 MB; a scenario has a few hundred lines",
            _ when IsUtf16(bytes) => "is UTF-16; save it as UTF-8",
            _ when bytes.Contains((byte)0) => "contains NUL bytes; a scenario is a text file",
            _ => null,
        };
        if (problem is null)
        {
            try
            {
                var start = bytes.StartsWith(Encoding.UTF8.Preamble) ? Encoding.UTF8.Preamble.Length : 0;
                return StrictUtf8.GetString(bytes[start..]);
            }
            catch (DecoderFallbackException)
            {
                problem = "is not UTF-8; save it as UTF-8";
            }
        }

        diagnostics.Error(origin, key: "", problem);
        return null;
    }

    /// <summary>Detects UTF-16 by its byte order mark, or by the zero byte of a first ASCII character.</summary>
    private static bool IsUtf16(ReadOnlySpan<byte> bytes) =>
        bytes is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] or [0, not 0, ..] or [not 0, 0, ..];
}
