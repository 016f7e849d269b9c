namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>collect DIR...</c>: one result folder of the parts of a study, as a single machine would have written it.</summary>
internal sealed class CollectVerb : IVerb
{
    public Command Create()
    {
        var folders = new Argument<string[]>("folders")
        {
            Description = "The parts' folders, or their parent folder",
            Arity = ArgumentArity.OneOrMore,
        };
        var output = new Option<string>("--output") { Description = "New folder for the results", HelpName = "dir", Required = true };
        var command = new VerbCommand(
            "collect", "Merges the parts of a study (--part) into one result folder", "collect parts --output results", folders,
            [output, SharedOptions.Format, SharedOptions.Progress]);
        command.SetAction((parsed, cancellation) =>
        {
            var into = parsed.GetRequiredValue(output);
            string[] again =
            [
                .. PartFolder.Collect(parsed.GetRequiredValue(folders), into), "--resume", "--output", into,
                "--format", parsed.GetValue(SharedOptions.Format)!, "--progress", parsed.GetValue(SharedOptions.Progress)!,
            ];
            var verb = parsed.RootCommandResult.Command.Parse(again, parsed.Configuration);
            return verb.InvokeAsync(parsed.InvocationConfiguration, cancellation);
        });
        return command;
    }
}
