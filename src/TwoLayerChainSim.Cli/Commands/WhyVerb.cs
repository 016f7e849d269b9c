using System.Text;
using System.Text.Json.Nodes;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>why FILE</c>: the critical path of an episode, and what would have made it shorter.</summary>
internal sealed class WhyVerb(Interruption interruption) : IVerb
{
    private const int Columns = 80;

    private static readonly Option<long?> Episode =
        SharedOptions.WholeNumber("--episode", "The episode to explain, from 1 (default: the longest)", 1, 100_000);

    private static readonly Option<string?> Play = new("--play")
    {
        Description = "Write a page that plays the episode (default: episode.html)",
        HelpName = "file.html",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<string?> Trace =
        SharedOptions.Text("--trace", "Write the episode's events as a trace for ui.perfetto.dev", "file.json");

    private static readonly Option<string[]> TraceNodes = new("--trace-node")
    {
        Description = "Trace only this node, e.g. \"MEC node 2\"; repeatable",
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
                Episode, SharedOptions.Scheme, SharedOptions.Variant, SharedOptions.Beside, Play, Trace, TraceNodes, SharedOptions.Set,
                SharedOptions.Seed, SharedOptions.Threads, SharedOptions.Format,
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

        var subjects = Subjects(scenario, parsed);
        var page = PageToPlay(parsed, subjects.Max(subject => EpisodePlayer.DevicesOf(subject.Scenario)));
        ProgramNotice.Write(subjects.Select(subject => subject.Scenario));
        var explainers = Array.ConvertAll(subjects, subject => Explainer.Of(subject.Scenario));
        var explained = new List<Explanation>();
        foreach (var (subject, explainer) in subjects.Zip(explainers))
        {
            var number = explained is [var first, ..] ? first.Episode.Episode : (int?)parsed.GetValue(Episode);
            var explanation = explainer.Explain(number, SharedOptions.Settings(parsed).Threads, interruption.Token);
            explained.Add(explanation with { Scheme = subject.Name });
        }

        Print(explained, parsed.GetValue(SharedOptions.Format)!);
        if (parsed.GetValue(Trace) is { } path)
        {
            WriteTrace(path, explainers[0].Trace(explained[0].Episode, parsed.GetValue(TraceNodes)!, interruption.Token));
        }

        if (page is not null)
        {
            var recordings = explained.Select((one, i) => explainers[i].Record(
                subjects[i].Label, one.Episode.Episode, one.Episode.Task, EpisodePlayer.MostEvents, interruption.Token));
            var html = ReportPage.WritePlayer(new EpisodePlayer([.. recordings]), scenario.Name);
            Save(Play, page, stream => stream.Write(Encoding.UTF8.GetBytes(html)));
        }

        return ExitCodes.Done;
    }

    /// <summary>The variants, or else the scheme, then what goes beside them. The first one picks the episode.</summary>
    private static Subject[] Subjects(ResolvedScenario scenario, ParseResult parsed)
    {
        static Subject OfScheme(ResolvedScenario one) => new(one.Settings.Scheme, SchemeStyle.Of(one.Settings.Scheme).Label, one);
        var isOneScheme = parsed.GetValue(SharedOptions.Scheme) is not null && parsed.GetValue(SharedOptions.Variant) is null or [];
        var variants = isOneScheme ? [] : scenario.Settings.Compare.Variants;
        var others = parsed.GetValue(SharedOptions.Beside)!.Distinct()
            .Select(scheme => OfScheme(scenario.Changed(new ScenarioOverride("scheme", scheme, SharedOptions.Beside.Name))));
        var named = variants.Select(variant => new Subject(variant.Name, variant.Name, scenario.As(variant)));
        return [.. named.DefaultIfEmpty(OfScheme(scenario)), .. others];
    }

    /// <summary>The file for the player, if one is asked for. Its ending keeps a misplaced argument from being overwritten.</summary>
    private static string? PageToPlay(ParseResult parsed, long devices) => (parsed.GetValue(Play) ?? "episode.html") switch
    {
        _ when parsed.GetResult(Play) is null => null,
        _ when devices > EpisodePlayer.MostDevices => throw new InputException(
            $"--play: found {devices} devices; the player shows at most {EpisodePlayer.MostDevices}. Lower network.devices-per-mec"),
        var page when page.EndsWith(".html", StringComparison.OrdinalIgnoreCase) => page,
        var other => throw new InputException($"--play: found '{other}'; allowed: a file name that ends in .html"),
    };

    private static void Print(List<Explanation> explained, string format)
    {
        var document = ToJson(explained[0]);
        if (explained.Count > 1)
        {
            document["beside"] = new JsonArray([.. explained.Skip(1).Select(ToJson)]);
        }

        var texts = explained.Select(one => string.Join('\n', ExplanationText.Lines(one).SelectMany(
            line => TextTable.Lines(line.Words, Columns - line.Margin.Length)
                .Select((words, i) => (i == 0 ? line.Margin : new(' ', line.Margin.Length)) + words))));
        TableWriter.Write(format, document, ExplanationText.Paths(explained), () => Console.Out.WriteLine(string.Join("\n\n", texts)));
    }

    private static JsonObject ToJson(Explanation explanation) => new()
    {
        ["scheme"] = explanation.Scheme,
        ["episode"] = explanation.Episode.Episode,
        ["delay_s"] = explanation.Episode.Delay.Total.TotalSeconds,
        ["tables"] = TableWriter.ToJson(ExplanationText.Tables(explanation)),
    };

    private static void WriteTrace(string path, CausalTrace trace)
    {
        if (trace.LeftOut > 0)
        {
            Console.Error.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"note: {trace.LeftOut} spans were left out; use --trace-node or fewer devices"));
        }

        Save(Trace, path, stream => PerfettoTrace.Write(stream, trace));
    }

    private static void Save(Option option, string path, Action<Stream> write)
    {
        try
        {
            using var stream = File.Create(path);
            write(stream);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new InputException($"{option.Name}: {e.Message}");
        }

        Console.Error.WriteLine(path);
    }

    private sealed record Subject(string Name, string Label, ResolvedScenario Scenario);
}
