using System.Text.Json.Nodes;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>show-config FILE</c>, which prints the effective value and the origin of every scenario key.
/// </summary>
internal sealed class ShowConfigCommand : ICliCommand
{
    public Command Create()
    {
        var file = SharedOptions.CreateFileArgument("Scenario file or built-in name", isRequired: true);
        var command = new CommandWithExample(
            "show-config", "Shows every key with its value and origin",
            "show-config topologies/feng2022.yaml --set attacks.malicious-fraction=0.5",
            file, [SharedOptions.Scheme, .. SharedOptions.ScenarioOptions]);
        command.SetAction(parsed => Show(parsed.GetRequiredValue(file)!, parsed));
        return command;
    }

    private static int Show(string file, ParseResult parsed)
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
        TableWriter.Write(parsed.GetValue(SharedOptions.Format)!, document, table, writeText: () =>
        {
            TableWriter.WriteAsText([table]);
            Console.Out.WriteLine($"config hash {scenario.ConfigHash}");
        });
        return ExitCodes.Done;
    }

    private static ResultTable ToTable(ResolvedScenario scenario)
    {
        // With a backbone file, these remarks say for each affected key whether the file or the key takes precedence.
        var remarks = BackboneFile.DescribeOverriddenKeys(scenario);
        var rows = scenario.Values.SelectMany(resolved => resolved.Value.Faults.Length > 0
            ? CreateFaultRows(resolved)
            : [CreateRow(resolved, remarks.GetValueOrDefault(resolved.Key.Path))]);
        return new ResultTable("values", "", ["key", "value", "si_value", "from", "source"], [.. rows]);
    }

    private static ImmutableArray<ResultCell> CreateRow(ResolvedValue resolved, string? remark)
    {
        var key = resolved.Key;
        var isQuantity = key.Kind == KeyKind.Quantity;
        var text = key.IsList || isQuantity ? resolved.Value.Yaml : resolved.Value.Text;
        var siText = isQuantity ? resolved.Value.SiText(key) : null;

        // An environment is a named preset of values. Only presets and defaults have a source to cite.
        var origin = resolved.Environment is null ? $"{resolved.Origin}" : "environment";
        var source = resolved.Origin == ValueOrigin.Default ? resolved.Environment?.Source ?? key.Source : "";
        return [key.Path, text, siText, remark is null ? origin : $"{origin}; {remark}", source];
    }

    /// <summary>Returns one row for each entry of a list of faults.</summary>
    private static IEnumerable<ImmutableArray<ResultCell>> CreateFaultRows(ResolvedValue resolved) =>
        resolved.Value.Faults.Select((fault, index) => ImmutableArray.Create<ResultCell>(
            FormattableString.Invariant($"{resolved.Key.Path}[{index}]"),
            fault.Yaml,
            resolved.Value.Items[index],
            fault.Origin.ToString(),
            ""));
}
