using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The studies that train the further sizes of a list of devices, as a target accuracy needs.</summary>
internal static class TrainedSizes
{
    /// <summary>The end of their ids, because scripts select the scores of a design without naming a study.</summary>
    private const string Suffix = "-resized";

    /// <summary>Creates a study for each timed size that can train, named by that size.</summary>
    /// <param name="studies">The comparison's other studies.</param>
    public static List<NamedStudy> Create(ResolvedScenario scenario, NamedStudy[] studies)
    {
        var own = Array.Find(studies, study => study.Kind == StudyKind.Accuracy);
        if (own is null || !scenario.IsSet(CompareSettings.TargetsKey) || !TimingStudies.ListsSizes(scenario))
        {
            return [];
        }

        var hasTotals = studies.Any(study => study.Kind == StudyKind.ListedTotal);
        var timedKind = hasTotals ? StudyKind.ListedTotal : StudyKind.Delay;
        var known = own.Runs.Select(Identify).ToHashSet();
        List<NamedStudy> trained = [];
        foreach (var timed in studies.Where(study => study.Kind == timedKind))
        {
            var sizes = timed.Grid.Axes[1];
            foreach (var size in sizes.Values)
            {
                if (Train(own.Grid.Base, timed.Designs, sizes.Only([size])) is not { } grid)
                {
                    continue;
                }

                grid = grid with { IsNeeded = run => !known.Contains(Identify(run)) };
                trained.Add(new(StudyKind.OtherSize, Metrics.Accuracy, grid) { Name = hasTotals ? timed.Name : size });
            }
        }

        return trained;
    }

    private static (string Design, int Devices) Identify(PlannedRun run) =>
        (run.Design, run.Scenario.Settings.World.DeviceCount);

    /// <summary>Returns the study of one size; null if the data or the memory do not suffice.</summary>
    private static Study? Train(ResolvedScenario scenario, Axis designs, Axis size)
    {
        ScenarioOverride[] resize = [new(size.Key, size.Values[0], size.Source)];
        var untrained = TrainingNeed.MayTrain(scenario) ? scenario.With([TrainingNeed.Off, .. resize]).Scenario : null;
        var resized = untrained is null ? scenario.With(resize).Scenario : TrainingNeed.Train(untrained);
        if (resized is null)
        {
            return null;
        }

        bool CanTrain(string design) =>
            FlagAxes.Resolve(resized, designs.FindVariant(design), resize).Scenario is not null;
        ImmutableArray<Axis> axes = [designs.Only(designs.Values.Where(CanTrain)), size];
        return new Study(resized, axes, scenario.Settings.Replications)
        {
            Purpose = RunPurpose.OtherSize,
            ControlSuffix = Suffix,
        };
    }
}
