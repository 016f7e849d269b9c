using System.CommandLine.Parsing;
using TwoLayerChainSim.Scenarios.Files.Tables;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Cli;

/// <summary>The options that mean the same in every command, and the methods that create and read options.</summary>
/// <remarks>
/// An option that sets a scenario key keeps its value as text until the scenario reader validates it, so the user's
/// locale never affects a number. "(key x)" in a description names the scenario key that the option sets.
/// </remarks>
internal static class SharedOptions
{
    public static Option<string?> Seed { get; } =
        CreateTextOption("--seed", "Seed of all random streams", "n");

    /// <summary>The option that sets the number of replications of each scheme in runs that train a model.</summary>
    public static Option<string?> Replications { get; } =
        CreateTextOption("--replications", "Independent runs per design", "n");

    public static Option<string?> Data { get; } =
        CreateTextOption(
            "--data", "A CSV table, image files, mnist or fashion-mnist. A folder may have one table per site. A named "
                + "set is downloaded once",
            "name|dir");

    private static ImmutableArray<(Option<string?> Option, string Key)> ColumnOptions { get; } =
    [
        (CreateTextOption("--label", "Column to predict, by heading or position", "name"), DataFiles.LabelKey),
        (CreateTextOption("--device-column", "Column that names the devices", "name"), DataFiles.DeviceKey),
        (CreateTextOption("--site-column", "Column that names the sites", "name"), DataFiles.SiteKey),
    ];

    private static ImmutableArray<(Option<string[]> Option, string Key)> ColumnListOptions { get; } =
    [
        (new("--ignore") { Description = "Columns to leave out", HelpName = "a,b" }, DataFiles.IgnoreKey),
        (new("--categories") { Description = "Columns whose numbers are codes", HelpName = "a,b" },
            DataFiles.CategoriesKey),
        (new(ColumnNames.Option) { Description = "Rename columns of --traces or --network", HelpName = "old=new" },
            ScenarioSettings.ColumnsKey),
    ];

    /// <summary>The options that name the data and the columns of a table.</summary>
    public static Option[] DataOptions =>
        [Data, .. ColumnOptions.Select(one => one.Option), .. ColumnListOptions.Select(one => one.Option)];

    public static Option<string?> Scheme { get; } = WithCompletions(
        CreateTextOption("--scheme", "The one design to simulate; see list", "name"), GetChoices("scheme"));

    /// <summary>The option of the command <c>why</c> that names further schemes to show side by side.</summary>
    public static Option<string[]> Beside { get; } = WithCompletions(
        new Option<string[]>("--beside")
        {
            Description = "Also explain and play the same episode of this design; repeatable",
            HelpName = "design",
            DefaultValueFactory = _ => [],
        },
        GetChoices("scheme"));

    public static Option<string?> Incentive { get; } = WithCompletions(
        CreateTextOption(
            "--incentive", "Pay by joint, stackelberg or contract, up to --budget; see list incentive. Compare takes a "
                + "list",
            "name"),
        GetChoices("incentive"));

    public static Option<string[]> Set { get; } =
        CreateKeyValueOption("--set", "Any other key: search as in 'list slow devices'. Repeatable", "key=value");

    public static Option<string[]> Variant { get; } = new("--variant")
    {
        Description = "Your own, as \"NAME: key=value, ...\", or a name; repeatable",
        HelpName = "design",
    };

    /// <summary>The option that shortens a study by capping its replications and trials.</summary>
    public static Option<bool> Quick { get; } = new("--quick")
    {
        Description = "At most 2 replications, and 1 in stress. Curves of delay get 5, and stress gets 50 trials and "
            + "leaves its limits unconfirmed",
    };

    public static Option<long?> Threads { get; } = CreateIntegerOption(
        "--threads", "Parallel runs; does not affect results (default: all processors)", minimum: 1, maximum: 1024);

    public static Option<string?> Output { get; } = new("--output")
    {
        Description = "Result folder, with the report, figures and the table as table.csv, .md and .tex (LaTeX) "
            + "(default: output/<name>/<time>-<hash>)",
        HelpName = "dir",
        Validators =
        {
            result =>
            {
                if (result.Tokens is [{ Value: var folder }] && string.IsNullOrWhiteSpace(folder))
                {
                    result.AddError("--output: the folder name is empty");
                }
            },
        },
    };

    public static Option<bool> Force { get; } = new("--force")
    {
        Description = "Move an existing result folder aside",
    };

    public static Option<bool> DryRun { get; } = new("--dry-run")
    {
        Description = "List the runs and estimate their time, without running them",
    };

    public static Option<bool> Resume { get; } = new("--resume")
    {
        Description = "Continue the interrupted study in the --output folder",
    };

    public static Option<string?> Part { get; } = CreateTextOption(
        "--part", "Run part k of n into its own subfolder of --output; see collect", "k/n");

    public static Option<string> Engine { get; } = CreateChoiceOption(
        "--engine", "Event engine, which changes no result", EngineChoice.Names);

    public static Option<bool> Verbose { get; } = new("--verbose")
    {
        Description = "Print all findings and tables instead of the short answer",
    };

    /// <summary>The option that every command inherits from the root command.</summary>
    public static Option<bool> Quiet { get; } = new("--quiet")
    {
        Description = "Hide notes, warnings and progress",
        Recursive = true,
    };

    public static Option<string> Format { get; } =
        CreateChoiceOption("--format", "Format of standard output", "table", "json", "csv");

    public static Option<string> Progress { get; } =
        CreateChoiceOption("--progress", "Progress on standard error", "auto", "live", "plain", "off");

    /// <summary>The options of the command <c>map</c>, each with the scenario key that it sets.</summary>
    public static ImmutableArray<(Option<string?> Option, string Key)> MapOptions { get; } =
    [
        (CreateTextOption("--x", "Horizontal axis: values of any key (key map.x)", "key=a,b,c"), "map.x"),
        (CreateTextOption("--y", "Vertical axis (key map.y)", "key=a,b,c"), "map.y"),
        (CreateTextOption("--between", "What competes (key map.between)", "key=a,b"), "map.between"),
        (WithCompletions(
            CreateTextOption("--by", "What decides the winner (key map.by, default: delay)", "word"),
            GetChoices("map.by")), "map.by"),
    ];

    public static ImmutableArray<(Option<string?> Option, string Key)> PlanOptions { get; } =
    [
        (CreateTextOption("--deadline", "Time for 95 % of episodes, or a list for the tasks", "time"),
            "plan.deadline"),
        (CreateTextOption("--outages", "Sites that may be down at once", "n"), "plan.outages"),
    ];

    /// <summary>The options that concern only one invocation, and no result.</summary>
    public static Option[] ExecutionOptions =>
        [Part, Output, Force, Resume, Threads, Progress, Format, Verbose, Quiet, Engine, DryRun];

    /// <summary>The options of most commands that read a scenario.</summary>
    public static IEnumerable<Option> ScenarioOptions => [Set, Seed, Replications, .. DataOptions, Quick, Format];

    /// <summary>Returns the scenario values that the options override.</summary>
    public static IEnumerable<ScenarioOverride> GetOverrides(ParseResult parsed)
    {
        foreach (var pair in parsed.GetValue(Set)!)
        {
            yield return ScenarioOverride.Parse(pair);
        }

        (Option<string?> Option, string Key)[] optionsWithKeys =
        [
            (Seed, "seed"),
            (Replications, "replications"),
            (Scheme, "scheme"),
            .. ColumnOptions,
            .. MapOptions,
            .. PlanOptions,
        ];
        foreach (var (option, key) in optionsWithKeys)
        {
            if (parsed.GetValue(option) is { } value)
            {
                yield return new ScenarioOverride(key, value, option.Name);
                if (key == "map.between")
                {
                    // The competitors of --between replace the variants that the file defines.
                    yield return new ScenarioOverride("compare.variants", "{}", option.Name);
                }
            }
        }

        if (parsed.GetValue(Incentive) is { } incentives)
        {
            // The names form the list of incentives to compare. A single name is also the incentive of all runs.
            yield return new ScenarioOverride("compare.incentives", $"[{incentives}]", Incentive.Name);
            if (!incentives.Contains(',', StringComparison.Ordinal))
            {
                yield return new ScenarioOverride("incentive", incentives, Incentive.Name);
            }
        }

        foreach (var (option, key) in ColumnListOptions)
        {
            if (parsed.GetValue(option) is not [_, ..] lists)
            {
                continue;
            }

            // The key has no duplicates, so values that share a piece, as "Weight" and "Weight, kg" do, stay whole.
            string[] pieces = [.. lists.SelectMany(list => list.Split(',', StringSplitOptions.RemoveEmptyEntries))];
            var names = pieces.Distinct().Count() == pieces.Length ? pieces : lists.Distinct();

            // A list from Python has brackets, but a heading may also end with one, as in "Torque [Nm]".
            var isList = lists is [['[', .. var items, ']']]
                && (items.AsSpan().ContainsAny('"', '\'') || !items.Contains(']'));
            yield return isList
                ? new ScenarioOverride(key, lists[0], option.Name)
                : ScenarioOverride.OfList(key, names, option.Name);
        }

        if (DataOption.GetFolder(parsed.GetValue(Data)) is { } folder)
        {
            yield return new ScenarioOverride("learning.data-directory", folder, Data.Name);
            yield return new ScenarioOverride("learning.data", "idx", Data.Name);
        }
    }

    /// <summary>Returns the execution settings. Options that the command does not have take their defaults.</summary>
    /// <param name="runs">The study's runs if they are known, from which <c>--engine auto</c> chooses.</param>
    /// <exception cref="InputException">The options for the result folder contradict each other.</exception>
    public static ExperimentSettings GetSettings(ParseResult parsed, IReadOnlyList<PlannedRun>? runs = null)
    {
        var output = parsed.GetValue(Output);
        var force = parsed.GetValue(Force);
        var resume = parsed.GetValue(Resume);
        var part = GetPart(parsed);
        if (resume && force)
        {
            throw new InputException("--force and --resume: give one of them");
        }

        if (part is not null && output is null)
        {
            throw new InputException("--part needs --output DIR, the same for all parts");
        }

        if (resume && output is null)
        {
            throw new InputException("--resume needs --output DIR, the folder to continue in");
        }

        return new ExperimentSettings
        {
            Threads = GetThreadCount(parsed),
            Calendar = EngineChoice.GetCalendarFactory(parsed.GetValue(Engine), runs),

            Share = part is null ? null : (part, GetPortableArguments(parsed)),
            Location = new()
            {
                Output = part is null ? output : Path.Combine(output!, part.FolderName),
                Force = force,
                Resume = resume,
            },
        };
    }

    public static int GetThreadCount(ParseResult parsed) =>
        (int?)parsed.GetValue(Threads) ?? Environment.ProcessorCount;

    /// <summary>Returns the share of the runs that <c>--part</c> selects, or null for all runs.</summary>
    public static StudyPart? GetPart(ParseResult parsed) =>
        parsed.GetValue(Part) is { } share ? StudyPart.Parse(share, Environment.GetEnvironmentVariable) : null;

    /// <summary>
    /// Returns the arguments without the options that concern only this invocation, so that <c>collect</c> can repeat
    /// the command on another machine.
    /// </summary>
    private static ImmutableArray<string> GetPortableArguments(ParseResult parsed)
    {
        var words = ImmutableArray.CreateBuilder<string>();
        for (var i = 0; i < parsed.Tokens.Count; i++)
        {
            var localOption = Array.Find(ExecutionOptions, option => option.Name == parsed.Tokens[i].Value);
            if (localOption is null)
            {
                words.Add(parsed.Tokens[i].Value);
            }
            else if (localOption.ValueType != typeof(bool))
            {
                i++; // Skips the option's value too.
            }
        }

        return words.ToImmutable();
    }

    /// <summary>Creates the file argument of a command that has the <see cref="QuestionOptions"/>.</summary>
    /// <param name="remark">A further sentence of the description.</param>
    public static Argument<string?> CreateScenarioArgument(string? remark = null) => CreateFileArgument(
        "Scenario file or built-in name; without it, 4 sites with 10 devices each in metro-5g"
            + (remark is null ? "" : $". {remark}"),
        isRequired: false);

    /// <summary>Creates a file argument. It rejects a value that starts with <c>-</c> as a misspelt option.</summary>
    public static Argument<string?> CreateFileArgument(string description, bool isRequired) => new("file")
    {
        Description = description,
        Arity = isRequired ? ArgumentArity.ExactlyOne : ArgumentArity.ZeroOrOne,
        Validators = { RejectOptions },
    };

    /// <summary>Reports an unknown option that the parser has taken for an argument.</summary>
    public static void RejectOptions(ArgumentResult result)
    {
        if (result.Tokens.FirstOrDefault(token => token.Value.StartsWith('-')) is { } option)
        {
            result.AddError($"Unrecognized option '{option.Value}'.");
        }
    }

    /// <summary>Creates a repeatable option whose values start with a scenario key and <c>=</c>.</summary>
    public static Option<string[]> CreateKeyValueOption(string name, string description, string placeholder) =>
        WithCompletions(
            new Option<string[]>(name)
            {
                Description = description,
                HelpName = placeholder,
                DefaultValueFactory = _ => [],
                Validators =
                {
                    result =>
                    {
                        foreach (var token in result.Tokens.Where(
                            token => !token.Value.Contains('=', StringComparison.Ordinal)))
                        {
                            result.AddError($"{name} {token.Value}: write {name} {placeholder}");
                        }
                    },
                },
            },
            ScenarioKeys.All.Select(key => key.Path + "="));

    /// <summary>Creates an option whose value is not parsed. The help shows the placeholder for the value.</summary>
    public static Option<string?> CreateTextOption(string name, string description, string placeholder) =>
        new(name) { Description = description, HelpName = placeholder };

    /// <summary>Returns the allowed values of a scenario key that has a fixed set of choices.</summary>
    private static IEnumerable<string> GetChoices(string key) =>
        ScenarioKeys.All[ScenarioKeys.IndexOf(key)].Choices.Select(choice => choice.Name);

    /// <summary>Creates an option that accepts only the given words. The first word is the default.</summary>
    private static Option<string> CreateChoiceOption(string name, string description, params string[] words)
    {
        var option = new Option<string>(name)
        {
            Description = $"{description}: {words[0]} (default), {string.Join(", ", words[1..])}",
            HelpName = "word",
            DefaultValueFactory = _ => words[0],
        };
        option.AcceptOnlyFromAmong(words);
        return option;
    }

    private static Option<T> WithCompletions<T>(Option<T> option, IEnumerable<string> words)
    {
        option.CompletionSources.Add([.. words]);
        return option;
    }

    /// <summary>Creates an option for an integer in an inclusive range, parsed independently of the locale.</summary>
    public static Option<long?> CreateIntegerOption(string name, string description, long minimum, long maximum) =>
        new(name)
        {
            Description = description,
            HelpName = "n",
            CustomParser = result =>
            {
                if (long.TryParse(
                    result.Tokens[0].Value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                    && number >= minimum && number <= maximum)
                {
                    return number;
                }

                result.AddError(
                    $"{name}: found '{result.Tokens[0].Value}'; allowed: a whole number from {minimum} to {maximum}");
                return null;
            },
        };
}
