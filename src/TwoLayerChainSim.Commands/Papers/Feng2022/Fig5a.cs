using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Papers.Feng2022;

/// <summary>
/// The reproduction of Fig. 5a of Feng et al. 2022: accuracy by episode when some devices flip labels, without and with
/// a malfunctioning MEC node.
/// </summary>
/// <remarks>
/// Each claim is checked under four readings: with and without the malfunction, and with the update check of updates
/// in the two-layer scheme only or in every scheme.
/// </remarks>
internal sealed class Fig5a() : FengFigure(
    "fig5a", "Accuracy by episode, with cheating devices and malfunctioning MEC nodes", "Fig. 5a")
{
    /// <summary>Maximum difference at which two accuracies count as close.</summary>
    private const double Margin = 0.02;

    /// <summary>The names of the two cases: no MEC node malfunctions, or one does.</summary>
    private static readonly ImmutableArray<string> MalfunctionCases =
        ["cheating devices alone", "and 1 of 3 MEC nodes malfunctions"];

    /// <summary>Name suffix of the readings in which every scheme uses the two-layer scheme's update check.</summary>
    private const string SameCheckSuffix = ", every scheme checks updates";

    private const string FinalAccuracy = "accuracy of the two-layer scheme after the last episode";

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var scenario = ReadOwnScenario(settings);
        var (figures, withOwnChecks) = Measure(scenario, settings, suffix: "");
        var (_, withSameCheck) = Measure(AddCheck(scenario), settings, SameCheckSuffix);
        SchemeResults[] results = [.. withOwnChecks, .. withSameCheck];
        var lastEpisode = scenario.Settings.Episodes;
        return new ReproductionResult(
            figures,
            [
                CreateClaim(
                    says: "The ideal case, vanilla FL without cheating and malfunctions, is at least as accurate",
                    statistic: $"{FinalAccuracy} minus that of the ideal case", Schemes.Ideal, CheckNotHigher),
                CreateClaim(
                    says: "The two-layer scheme comes very close to the ideal case",
                    statistic: $"{FinalAccuracy} minus that of the ideal case: within {Margin} of 0",
                    Schemes.Ideal, CheckClose),
                ClaimMoreAccurateThan(Schemes.FlChain),
                ClaimMoreAccurateThan(Schemes.Mined),
            ],
            FormattableString.Invariant(
                $"{settings.Images}, {scenario.Settings.Replications} replications. 30 % of the devices flip ")
                + "labels; a malfunction adds noise of 3 times the size of an update. The paper specifies neither.",
            "The paper compares the two-layer scheme, which checks updates, with schemes that do not. Its claims are "
                + "judged like that, and once more where every scheme has the same check.",
            "Accuracy does not depend on which delays are counted.");

        Claim ClaimMoreAccurateThan(string other) => CreateClaim(
            says: $"The two-layer scheme is more accurate than {Schemes.Label(other)}",
            statistic: $"{FinalAccuracy} minus that of {Schemes.Label(other)}",
            other, (reading, difference) => Judge.Positive(reading, difference, "difference"));

        // Applies a check, under each reading, to the two-layer scheme's final accuracy minus the other scheme's.
        Claim CreateClaim(string says, string statistic, string other, Func<string, Estimate, Finding> check) => new(
            "Fig. 5a", says, $"{statistic}, paired, with 95 % interval",
            [
                // The confidence intervals are widened for three comparisons, one with each of the other schemes.
                .. results.Select(reading =>
                    check(reading.Name, reading.Difference(Schemes.TwoLayer, other, lastEpisode, comparisons: 3))),
            ]);
    }

    internal override IEnumerable<PlannedRun> PlanRuns(ReproductionSettings settings)
    {
        var scenario = ReadOwnScenario(settings);
        return [.. PlanRuns(scenario), .. PlanRuns(AddCheck(scenario))];
    }

    private static ResolvedScenario ReadOwnScenario(ReproductionSettings settings) =>
        ReadScenario("topologies/feng2022.yaml", settings, $"replications={CountTrainingRuns(settings)}");

    private static ResolvedScenario AddCheck(ResolvedScenario scenario) =>
        scenario.Changed(new ScenarioOverride("aggregation.check", "reference"));

    private static ImmutableArray<PlannedRun> PlanRuns(ResolvedScenario scenario) =>
        ComparisonTranslator.CreateAccuracyStudy(
            scenario,
            new Axis("scheme", [Schemes.TwoLayer, Schemes.FlChain, Schemes.Mined, Schemes.Ideal]),
            new Axis(ScenarioSettings.MalfunctionsKey, ["0", "1"])).PlanRuns();

    /// <summary>Checks that the difference is not significantly above 0.</summary>
    private static Finding CheckNotHigher(string reading, Estimate difference)
    {
        var isHigher = difference.Low > 0;
        return Judge.That(reading, !isHigher, $"difference {Judge.Text(difference)}");
    }

    /// <summary>Checks that the whole confidence interval of the difference is within the margin around 0.</summary>
    private static Finding CheckClose(string reading, Estimate difference)
    {
        var isClose = (difference.Low ?? difference.Mean) > -Margin && (difference.High ?? difference.Mean) < Margin;
        return Judge.That(reading, isClose, $"difference {Judge.Text(difference)}");
    }

    /// <summary>
    /// Runs all schemes without and with the malfunction; returns a figure and the values of each case.
    /// </summary>
    /// <param name="suffix">Text appended to the names of the two readings.</param>
    private static (Figure[] Figures, SchemeResults[] Results) Measure(
        ResolvedScenario scenario, ReproductionSettings settings, string suffix)
    {
        var table = StudyRunner.Measure(scenario, PlanRuns(scenario), settings.Threads);
        Figure[] figures =
            [.. ComparisonFigures.Accuracy.Draw(Summary.Compute(table))
                .Zip(MalfunctionCases, (figure, caseName) => figure with
                {
                    Id = $"feng2022-{figure.Id}",
                    Title = $"Accuracy by episode, {caseName}",
                })];
        return (
            figures,
            [.. figures.Zip(
                MalfunctionCases, (figure, caseName) => new SchemeResults(caseName + suffix, table, figure.Rows!))]);
    }
}
