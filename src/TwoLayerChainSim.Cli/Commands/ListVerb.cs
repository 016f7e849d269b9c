using TwoLayerChainSim.Papers;

namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>list</c>: everything that can be selected, with its source paper.</summary>
internal sealed class ListVerb : IVerb
{
    public Command Create()
    {
        var what = new Argument<string?>("what")
        {
            Description = "What to list; by default the words to choose from",
            Arity = ArgumentArity.ZeroOrOne,
        };
        what.AcceptOnlyFromAmong("scenarios", "keys", "reproductions");
        var keys = new Option<bool>("--keys") { Description = "List all scenario keys instead of the choices" };
        var reproductions = new Option<bool>("--reproductions") { Description = "List the figures that reproduce can run" };
        var markdown = new Option<bool>("--markdown") { Description = "Print the key reference, topologies/README.md" };
        var command = new VerbCommand(
            "list", "Lists everything that can be selected, with its source", "list scenarios", what,
            [keys, reproductions, markdown, SharedOptions.Format]);
        command.Aliases.Add("ls");
        command.SetAction(parsed =>
        {
            if (parsed.GetValue(markdown))
            {
                Console.Out.Write(KeyDocument.ToMarkdown());
            }
            else
            {
                Write(
                    parsed.GetValue(what) == "scenarios" ? Scenarios()
                        : parsed.GetValue(what) == "keys" || parsed.GetValue(keys) ? Keys()
                        : parsed.GetValue(what) == "reproductions" || parsed.GetValue(reproductions) ? Reproductions() : null,
                    parsed.GetValue(SharedOptions.Format)!);
            }

            return ExitCodes.Done;
        });
        return command;
    }

    private static void Write(ResultTable? table, string format) => TableWriter.Write(
        table ?? Choices(),
        format,
        table is null ? ScenarioKeys.WithFaultFields.Where(key => key is { IsList: false, Choices.IsEmpty: false }).Select(Choices) : null);

    /// <summary>For people: the words of one key.</summary>
    private static ResultTable Choices(ScenarioKey key) => ResultTable.Of(
        key.Path,
        "",
        [
            new(key.Path, choice => choice.Name + (choice.Name == key.Default ? " (default)" : "")),
            new("meaning", choice => choice.Description),
            new("source", choice => choice.Source),
        ],
        key.Choices);

    private static ResultTable Choices() => ResultTable.Of(
        "choices",
        "",
        [
            new("key", row => row.Key.Path),
            new("word", row => row.Choice.Name),
            new("default", row => row.Choice.Name == row.Key.Default ? "yes" : ""),
            new("meaning", row => row.Choice.Description),
            new("source", row => row.Choice.Source),
        ],
        from key in ScenarioKeys.WithFaultFields
        where key is { IsList: false, Choices.IsEmpty: false }
        from choice in key.Choices
        select (Key: key, Choice: choice));

    private static ResultTable Scenarios() => ResultTable.Of(
        "scenarios",
        "",
        [new("command", one => one.Verb), new("scenario", one => one.Name), new("question", one => one.Question)],
        ShippedScenario.All);

    private static ResultTable Keys() => ResultTable.Of(
        "keys",
        "",
        [
            new("key", key => key.Path),
            new("default", key => key.Default),
            new("allowed", key => key.Allowed),
            new("meaning", key => key.Description),
            new("source", key => key.Source),
        ],
        ScenarioKeys.WithFaultFields);

    private static ResultTable Reproductions() => ResultTable.Of(
        "reproductions",
        "",
        [new("id", one => one.Id), new("shows", one => one.Title), new("source", one => one.Source)],
        ReproductionCatalog.All);
}
