using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Plan;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Validation;
using TwoLayerChainSim.Studies.Programs.Sources;
using TwoLayerChainSim.Studies.Warnings;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The command <c>plan</c>, which searches for the cheapest configuration that meets given targets.</summary>
/// <remarks>
/// The targets come from the <c>plan</c> section of a scenario file, or from an operator's question: options such as
/// <c>--devices</c> and <c>--deadline</c>, which <see cref="OperatorQuestion"/> expands into such a section.
/// </remarks>
internal sealed class PlanCommand(Terminal terminal, Interruption interruption) : ICliCommand
{
    /// <summary>The maximum of <c>--time</c>: 1000 hours.</summary>
    private const double MaximumSeconds = 3.6e6;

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
            "Scenario file or built-in name; not needed with --devices, --deadline or --transactions",
            isRequired: false);
        var command = new CommandWithExample(
            "plan", "Finds the most devices, the number of shards, or the cheapest way to meet your targets",
            OperatorQuestion.Example, file,
            [
                .. QuestionOptions.All, .. SharedOptions.PlanOptions.Select(entry => entry.Option), Quick, Time,
                SharedOptions.Scheme, SharedOptions.Seed, SharedOptions.Format, SharedOptions.Verbose,
                SharedOptions.Threads, SharedOptions.Output, SharedOptions.Force, SharedOptions.Resume,
                SharedOptions.Progress,
                SharedOptions.Engine, DryRun,
            ]);
        command.SetAction(parsed => Run(parsed.GetValue(file), parsed));
        return command;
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

    /// <summary>Recognises the warning that even one shard is too small, which the answer has as a caveat.</summary>
    private static bool IsAboutFewSites(ScenarioDiagnostic warning) =>
        warning.Key == Flag.Shards.Key && warning.Origin == ValueOrigin.Default;

    /// <summary>Asks the question for each size of a plan for growth; null if one of them is invalid.</summary>
    /// <param name="printed">The warnings that the user has seen.</param>
    private static (GrowthStep, ResolvedScenario)[]? ResolveSteps(
        Question question, ResolvedScenario scenario, IEnumerable<ScenarioDiagnostic> printed)
    {
        (GrowthStep Step, ScenarioReadResult Read)[] steps =
        [
            .. PlanGrowth.ListSteps(scenario)
                .Select(step => (step, QuestionResolver.Resolve(step.Ask(question), CommandTerms.Plan))),
        ];
        var diagnostics = steps.SelectMany(size => size.Read.Diagnostics).Except(printed);
        ScenarioSource.PrintDiagnostics([.. diagnostics.Where(one => !IsAboutFewSites(one))]);
        return steps.All(size => size.Read.Scenario is not null)
            ? [.. steps.Select(size => (size.Step, size.Read.Scenario!))]
            : null;
    }

    private int Run(string? file, ParseResult parsed)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(interruption.Token);
        var limit = ParseTimeLimit(parsed.GetValue(Time));
        stop.CancelAfter(limit);
        var question = QuestionOptions.Read(file, parsed);
        question = parsed.GetValue(Quick) ? question.With(new("plan.confirm", "false", Quick.Name)) : question;
        var read = QuestionResolver.Resolve(question, CommandTerms.Plan);
        var isAnswered = read.Scenario is { } asked && OperatorQuestion.IsAsked(asked) && !parsed.GetValue(DryRun);
        ScenarioSource.PrintDiagnostics(isAnswered ? read.Diagnostics.RemoveAll(IsAboutFewSites) : read.Diagnostics);
        if (read.Scenario is not { } scenario)
        {
            return ExitCodes.BadInput;
        }

        ScenarioSource.PrintDiagnostics([.. FaultWarnings.Collect(scenario, [scenario.Settings.Scheme])]);
        ResolvedScenario[] candidates = [.. PlanStudy.ListCandidates(scenario)];
        ScenarioSource.PrintDiagnostics([.. UpdateCountWarnings.Collect(candidates.Where(point => point.Trains))]);
        var trained = candidates.Select(ExclusionTest.Train).OfType<ResolvedScenario>().Take(1);
        var ignored = new IgnoredKeys(
            scenario, [.. candidates, .. PlanVariation.ListWithOutage(candidates), .. trained]);
        ScenarioSource.PrintDiagnostics([.. ignored.ListUnread().Concat(ignored.ListInactive())
            .Where(warning => warning.Origin.Source != PlanAssumptions.Origin)]);
        if (ResolveSteps(question, scenario, read.Diagnostics) is not { } steps)
        {
            return ExitCodes.BadInput;
        }

        var clock = TimeProvider.System;
        var growth = steps.Length > 0 ? new GrowthExperiment(scenario, steps, clock) : null;
        if (parsed.GetValue(DryRun))
        {
            var (sentences, estimate) = growth is null
                ? new PlanExperiment(scenario, clock).Estimate(stop.Token)
                : ([], growth.Estimate(stop.Token));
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
            var plan = (Experiment?)growth
                ?? new PlanExperiment(scenario, clock) { Show = progress.Interject, TimeLimit = limit };
            outcome = new StudyPipeline(clock).Run(plan, SharedOptions.GetSettings(parsed), progress, stop.Token);
        }

        terminal.WriteOutcome(outcome, parsed, scenario);
        return interruption.ExitCode ?? ExitCodes.FromOutcome(outcome, ifUnexpected: ExitCodes.NotMet);
    }
}
