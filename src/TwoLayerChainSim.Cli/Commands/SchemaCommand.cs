using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The command <c>schema</c>, which prints the JSON schema of scenario files for use in editors.</summary>
internal sealed class SchemaCommand(Terminal terminal) : ICliCommand
{
    public Command Create()
    {
        var command = new CommandWithExample(
            "schema", "Prints the JSON schema that lets editors complete and check scenarios", example: "schema",
            argument: null, options: []);
        command.SetAction(_ => terminal.Out.Write(ScenarioSchema.ToJson()));
        return command;
    }
}
