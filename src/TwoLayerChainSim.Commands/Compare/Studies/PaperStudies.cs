using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The studies that have the conditions of Feng et al. 2022, Fig. 5.</summary>
/// <remarks>They may be built in or listed, and stand alone or beside a trade-off.</remarks>
internal sealed class PaperStudies
{
    /// <summary>The conditions that Fig. 5b fixes, and that its verdict does not name.</summary>
    public static readonly string[] FixedKeys = ["delays", "flchain.transfer"];

    public PaperStudies(Comparison comparison)
    {
        var compare = comparison.Scenario.Settings.Compare;
        StandsAlone = IsOnlySubject(comparison.Scenario) && compare.MaliciousFractions.Length < 2;
        var studies = comparison.Studies.Where(study => (StandsAlone || !compare.TradeOff.IsEmpty)
            && study.Runs.FirstOrDefault()?.Scenario.Settings.Environment == ComparisonTerms.PaperEnvironment).ToList();
        var timed = studies.FindAll(study => study.Kind is StudyKind.StatedDelay or StudyKind.Listed
            && study.Metric == Metrics.Delay);
        var stated = timed.FindAll(study => !study.Runs.First().Scenario.HasDefault("delays"));
        Accuracy = studies.LastOrDefault(study => study.Kind == StudyKind.PaperAccuracy
            || (study.Kind == StudyKind.Accuracy && (StandsAlone || JudgesOwnAccuracy(study.Grid.Base))));
        Curves = [.. stated.Where(study => study.Grid.Axes is [_, { Key: ComparisonFigures.DevicesPerMec }, ..])];
        Limits = [.. (StandsAlone ? timed : stated).Where(study => Curves.Length > 0 && study.Grid.Axes.Length == 1)];
    }

    /// <summary>True if these studies give the whole verdict.</summary>
    public bool StandsAlone { get; }

    public NamedStudy? Accuracy { get; }

    /// <summary>The studies of delay by devices. They may give their designs different numbers of runs.</summary>
    public NamedStudy[] Curves { get; }

    /// <summary>The studies of delay at one point, which show the limits of the claim.</summary>
    public NamedStudy[] Limits { get; }

    /// <summary>Returns whether Fig. 5 is all that a scenario compares, as in the scenario <c>paper</c>.</summary>
    public static bool IsOnlySubject(ResolvedScenario scenario) =>
        scenario.Settings.Compare is { Answer: CompareAnswer.Paper, Studies.IsEmpty: false };

    /// <summary>Lists the conditions of Fig. 5b that the scenario sets, but that some of its runs lack.</summary>
    public static string[] ListIgnoredKeys(ResolvedScenario scenario, PlannedRun[] runs) =>
    [
        .. from key in FixedKeys
           where scenario[key].Stated is not null
           where runs.Any(run => run.Scenario[key].Value.Text != scenario[key].Value.Text)
           select key,
    ];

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
