using System.Text.Json.Nodes;

namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>validate FILE</c>: everything that is wrong with a scenario.</summary>
internal sealed class ValidateVerb : IVerb
{
    public Command Create()
    {
        var file = SharedOptions.File("Scenario file or built-in name", isRequired: true);
        var command = new VerbCommand(
            "validate", "Checks a scenario and lists everything that is wrong with it", "validate topologies/feng2022.yaml",
            file, [SharedOptions.Scheme, .. SharedOptions.OfScenario]);
        command.SetAction(parsed => Validate(parsed.GetRequiredValue(file)!, parsed));
        return command;
    }

    private static int Validate(string file, ParseResult parsed)
    {
        var result = DryRun.Check(ScenarioSource.Read(file, parsed));
        var table = ToTable(result);
        TableWriter.Write(
            parsed.GetValue(SharedOptions.Format)!,
            new JsonObject
            {
                ["file"] = file,
                ["valid"] = result.Scenario is not null,
                ["config_hash"] = result.Scenario?.ConfigHash,
                ["diagnostics"] = TableWriter.ToJson(table),
            },
            table,
            () =>
            {
                ScenarioSource.Explain(result.Diagnostics);
                if (result.Scenario is { } scenario)
                {
                    var written = scenario.Values.Count(value => value.Origin != ValueOrigin.Default);
                    Console.Out.WriteLine($"{file}: valid, {written} keys written, {scenario.Values.Length - written} defaults");
                }
            });
        return result.Scenario is null ? ExitCodes.BadInput : ExitCodes.Done;
    }

    private static ResultTable ToTable(ScenarioReadResult result) => ResultTable.Of(
        "diagnostics",
        "",
        [
            new("severity", item => item.Severity == Severity.Error ? "error" : "warning"),
            new("source", item => item.Origin.Source),
            new("line", item => item.Origin.Line > 0 ? item.Origin.Line : ResultCell.Missing),
            new("column", item => item.Origin.Line > 0 ? item.Origin.Column : ResultCell.Missing),
            new("key", item => item.Key),
            new("problem", item => item.Problem),
            new("allowed", item => item.Allowed),
            new("suggestion", item => item.Suggestion),
        ],
        result.Diagnostics);
}
