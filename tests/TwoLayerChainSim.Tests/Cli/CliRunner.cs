using System.Diagnostics;
using System.Text;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Cli;

/// <summary>What a call of the program did. Its lines end with LF, also where the system writes CRLF.</summary>
/// <param name="ExitCode">Exit code.</param>
/// <param name="Out">Standard output.</param>
/// <param name="Error">Standard error.</param>
internal sealed record CliResult(int ExitCode, string Out, string Error)
{
    public string Out { get; init; } = Out.Replace("\r\n", "\n", StringComparison.Ordinal);

    public string Error { get; init; } = Error.Replace("\r\n", "\n", StringComparison.Ordinal);
}

/// <summary>Calls the program as a child process in its own temporary working directory.</summary>
internal sealed class CliRunner : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Compiling = TimeSpan.FromMinutes(5);

    private static readonly string[] CommandsWithShortAnswer =
    [
        "compare", "run", "sweep", "stress", "map", "plan", "calibrate", "reproduce", "game", "collect", "why",
        "campaign",
    ];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tlc-");

    /// <summary>The working directory of the calls.</summary>
    public string Folder => _folder.FullName;

    /// <summary>Environment variables of the calls, on top of those of the test.</summary>
    public Dictionary<string, string> Environment { get; } = [];

    /// <summary>Writes a file into the working directory.</summary>
    public string Write(string name, string text)
    {
        var path = Path.Combine(Folder, name);
        File.WriteAllText(path, text);
        return name;
    }

    /// <summary>
    /// Path of the assembly to run: the built program, or the test assembly with its scripted experiment.
    /// </summary>
    public string Program { get; init; } = Path.Combine(
        SourceTree.Root, "src", "TwoLayerChainSim.Cli", "bin", SourceTree.Configuration, "net11.0",
        "twolayerchain.dll");

    /// <summary>Calls the program and waits for its end.</summary>
    public CliResult Run(params string[] arguments)
    {
        using var process = Start(arguments);
        return Finish(process);
    }

    /// <summary>Starts the program.</summary>
    public Process Start(params string[] arguments) => StartProgram("dotnet", [Program, .. AddVerbose(arguments)]);

    /// <summary>Adds --verbose to a command with a short answer, because most tests check the details.</summary>
    public static string[] AddVerbose(string[] arguments) =>
        arguments is [var command, ..] and not ["campaign", "replay", ..] && CommandsWithShortAnswer.Contains(command)
            && !arguments.Contains("--verbose")
            ? [arguments[0], "--verbose", .. arguments[1..]]
            : arguments;

    /// <summary>Calls another program in the same way.</summary>
    public CliResult Execute(string program, params string[] arguments)
    {
        using var process = StartProgram(program, arguments);
        return Finish(process, Compiling);
    }

    public Process StartProgram(string program, string[] arguments)
    {
        // Below a shell's background job SIGINT is ignored by inheritance; GNU env gives it its meaning back.
        var start = OperatingSystem.IsLinux()
            ? new ProcessStartInfo("env", ["--default-signal=INT", program, .. arguments])
            : new ProcessStartInfo(program, arguments);
        start.WorkingDirectory = Folder;
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        start.StandardOutputEncoding = start.StandardErrorEncoding = Encoding.UTF8;
        foreach (var (name, value) in Environment)
        {
            start.Environment[name] = value;
        }

        return Process.Start(start)!;
    }

    /// <summary>Waits for the end of a started program.</summary>
    /// <param name="patience">After this time it is ended and the test fails. Default a minute.</param>
    public static CliResult Finish(Process process, TimeSpan? patience = null)
    {
        var output = process.StandardOutput.ReadToEndAsync();
        var error = process.StandardError.ReadToEndAsync();
        if (!process.WaitForExit(patience ?? Patience))
        {
            process.Kill(entireProcessTree: true);
            throw new TimeoutException($"the program did not end within {(patience ?? Patience).TotalSeconds:0} s");
        }

        return new(process.ExitCode, output.GetAwaiter().GetResult(), error.GetAwaiter().GetResult());
    }

    /// <inheritdoc/>
    public void Dispose() => _folder.Delete(recursive: true);
}
