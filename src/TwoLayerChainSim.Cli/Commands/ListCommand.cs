using TwoLayerChainSim.Papers;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>list</c>, which prints the built-in scenarios, keys, metrics or reproductions. By default it prints
/// the choices: the words that a key such as <c>scheme</c> accepts.
/// </summary>
internal sealed class ListCommand(Terminal terminal) : ICliCommand
{
    public Command Create()
    {
        var topic = new Argument<string?>("what")
        {
            Description = "What to list; by default the words to choose from",
            Arity = ArgumentArity.ZeroOrOne,
        };
        topic.AcceptOnlyFromAmong("scenarios", "keys", "metrics", "reproductions");
        var keys = new Option<bool>("--keys") { Description = "List all scenario keys instead of the choices" };
        var reproductions =
            new Option<bool>("--reproductions") { Description = "List the figures that reproduce can run" };
        var markdown = new Option<bool>("--markdown") { Description = "Print the key reference, topologies/README.md" };
        var command = new CommandWithExample(
            "list", "Lists everything that can be selected, with its source", example: "list scenarios", topic,
            [keys, reproductions, markdown, SharedOptions.Format]);
        command.Aliases.Add("ls");
        command.SetAction(parsed =>
        {
            var format = parsed.GetValue(SharedOptions.Format)!;
            if (parsed.GetValue(markdown))
            {
                terminal.Out.Write(KeyDocument.ToMarkdown());
            }
            else if (parsed.GetValue(topic) == "scenarios")
            {
                terminal.Write(CreateScenarioTable(), format);
            }
            else if (parsed.GetValue(topic) == "metrics")
            {
                terminal.Write(CreateMetricTable(), format);
            }
            else if (parsed.GetValue(topic) == "keys" || parsed.GetValue(keys))
            {
                terminal.Write(CreateKeyTable(), format);
            }
            else if (parsed.GetValue(topic) == "reproductions" || parsed.GetValue(reproductions))
            {
                terminal.Write(CreateReproductionTable(), format);
            }
            else
            {
                // JSON and CSV get a single table; the text format gets one table per key.
                terminal.Write(
                    CreateTableOfAllChoices(), format, textTables: KeysWithChoices.Select(CreateChoiceTable));
            }

            return ExitCodes.Done;
        });
        return command;
    }

    /// <summary>
    /// The keys that take exactly one word from a fixed set. The fields of an entry of <c>faults:</c> count as keys.
    /// </summary>
    private static IEnumerable<ScenarioKey> KeysWithChoices =>
        ScenarioKeys.WithFaultFields.Where(key => !key.IsList && !key.Choices.IsEmpty);

    private static ResultTable CreateChoiceTable(ScenarioKey key) => ResultTable.Of(
        key.Path,
        title: "",
        [
            new(key.Path, choice => choice.Name + (choice.Name == key.Default ? " (default)" : "")),
            new("meaning", choice => choice.Description),
            new("source", choice => choice.Source),
        ],
        key.Choices);

    private static ResultTable CreateTableOfAllChoices() => ResultTable.Of(
        "choices",
        title: "",
        [
            new("key", row => row.Key.Path),
            new("word", row => row.Choice.Name),
            new("default", row => row.Choice.Name == row.Key.Default ? "yes" : ""),
            new("meaning", row => row.Choice.Description),
            new("source", row => row.Choice.Source),
        ],
        from key in KeysWithChoices
        from choice in key.Choices
        select (Key: key, Choice: choice));

    /// <summary>Lists each built-in scenario with the command that runs it and the question that it answers.</summary>
    private static ResultTable CreateScenarioTable() => ResultTable.Of(
        "scenarios",
        title: "",
        [
            new("command", scenario => scenario.Command),
            new("scenario", scenario => scenario.Name),
            new("question", scenario => scenario.Question),
        ],
        ShippedScenario.All);

    private static ResultTable CreateKeyTable() => ResultTable.Of(
        "keys",
        title: "",
        [
            new("key", key => key.Path),
            new("default", key => key.Default),
            new("allowed", key => key.Allowed),
            new("meaning", key => key.Description),
            new("source", key => key.Source),
        ],
        ScenarioKeys.WithFaultFields);

    private static ResultTable CreateMetricTable() => ResultTable.Of(
        "metrics",
        title: "",
        [
            new("metric", metric => metric.Name),
            new("unit", metric => metric.Unit),
            new("meaning", metric => metric.Meaning),
        ],
        MetricCatalog.RunMetrics);

    private static ResultTable CreateReproductionTable() => ResultTable.Of(
        "reproductions",
        title: "",
        [new("id", figure => figure.Id), new("shows", figure => figure.Title), new("source", figure => figure.Source)],
        ReproductionCatalog.All);
}
