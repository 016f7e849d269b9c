using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Papers.Feng2022;

/// <summary>Fig. 5a: accuracy by episode among devices that tamper with labels, without and with malfunctions of MEC nodes.</summary>
internal sealed class Fig5a() : FengFigure(
    "fig5a", "Accuracy by episode, with cheating devices and malfunctioning MEC nodes", "Fig. 5a")
{
    /// <summary>Accuracies that differ by less are close.</summary>
    private const double Margin = 0.02;

    private static readonly ImmutableArray<string> Readings = ["cheating devices alone", "and 1 of 3 MEC nodes malfunctions"];

    /// <summary>What tells the readings in which all schemes have the check of the two-layer scheme.</summary>
    private const string SameCheck = ", every scheme checks updates";

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var scenario = Scenario("topologies/feng2022.yaml", settings, $"replications={Trainings(settings)}");
        var (figures, own) = Measure(scenario, settings, "");
        var (_, same) = Measure(scenario.With([new("aggregation.check", "reference")]).Scenario!, settings, SameCheck);
        SchemeNumbers[] numbers = [.. own, .. same];
        var end = scenario.Settings.Episodes;
        return new(
            figures,
            [
                Of("The ideal case, vanilla FL without cheating and malfunctions, is at least as accurate", "minus that of the ideal case",
                    Schemes.Ideal, (reading, difference) => Judge.That(
                        reading, difference.Low is not > 0, $"difference {Judge.Text(difference)}")),
                Of("The two-layer scheme comes very close to the ideal case", $"minus that of the ideal case: within {Margin} of 0",
                    Schemes.Ideal, (reading, difference) => Judge.That(
                        reading, (difference.Low ?? difference.Mean) > -Margin && (difference.High ?? difference.Mean) < Margin,
                        $"difference {Judge.Text(difference)}")),
                Better(Schemes.FlChain),
                Better(Schemes.Mined),
            ],
            FormattableString.Invariant($"{settings.Images}, {scenario.Settings.Replications} replications. 30 % of the devices flip ")
                + "labels; a malfunction adds noise of 3 times the size of an update. The paper specifies neither.",
            "The paper compares the two-layer scheme, which checks updates, with schemes that do not. Its claims are judged like that, and "
                + "once more where every scheme has the same check.",
            "Accuracy does not depend on which delays are counted.");

        Claim Better(string other) => Of(
            $"The two-layer scheme is more accurate than {Schemes.Label(other)}", $"minus that of {Schemes.Label(other)}",
            other, (reading, difference) => Judge.Positive(reading, difference, "difference"));

        Claim Of(string says, string what, string other, Func<string, Estimate, Finding> judge) => new(
            "Fig. 5a", says, $"accuracy of the two-layer scheme after the last episode {what}, paired, with 95 % interval",
            [.. numbers.Select(reading => judge(reading.Name, reading.Difference(Schemes.TwoLayer, other, end, comparisons: 3)))]);
    }

    /// <summary>Runs the figure.</summary>
    /// <param name="suffix">What tells its readings from those of other runs.</param>
    private static (Figure[] Figures, SchemeNumbers[] Numbers) Measure(
        ResolvedScenario scenario, ReproductionSettings settings, string suffix)
    {
        var runs = Comparison.Accuracy(
            scenario,
            new("scheme", [Schemes.TwoLayer, Schemes.FlChain, Schemes.Mined, Schemes.Ideal]),
            new(Comparison.MalfunctioningNodes, ["0", "1"])).Runs();
        var table = RunBatch.Measure(scenario, runs, settings.Threads);
        Figure[] figures = [.. ComparisonFigures.Accuracy(Summary.Of(table)).Zip(Readings, (figure, reading) => figure with
        {
            Id = $"feng2022-{figure.Id}",
            Title = $"Accuracy by episode, {reading}",
        })];
        return (
            figures,
            [.. figures.Zip(Readings, (figure, reading) => new SchemeNumbers(reading + suffix, table, figure.Rows!))]);
    }
}
