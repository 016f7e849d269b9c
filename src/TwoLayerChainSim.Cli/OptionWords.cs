using System.CommandLine.Completions;

namespace TwoLayerChainSim.Cli;

/// <summary>The acceptance of an option's words in any case, as in <c>--format JSON</c>.</summary>
/// <remarks>An option's words are its completions, so paths and free texts stay as they were typed.</remarks>
internal static class OptionWords
{
    public static string[] Respell(Command command, string[] arguments)
    {
        string[] respelled = [.. arguments];
        foreach (var (index, argument) in arguments.Index())
        {
            var parts = argument.Split('=', 2);
            if (command.Options.FirstOrDefault(known => known.Name == parts[0]) is not { } option)
            {
                continue;
            }

            if (parts is [var name, var value])
            {
                respelled[index] = $"{name}={RespellList(option, value)}";
            }
            else if (index + 1 < arguments.Length)
            {
                respelled[index + 1] = RespellList(option, arguments[index + 1]);
            }
        }

        return respelled;
    }

    private static string RespellList(Option option, string list)
    {
        if (option is Option<bool> || list.Contains('=') || !list.Any(char.IsUpper))
        {
            return list;
        }

        var words = option.GetCompletions(CompletionContext.Empty).Select(completion => completion.Label);
        return string.Join(',', list.Split(',').Select(item => Spelling.MatchCase(item, words)));
    }
}
