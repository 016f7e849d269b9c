using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The studies beside a trade-off that have the conditions of Feng et al. 2022, Fig. 5.</summary>
/// <remarks>They may be built in or listed.</remarks>
internal sealed class PaperStudies
{
    public PaperStudies(Comparison comparison)
    {
        var compare = comparison.Scenario.Settings.Compare;
        var studies = comparison.Studies.Where(study => !compare.TradeOff.IsEmpty
            && study.Runs.FirstOrDefault()?.Scenario.Settings.Environment == ComparisonTerms.PaperEnvironment).ToList();
        var timed = studies.FindAll(study => study.Kind is StudyKind.StatedDelay or StudyKind.Listed
            && study.Metric == Metrics.Delay && !study.Runs.First().Scenario.HasDefault("delays"));
        Accuracy = studies.LastOrDefault(study => study.Kind == StudyKind.PaperAccuracy
            || (study.Kind == StudyKind.Accuracy && JudgesOwnAccuracy(study.Grid.Base)));
        Curves = [.. timed.Where(study => study.Grid.Axes is [_, { Key: ComparisonFigures.DevicesPerMec }, ..])];
        Limits = [.. timed.Where(study => Curves.Length > 0 && study.Grid.Axes.Length == 1)];
    }

    public NamedStudy? Accuracy { get; }

    /// <summary>The studies of delay by devices. They may give their designs different numbers of runs.</summary>
    public NamedStudy[] Curves { get; }

    /// <summary>The studies of delay at one point, which show the limits of the claim.</summary>
    public NamedStudy[] Limits { get; }

    /// <summary>Returns whether a scenario's own study of accuracy is the one that judges the claim.</summary>
    public static bool JudgesOwnAccuracy(ResolvedScenario scenario) => scenario.Settings is
    {
        Environment: ComparisonTerms.PaperEnvironment,
        Compare: { Defence: CompareDefence.Own, TradeOff.IsEmpty: false },
    };

    /// <summary>Lists the runs that decide the two claims. The claim on delay is judged at the largest size.</summary>
    public IEnumerable<PlannedRun> ListDecidingRuns()
    {
        static int CountDevices(PlannedRun run) => run.Scenario.Settings.World.DeviceCount;
        var largest = Curves.SelectMany(
            study => study.Runs.GroupBy(CountDevices).MaxBy(size => size.Key)!.AsEnumerable());
        return (Accuracy?.Runs ?? []).Concat(largest);
    }
}
