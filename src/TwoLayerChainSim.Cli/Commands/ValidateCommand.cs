using System.Text.Json.Nodes;
using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Studies.Programs.Sources;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>validate FILE</c>, which lists a scenario's errors and warnings. It also says how each column of a
/// table is used, and names the user's training programs that running the scenario would start.
/// </summary>
internal sealed class ValidateCommand(Terminal terminal) : ICliCommand
{
    public Command Create()
    {
        var file = SharedOptions.CreateFileArgument(
            "Scenario file or built-in name; a file in --data, --network or --traces needs none", isRequired: false);
        var command = new CommandWithExample(
            "validate", "Checks a scenario or a table, and lists what is wrong with it",
            example: "validate topologies/feng2022.yaml",
            file, [SharedOptions.Scheme, .. QuestionOptions.Files, .. SharedOptions.ScenarioOptions]);
        command.SetAction(parsed => Validate(parsed.GetValue(file), parsed));
        return command;
    }

    private int Validate(string? scenarioFile, ParseResult parsed)
    {
        var question = QuestionOptions.Read(scenarioFile, parsed);
        var file = scenarioFile ?? parsed.GetValue(SharedOptions.Data) ?? question.Flags.Values.Order().FirstOrDefault()
            ?? throw new InputException(
                "validate needs a scenario file, or a table in --data, --network or --traces");
        var read = ScenarioSource.Read(scenarioFile, parsed);
        if (scenarioFile is null && !question.Names(Flag.Devices.Key) && read.Scenario is { } own)
        {
            read = read with { Scenario = SampleShares.FitDevicesToTable(own) };
        }

        var result = DryRun.Check(read);
        var table = CreateDiagnosticsTable(result);
        var document = new JsonObject
        {
            ["file"] = file,
            ["valid"] = result.Scenario is not null,
            ["config_hash"] = result.Scenario?.ConfigHash,
            ["diagnostics"] = TableWriter.ToJson(table),
        };
        var data = read.Scenario?.Settings.World.Learning.Table;
        if (data is not null)
        {
            document["columns"] = TableWriter.ToJson(CreateColumnTable(data));
        }

        var reports = result.Scenario is { } valid ? new RunFactory(valid, data: null).ListReports() : [];
        if (reports.Length > 0)
        {
            document["files"] = new JsonArray([.. reports.Select(report => new JsonObject
            {
                ["file"] = report.Location,
                ["columns"] = TableWriter.ToJson(CreateUseTable(report)),
            })]);
        }

        terminal.Write(
            parsed.GetValue(SharedOptions.Format)!, document, csvTable: table,
            writeText: () => PrintSummary(scenarioFile, file, result, data, reports));

        // These lines go to standard error whatever the output format is, as they do when a study runs.
        foreach (var warning in data?.AllWarnings ?? [])
        {
            Log.Warning(warning);
        }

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

    private void PrintSummary(
        string? scenarioFile, string file, ScenarioReadResult result, EncodedTable? data, ReadReport[] reports)
    {
        foreach (var table in reports.Select(CreateUseTable).Where(table => table.Rows.Any()))
        {
            terminal.WriteAsText([table]);
            terminal.Out.WriteLine();
        }

        if (data is not null)
        {
            PrintTable(data);
        }

        ScenarioSource.PrintDiagnostics(result.Diagnostics);
        if (result.Scenario is { } scenario)
        {
            var written = scenario.Values.Count(value => value.Stated is not null);
            var defaults = scenario.Values.Length - written;
            var keys = scenarioFile is null ? "" : $", {written} keys written, {defaults} defaults";
            terminal.Out.WriteLine($"{file}: valid{keys}");
        }
    }

    private void PrintTable(EncodedTable data)
    {
        terminal.WriteAsText([CreateColumnTable(data)]);
        terminal.WriteSentence($"{data.Data.Train.Count:N0} rows train, and {data.Data.Test.Count:N0} test.");
        terminal.WriteSentence(ClassList.Describe(data, limit: int.MaxValue));
        if (data.HasFileSites)
        {
            terminal.WriteSentence($"Sites: {TableText.Quote(data.Sites.Select(site => site.Name), int.MaxValue)}.");
        }
    }

    private static ResultTable CreateColumnTable(EncodedTable data) => ResultTable.Of(
        "columns",
        title: "",
        [
            new("position", column => column.Index + 1),
            new("column", column => UserText.Quote(column.Item.Heading)),
            new("use", column => column.Item.Use),
            new("why", column => column.Item.Reason),
        ],
        data.Columns.Index());

    private static ResultTable CreateUseTable(ReadReport report) => ResultTable.Of(
        "columns",
        title: Path.GetFileName(report.Location),
        [new("column", field => UserText.Quote(field.Name)), new("use", field => field.Use)],
        report.Used.Concat(report.Ignored.Select(field => new UsedField(field.Name, "ignored"))));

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
