using System.CommandLine;
using System.CommandLine.Completions;
using System.Text;
using TwoLayerChainSim.Cli;
using TwoLayerChainSim.Tests.Cli;
using static TwoLayerChainSim.Tests.Manual.ReferencePage;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>The generator of commands.md, which reads the definitions that the command line parses with.</summary>
internal static class CommandReference
{
    /// <summary>An option of at least this many commands is described once, and the commands only name it.</summary>
    private const int SharedFrom = 3;

    public static string Write()
    {
        var commands = OptionParents.CreateCommands();
        Option[] shared =
        [
            .. commands.SelectMany(command => command.Options).GroupBy(option => option)
                .Where(uses => uses.Count() >= SharedFrom).Select(uses => uses.Key)
                .OrderBy(option => option.Name, StringComparer.Ordinal),
        ];

        var text = new StringBuilder(FormatParagraph(
            string.Join(", ", commands.Select(command => $"[`{command.Name}`](#{command.Name})"))));
        text.Append("## Shared options\n\n");
        text.Append(FormatTable(["option", "meaning"], shared.Select(DescribeOption)));
        return text.AppendJoin("", commands.Select(command => DescribeCommand(command.Name, command, shared)))
            .ToString();
    }

    private static string DescribeCommand(string path, Command command, Option[] shared)
    {
        var options = command.Options.Where(option => !option.Hidden).ToLookup(shared.Contains);
        var usage = string.Join(' ', command.Arguments.Select(FormatUsage).Prepend($"twolayerchain {path}"));
        var alias = command.Aliases.Count == 0 ? "" : $" Alias: {FormatCode(command.Aliases)}.";
        var text = new StringBuilder($"## {path}\n\n");
        text.Append(FormatParagraph($"{Escape(command.Description)}. Usage: `{usage}`.{alias}"));
        if (command is CommandWithExample { Example: var example })
        {
            text.Append("```bash\n").Append(example).Append("\n```\n\n");
        }

        text.Append(FormatTable(
            ["argument or option", "meaning"],
            command.Arguments.Select(DescribeArgument).Concat(options[false].Select(DescribeOption))));
        if (options[true].Any())
        {
            var names = shared.ToLookup(options[true].Contains, option => option.Name);
            var list = names[false].Count() >= names[true].Count() ? FormatCode(names[true])
                : names[false].Any() ? $"all but {FormatCode(names[false])}"
                : "all";
            text.Append(FormatParagraph($"[Shared options](#shared-options): {list}."));
        }

        var subcommands = command.Subcommands.Select(inner => DescribeCommand($"{path} {inner.Name}", inner, shared));
        return text.AppendJoin("", subcommands).ToString();
    }

    private static string FormatUsage(Argument argument)
    {
        var name = $"<{argument.Name}>{(argument.Arity.MaximumNumberOfValues > 1 ? "..." : "")}";
        return argument.Arity.MinimumNumberOfValues == 0 ? $"[{name}]" : name;
    }

    private static string[] DescribeArgument(Argument argument)
    {
        // Some descriptions list the accepted words themselves.
        string[] words = [.. argument.GetCompletions(CompletionContext.Empty).Select(item => item.Label)];
        var isListed = words.All(word => argument.Description!.Contains(word, StringComparison.Ordinal));
        return [$"`<{argument.Name}>`", Escape(argument.Description) + (isListed ? "" : $" ({FormatCode(words)})")];
    }

    private static string[] DescribeOption(Option option)
    {
        var placeholder = option.ValueType == typeof(bool) ? "" : $" <{option.HelpName ?? option.Name.TrimStart('-')}>";
        if (placeholder.Length > 0 && option.Arity is { MinimumNumberOfValues: 0, MaximumNumberOfValues: 1 })
        {
            placeholder = $" [{placeholder.Trim()}]";
        }

        var remark = (option.HasDefaultValue ? option.GetDefaultValue() : null) switch
        {
            string word => $"; default: `{word}`",
            string[] { Length: > 0 } words => $": {FormatCode(words)}",
            _ => option.Required ? "; required" : "",
        };
        return [$"`{option.Name}{placeholder}`", Escape(option.Description) + remark];
    }
}
