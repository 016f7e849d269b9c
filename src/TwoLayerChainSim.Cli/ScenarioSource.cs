using System.Runtime.CompilerServices;
using TwoLayerChainSim.Experiments.Scenario.Reading;

namespace TwoLayerChainSim.Cli;

/// <summary>Reads the scenario that the command line asks for.</summary>
internal static class ScenarioSource
{
    /// <summary>Upper limits of <c>--quick</c>.</summary>
    private static readonly (string Key, int Most)[] QuickLimits =
        [("replications", 2), ("compare.delay-replications", 5), ("stress.trials", 50), ("stress.replications", 1)];

    private static readonly ConditionalWeakTable<ParseResult, ResolvedScenario> Substitutes = [];

    /// <summary>Makes a parsed command run this scenario, in place of the one that its file and options give.</summary>
    public static void Substitute(ParseResult parsed, ResolvedScenario scenario) => Substitutes.Add(parsed, scenario);

    /// <summary>The scenario with the options applied, or what is wrong.</summary>
    /// <param name="file">Scenario file; null for the built-in scenario.</param>
    /// <param name="own">What the verb itself sets, whatever the options say.</param>
    public static ScenarioReadResult Read(string? file, ParseResult parsed, params IEnumerable<ScenarioOverride> own)
    {
        if (Substitutes.TryGetValue(parsed, out var substitute))
        {
            return new ScenarioReadResult(substitute, []);
        }

        var overrides = SharedOptions.Overrides(parsed)
            .Where(set => own.All(mine => mine.Key != ScenarioKeys.NameOf(set.Key))).Concat(own).ToList();
        var result = file is null
            ? ScenarioReader.ReadText(BuiltInScenario.Text, BuiltInScenario.Name, overrides)
            : ScenarioReader.ReadFile(file, overrides);
        if (parsed.GetValue(SharedOptions.Variant) is { Length: > 0 } variants && result.Scenario is not null)
        {
            result = VariantReader.Replace(result.Scenario, variants);
        }

        return parsed.GetValue(SharedOptions.Quick) && result.Scenario is { } scenario ? Quick(scenario) : result;
    }

    /// <summary>The scenario, after its warnings were shown; null after its errors were shown.</summary>
    /// <param name="own">What the verb itself sets.</param>
    public static ResolvedScenario? ReadOrExplain(string? file, ParseResult parsed, params IEnumerable<ScenarioOverride> own)
    {
        var result = Read(file, parsed, own);
        Explain(result.Diagnostics);
        return result.Scenario;
    }

    public static void Explain(IReadOnlyCollection<ScenarioDiagnostic> diagnostics)
    {
        foreach (var diagnostic in diagnostics)
        {
            Console.Error.WriteLine(diagnostic);
        }

        var errors = diagnostics.Count(item => item.Severity == Severity.Error);
        if (errors > 0)
        {
            Console.Error.WriteLine(errors == 1 ? "1 error; nothing was done" : $"{errors} errors; nothing was done");
        }
    }

    /// <summary>Lowers what the file says; what the command line says stays.</summary>
    private static ScenarioReadResult Quick(ResolvedScenario scenario) => scenario.With(QuickLimits
        .Where(limit => scenario[limit.Key].Value.Number > limit.Most
            && (scenario[limit.Key].Origin.Line > 0 || scenario[limit.Key].Origin == ValueOrigin.Default))
        .Select(limit => new ScenarioOverride(limit.Key, limit.Most.ToString(CultureInfo.InvariantCulture), "--quick")));
}

/// <summary>The small scenario that <c>run</c> uses when no file is given; it takes a few seconds.</summary>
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
