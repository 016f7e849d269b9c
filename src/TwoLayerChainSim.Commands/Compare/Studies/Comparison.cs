using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Compare.Studies;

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

    /// <summary>Lists the runs of each block of the answer, or else those of its first verdict.</summary>
    public IEnumerable<PlannedRun>[] ListDecidingRuns()
    {
        IEnumerable<PlannedRun> Select(Func<NamedStudy, bool> decides) =>
            studies.Where(decides).SelectMany(study => study.Runs);
        if (studies.Any(study => study.Kind == StudyKind.TradeOff))
        {
            return
            [
                new PaperStudies(this).ListDecidingRuns(),
                Select(study => study.Kind == StudyKind.TradeOff && study.Metric == Metrics.Delay),
                Select(study => study.Kind is StudyKind.TradeOff or StudyKind.TradeOffBaseline),
            ];
        }

        if (PaperStudies.IsOnlySubject(scenario))
        {
            return [new PaperStudies(this) is { StandsAlone: true, Accuracy: { } accuracy } ? accuracy.Runs : []];
        }

        // Without a study of its own, the verdict on delay takes the largest size of the curve.
        var needsCurve = !studies.Any(study => study.Kind == VerdictKind) && !UsesTrainedDelays;
        var deciding = Select(study => study.Kind == VerdictKind || !IsSideStudy(study.Kind) || needsCurve).ToArray();

        // A curve takes its point at the own size from the same simulation.
        var simulated = deciding.Where(run => run.ReportsScores).Select(EqualRuns.Identify).ToHashSet();
        var served = Runs.Where(run => run.TrainsOnlyForTimes && simulated.Contains(EqualRuns.Identify(run)));
        return [deciding.Concat(served)];
    }

    private static bool IsSideStudy(StudyKind kind) => kind is StudyKind.Delay or StudyKind.StatedDelay
        or StudyKind.City or StudyKind.Malfunctions or StudyKind.PaperAccuracy or StudyKind.WhatIf or StudyKind.Listed
        or StudyKind.ListedTotal or StudyKind.PublicSizes;

    private PlannedRun[] PlanRuns()
    {
        PlannedRun[] runs = [.. studies.SelectMany(study => study.Runs).DistinctBy(run => run.Key)];
        return studies[0].Kind == StudyKind.Incentives ? runs : [.. runs, .. ToleranceStudy.PlanRuns(scenario, runs)];
    }
}
