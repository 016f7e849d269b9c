using System.Text.Json.Nodes;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>show-config FILE</c>, which prints the effective value and the origin of every scenario key, and the
/// config hash.
/// </summary>
internal sealed class ShowConfigCommand(Terminal terminal) : ICliCommand
{
    public Command Create()
    {
        var file = SharedOptions.CreateFileArgument("Scenario file or built-in name", isRequired: true);
        var command = new CommandWithExample(
            "show-config", "Shows every key with its value and origin",
            example: "show-config topologies/feng2022.yaml --set attacks.malicious-fraction=0.5",
            file, [SharedOptions.Scheme, .. SharedOptions.ScenarioOptions]);
        command.SetAction(parsed => Show(parsed.GetRequiredValue(file)!, parsed));
        return command;
    }

    private int Show(string file, ParseResult parsed)
    {
        if (ScenarioSource.ReadAndPrintDiagnostics(file, parsed) is not { } scenario)
        {
            return ExitCodes.BadInput;
        }

        var table = ToTable(scenario);
        var document = new JsonObject
        {
            ["name"] = scenario.Name,
            ["config_hash"] = scenario.ConfigHash,
            ["values"] = TableWriter.ToJson(table),
        };
        terminal.Write(parsed.GetValue(SharedOptions.Format)!, document, table, writeText: () =>
        {
            terminal.WriteAsText([table]);
            terminal.Out.WriteLine($"config hash {scenario.ConfigHash}");
        });
        return ExitCodes.Done;
    }

    /// <summary>
    /// Builds the table of all keys. The column "from" says where a value was set, such as a line of the file or an
    /// option. The column "source" cites the literature behind a value that the user did not set.
    /// </summary>
    private static ResultTable ToTable(ResolvedScenario scenario)
    {
        var remarks = BackboneFile.DescribeOverriddenKeys(scenario);
        var rows = scenario.Values.SelectMany(resolved => resolved.Value.Faults.Length > 0
            ? CreateFaultRows(resolved)
            : [CreateRow(resolved, remarks.GetValueOrDefault(resolved.Key.Path))]);
        return new ResultTable("values", Title: "", ["key", "value", "si_value", "from", "source"], [.. rows]);
    }

    private static ImmutableArray<ResultCell> CreateRow(ResolvedValue resolved, string? remark)
    {
        var key = resolved.Key;

        var isQuantity = key.Kind == KeyKind.Quantity;
        var text = key.IsList || isQuantity ? resolved.Value.Yaml : resolved.Value.Text;
        var siText = isQuantity ? resolved.Value.SiText(key) : null;
        if (key.IsShorthand && !resolved.IsSet)
        {
            text = AutoKeys.Word;
        }

        // An environment's values, like the defaults, cite a source; a value that the user set does not.
        var origin = resolved.Environment is null ? $"{resolved.Origin}" : "environment";
        var source = resolved.Origin != ValueOrigin.Default ? "" : resolved.Environment?.Source ?? key.Source;
        return [key.Path, text, siText, remark is null ? origin : $"{origin}; {remark}", source];
    }

    /// <summary>
    /// Returns one row for each entry of a list of faults, with the same columns as for any other key.
    /// </summary>
    private static IEnumerable<ImmutableArray<ResultCell>> CreateFaultRows(ResolvedValue resolved) =>
        resolved.Value.Faults.Select((fault, index) =>
        {
            var key = FormattableString.Invariant($"{resolved.Key.Path}[{index}]");

            var siText = resolved.Value.Items[index];
            return ImmutableArray.Create<ResultCell>(key, fault.Yaml, siText, fault.Origin.ToString(), "");
        });
}
