using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace TwoLayerChainSim.Cli;

/// <summary>The standard help of System.CommandLine, with the commands in groups and an example.</summary>
/// <param name="groups">The commands by their heading.</param>
internal sealed class HelpWithExample(HelpAction help, ILookup<string, Command> groups) : SynchronousCommandLineAction
{
    private const int OptionsWidth = 110;
    private const int OverviewWidth = 80;
    private const int NameWidth = 15;

    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        var output = parseResult.InvocationConfiguration.Output;
        if (parseResult.CommandResult.Command is CommandWithExample command)
        {
            help.MaxWidth = OptionsWidth;
            help.Invoke(parseResult);
            output.WriteLine($"Example:\n  {command.Example}");
            return ExitCodes.Done;
        }

        var root = parseResult.RootCommandResult.Command;
        output.WriteLine($"{root.Description}\n\nUsage:\n  twolayerchain <command> [options]\n");
        foreach (var group in groups)
        {
            WriteSection(output, group.Key, group);
        }

        WriteSection(output, "Options:", root.Options);
        output.WriteLine("Example:\n  twolayerchain run");
        return ExitCodes.Done;
    }

    private static void WriteSection(TextWriter output, string heading, IEnumerable<Symbol> symbols)
    {
        output.WriteLine(heading);
        foreach (var symbol in symbols)
        {
            foreach (var (index, line) in TextTable.ToLines(symbol.Description!, OverviewWidth - NameWidth).Index())
            {
                output.WriteLine((index == 0 ? $"  {symbol.Name}" : "").PadRight(NameWidth) + line);
            }
        }

        output.WriteLine();
    }
}
