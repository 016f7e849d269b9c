using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The studies of the command <c>compare</c>.</summary>
internal sealed class Comparison(ResolvedScenario scenario, ImmutableArray<NamedStudy> studies)
{
    public ResolvedScenario Scenario => scenario;

    public ImmutableArray<NamedStudy> Studies => studies;

    /// <summary>The timing study on which the verdict rests.</summary>
    public StudyKind VerdictKind { get; init; } = StudyKind.Deployment;

    /// <summary>True if a design that trains gets its delay in the verdict from its training runs.</summary>
    public bool UsesTrainedDelays { get; init; }

    /// <summary>True if the what-ifs on delay start from the training runs instead of the timing study.</summary>
    public bool TrainsWhatIfs { get; init; }

    /// <summary>True if <see cref="KeepTraining"/> has dropped the curves of delay.</summary>
    public bool LacksOtherSizes { get; private init; }

    /// <summary>The runs of all studies, and the consensus trials. A run that studies share is listed once.</summary>
    public IReadOnlyList<PlannedRun> Runs => field ??= PlanRuns();

    /// <inheritdoc cref="ComparisonTranslator"/>
    public static Comparison Create(ResolvedScenario scenario) =>
        new ComparisonTranslator(ComparisonTerms.DeriveKeys(scenario)).Translate();

    /// <summary>Drops the built-in studies without training, in which a user's rules would lack the updates.</summary>
    public Comparison KeepTraining() =>
        new(scenario, [.. studies.Where(study => study.Grid.Base.Trains || study.Kind == StudyKind.Listed)])
        {
            UsesTrainedDelays = true,
            TrainsWhatIfs = true,
            LacksOtherSizes = studies.Any(study => study.Kind == StudyKind.Delay),
        };

    private PlannedRun[] PlanRuns()
    {
        PlannedRun[] runs = [.. studies.SelectMany(study => study.Runs).DistinctBy(run => run.Key)];
        return studies[0].Kind == StudyKind.Incentives ? runs : [.. runs, .. ToleranceStudy.PlanRuns(scenario, runs)];
    }
}
