using System.Text;
using System.Text.Json.Nodes;
using TwoLayerChainSim.Answers.Explaining;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Studies.Explaining;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Warnings;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>why FILE</c>, which shows the critical path of an episode and the changes that would have shortened
/// it. It can also write a Perfetto trace and an HTML page that animates the episode.
/// </summary>
internal sealed class WhyCommand(Terminal terminal, Interruption interruption) : ICliCommand
{
    private const int LineWidth = 80;

    private static readonly Option<long?> Episode =
        SharedOptions.CreateIntegerOption(
            "--episode", "The episode to explain, from 1 (default: the longest)", minimum: 1, maximum: 100_000);

    private static readonly Option<long?> TaskNumber = SharedOptions.CreateIntegerOption(
        "--task", "The task, from 0 (default: the smallest model, else the slowest)", minimum: 0, maximum: 100_000);

    private static readonly Option<string?> Play = new("--play")
    {
        Description = "Write a page that plays the episode; without a file, open episode.html in the browser",
        HelpName = "file.html",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<string?> Trace =
        SharedOptions.CreateTextOption(
            "--trace", "Write a trace of the episode for ui.perfetto.dev", placeholder: "file.json");

    private static readonly Option<string[]> TraceNodes = new("--trace-node")
    {
        Description = "Trace only this node, such as Graz or \"device 3\"; repeatable",
        HelpName = "node",
        DefaultValueFactory = _ => [],
    };

    public Command Create()
    {
        var file = SharedOptions.CreateScenarioArgument();
        var command = new CommandWithExample(
            "why", "Explains what an episode waited for, and what would have made it shorter",
            example: "why topologies/feng2022.yaml --episode 3",
            file,
            [
                Episode, TaskNumber, SharedOptions.Scheme, SharedOptions.Beside, Play, Trace, TraceNodes,
                .. QuestionOptions.All,
                SharedOptions.Replications, SharedOptions.Seed, SharedOptions.Threads, SharedOptions.Format,
                SharedOptions.Verbose,
            ]);
        command.SetAction(parsed => Run(parsed.GetValue(file), parsed));
        return command;
    }

    private int Run(string? file, ParseResult parsed)
    {
        var traceFile = GetTraceFile(parsed);
        var question = QuestionOptions.Read(file, parsed);
        var read = QuestionResolver.Resolve(question, CommandTerms.Why);
        var hasFaults = read.Scenario?.Settings.World.Faults.Faults.Any() ?? false;
        ScenarioSource.PrintDiagnostics([.. read.Diagnostics.Where(item => hasFaults || !item.IsOnlyForFaults)]);
        if (read.Scenario is not { } scenario)
        {
            return ExitCodes.BadInput;
        }

        var subjects = Array.ConvertAll(
            GetSubjects(scenario, question, parsed),
            subject => subject with { Scenario = TrainingNeed.Decide(subject.Scenario) });
        ResolvedScenario[] points = [.. subjects.Select(subject => subject.Scenario)];
        var ignored = new IgnoredKeys(scenario, points);
        ScenarioSource.PrintDiagnostics([.. ignored.ListUnread(), .. ignored.ListInactive()]);
        var playerFile = GetPlayerFile(parsed, subjects.Max(subject => EpisodePlayer.CountDevices(subject.Scenario)));

        ProgramNotice.Write(subjects.Select(subject => subject.Scenario));
        var explainers = Array.ConvertAll(subjects, subject => Explainer.Create(subject.Scenario));
        ScenarioSource.PrintDiagnostics([.. explainers.SelectMany(explainer => explainer.FileWarnings).Distinct()]);
        var explanations = new List<Explanation>();
        foreach (var (subject, explainer) in subjects.Zip(explainers))
        {
            // The first subject explains the requested episode, or else its longest. The others explain the same
            // episode, unless their fast task may run fewer.
            var episodeNumber = explanations.Count > 0 && !subject.Scenario.Settings.World.Load.HasUnequalTasks
                ? explanations[0].Episode.Episode
                : (int?)parsed.GetValue(Episode);
            var explanation = explainer.Explain(
                episodeNumber, SharedOptions.GetSettings(parsed).Threads, interruption.Token,
                task: (int?)parsed.GetValue(TaskNumber));
            var (mean, runs) = explainer.Measure(
                isOneRun: episodeNumber is not null, explanation.Episode.Task, SharedOptions.GetThreadCount(parsed),
                interruption.Token);
            explanation = explanation with { Scheme = subject.Name, Runs = runs };
            explanations.Add(episodeNumber is null ? explanation with { Mean = mean } : explanation);
        }

        var vocabulary = Vocabulary.Choose([.. subjects.Select(subject => subject.Scenario.Settings)]);
        Print(explanations, subjects, vocabulary, parsed);
        if (traceFile is not null)
        {
            var nodes = parsed.GetValue(TraceNodes)!;
            WriteTrace(traceFile, explainers[0].Trace(explanations[0].Episode, nodes, interruption.Token));
        }

        if (playerFile is not null)
        {
            var recordings = explanations.Select((explanation, i) => explainers[i].Record(
                subjects[i].Label,
                explanation.Episode.Episode,
                explanation.Episode.Task,
                EpisodePlayer.MaximumEvents,
                interruption.Token));
            var player = new EpisodePlayer([.. recordings]) { Vocabulary = vocabulary };
            var html = ReportPage.WritePlayer(player, scenario.Name);
            Save(playerFile, stream => stream.Write(Encoding.UTF8.GetBytes(html)));

            // A script names its file or redirects the output, and must not open windows.
            if (parsed.GetValue(Play) is null && terminal.IsOutOnScreen)
            {
                DesktopBrowser.TryOpen(Path.GetFullPath(playerFile.Path));
            }
        }

        return ExitCodes.Done;
    }

    /// <summary>
    /// Returns the subjects: the scenario's variants or, if it has none, its own scheme. The schemes that
    /// <c>--beside</c> names for comparison follow.
    /// </summary>
    private static Subject[] GetSubjects(ResolvedScenario scenario, Question question, ParseResult parsed)
    {
        static Subject Create(ResolvedScenario design) =>
            new(design.Settings.Scheme, SchemeStyle.Get(DesignNames.Identify(design)).Label, design);
        Subject CreateNamed(string name) =>
            Create(scenario.Changed(new ScenarioOverride(DesignNames.Key, name, SharedOptions.Beside.Name)));

        // --scheme without --variant ignores the variants that the file defines.
        var isOneScheme = parsed.GetValue(SharedOptions.Scheme) is not null && question.Variants.IsEmpty;
        var variants = (isOneScheme ? [] : scenario.Settings.Compare.Variants)
            .Select(variant => new Subject(variant.Name, Label: variant.Name, scenario.WithVariant(variant)));
        var designs = FileDesigns.ListTyped(question, scenario).Union(FileDesigns.ListStated(scenario));
        return
        [
            .. variants.Concat(designs.Select(CreateNamed)).DefaultIfEmpty(Create(scenario)),
            .. parsed.GetValue(SharedOptions.Beside)!.Distinct().Select(CreateNamed),
        ];
    }

    private static NamedOutput? GetTraceFile(ParseResult parsed) => parsed.GetValue(Trace) is { } path
        ? new NamedOutput(
            Trace, path, "a trace of an episode", PerfettoTrace.IsTrace,
            "to replay the devices' measurements, write --traces, or else give a new file name")
        : null;

    /// <summary>Returns the page that <c>--play</c> requests, or null without that option.</summary>
    private static NamedOutput? GetPlayerFile(ParseResult parsed, long devices)
    {
        if (parsed.GetResult(Play) is null)
        {
            return null;
        }

        if (devices > EpisodePlayer.MaximumDevices)
        {
            throw new InputException(
                $"--play: found {devices} devices; the player shows at most {EpisodePlayer.MaximumDevices}. "
                + "Lower network.devices-per-mec");
        }

        // A name with another extension is probably a scenario that was placed after --play by mistake.
        var path = parsed.GetValue(Play) ?? "episode.html";
        return path.EndsWith(".html", StringComparison.OrdinalIgnoreCase)
            ? new NamedOutput(Play, path, "a page of the player", ReportPage.IsPlayer, "give a new name after --play")
            : throw new InputException($"--play: found '{path}'; allowed: a file name that ends in .html");
    }

    private void Print(List<Explanation> explanations, Subject[] subjects, Vocabulary vocabulary, ParseResult parsed)
    {
        var document = ToJson(explanations[0]);
        document["mean_delay_s"] = explanations[0].Mean?.Mean;
        if (explanations.Count > 1)
        {
            document["beside"] = new JsonArray([.. explanations.Skip(1).Select(ToJson)]);
        }

        var labelled = explanations.Select((explanation, i) => explanation with { Scheme = subjects[i].Label });
        var answer = ExplanationAnswer.Build([.. labelled], [.. subjects.Select(subject => subject.Scenario)])
            .Reword(vocabulary);
        var format = parsed.GetValue(SharedOptions.Format)!;
        terminal.Write(format, answer.AddTo(document), ExplanationText.CreatePathTable(explanations), writeText: () =>
        {
            if (parsed.GetValue(SharedOptions.Verbose))
            {
                terminal.WriteLongAnswer(answer, tables: [], LineWidth);
                var texts = explanations.Select(explanation => string.Join('\n', WrapLines(explanation, vocabulary)));
                terminal.Out.WriteLine($"\n{string.Join("\n\n", texts)}");
                return;
            }

            terminal.WriteShortAnswer(answer);
        });
    }

    /// <summary>Wraps the lines of an explanation. Continuation lines get spaces in place of the time.</summary>
    private static IEnumerable<string> WrapLines(Explanation explanation, Vocabulary vocabulary)
    {
        foreach (var line in ExplanationText.CreateLines(explanation))
        {
            var margin = line.Margin;
            foreach (var words in TextTable.ToLines(vocabulary.Reword(line.Words), LineWidth - margin.Length))
            {
                yield return margin + words;
                margin = new string(' ', margin.Length);
            }
        }
    }

    private static JsonObject ToJson(Explanation explanation) => new()
    {
        ["scheme"] = explanation.Scheme,
        ["episode"] = explanation.Episode.Episode,
        ["delay_s"] = explanation.Episode.Delay.Total.TotalSeconds,
        ["task"] = explanation.Episode.Task,
        ["waited_for_tasks_s"] = explanation.Wait?.Time.TotalSeconds,
        ["tables"] = TableWriter.ToJson(ExplanationText.CreateTables(explanation)),
    };

    private void WriteTrace(NamedOutput file, CausalTrace trace)
    {
        if (trace.LeftOut > 0)
        {
            Log.Note(string.Create(
                CultureInfo.InvariantCulture,
                $"{trace.LeftOut} spans were left out; use --trace-node or fewer devices"));
        }

        Save(file, stream => PerfettoTrace.Write(stream, trace));
    }

    private void Save(NamedOutput file, Action<Stream> write)
    {
        file.Write(write);
        terminal.Error.WriteLine(file.Path);
    }

    /// <summary>
    /// A scheme or variant to explain. Name is its id, as in JSON and CSV. Label is its display name.
    /// </summary>
    private sealed record Subject(string Name, string Label, ResolvedScenario Scenario);
}
