namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The list of all commands. A new command needs one line here.</summary>
internal static class CommandCatalog
{
    /// <summary>Creates all commands, in the order in which the help lists them.</summary>
    public static ImmutableArray<ICliCommand> Create(Interruption interruption, IExperimentRunner runner) =>
    [
        new CompareCommand(interruption, runner),
        new StressCommand(interruption, runner),
        new SweepCommand(interruption, runner),
        new MapCommand(interruption, runner),
        new CollectCommand(),
        new PlanCommand(interruption),
        new CalibrateCommand(interruption),
        new RunCommand(interruption, runner),
        new WhyCommand(interruption),
        new ValidateCommand(),
        new ShowConfigCommand(),
        new ListCommand(),
        new NewCommand(),
        new SchemaCommand(),
        new CompletionCommand(),
        new DoctorCommand(),
        new CampaignCommand(interruption),
        new ReproduceCommand(interruption),
        new GameCommand(),
    ];
}
