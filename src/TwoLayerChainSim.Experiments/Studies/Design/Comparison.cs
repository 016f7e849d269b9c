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

    /// <summary>The runs of all studies, and the consensus trials. A run that studies share is listed once.</summary>
    public IReadOnlyList<PlannedRun> Runs => field ??= PlanRuns();

    /// <inheritdoc cref="ComparisonTranslator"/>
    public static Comparison Create(ResolvedScenario scenario, bool mayAddRuns = true) =>
        new ComparisonTranslator(ComparisonTerms.DeriveKeys(scenario), mayAddRuns).Translate();

    private PlannedRun[] PlanRuns()
    {
        PlannedRun[] runs = [.. studies.SelectMany(study => study.Runs).DistinctBy(run => run.Key)];
        return studies[0].Kind == StudyKind.Incentives ? runs : [.. runs, .. ToleranceStudy.PlanRuns(scenario, runs)];
    }
}
