namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The list of all commands. A new command needs one line here.</summary>
internal static class CommandCatalog
{
    /// <summary>Creates all commands, in the order in which the help lists them.</summary>
    public static ImmutableArray<ICliCommand> Create(
        Terminal terminal, Interruption interruption, IExperimentRunner runner) =>
    [
        new CompareCommand(terminal, interruption, runner),
        new StressCommand(terminal, interruption, runner),
        new SweepCommand(terminal, interruption, runner),
        new MapCommand(terminal, interruption, runner),
        new CollectCommand(terminal),
        new PlanCommand(terminal, interruption),
        new CalibrateCommand(terminal, interruption),
        new RunCommand(terminal, interruption, runner),
        new WhyCommand(terminal, interruption),
        new ValidateCommand(terminal),
        new ShowConfigCommand(terminal),
        new ListCommand(terminal),
        new NewCommand(terminal),
        new SchemaCommand(terminal),
        new CompletionCommand(terminal),
        new DoctorCommand(terminal),
        new CampaignCommand(terminal, interruption),
        new ReproduceCommand(terminal, interruption),
        new GameCommand(terminal),
    ];
}
