using System.Text.Json.Nodes;
using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>Writes what a verb found: data to standard output, what failed and where the results are to standard error.</summary>
internal static class OutcomeWriter
{
    /// <summary>Findings and tables for people, everything as JSON, or the main table as CSV.</summary>
    public static void Print(ExperimentOutcome outcome, ParseResult parsed)
    {
        StudyFinding[] warnings = [.. outcome.TypedFindings.Where(finding => finding.Importance == Importance.Warning)];
        StudyFinding[] answer = [.. outcome.TypedFindings.Where(finding => finding.Importance != Importance.Warning)];
        TableWriter.Write(
            parsed.GetValue(SharedOptions.Format)!,
            new JsonObject
            {
                ["folder"] = outcome.Folder,
                ["as_expected"] = outcome.IsAsExpected,
                ["findings"] = new JsonArray([.. outcome.Findings.Select(finding => JsonValue.Create(finding))]),
                ["tables"] = TableWriter.ToJson(outcome.Tables),
            },
            outcome.Tables.FirstOrDefault(),
            () =>
            {
                foreach (var finding in answer)
                {
                    TableWriter.WriteSentence(finding.Text);
                }

                if (answer.Length > 0)
                {
                    Console.Out.WriteLine();
                }

                TableWriter.WriteForPeople(outcome.Digest);
            });

        // Failed runs have the error line below.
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

    /// <summary>The last line on standard error is the result folder; a line before it says when figures lack their PNG.</summary>
    public static void PrintFolder(string folder)
    {
        var figures = new DirectoryInfo(Path.Combine(folder, "figures"));
        if (figures.Exists && figures.EnumerateFiles("*.svg").Any(svg => !File.Exists(Path.ChangeExtension(svg.FullName, ".png"))))
        {
            var remedy = File.Exists(Path.Combine(folder, "report.html"))
                ? "the button PNG in report.html saves them" : "dotnet run in a clone of the repository writes them";
            Console.Error.WriteLine($"note: no PNG files of the figures, since a library or a font for them is missing; {remedy}");
        }

        Console.Error.WriteLine(folder);
    }
}
