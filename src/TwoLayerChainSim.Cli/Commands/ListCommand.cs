using TwoLayerChainSim.Cli.Hints;
using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Words;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Tables;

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
        var topic = new Argument<string[]>("what")
        {
            Description = $"{string.Join(", ", Topics)}, designs, attack, a key such as environment, or any words to "
                + "search for, such as stragglers. "
                + "By default the words to choose from: the main ones on a screen, and all in a pipe",
            Arity = ArgumentArity.ZeroOrMore,
        };
        topic.Validators.Add(SharedOptions.RejectOptions);
        topic.CompletionSources.Add([.. Topics, .. OverviewKeys]);
        var keys = new Option<bool>("--keys") { Description = "List all scenario keys instead of the choices" };
        var reproductions =
            new Option<bool>("--reproductions") { Description = "List the figures that reproduce can run" };
        var markdown = new Option<bool>("--markdown") { Description = "Print the key reference, topologies/README.md" };
        var command = new CommandWithExample(
            "list", "Lists what can be selected, or finds the option for your word, as in: list stragglers",
            example: "list scenarios", topic, [keys, reproductions, markdown, SharedOptions.Format]);
        command.Aliases.Add("ls");
        command.SetAction(parsed =>
        {
            var format = parsed.GetValue(SharedOptions.Format)!;
            var word = parsed.GetValue(topic) is [_, ..] words ? string.Join(' ', words) : null;
            var listed = FindKeys(word ?? Choices);
            if (listed.Length == 0)
            {
                RequireSearch(word!, hasSwitch: new[] { keys, reproductions, markdown }.Any(parsed.GetValue));
                WriteMatches(word!, parsed.RootCommandResult.Command, format);
            }
            else if (parsed.GetValue(markdown))
            {
                terminal.Out.Write(KeyDocument.ToMarkdown());
            }
            else if (word == "scenarios")
            {
                terminal.Write(CreateScenarioTable(), format);
            }
            else if (word == "metrics")
            {
                terminal.Write(CreateMetricTable(), format);
            }
            else if (word == "keys" || parsed.GetValue(keys))
            {
                terminal.Write(CreateKeyTable(), format);
            }
            else if (word == "reproductions" || parsed.GetValue(reproductions))
            {
                terminal.Write(CreateReproductionTable(), format);
            }
            else if (word is null && terminal.IsOutOnScreen && format is not ("json" or "csv"))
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

    /// <summary>Returns the key that a word names, all keys with choices for a topic, and otherwise none.</summary>
    private static ScenarioKey[] FindKeys(string word) => word switch
    {
        "attack" or "attacks" => [NamedAttacks.Key],
        "consensus" => [Flag.Consensus.ValueKey],
        "design" or "designs" => [CreateKeyOfDesigns()],
        _ => [.. KeysWithChoices.Where(key => Topics.Contains(word) || key.Path == word)],
    };

    /// <summary>Adds the short names and the built-in variants to the schemes.</summary>
    private static ScenarioKey CreateKeyOfDesigns()
    {
        var key = ScenarioKeys.Get(DesignNames.Key);
        var all = Term.ListDesigns().Select(design => new KeyChoice(design.Name, design.Description, "[P]"));
        return key with { Choices = [.. key.Choices.UnionBy(all, choice => choice.Name)] };
    }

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

    /// <summary>Refuses a misspelt list, whose table a script would expect, and a switch beside a search.</summary>
    private static void RequireSearch(string word, bool hasSwitch)
    {
        var problem = $"list: there is no list '{TextNode.Printable(word)}'";
        if (Topics.Concat(OverviewKeys).FirstOrDefault(name => WordLookup.IsTypo(word, name)) is { } meant)
        {
            throw new InputException($"{problem}; did you mean '{meant}'?");
        }

        if (hasSwitch)
        {
            throw new InputException($"{problem}; to search for it, leave out --keys, --reproductions and --markdown");
        }
    }

    /// <exception cref="InputException">Nothing matches the word.</exception>
    private void WriteMatches(string word, Command root, string format)
    {
        var search = new WordSearch(word, root);
        if (search.Matches.Count == 0)
        {
            throw new InputException(
                $"list: nothing matches '{TextNode.Printable(word)}'; try another word, or one of the lists "
                + string.Join(", ", Topics));
        }

        var table = ResultTable.Of(
            "matches", title: "", [new("options", match => match.Text), new("meaning", match => match.Meaning)],
            search.Matches);
        terminal.Write(format, TableWriter.ToJson(table), table, () =>
        {
            foreach (var line in search.ToLines())
            {
                terminal.Out.WriteLine(line);
            }
        });
    }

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
