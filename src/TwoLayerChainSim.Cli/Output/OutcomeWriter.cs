using System.Text.Json.Nodes;
using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>
/// The writer of a command's outcome. Results go to standard output; warnings, errors and the path of the result folder
/// go to standard error.
/// </summary>
internal static class OutcomeWriter
{
    /// <summary>
    /// Prints the findings and summary tables as text, everything as JSON, or the first table as CSV.
    /// </summary>
    public static void Print(ExperimentOutcome outcome, ParseResult parsed)
    {
        StudyFinding[] warnings = [.. outcome.TypedFindings.Where(finding => finding.Importance == Importance.Warning)];
        StudyFinding[] answer = [.. outcome.TypedFindings.Where(finding => finding.Importance != Importance.Warning)];
        var document = new JsonObject
        {
            ["folder"] = outcome.Folder,
            ["as_expected"] = outcome.IsAsExpected,
            ["findings"] = new JsonArray([.. outcome.Findings.Select(finding => JsonValue.Create(finding))]),
            ["tables"] = TableWriter.ToJson(outcome.Tables),
        };
        var format = parsed.GetValue(SharedOptions.Format)!;
        TableWriter.Write(format, document, csvTable: outcome.Tables.FirstOrDefault(), writeText: () =>
        {
            foreach (var finding in answer)
            {
                TableWriter.WriteSentence(finding.Text);
            }

            if (answer.Length > 0)
            {
                Console.Out.WriteLine();
            }

            TableWriter.WriteAsText(outcome.Digest);
        });

        // The warning about failed runs is skipped, because the error line below reports them.
        foreach (var warning in warnings.Where(warning => warning.Id != FailedRuns.FindingId))
        {
            Console.Error.WriteLine($"warning: {warning.Text}");
        }

        if (outcome.Failure is { } failure)
        {
            Console.Error.WriteLine($"error: {failure}");
        }

        PrintFolder(outcome.Folder);
    }

    /// <summary>
    /// Prints the result folder as the last line of standard error, after a note if PNG figures are missing.
    /// </summary>
    public static void PrintFolder(string folder)
    {
        var figures = new DirectoryInfo(Path.Combine(folder, "figures"));
        if (figures.Exists
            && figures.EnumerateFiles("*.svg").Any(svg => !File.Exists(Path.ChangeExtension(svg.FullName, ".png"))))
        {
            var remedy = File.Exists(Path.Combine(folder, "report.html"))
                ? "the button PNG in report.html saves them" : "dotnet run in a clone of the repository writes them";
            Console.Error.WriteLine(
                $"note: no PNG files of the figures, since a library or a font for them is missing; {remedy}");
        }

        Console.Error.WriteLine(folder);
    }
}
