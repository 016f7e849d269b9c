using Microsoft.Extensions.Logging;
using TwoLayerChainSim.Commands;

namespace TwoLayerChainSim.Cli;

/// <summary>The reading of a command's scenario, and the printing of its warnings and errors.</summary>
internal static class ScenarioSource
{
    public static ScenarioReadResult Read(string? file, ParseResult parsed) =>
        QuestionResolver.Resolve(QuestionOptions.Read(file, parsed), CommandTerms.Common);

    /// <summary>Reads the scenario and prints its warnings and errors. Returns null if there are errors.</summary>
    public static ResolvedScenario? ReadAndPrintDiagnostics(string file, ParseResult parsed)
    {
        var result = Read(file, parsed);
        PrintDiagnostics(result.Diagnostics);
        return result.Scenario;
    }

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
}
