using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Papers;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>list</c>, which prints the built-in scenarios, keys, metrics or reproductions. By default it prints
/// the choices: the words that a key such as <c>scheme</c> accepts. A screen gets only the main ones.
/// </summary>
internal sealed class ListCommand(Terminal terminal) : ICliCommand
{
    private const string Choices = "choices";

    private static readonly string[] Topics = ["scenarios", "keys", "metrics", "reproductions", Choices];

    private static readonly string[] OverviewKeys =
    [
        DesignNames.Key, Flag.Environment.Key, "incentive", "attacks.update-attack", "aggregation.check",
        "aggregation.rule", "gmuc.consensus",
    ];

    public Command Create()
    {
        var topic = new Argument<string?>("what")
        {
            Description = $"{string.Join(", ", Topics)}, or a key such as environment. "
                + "By default the words to choose from: the main ones on a screen, and all in a pipe",
            Arity = ArgumentArity.ZeroOrOne,
        };
        topic.CompletionSources.Add([.. Topics, .. OverviewKeys]);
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
            var listed = FindKeys(parsed.GetValue(topic) ?? Choices);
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
            else if (parsed.GetValue(topic) is null && terminal.IsOutOnScreen && format is not ("json" or "csv"))
            {
                WriteOverview();
            }
            else
            {
                // JSON and CSV get a single table; the text format gets one table per key.
                terminal.Write(CreateTableOfAllChoices(listed), format, textTables: listed.Select(CreateChoiceTable));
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

    /// <summary>Returns the key that a topic names, and all keys with choices for any other valid topic.</summary>
    /// <exception cref="InputException">The topic is unknown.</exception>
    private static ScenarioKey[] FindKeys(string topic) =>
        KeysWithChoices.Where(key => Topics.Contains(topic) || key.Path == topic).ToArray() is [_, ..] keys
            ? keys
            : throw new InputException(
                $"list: found '{TextNode.Printable(topic)}'; allowed: {string.Join(", ", Topics)}, "
                + "or a key that takes a word, such as environment");

    private static IEnumerable<string> ListWords(string key) => ScenarioKeys.Get(key).Choices
        .Select(choice => choice.Name).Concat(key == DesignNames.Key ? DesignNames.ListOthers() : []);

    private static ResultTable CreateChoiceTable(ScenarioKey key) => ResultTable.Of(
        key.Path,
        title: "",
        [
            new(key.Path, choice => choice.Name + (choice.Name == key.Default ? " (default)" : "")),
            new("meaning", choice => choice.Description),
            new("source", choice => choice.Source),
        ],
        key.Choices);

    private static ResultTable CreateTableOfAllChoices(ScenarioKey[] keys) => ResultTable.Of(
        "choices",
        title: "",
        [
            new("key", row => row.Key.Path),
            new("word", row => row.Choice.Name),
            new("default", row => row.Choice.Name == row.Key.Default ? "yes" : ""),
            new("meaning", row => row.Choice.Description),
            new("source", row => row.Choice.Source),
        ],
        from key in keys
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

    private void WriteOverview()
    {
        terminal.WriteAsText(
        [
            ResultTable.Of(
                "overview", title: "", [new("key", key => key), new("words", key => string.Join(", ", ListWords(key)))],
                OverviewKeys),
        ]);
        terminal.Out.WriteLine();
        terminal.WriteSentence(
            $"'list environment' explains the words of one key, and 'list {Choices}' those of all "
            + $"{KeysWithChoices.Count()}. Other lists: {string.Join(", ", Topics.Except([Choices]))}.");
    }
}
