using System.CommandLine;
using System.Reflection;
using TwoLayerChainSim.Cli;
using TwoLayerChainSim.Cli.Commands;

namespace TwoLayerChainSim.Tests.Cli;

/// <summary>Keeps thousands of command lines in one process from taking quadratic time.</summary>
/// <remarks>
/// System.CommandLine appends each command to a linked list in each of its options, and has no method to remove one.
/// The program builds one command line, but all command lines of the tests share the static options.
/// </remarks>
internal static class OptionParents
{
    private static readonly PropertyInfo FirstParent =
        typeof(Symbol).GetProperty("FirstParent", BindingFlags.Instance | BindingFlags.NonPublic)!;

    private static Option[]? _options;

    /// <summary>Creates the commands without their services, which they need only to run.</summary>
    public static Command[] CreateCommands()
    {
        lock (CommandLine.SharedOptionsLock)
        {
            return [.. CommandCatalog.Create(terminal: null!, interruption: null!, runner: null!)
                .SelectMany(group => group.Commands, (_, command) => command.Create())];
        }
    }

    public static void Clear()
    {
        lock (CommandLine.SharedOptionsLock)
        {
            _options ??= [SharedOptions.Quiet, .. CreateCommands().SelectMany(command => command.Options).Distinct()];
            Array.ForEach(_options, option => FirstParent.SetValue(option, value: null));
        }
    }
}
