using System.CommandLine.Help;
using Microsoft.Extensions.Logging;
using TwoLayerChainSim.Cli.Commands;
using TwoLayerChainSim.Cli.Hints;
using TwoLayerChainSim.Scenarios.Words;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Cli;

/// <summary>
/// The top level of the program. It parses the arguments, runs the chosen command, and turns each failure into error
/// lines and an exit code.
/// </summary>
/// <remarks>With the environment variable <c>TLC_DEBUG=1</c>, an unexpected exception keeps its stack trace.</remarks>
/// <param name="logger">The host's logging provider, to which the option <c>--quiet</c> is applied.</param>
internal sealed class CommandLine(
    IEnumerable<CommandGroup> groups, Terminal terminal, Interruption interruption, StandardErrorLogger logger)
{
    /// <summary>The lock for building and parsing, because all command lines of a process share the options.</summary>
    internal static readonly Lock SharedOptionsLock = new();

    /// <summary>Runs the command that the arguments name, and returns its exit code.</summary>
    public async Task<int> RunAsync(string[] args)
    {
        var parsed = Parse(args);

        // Parse errors are ignored for an action such as --help, which runs even if a required argument is missing.
        var ignoresErrors = parsed.Action is { ClearsParseErrors: true };
        if (parsed.Errors.Count > 0 && !ignoresErrors)
        {
            PrintParseErrors(parsed, args);
            return ExitCodes.BadInput;
        }

        logger.IsQuiet = parsed.GetValue(SharedOptions.Quiet);
        var exitCode = await InvokeAsync(parsed);
        if (exitCode == ExitCodes.BadInput)
        {
            PrintHints(parsed, args);
        }

        return exitCode;
    }

    private async Task<int> InvokeAsync(ParseResult parsed)
    {
        try
        {
            await DataOption.DownloadIfMissingAsync(terminal, parsed, interruption.Token);
            return await parsed.InvokeAsync(new InvocationConfiguration
            {
                Output = terminal.Out,
                Error = terminal.Error,
                EnableDefaultExceptionHandler = false,
                // The host handles Ctrl-C and SIGTERM, so the library's own handling is turned off.
                ProcessTerminationTimeout = null,
            });
        }
        catch (OperationCanceledException) when (interruption.ExitCode is { } code)
        {
            return code;
        }
        catch (Exception e) when (MemoryShortage.IsCauseOf(e))
        {
            Log.Error(MemoryShortage.Message);
            return ExitCodes.Failed;
        }
        catch (Exception e) when (e is InputException or ResultFolderException { IsBadInput: true })
        {
            foreach (var line in e.Message.Split('\n'))
            {
                Log.Error(ToSingleLine(line));
            }

            return ExitCodes.BadInput;
        }
        catch (Exception e) when (Environment.GetEnvironmentVariable("TLC_DEBUG") != "1")
        {
            Log.Error(ToSingleLine(e.Message));
            return ExitCodes.Failed;
        }
    }

    public static ParseResult Parse(Command root, IReadOnlyList<string> args)
    {
        lock (SharedOptionsLock)
        {
            // Turn off response files (@file arguments), so that a value may start with '@'.
            return root.Parse(args, new ParserConfiguration { ResponseFileTokenReplacer = null });
        }
    }

    private ParseResult Parse(string[] args)
    {
        lock (SharedOptionsLock)
        {
            var root = new RootCommand(
                "Simulates blockchain-based federated learning. In the two-layer design, devices keep a local chain "
                + "(LMUC), and sites (MEC nodes) a sharded global chain (GMUC).");
            root.Add(SharedOptions.Quiet);
            var commands = groups.SelectMany(group => group.Commands, (group, command) => (group.Heading, command))
                .ToLookup(entry => entry.Heading, entry => entry.command.Create());
            foreach (var command in commands.SelectMany(group => group))
            {
                root.Add(command);
            }

            root.Options.Remove(root.Options.OfType<HelpOption>().Single());
            root.Add(new HelpOption("--help", "-h") { Action = new HelpWithExample(commands) });
            var parsed = Parse(root, args);
            var respelled = OptionWords.Respell(parsed.CommandResult.Command, args);
            return respelled.SequenceEqual(args) ? parsed : Parse(root, respelled);
        }
    }

    private static string ToSingleLine(string message) =>
        string.Join(' ', message.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>Writes the parse errors and hints to standard error.</summary>
    /// <remarks>The default handling of System.CommandLine would print its help to standard output.</remarks>
    private static void PrintParseErrors(ParseResult parsed, string[] args)
    {
        var command = parsed.CommandResult.Command;
        IEnumerable<string> errors = command is RootCommand
            ? [DescribeMissingCommand(parsed)]
            : parsed.Errors.Select(error => ToSingleLine(error.Message));
        foreach (var error in errors)
        {
            Log.Error(error);
        }

        var commands = command.Subcommands.Select(known => new Term(TermKind.Command, known.Name, known.Description!));
        if (parsed.UnmatchedTokens is [var word, ..] && WordLookup.FindName(word, commands) is { } meant)
        {
            Log.Write(LogLevel.Error, $"did you mean '{meant}'?");
        }
        else
        {
            PrintHints(parsed, args);
        }

        var path = command is RootCommand ? "twolayerchain" : $"twolayerchain {command.Name}";
        Log.Write(LogLevel.Error, $"see {path} --help");
    }

    private static void PrintHints(ParseResult parsed, string[] args)
    {
        foreach (var line in new UnknownWords(parsed.CommandResult.Command, args).ListAdvice())
        {
            Log.Write(LogLevel.Error, line);
        }
    }

    private static string DescribeMissingCommand(ParseResult parsed)
    {
        var names = string.Join(", ", parsed.CommandResult.Command.Subcommands.Select(command => command.Name));
        return parsed.UnmatchedTokens is [var word, ..]
            ? $"unknown command or option '{word}'; commands: {names}"
            : $"No command given. Available commands: {names}";
    }
}
