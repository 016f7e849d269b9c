using System.Text.Json.Nodes;

namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>show-config FILE</c>: every resolved value and where it came from.</summary>
internal sealed class ShowConfigVerb : IVerb
{
    public Command Create()
    {
        var file = SharedOptions.File("Scenario file or built-in name", isRequired: true);
        var command = new VerbCommand(
            "show-config", "Shows every key with its value and origin",
            "show-config topologies/feng2022.yaml --set attacks.malicious-fraction=0.5",
            file, [SharedOptions.Scheme, .. SharedOptions.OfScenario]);
        command.SetAction(parsed => Show(parsed.GetRequiredValue(file)!, parsed));
        return command;
    }

    private static int Show(string file, ParseResult parsed)
    {
        if (ScenarioSource.ReadOrExplain(file, parsed) is not { } scenario)
        {
            return ExitCodes.BadInput;
        }

        var table = ToTable(scenario);
        TableWriter.Write(
            parsed.GetValue(SharedOptions.Format)!,
            new JsonObject
            {
                ["name"] = scenario.Name,
                ["config_hash"] = scenario.ConfigHash,
                ["values"] = TableWriter.ToJson(table),
            },
            table,
            () =>
            {
                TableWriter.WriteForPeople([table]);
                Console.Out.WriteLine($"config hash {scenario.ConfigHash}");
            });
        return ExitCodes.Done;
    }

    private static ResultTable ToTable(ResolvedScenario scenario)
    {
        var precedence = BackboneFile.Precedence(scenario);
        return new(
            "values", "", ["key", "value", "si_value", "from", "source"],
            [
                .. scenario.Values.SelectMany(value => value.Value.Faults.Length > 0 ? Faults(value) :
                [
                    ImmutableArray.Create<ResultCell>(
                        value.Key.Path,
                        value.Key.IsList ? value.Value.Yaml : Plain(value),
                        value.Value.SiText(value.Key) is var si && value.Key.Kind == KeyKind.Quantity ? si : null,
                        precedence.TryGetValue(value.Key.Path, out var remark) ? $"{Origin(value)}; {remark}" : Origin(value),
                        value.Origin != ValueOrigin.Default ? "" : value.Environment?.Source ?? value.Key.Source),
                ]),
            ]);
    }

    /// <summary>One row a fault.</summary>
    private static IEnumerable<ImmutableArray<ResultCell>> Faults(ResolvedValue value) =>
        value.Value.Faults.Select((fault, index) => ImmutableArray.Create<ResultCell>(
            FormattableString.Invariant($"{value.Key.Path}[{index}]"), fault.Yaml, value.Value.Items[index], fault.Origin.ToString(), ""));

    private static string Origin(ResolvedValue value) => value.Environment is null ? $"{value.Origin}" : "environment";

    private static string Plain(ResolvedValue value) =>
        value.Key.Kind == KeyKind.Quantity ? value.Value.Yaml : value.Value.Text;
}
