using TwoLayerChainSim.Experiments.Studies.Planning;
using TwoLayerChainSim.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>plan</c>: the cheapest configuration that meets the targets of a scenario, or an operator's deadline.</summary>
internal sealed class PlanVerb(Interruption interruption) : IVerb
{
    private const string Example = "plan --devices 200 --sites 8 --deadline 10s --outages 1";

    private static readonly (Option<string?> Option, string Key)[] Question =
    [
        Flag("--devices", "Number of devices", "n", "plan.devices"),
        Flag("--sites", "Number of edge sites", "n", "plan.sites"),
        Flag("--deadline", "Time within which 95 % of episodes must finish", "time", "plan.deadline"),
        Flag("--outages", "Sites that may be down at once", "n", "plan.outages"),
        Flag("--model-size", "Size of the model, such as 2MB", "size", "plan.model-size"),
        Flag("--network", "GraphML file of the network between the sites", "file", "backbone.file"),
    ];

    private static readonly Option<string?> Time =
        SharedOptions.Text("--time", "Stops after this time, such as 5min, with the best answer so far", "time");

    private static readonly Option<bool> DryRun = new(SharedOptions.DryRun.Name)
    {
        Description = "Estimates runs and time from a short trial; writes nothing",
    };

    public Command Create()
    {
        var file = SharedOptions.File("Scenario file with a plan section; not needed with --devices", isRequired: false);
        var command = new VerbCommand(
            "plan", "Finds the cheapest configuration that meets your targets, with 95 % confidence", Example, file,
            [
                .. Question.Select(flag => flag.Option), Time, SharedOptions.Set, SharedOptions.Seed, SharedOptions.Format,
                SharedOptions.Threads, SharedOptions.Output, SharedOptions.Force, SharedOptions.Resume, SharedOptions.Progress,
                SharedOptions.Engine, DryRun,
            ]);
        command.SetAction(parsed => Run(parsed.GetValue(file), parsed));
        return command;
    }

    private static (Option<string?>, string) Flag(string name, string description, string form, string key) =>
        (SharedOptions.Text(name, $"{description} (key {key})", form), key);

    private static ScenarioReadResult Read(string? file, ParseResult parsed)
    {
        ScenarioOverride[] given =
        [
            .. SharedOptions.Overrides(parsed),
            .. from flag in Question
               let value = parsed.GetValue(flag.Option)
               where value is not null
               select new ScenarioOverride(flag.Key, value, flag.Option.Name),
        ];
        var read = file is null ? ScenarioReader.ReadText("name: plan", "plan", given) : ScenarioReader.ReadFile(file, given);
        return file is null && read.Scenario is { Settings.Plan.Vary.IsEmpty: true } scenario && !OperatorQuestion.IsAsked(scenario)
            ? throw new InputException($"plan needs a scenario file or a question, such as: twolayerchain {Example}")
            : OperatorQuestion.Expand(read);
    }

    private static TimeSpan TimeLimit(string? text)
    {
        if (text is null)
        {
            return Timeout.InfiniteTimeSpan;
        }

        var number = string.Concat(text.TakeWhile(sign => sign is '.' || char.IsAsciiDigit(sign)));
        var unit = Dimension.Time.Units.FirstOrDefault(unit => unit.Symbol == text[number.Length..].Trim());
        return NumberText.Objection(number) is null && unit?.ToSi(number, 0) is > 0 and <= 3.6e6 and var seconds
            ? TimeSpan.FromSeconds(seconds)
            : throw new InputException($"{Time.Name}: found '{text}'; allowed: a time with its unit up to 1000 h, such as 90s or 5min");
    }

    private int Run(string? file, ParseResult parsed)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(interruption.Token);
        var limit = TimeLimit(parsed.GetValue(Time));
        stop.CancelAfter(limit);
        var read = Read(file, parsed);
        ScenarioSource.Explain(read.Diagnostics);
        if (read.Scenario is not { } scenario)
        {
            return ExitCodes.BadInput;
        }

        ScenarioSource.Explain([.. FaultWarnings.Of(scenario, [scenario.Settings.Scheme])]);
        if (parsed.GetValue(DryRun))
        {
            var (known, work) = new Planner(TimeProvider.System).Estimate(scenario, stop.Token);
            TableWriter.Write(parsed.GetValue(SharedOptions.Format)!, TableWriter.ToJson(work), work, () =>
            {
                Array.ForEach([.. known], TableWriter.WriteSentence);
                TableWriter.WriteForPeople([work]);
            });
            return interruption.ExitCode ?? ExitCodes.Done;
        }

        ProgramNotice.Write([scenario, .. ProgramAlternatives.ListAxisValues(scenario, "plan.vary")]);
        ExperimentOutcome outcome;
        using (var progress = ProgressReporter.OnStandardError(parsed.GetValue(SharedOptions.Progress)!))
        {
            var planner = new Planner(TimeProvider.System) { Show = progress.Interject, TimeLimit = limit };
            outcome = planner.Run(scenario, SharedOptions.Settings(parsed), progress, stop.Token);
        }

        OutcomeWriter.Print(outcome, parsed);
        return interruption.ExitCode
            ?? (outcome.Failure is not null ? ExitCodes.Failed
                : outcome.IsAsExpected ? ExitCodes.Done
                : ExitCodes.NotMet);
    }
}
