using TwoLayerChainSim.Engine.SimSharp;

namespace TwoLayerChainSim.Cli;

/// <summary>
/// Options that mean the same in every verb. Values stay text until the scenario reader checks them, so the user's culture
/// never touches a number.
/// </summary>
internal static class SharedOptions
{
    public static Option<string?> Seed { get; } = Text("--seed", "Seed of all random streams (key seed)", "n");

    public static Option<string?> Replications { get; } =
        Text("--replications", "Independent runs per scheme that trains (key replications)", "n");

    public static Option<string?> Data { get; } =
        Text("--data", "Folder with MNIST-like IDX files, plain or .gz, instead of the generated digits", "dir");

    public static Option<string?> Scheme { get; } = WithWords(
        Text("--scheme", "Scheme to simulate (key scheme); see list", "name"), Words("scheme"));

    public static Option<string[]> Beside { get; } = WithWords(
        new Option<string[]>("--beside")
        {
            Description = "Also explain and play the same episode of this scheme; repeatable",
            HelpName = "scheme",
            DefaultValueFactory = _ => [],
        },
        Words("scheme"));

    public static Option<string?> Incentive { get; } = WithWords(
        Text(
            "--incentive", "Incentive of all runs (key incentive), or several a,b to compare (key compare.incentives)", "name[,name]"),
        Words("incentive"));

    public static Option<string[]> Set { get; } = Pairs("--set", "Set a scenario key; repeatable", "key=value");

    public static Option<string[]> Variant { get; } = new("--variant")
    {
        Description = "A named curve to compare, or the name of one in compare.variants; repeatable",
        HelpName = "\"NAME: key=value, ...\"",
    };

    public static Option<bool> Quick { get; } = new("--quick")
    {
        Description = "Fewer replications: 2 for training, 5 per delay point, 1 and 50 trials per stress point",
    };

    public static Option<long?> Threads { get; } = WholeNumber(
        "--threads", "Parallel runs; does not affect results (default: all processors)", 1, 1024);

    public static Option<string?> Output { get; } = new("--output")
    {
        Description = "Result folder (default: output/<name>/<time>-<hash>)",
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

    public static Option<string?> Part { get; } = Text(
        "--part", "Run part k of n into its own subfolder of --output; see collect", "k/n");

    public static Option<string> Engine { get; } = Choice(
        "--engine", "Event engine; does not affect results (simsharp is slower)", EngineChoice.Words);

    public static Option<string> Format { get; } = Choice("--format", "Format of standard output", "table", "json", "csv");

    public static Option<string> Progress { get; } = Choice("--progress", "Progress on standard error", "auto", "live", "plain", "off");

    /// <summary>The options of the verb map with their keys.</summary>
    public static ImmutableArray<(Option<string?> Option, string Key)> OfMap { get; } =
    [
        (Text("--x", "Horizontal axis: values of any key (key map.x)", "key=a,b,c"), "map.x"),
        (Text("--y", "Vertical axis (key map.y)", "key=a,b,c"), "map.y"),
        (Text("--between", "What competes (key map.between)", "key=a,b"), "map.between"),
        (WithWords(Text("--by", "What decides the winner (key map.by, default: delay)", "word"), Words("map.by")), "map.by"),
    ];

    /// <summary>The options that shape the scenario.</summary>
    public static IEnumerable<Option> OfScenario => [Set, Seed, Replications, Data, Quick, Format];

    /// <summary>The values that the command line puts in place of those of the file.</summary>
    public static IEnumerable<ScenarioOverride> Overrides(ParseResult parsed)
    {
        foreach (var pair in parsed.GetValue(Set)!)
        {
            var at = pair.IndexOf('=', StringComparison.Ordinal);
            yield return new(pair[..at], pair[(at + 1)..]);
        }

        foreach (var (option, key) in ((Option<string?>, string)[])
            [(Seed, "seed"), (Replications, "replications"), (Scheme, "scheme"), (Data, "learning.data-directory"), .. OfMap])
        {
            if (parsed.GetValue(option) is { } value)
            {
                yield return new(key, value, option.Name);
                if (key == "map.between")
                {
                    yield return new("compare.variants", "{}", option.Name);
                }
            }
        }

        if (parsed.GetValue(Incentive) is { } incentives)
        {
            yield return new("compare.incentives", $"[{incentives}]", Incentive.Name);
            if (!incentives.Contains(',', StringComparison.Ordinal))
            {
                yield return new("incentive", incentives, Incentive.Name);
            }
        }

        if (parsed.GetValue(Data) is not null)
        {
            yield return new("learning.data", "idx", Data.Name);
        }
    }

    /// <summary>How to run a verb; options that it does not have are at their defaults.</summary>
    /// <exception cref="InputException">The options for the result folder contradict each other.</exception>
    public static ExperimentSettings Settings(ParseResult parsed)
    {
        var (output, force, resume) = (parsed.GetValue(Output), parsed.GetValue(Force), parsed.GetValue(Resume));
        var part = PartOf(parsed);
        return resume && force ? throw new InputException("--force and --resume: give one of them")
            : part is not null && output is null ? throw new InputException("--part needs --output DIR, the same for all parts")
            : resume && output is null ? throw new InputException("--resume needs --output DIR, the folder to continue in")
            : new()
            {
                Threads = ThreadsOf(parsed),
                Calendar = EngineChoice.Calendar(parsed.GetValue(Engine) ?? EngineChoice.Words[0]),
                Share = part is null ? null : (part, Command(parsed)),
                Location = new()
                {
                    Output = part is null ? output : Path.Combine(output!, part.FolderName),
                    Force = force,
                    Resume = resume,
                },
            };
    }

    public static int ThreadsOf(ParseResult parsed) => (int?)parsed.GetValue(Threads) ?? Environment.ProcessorCount;

    /// <summary>The share of the runs that is asked for; null for all.</summary>
    public static StudyPart? PartOf(ParseResult parsed) =>
        parsed.GetValue(Part) is { } share ? StudyPart.Parse(share, Environment.GetEnvironmentVariable) : null;

    /// <summary>What was asked for, without what concerns this machine only.</summary>
    private static ImmutableArray<string> Command(ParseResult parsed)
    {
        Option[] ofMachine = [Part, Output, Force, Resume, Threads, Progress, Format, Engine];
        var words = ImmutableArray.CreateBuilder<string>();
        for (var i = 0; i < parsed.Tokens.Count; i++)
        {
            if (Array.Find(ofMachine, option => option.Name == parsed.Tokens[i].Value) is not { } left)
            {
                words.Add(parsed.Tokens[i].Value);
            }
            else if (left.ValueType != typeof(bool))
            {
                i++; // Its value goes too.
            }
        }

        return words.ToImmutable();
    }

    /// <summary>The scenario file; a word that starts with <c>-</c> is a misspelt option.</summary>
    public static Argument<string?> File(string description, bool isRequired) => new("file")
    {
        Description = description,
        Arity = isRequired ? ArgumentArity.ExactlyOne : ArgumentArity.ZeroOrOne,
        Validators =
        {
            result =>
            {
                if (result.Tokens is [{ Value: ['-', ..] word }])
                {
                    result.AddError($"Unrecognized option '{word}'.");
                }
            },
        },
    };

    /// <summary>An option that names a key of the scenario before <c>=</c>.</summary>
    public static Option<string[]> Pairs(string name, string description, string form) => WithWords(
        new Option<string[]>(name)
        {
            Description = description,
            HelpName = form,
            DefaultValueFactory = _ => [],
            Validators =
            {
                result =>
                {
                    foreach (var token in result.Tokens.Where(token => !token.Value.Contains('=', StringComparison.Ordinal)))
                    {
                        result.AddError($"{name} {token.Value}: write {name} {form}");
                    }
                },
            },
        },
        ScenarioKeys.All.Select(key => key.Path + "="));

    /// <summary>An option whose value stays text.</summary>
    public static Option<string?> Text(string name, string description, string form) =>
        new(name) { Description = description, HelpName = form };

    private static IEnumerable<string> Words(string key) =>
        ScenarioKeys.All[ScenarioKeys.IndexOf(key)].Choices.Select(choice => choice.Name);

    private static Option<string> Choice(string name, string description, params string[] words)
    {
        var option = new Option<string>(name)
        {
            Description = description,
            HelpName = string.Join('|', words),
            DefaultValueFactory = _ => words[0],
        };
        option.AcceptOnlyFromAmong(words);
        return option;
    }

    private static Option<T> WithWords<T>(Option<T> option, IEnumerable<string> words)
    {
        option.CompletionSources.Add([.. words]);
        return option;
    }

    /// <summary>A whole number in a range, whatever the user's culture is.</summary>
    public static Option<long?> WholeNumber(string name, string description, long low, long high) => new(name)
    {
        Description = description,
        HelpName = "n",
        CustomParser = result =>
        {
            if (long.TryParse(result.Tokens[0].Value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                && number >= low && number <= high)
            {
                return number;
            }

            result.AddError($"{name}: found '{result.Tokens[0].Value}'; allowed: a whole number from {low} to {high}");
            return null;
        },
    };
}

/// <summary>The event engines; all give the same results.</summary>
internal static class EngineChoice
{
    public static string[] Words { get; } = ["built-in", "simsharp"];

    public static Func<IEventCalendar> Calendar(string word) => word switch
    {
        "built-in" => () => new LadderCalendar(),
        "simsharp" => () => new SimSharpCalendar(),
        _ => throw new InvariantException($"unknown engine {word}"),
    };
}
