using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Experiments.Studies.Planning;
using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Cli.QuestionOptions;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The command <c>plan</c>, which searches for the cheapest configuration that meets given targets.</summary>
/// <remarks>
/// The targets come from the <c>plan</c> section of a scenario file, or from an operator's question: options such as
/// <c>--devices</c> and <c>--deadline</c>, which <see cref="OperatorQuestion"/> expands into such a section.
/// </remarks>
internal sealed class PlanCommand(Terminal terminal, Interruption interruption) : ICliCommand
{
    private const string Example = "plan --sites 64 --devices 1500 --tasks 12 --compromised 10%";
    private const string ModelSizeKey = "plan.model-size";
    private const string RateKey = "backbone.rate";
    private const string VaryKey = "plan.vary";
    private const string TasksKey = "load.tasks";

    /// <summary>The value of <c>--backhaul</c> that asks for the least sufficient rate.</summary>
    private const string Least = "least";

    /// <summary>The maximum of <c>--time</c>: 1000 hours.</summary>
    private const double MaximumSeconds = 3.6e6;

    /// <summary>The options of an operator's question, each with the scenario key that it sets.</summary>
    private static readonly (Option<string?> Option, string Key)[] KeyOptions =
    [
        CreateKeyOption("--devices", "Number of devices", "n", "plan.devices"),
        CreateKeyOption("--sites", "Number of edge sites", "n", "plan.sites"),
        CreateKeyOption("--deadline", "Time within which 95 % of episodes must finish", "time", "plan.deadline"),
        CreateKeyOption("--outages", "Sites that may be down at once", "n", "plan.outages"),
        CreateKeyOption("--model-size", "Size of the model, such as 2MB", "size", ModelSizeKey),
        CreateKeyOption("--network", "CSV list of sites, or network in GraphML, GML or JSON", "file", "backbone.file"),
        (QuestionOptions.Environment, "environment"),
    ];

    /// <summary>The key also accepts 0, which gives each shard a task and so multiplies the devices.</summary>
    private static readonly Option<long?> Tasks = SharedOptions.CreateIntegerOption(
        "--tasks", $"Learning tasks among which the devices are divided (key {TasksKey})", minimum: 1, maximum: 1000);

    private static readonly Option<string?> Backhaul = SharedOptions.CreateTextOption(
        "--backhaul", $"Rate between sites, such as 100Mbit/s (key {RateKey}); '{Least}' finds the least that suffices",
        "rate");

    private static readonly Option<string?> Compromised = SharedOptions.CreateTextOption(
        "--compromised", "Sites that an attacker may hold: a share such as 10%, or their number", "share|n");

    private static readonly Option<bool> Quick = new(SharedOptions.Quick.Name)
    {
        Description = "Gives the likely answer from a few runs, unconfirmed and with exit code 4 (key plan.confirm)",
    };

    private static readonly Option<string?> Time =
        SharedOptions.CreateTextOption(
            "--time", "Stops after this time, such as 5min, with the best answer so far", "time");

    private static readonly Option<bool> DryRun = new(SharedOptions.DryRun.Name)
    {
        Description = "Estimates runs and time; writes nothing",
    };

    public Command Create()
    {
        var file = SharedOptions.CreateFileArgument(
            "Scenario file with a plan section; not needed with --devices", isRequired: false);
        var command = new CommandWithExample(
            "plan", "Finds the number of shards, or the cheapest configuration that meets your targets",
            Example, file,
            [
                .. KeyOptions.Select(entry => entry.Option), Parameters, Attackers, Compromised, Shards, Tasks,
                Backhaul, Quick, Time,
                SharedOptions.Set, SharedOptions.Seed, SharedOptions.Format, SharedOptions.Verbose,
                SharedOptions.Threads, SharedOptions.Output, SharedOptions.Force, SharedOptions.Resume,
                SharedOptions.Progress,
                SharedOptions.Engine, DryRun,
            ]);
        command.SetAction(parsed => Run(parsed.GetValue(file), parsed));
        return command;
    }

    /// <summary>Reads the scenario that a command line asks to plan.</summary>
    public static ScenarioReadResult Read(string? file, ParseResult parsed) =>
        Expand(ReadScenario(file, parsed), parsed);

    private static ScenarioReadResult Expand(ScenarioReadResult written, ParseResult parsed) =>
        SetCompromised(FixShards(OperatorQuestion.Expand(written), parsed), parsed);

    private static (Option<string?>, string) CreateKeyOption(
        string name, string description, string placeholder, string key) =>
            (SharedOptions.CreateTextOption(name, $"{description} (key {key})", placeholder), key);

    private static List<ScenarioOverride> ListOverrides(ParseResult parsed)
    {
        var overrides = SharedOptions.GetOverrides(parsed).ToList();
        foreach (var (option, key) in KeyOptions)
        {
            if (parsed.GetValue(option) is { } value)
            {
                overrides.Add(new ScenarioOverride(key, value, option.Name));
            }
        }

        if (parsed.GetValue(Parameters) is { } parameters)
        {
            if (overrides.Any(change => change.Key == ModelSizeKey))
            {
                throw new InputException($"{Parameters.Name} and --model-size both give the model's size; keep one");
            }

            var bits = ChainOptions.ModelBits(ParseParameters(parameters));
            overrides.Add(new ScenarioOverride(ModelSizeKey, $"{bits} bit", Parameters.Name));
        }

        if (parsed.GetValue(Quick))
        {
            overrides.Add(new ScenarioOverride("plan.confirm", "false", Quick.Name));
        }

        if (parsed.GetValue(Backhaul) is { } rate)
        {
            overrides.Add(ParseBackhaul(rate, overrides));
        }

        return overrides;
    }

    private static ScenarioOverride ParseBackhaul(string text, List<ScenarioOverride> others)
    {
        if (text != Least)
        {
            return text is [>= '0' and <= '9', ..]
                ? new ScenarioOverride(RateKey, text, Backhaul.Name)
                : throw new InputException(
                    $"{Backhaul.Name}: found '{text}'; allowed: {Least}, or a rate such as 100Mbit/s");
        }

        return others.FirstOrDefault(change => change.Key is RateKey or VaryKey) is { Key: { } key }
            ? throw new InputException($"{Backhaul.Name} {Least} varies the rate, which --set {key} prevents; keep one")
            : new ScenarioOverride(VaryKey, OperatorQuestion.LeastBackhaul, Backhaul.Name);
    }

    /// <summary>Applies <c>--shards</c>, which leaves one number of shards among the candidates.</summary>
    private static ScenarioReadResult FixShards(ScenarioReadResult read, ParseResult parsed)
    {
        const string Key = "gmuc.shards";
        if (parsed.GetValue(Shards) is not { } shards || read.Scenario is not { } scenario)
        {
            return read;
        }

        var axes = scenario.Settings.Plan.Vary.Where(axis => axis.Split('=')[0].Trim() != Key)
            .DefaultIfEmpty($"{Key}={shards}");
        return scenario.With(new(Key, $"{shards}", Shards.Name), ScenarioOverride.OfList(VaryKey, axes, Shards.Name));
    }

    /// <summary>Applies <c>--compromised</c>. A share is rounded down to whole sites, but not to none.</summary>
    private static ScenarioReadResult SetCompromised(ScenarioReadResult read, ParseResult parsed)
    {
        if (read.Scenario is not { } scenario || parsed.GetValue(Compromised) is not { } text)
        {
            return read;
        }

        int[] sites = [.. PlanStudy.ListCandidates(scenario).Select(one => one.Settings.World.MecNodes).Distinct()];
        var share = ParseShare(parsed, Compromised, sites.Max(), "sites")!.Value;
        if (sites.Length > 1 && !text.All(char.IsAsciiDigit))
        {
            throw new InputException($"{Compromised.Name}: {VaryKey} varies the sites, so give a number, not a share");
        }

        if (SharedOptions.GetOverrides(parsed).Any(change => change.Key == CompromisedSites.Key))
        {
            throw new InputException($"{Compromised.Name} and --set {CompromisedSites.Key} set the same key; keep one");
        }

        var count = share == 0 ? 0 : Math.Max(1, Rounding.Down(share * sites.Max()));
        var targets = scenario.Settings.Plan.Targets;
        return scenario.With(
            new(CompromisedSites.Key, $"{count}", Compromised.Name),
            ScenarioOverride.OfList(
                "plan.targets", count > 0 ? CompromisedSites.LimitRisk(targets) : targets, Compromised.Name));
    }

    /// <summary>Returns the question's number of MEC nodes for a scenario that is invalid without it.</summary>
    private static ScenarioOverride[] FindSites(
        List<ScenarioOverride> overrides, bool hasFile, Func<List<ScenarioOverride>, ScenarioReadResult> read)
    {
        const string Key = "network.mec-nodes";
        ScenarioOverride[] largest = [new(Key, $"{OperatorQuestion.MaxSites}"), new("learning.mode", "timing-only")];
        if (overrides.Any(change => change.Key == Key))
        {
            return [];
        }

        // The option needs no valid scenario, so that another error does not bring false ones about the sites.
        var option = overrides.LastOrDefault(change => change.Key == "plan.sites");
        if (int.TryParse(option.Value, out var given) && given is > 0 and <= OperatorQuestion.MaxSites)
        {
            return [option with { Key = Key }];
        }

        var scenario = read([.. overrides.Where(change => change.Key != largest[1].Key), .. largest]).Scenario;
        var sites = scenario?.Settings switch
        {
            { Plan.Sites: > 0 and var asked } => asked,
            { World.BackboneFile: not null } when !hasFile => OperatorQuestion.CountSitesOfFile(scenario),
            _ => 0,
        };
        return sites > 0 ? [new(Key, $"{sites}", "--sites")] : [];
    }

    /// <summary>Rejects options that contradict the expanded scenario.</summary>
    private static void CheckOptions(ResolvedScenario scenario, ParseResult parsed)
    {
        var (plan, world) = (scenario.Settings.Plan, scenario.Settings.World);
        var leastDevices = world.Tasks * world.CellsPerTask;
        if (parsed.GetValue(Tasks) is { } tasks && world.DeviceFile is null && plan.Devices > 0
            && plan.Devices < leastDevices)
        {
            throw new InputException(
                $"{Tasks.Name}: found {tasks}, but each task needs a device at each of its {world.CellsPerTask} sites; "
                    + $"give at most {plan.Devices / world.CellsPerTask} tasks, at least {leastDevices} devices, or "
                    + "fewer sites per task with --set load.task-cells=N");
        }

        if (parsed.GetValue(Backhaul) is not null && BackboneFile.CountUnratedLinks(scenario) == 0)
        {
            throw new InputException(
                $"{Backhaul.Name} has no effect, because {Path.GetFileName(world.BackboneFile)} gives every link its "
                    + "own rate; remove the rates from the file, or leave the option out");
        }
    }

    private static ScenarioReadResult ReadScenario(string? file, ParseResult parsed)
    {
        // Without a file, the options change a scenario that has only a name. Messages call this text "plan".
        ScenarioReadResult Read(List<ScenarioOverride> changes) => file is null
            ? ScenarioReader.ReadText(text: "name: plan", file: "plan", changes)
            : ScenarioReader.ReadFile(file, changes);

        var overrides = ListOverrides(parsed);
        var read = Read(overrides);
        if (read.Scenario is null && FindSites(overrides, file is not null, Read) is [var sites])
        {
            overrides.Add(sites);
            read = Read(overrides);
        }

        if (parsed.GetValue(Tasks) is { } tasks && read.Scenario is { } withoutTasks)
        {
            var change = new ScenarioOverride(TasksKey, $"{tasks}", Tasks.Name);
            read = Read([.. overrides, change, .. OperatorQuestion.AssumeTimingOnly(withoutTasks)]);
        }

        if (file is null && read.Scenario is { } scenario && !OperatorQuestion.IsAsked(scenario)
            && (scenario.Settings.Plan.Vary.IsEmpty
                || (parsed.GetValue(Backhaul) == Least && scenario.Settings.Plan.Targets.IsEmpty)))
        {
            throw new InputException(scenario.Settings.World.BackboneFile is null
                ? $"plan needs a scenario file or a question, such as: twolayerchain {Example}"
                : "plan also needs the number of devices: add, for example, --devices 8000");
        }

        if (read.Scenario is { Settings: var settings } peaceful && ParseAttackers(
            parsed, settings.Plan.Devices > 0 ? settings.Plan.Devices : settings.World.DeviceCount) is { } share)
        {
            var text = NumberText.FormatShortest(share);
            read = peaceful.With(new ScenarioOverride("attacks.malicious-fraction", text, Attackers.Name));
        }

        return read;
    }

    /// <summary>Parses a time with a unit, such as <c>5min</c>. Null means no limit.</summary>
    private static TimeSpan ParseTimeLimit(string? text)
    {
        if (text is null)
        {
            return Timeout.InfiniteTimeSpan;
        }

        var number = string.Concat(text.TakeWhile(character => character is '.' || char.IsAsciiDigit(character)));
        var symbol = text[number.Length..].Trim();
        var unit = Dimension.Time.Units.FirstOrDefault(candidate => candidate.Symbol == symbol);
        var isValidNumber = NumberText.FindProblem(number) is null;

        // The scenario's time unit t is not known yet. Its length is given as 0, so a time in t is rejected.
        return isValidNumber && unit?.ToSi(number, timeUnitSeconds: 0) is > 0 and <= MaximumSeconds and var seconds
            ? TimeSpan.FromSeconds(seconds)
            : throw new InputException(
                $"{Time.Name}: found '{text}'; allowed: a time with its unit up to 1000 h, such as 90s or 5min");
    }

    private int Run(string? file, ParseResult parsed)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(interruption.Token);
        var limit = ParseTimeLimit(parsed.GetValue(Time));
        stop.CancelAfter(limit);
        var written = ReadScenario(file, parsed);
        var read = Expand(written, parsed);
        ScenarioSource.PrintDiagnostics(read.Diagnostics);
        if (read.Scenario is not { } scenario)
        {
            return ExitCodes.BadInput;
        }

        CheckOptions(scenario, parsed);
        ScenarioSource.PrintDiagnostics([.. FaultWarnings.Collect(scenario, [scenario.Settings.Scheme])]);
        ResolvedScenario[] candidates = [.. PlanStudy.ListCandidates(scenario)];
        ScenarioSource.PrintDiagnostics([.. UpdateCountWarnings.Collect(candidates.Where(point => point.Trains))]);
        ScenarioSource.PrintCorrections(scenario, candidates);
        ScenarioSource.PrintDiagnostics([.. new IgnoredKeys(written.Scenario!, candidates).ListUnread()]);
        if (parsed.GetValue(DryRun))
        {
            var (sentences, estimate) = new PlanExperiment(scenario, TimeProvider.System).Estimate(stop.Token);
            ScenarioSource.PrintDiagnostics([.. BackboneFile.Warnings(scenario)]);
            terminal.Write(parsed.GetValue(SharedOptions.Format)!, TableWriter.ToJson(estimate), estimate, () =>
            {
                Array.ForEach([.. sentences], terminal.WriteSentence);
                terminal.WriteAsText([estimate]);
            });
            return interruption.ExitCode ?? ExitCodes.Done;
        }

        ProgramNotice.Write([scenario, .. ProgramAlternatives.ListAxisValues(scenario, "plan.vary")]);
        ExperimentOutcome outcome;
        using (var progress = ProgressReporter.Create(terminal, parsed))
        {
            var clock = TimeProvider.System;
            var plan = new PlanExperiment(scenario, clock) { Show = progress.Interject, TimeLimit = limit };
            outcome = new StudyPipeline(clock).Run(plan, SharedOptions.GetSettings(parsed), progress, stop.Token);
        }

        terminal.WriteOutcome(outcome, parsed);
        return interruption.ExitCode ?? ExitCodes.FromOutcome(outcome, ifUnexpected: ExitCodes.NotMet);
    }
}
