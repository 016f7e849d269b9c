namespace TwoLayerChainSim.Cli.Verbs;

/// <summary>The verbs of the command line.</summary>
internal static class VerbCatalog
{
    /// <summary>All verbs in the order in which the help has them; a new verb is one line here.</summary>
    /// <param name="runner">What runs experiments.</param>
    public static ImmutableArray<IVerb> Create(Interruption interruption, IExperimentRunner runner) =>
    [
        new CompareVerb(interruption, runner),
        new StressVerb(interruption, runner),
        new SweepVerb(interruption, runner),
        new MapVerb(interruption, runner),
        new CollectVerb(),
        new PlanVerb(interruption),
        new CalibrateVerb(interruption),
        new RunVerb(interruption, runner),
        new WhyVerb(interruption),
        new ValidateVerb(),
        new ShowConfigVerb(),
        new ListVerb(),
        new NewVerb(),
        new SchemaVerb(),
        new CompletionVerb(),
        new DoctorVerb(),
        new CampaignVerb(interruption),
        new ReproduceVerb(interruption),
        new GameVerb(),
    ];
}
