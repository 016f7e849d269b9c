using System.Text.Json.Nodes;
using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>why FILE</c>: the critical path of an episode, and what would have made it shorter.</summary>
internal sealed class WhyVerb(Interruption interruption) : IVerb
{
    private static readonly Option<long?> Episode =
        SharedOptions.WholeNumber("--episode", "The episode to explain, from 1 (default: the longest)", 1, 100_000);

    private static readonly Option<string?> Trace =
        SharedOptions.Text("--trace", "Also writes all that took time in the episode, for ui.perfetto.dev", "file.json");

    private static readonly Option<string[]> TraceNodes = new("--trace-node")
    {
        Description = "Only what concerns this node, e.g. \"MEC node 2\"; repeatable",
        HelpName = "node",
        DefaultValueFactory = _ => [],
    };

    public Command Create()
    {
        var file = SharedOptions.File("Scenario file or built-in name", isRequired: true);
        var command = new VerbCommand(
            "why", "Explains the delay of an episode: what it waited for, and what would have made it shorter",
            "why topologies/feng2022.yaml --episode 3",
            file,
            [
                Episode, SharedOptions.Scheme, Trace, TraceNodes, SharedOptions.Set, SharedOptions.Seed, SharedOptions.Threads,
                SharedOptions.Format,
            ]);
        command.SetAction(parsed => Run(parsed.GetRequiredValue(file)!, parsed));
        return command;
    }

    private int Run(string file, ParseResult parsed)
    {
        if (ScenarioSource.ReadOrExplain(file, parsed, new ScenarioOverride("learning.mode", "timing-only", "why")) is not { } scenario)
        {
            return ExitCodes.BadInput;
        }

        ProgramNotice.Write(scenario);
        var explainer = Explainer.Of(scenario);
        var explanation = explainer.Explain(
            (int?)parsed.GetValue(Episode), SharedOptions.Settings(parsed).Threads, interruption.Token);
        if (parsed.GetValue(Trace) is { } path)
        {
            WriteTrace(path, explainer.Trace(explanation.Episode, parsed.GetValue(TraceNodes)!, interruption.Token));
        }

        var tables = ExplanationText.Tables(explanation);
        var document = new JsonObject
        {
            ["scheme"] = explanation.Scheme,
            ["episode"] = explanation.Episode.Episode,
            ["delay_s"] = explanation.Episode.Delay.Total.TotalSeconds,
            ["tables"] = TableWriter.ToJson(tables),
        };
        TableWriter.Write(parsed.GetValue(SharedOptions.Format)!, document, tables[0], () =>
        {
            foreach (var line in ExplanationText.Lines(explanation))
            {
                Console.Out.WriteLine(line);
            }
        });
        return ExitCodes.Done;
    }

    private static void WriteTrace(string path, CausalTrace trace)
    {
        try
        {
            using var stream = File.Create(path);
            PerfettoTrace.Write(stream, trace);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new InputException($"--trace: {e.Message}");
        }

        if (trace.LeftOut > 0)
        {
            Console.Error.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"note: {trace.LeftOut} spans were left out; --trace-node or fewer devices make room"));
        }

        Console.Error.WriteLine(path);
    }
}
