using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using TwoLayerChainSim.Experiments.Scenario.Reading;

namespace TwoLayerChainSim.Cli;

/// <summary>The reader of a command's scenario: the scenario file plus the overrides from the options.</summary>
internal static class ScenarioSource
{
    /// <summary>The largest city that <c>--quick</c> keeps.</summary>
    private const int QuickSites = 50;

    /// <summary>
    /// The scenario keys that the option <c>--quick</c> lowers to shorten a study, with their maxima.
    /// </summary>
    private static readonly (string Key, int Maximum)[] QuickLimits =
        [("replications", 2), ("compare.delay-replications", 5), ("stress.trials", 50), ("stress.replications", 1)];

    /// <summary>The scenarios that <see cref="Substitute"/> has attached to parsed command lines.</summary>
    private static readonly ConditionalWeakTable<ParseResult, ResolvedScenario> Substitutes = [];

    /// <summary>
    /// Makes <see cref="Read"/> return the given scenario for this parsed command line, whatever its file and options
    /// say.
    /// </summary>
    /// <remarks>The command <c>collect</c> uses it to analyse the parts with the scenario that they stored.</remarks>
    public static void Substitute(ParseResult parsed, ResolvedScenario scenario) => Substitutes.Add(parsed, scenario);

    /// <summary>Returns whether the command <c>collect</c> repeats this command line.</summary>
    public static bool IsSubstituted(ParseResult parsed) => Substitutes.TryGetValue(parsed, out _);

    /// <summary>
    /// Reads the scenario and applies the options. Returns the diagnostics and, if valid, the scenario.
    /// </summary>
    /// <param name="file">The scenario file, or null for a question without one.</param>
    /// <param name="forced">The overrides that the command itself sets; they take precedence over the options.</param>
    public static ScenarioReadResult Read(string? file, ParseResult parsed, params IEnumerable<ScenarioOverride> forced)
    {
        if (Substitutes.TryGetValue(parsed, out var substitute))
        {
            return new ScenarioReadResult(substitute, []);
        }

        // The option may use a former name of the key.
        bool IsForced(string key) => forced.Any(fromCommand => fromCommand.Key == ScenarioKeys.GetCurrentName(key));
        var overrides = SharedOptions.GetOverrides(parsed)
            .Where(fromOption => !IsForced(fromOption.Key))
            .Concat(forced)
            .ToList();
        var isQuestion = QuestionOptions.AreGiven(parsed)
            || parsed.CommandResult.Command.Name is "compare" or "sweep" or "stress" or "why";
        ScenarioReadResult ReadWith(IEnumerable<ScenarioOverride> changes) => file is null
            ? ScenarioReader.ReadText(
                isQuestion ? ScenarioTemplate.Write("question") : BuiltInScenario.Text, BuiltInScenario.Name, changes)
            : ScenarioReader.ReadFile(file, changes);
        var result = ReadWith([.. overrides, .. QuestionOptions.Translate(parsed, overrides, ReadWith)]);
        if (parsed.GetValue(SharedOptions.Variant) is { Length: > 0 } variants && result.Scenario is not null)
        {
            result = VariantReader.Replace(result.Scenario, variants);
        }

        return parsed.GetValue(SharedOptions.Quick) && result.Scenario is { } scenario
            ? ApplyQuickLimits(scenario)
            : result;
    }

    /// <summary>Reads the scenario and prints its warnings and errors. Returns null if there are errors.</summary>
    /// <param name="forced">The overrides that the command itself sets; they take precedence over the options.</param>
    public static ResolvedScenario? ReadAndPrintDiagnostics(
        string? file, ParseResult parsed, params IEnumerable<ScenarioOverride> forced)
    {
        var result = Read(file, parsed, forced);
        PrintDiagnostics(result.Diagnostics);
        return result.Scenario;
    }

    /// <summary>Warns if the model was corrected since a stored scenario was written.</summary>
    /// <param name="points">The scenarios that the command simulates.</param>
    public static void PrintCorrections(ResolvedScenario scenario, IEnumerable<ResolvedScenario> points) =>
        PrintDiagnostics(ModelRevision.WarnOfCorrections(scenario, points));

    /// <summary>Writes the diagnostics to standard error, followed by the number of errors if there are any.</summary>
    public static void PrintDiagnostics(IReadOnlyCollection<ScenarioDiagnostic> diagnostics)
    {
        foreach (var diagnostic in diagnostics)
        {
            var level = diagnostic.Severity == Severity.Error ? LogLevel.Error : LogLevel.Warning;
            Log.Write(level, diagnostic.ToString());
        }

        var errors = diagnostics.Count(item => item.Severity == Severity.Error);
        if (errors > 0)
        {
            var count = errors == 1 ? "1 error" : $"{errors} errors";
            Log.Write(LogLevel.Error, $"{count}; nothing was done");
        }
    }

    /// <summary>
    /// Applies <see cref="QuickLimits"/>: a value above its limit is lowered to it, unless the value was set on the
    /// command line.
    /// </summary>
    private static ScenarioReadResult ApplyQuickLimits(ResolvedScenario scenario)
    {
        var overrides = new List<ScenarioOverride>();
        foreach (var (key, maximum) in QuickLimits)
        {
            var resolved = scenario[key];

            // Only a value from a file has a line number.
            var isFromFileOrDefault = resolved.Origin.Line > 0 || resolved.Origin == ValueOrigin.Default;
            if (isFromFileOrDefault && resolved.Value.Number > maximum)
            {
                overrides.Add(new ScenarioOverride(key, maximum.ToString(CultureInfo.InvariantCulture), "--quick"));
            }
        }

        var sites = scenario.Settings.Compare.CitySites;
        var kept = sites.RemoveAll(count => count > QuickSites);
        if (scenario[CityStudy.SitesKey].Origin.Line > 0 && !kept.IsEmpty && kept.Length < sites.Length)
        {
            overrides.Add(new ScenarioOverride(CityStudy.SitesKey, $"[{string.Join(", ", kept)}]", "--quick"));
        }

        return scenario.With(overrides);
    }
}

/// <summary>The small scenario that <c>run</c> uses without a file or a question; it takes a few seconds.</summary>
internal static class BuiltInScenario
{
    public const string Name = "built-in";

    public const string Text = """
        name: built-in
        description: A small run of the two-layer scheme
        episodes: 8
        replications: 1
        network:
          mec-nodes: 4
          devices-per-mec: 5
        learning:
          samples-per-device: 200
          validation-samples: 200
          train-samples: 4800
          test-samples: 1000
        """;
}
