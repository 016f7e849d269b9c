using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using TwoLayerChainSim.Commands;

namespace TwoLayerChainSim.Cli;

/// <summary>The help, with the commands or options in groups, and an example.</summary>
/// <param name="groups">The commands by their heading.</param>
internal sealed class HelpWithExample(ILookup<string, Command> groups) : SynchronousCommandLineAction
{
    private const int Width = 80;
    private const int CommandWidth = 15;
    private const int OptionWidth = 27;

    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        var output = parseResult.InvocationConfiguration.Output;
        if (parseResult.CommandResult.Command is CommandWithExample command)
        {
            WriteCommand(output, command, parseResult);
            output.WriteLine($"Example:\n  {command.Example}");
            return ExitCodes.Done;
        }

        var root = parseResult.RootCommandResult.Command;
        output.WriteLine(string.Join('\n', TextTable.ToLines(root.Description!, Width)));
        output.WriteLine("\nUsage: twolayerchain <command> [options]\n");
        foreach (var group in groups)
        {
            WriteSection(output, group.Key, group, CommandWidth);
        }

        WriteSection(output, "Options:", root.Options, CommandWidth);
        output.WriteLine("Example:\n  twolayerchain tour");
        return ExitCodes.Done;
    }

    private static void WriteCommand(TextWriter output, Command command, ParseResult parsed)
    {
        var path = parsed.Tokens.Where(token => token.Type == TokenType.Command).Select(token => token.Value);
        var arguments = command.Arguments.Select(
            one => one.Arity.MinimumNumberOfValues == 0 ? $"[{Name(one)}]" : Name(one));
        output.WriteLine(string.Join('\n', TextTable.ToLines(command.Description!, Width)));

        var options = command.Options.Where(option => !option.Hidden).Append(SharedOptions.Quiet).ToArray();
        var deployment = options.Contains(QuestionOptions.All[0]) ? QuestionOptions.All.Intersect(options) : [];
        var execution = options.IntersectBy(SharedOptions.ExecutionOptions.Select(one => one.Name), one => one.Name);
        var isBrief =
            deployment.Any() && options.Contains(SharedOptions.Verbose) && !parsed.GetValue(SharedOptions.Verbose);
        arguments = isBrief ? ["[<scenario file or built-in name>]"] : arguments;
        output.WriteLine($"\nUsage: twolayerchain {string.Join(' ', path.Concat(arguments))} [options]\n");
        var columns = isBrief ? SharedOptions.DataOptions.Except([SharedOptions.Data]) : [];

        // An option that refines another, as --trace-node does --trace, is only named in the brief help.
        // So is --scheme, since --designs does the same.
        var refinements = options.Except(execution).Where(option => isBrief
            && (option == SharedOptions.Scheme
                || options.Any(other => option.Name.StartsWith($"{other.Name}-", StringComparison.Ordinal))));

        // The line of --model-size names --parameters, and that of --incentive names --budget.
        var ownLines = deployment.Except(columns)
            .Where(option => !isBrief || (option.Name != Flag.Parameters.Option && option.Name != Flag.Budget.Option));
        (string Heading, IEnumerable<Symbol> Symbols)[] sections =
        [
            ("Arguments:", isBrief ? [] : command.Arguments), (NameDeployment(command), ownLines),
            ("Options:", options.Except(deployment).Except(execution).Except(refinements)),
            ("Execution and output:", isBrief ? [] : execution), ("Commands:", command.Subcommands),
        ];
        foreach (var (heading, symbols) in sections.Where(section => section.Symbols.Any()))
        {
            WriteSection(output, heading, symbols, OptionWidth, isBrief);
        }

        if (isBrief)
        {
            var names = columns.Concat(refinements).Concat(execution).Select(NameBriefly);
            var lines = TextTable.ToLines(string.Join(", ", names), Width - 2);
            output.WriteLine("Tables, execution and output (--help --verbose explains all options in full):");
            output.WriteLine($"  {string.Join("\n  ", lines)}\n");
        }
    }

    private static string NameDeployment(Command command) =>
        command is CommandWithExample { Study.Terms.Lists: not ListUse.Refused }
            ? "Deployment (most take a list, as in --attackers 0,20% --consensus pbft,raft):"
            : "Deployment:";

    private static string NameBriefly(Option option) =>
        option == SharedOptions.Output ? $"{option.Name} (table.csv, table.md, LaTeX table.tex)" : option.Name;

    private static string Name(Symbol symbol) => symbol switch
    {
        Option { HelpName: { } value } => $"{symbol.Name} <{value}>",
        Argument argument => $"<{argument.HelpName ?? argument.Name}>",
        _ => symbol.Name,
    };

    /// <param name="isBrief">True to write only the first clause of each description.</param>
    private static void WriteSection(
        TextWriter output, string heading, IEnumerable<Symbol> symbols, int nameWidth, bool isBrief = false)
    {
        output.WriteLine(heading);
        foreach (var symbol in symbols)
        {
            var name = $"  {Name(symbol)}";
            var text = symbol.Description!;
            text = isBrief ? text.Split([". ", "; ", " ("], StringSplitOptions.None)[0] : text;
            var lines = TextTable.ToLines(text, Width - nameWidth);
            foreach (var (index, line) in (name.Length < nameWidth ? lines : lines.Prepend("")).Index())
            {
                output.WriteLine(((index == 0 ? name : "").PadRight(nameWidth) + line).TrimEnd());
            }
        }

        output.WriteLine();
    }
}
