namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>schema</c>: the JSON schema by which editors know the keys of a scenario.</summary>
internal sealed class SchemaVerb : IVerb
{
    public Command Create()
    {
        var command = new VerbCommand(
            "schema", "Prints the JSON schema that lets editors complete and check scenarios", "schema", null, []);
        command.SetAction(_ => Console.Out.Write(ScenarioSchema.ToJson()));
        return command;
    }
}
