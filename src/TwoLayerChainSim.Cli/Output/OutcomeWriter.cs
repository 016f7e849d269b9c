using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Pipeline;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>
/// The writer of a command's outcome. Results go to standard output; warnings, errors and the path of the result folder
/// go to standard error.
/// </summary>
internal static class OutcomeWriter
{
    /// <summary>Prints an outcome in the requested format. JSON has everything, and CSV has the first table.</summary>
    /// <param name="scenario">The scenario of a study of designs; otherwise null.</param>
    public static void WriteOutcome(
        this Terminal terminal, ExperimentOutcome outcome, ParseResult parsed, ResolvedScenario? scenario = null)
    {
        if (terminal.TakeOutcome is { } take)
        {
            take(outcome);
            return;
        }

        var answer = outcome.Answer;
        var warnings = answer.Findings.OfType<Caveat>().Where(caveat => caveat.IsWarning)
            .DistinctBy(caveat => caveat.Text);
        var document = new JsonObject
        {
            ["folder"] = outcome.Folder,
            ["as_expected"] = outcome.IsAsExpected,
            ["findings"] = new JsonArray([.. outcome.Findings.Select(finding => JsonValue.Create(finding))]),
            ["tables"] = TableWriter.ToJson(outcome.Tables),
        };
        answer.AddTo(document);
        if (scenario is not null)
        {
            document["design_names"] = GivenDesignNames.Collect(scenario, parsed);
        }

        var format = parsed.GetValue(SharedOptions.Format)!;
        terminal.Write(format, document, csvTable: outcome.Tables.FirstOrDefault(), writeText: () =>
        {
            var isLong = parsed.GetValue(SharedOptions.Verbose) || answer.IsNotice;
            if (isLong)
            {
                terminal.WriteLongAnswer(answer, outcome.Digest);
            }
            else
            {
                terminal.WriteShortAnswer(answer, FindReport(outcome.Folder));
            }

            if (terminal.IsOutOnScreen && terminal.IsErrorOnScreen)
            {
                warnings = warnings.Except(isLong ? answer.Caveats : answer.Warnings);
            }
        });

        // The warning about failed runs is skipped, because the error line below reports them.
        foreach (var warning in warnings.Where(warning => warning.Kind != CaveatKind.FailedRuns))
        {
            Log.Warning(warning.Text);
        }

        if (outcome.Failure is { } failure)
        {
            Log.Error(failure);
        }

        terminal.WriteFolder(outcome.Folder);
    }

    /// <summary>Returns the path of report.html, relative if that is shorter; null if the folder has none.</summary>
    public static string? FindReport(string folder)
    {
        var path = Path.Combine(folder, ReportPage.FileName);
        var relative = Path.GetRelativePath(Environment.CurrentDirectory, path);
        return File.Exists(path) ? new[] { path, relative }.MinBy(candidate => candidate.Length) : null;
    }

    /// <summary>
    /// Prints the result folder as the last line of standard error, after a note if PNG figures are missing.
    /// </summary>
    public static void WriteFolder(this Terminal terminal, string folder)
    {
        var figures = new DirectoryInfo(Path.Combine(folder, "figures"));
        if (figures.Exists
            && figures.EnumerateFiles("*.svg").Any(svg => !File.Exists(Path.ChangeExtension(svg.FullName, ".png"))))
        {
            var cause = PngCanvas.IsAvailable
                ? "no font has all characters of their labels"
                : $"this build cannot draw on {RuntimeInformation.RuntimeIdentifier}";
            var remedy = File.Exists(Path.Combine(folder, ReportPage.FileName))
                ? "the button PNG in report.html saves them"
                : "convert their SVG files";
            Log.Note($"no PNG files of some figures, since {cause}; {remedy}");
        }

        terminal.Error.WriteLine(folder);
    }
}
