using System.Text.Json.Nodes;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>show-config FILE</c>, which prints the effective value and the origin of every scenario key. It also
/// prints the config hash, a SHA-256 hash that identifies these values.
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

        ScenarioSource.PrintCorrections(scenario, [scenario]);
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
        // A scenario may read its backbone network from a separate file. The remarks say, for each key that describes
        // the backbone too, whether that file or the key takes precedence.
        var remarks = BackboneFile.DescribeOverriddenKeys(scenario);
        var rows = scenario.Values.SelectMany(resolved => resolved.Value.Faults.Length > 0
            ? CreateFaultRows(resolved)
            : [CreateRow(resolved, remarks.GetValueOrDefault(resolved.Key.Path))]);
        return new ResultTable("values", Title: "", ["key", "value", "si_value", "from", "source"], [.. rows]);
    }

    private static ImmutableArray<ResultCell> CreateRow(ResolvedValue resolved, string? remark)
    {
        var key = resolved.Key;

        // A quantity is a number with a unit, such as "20 ms". It is shown in YAML form and again in SI units.
        var isQuantity = key.Kind == KeyKind.Quantity;
        var text = key.IsList || isQuantity ? resolved.Value.Yaml : resolved.Value.Text;
        var siText = isQuantity ? resolved.Value.SiText(key) : null;

        // An environment is a named preset whose values replace the defaults. Its values, like the defaults, cite a
        // source; a value that the user set does not.
        var origin = resolved.Environment is null ? $"{resolved.Origin}" : "environment";
        var source = resolved.Origin == ValueOrigin.Default ? resolved.Environment?.Source ?? key.Source : "";
        return [key.Path, text, siText, remark is null ? origin : $"{origin}; {remark}", source];
    }

    /// <summary>
    /// Returns one row for each entry of a list of faults, with the same columns as for any other key.
    /// </summary>
    private static IEnumerable<ImmutableArray<ResultCell>> CreateFaultRows(ResolvedValue resolved) =>
        resolved.Value.Faults.Select((fault, index) =>
        {
            var key = FormattableString.Invariant($"{resolved.Key.Path}[{index}]");

            // Items holds the same faults as text in SI units.
            var siText = resolved.Value.Items[index];
            return ImmutableArray.Create<ResultCell>(key, fault.Yaml, siText, fault.Origin.ToString(), "");
        });
}
