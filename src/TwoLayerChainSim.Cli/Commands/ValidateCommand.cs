using System.Text.Json.Nodes;
using TwoLayerChainSim.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>validate FILE</c>, which lists a scenario's errors and warnings. It also names the user's training
/// programs that running the scenario would start.
/// </summary>
internal sealed class ValidateCommand(Terminal terminal) : ICliCommand
{
    public Command Create()
    {
        var file = SharedOptions.CreateFileArgument("Scenario file or built-in name", isRequired: true);
        var command = new CommandWithExample(
            "validate", "Checks a scenario and lists everything that is wrong with it",
            example: "validate topologies/feng2022.yaml",
            file, [SharedOptions.Scheme, .. SharedOptions.ScenarioOptions]);
        command.SetAction(parsed => Validate(parsed.GetRequiredValue(file)!, parsed));
        return command;
    }

    private int Validate(string file, ParseResult parsed)
    {
        var read = ScenarioSource.Read(file, parsed);

        var result = DryRun.Check(read);
        var table = CreateDiagnosticsTable(result);
        var document = new JsonObject
        {
            ["file"] = file,
            ["valid"] = result.Scenario is not null,
            ["config_hash"] = result.Scenario?.ConfigHash,
            ["diagnostics"] = TableWriter.ToJson(table),
        };
        terminal.Write(
            parsed.GetValue(SharedOptions.Format)!, document, csvTable: table,
            writeText: () => PrintSummary(file, result));

        // These notes go to standard error whatever the output format is, as they do when a study runs.
        if (read.Scenario is { } scenario)
        {
            // Variants, what-ifs and axes may name other programs than the scenario itself does.
            var alternatives = ProgramAlternatives.List(scenario);
            foreach (var program in ProgramNotice.Describe([scenario, .. alternatives]))
            {
                Log.Note($"running this scenario starts {program}");
            }
        }

        return result.Scenario is null ? ExitCodes.BadInput : ExitCodes.Done;
    }

    private void PrintSummary(string file, ScenarioReadResult result)
    {
        ScenarioSource.PrintDiagnostics(result.Diagnostics);
        if (result.Scenario is { } scenario)
        {
            var written = scenario.Values.Count(value => value.IsWritten);
            var defaults = scenario.Values.Length - written;
            terminal.Out.WriteLine($"{file}: valid, {written} keys written, {defaults} defaults");
        }
    }

    private static ResultTable CreateDiagnosticsTable(ScenarioReadResult result) => ResultTable.Of(
        "diagnostics",
        title: "",
        [
            new("severity", item => item.Severity == Severity.Error ? "error" : "warning"),
            new("source", item => item.Origin.Source),
            // The line is 0 for a value that does not come from a file.
            new("line", item => item.Origin.Line > 0 ? item.Origin.Line : ResultCell.Missing),
            new("column", item => item.Origin.Line > 0 ? item.Origin.Column : ResultCell.Missing),
            new("key", item => item.Key),
            new("problem", item => item.Problem),
            new("allowed", item => item.Allowed),
            new("suggestion", item => item.Suggestion),
        ],
        result.Diagnostics.Where(item => !item.IsNote));
}
