using TwoLayerChainSim.Commands.Pipeline;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>Commands that the help lists under one heading.</summary>
internal sealed record CommandGroup(string Heading, params ImmutableArray<ICliCommand> Commands);

/// <summary>The list of all commands. A new command needs one line here.</summary>
internal static class CommandCatalog
{
    /// <summary>Creates all commands, in the order in which the help lists them.</summary>
    public static ImmutableArray<CommandGroup> Create(
        Terminal terminal, Interruption interruption, IExperimentRunner runner) =>
    [
        new("Start here:", new TourCommand(terminal, interruption, runner)),
        new(
            "Compare: where does each design win, and why?",
            new CompareCommand(terminal, interruption, runner),
            new ExploreCommand(terminal, interruption),
            new SweepCommand(terminal, interruption, runner),
            new MapCommand(terminal, interruption, runner),
            new RunCommand(terminal, interruption, runner),
            new WhyCommand(terminal, interruption)),
        new(
            "Plan: what do I need for N devices and a deadline?",
            new PlanCommand(terminal, interruption),
            new CalibrateCommand(terminal, interruption)),
        new("Stress: where does each design break?", new StressCommand(terminal, interruption, runner)),
        new(
            "Write a scenario:",
            new NewCommand(terminal),
            new ListCommand(terminal),
            new ValidateCommand(terminal),
            new ShowConfigCommand(terminal)),
        new(
            "Rarely needed:",
            new ReproduceCommand(terminal, interruption),
            new GameCommand(terminal),
            new CampaignCommand(terminal, interruption),
            new CollectCommand(terminal),
            new DoctorCommand(terminal),
            new SchemaCommand(terminal),
            new CompletionCommand(terminal)),
    ];
}
