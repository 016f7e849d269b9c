using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Papers.Ma2022;

/// <summary>Fig. 4: accuracy with lazy clients, with and without the watermarks that find them.</summary>
internal sealed class Fig4() : Reproduction(
    "ma2022/fig4", "Accuracy with 30 % lazy clients, with and without watermarks", $"{MaSetting.Paper}, Fig. 4")
{
    private const string Copies = "copies with 5 % noise";

    private static readonly string[] Lazy = ["attacks.malicious-fraction=0.3", "attacks.update-attack=copy"];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var runs = MaSetting.Run(settings, [], Lazy, [.. Lazy, "aggregation.check=watermark"]);
        string[] names = ["no lazy client", "lazy clients", "lazy clients, watermarks"];
        double[][] ends = [.. runs.Select(run => run.AtEnd(report => report.Accuracy))];
        return new(
            [
                TrainingRuns.AccuracyByRound(
                    "ma2022-fig4", "Accuracy with lazy clients",
                    "Test accuracy against the round: without lazy clients, with 6 of 20 that copy, and when watermarks find them.",
                    names.Zip(runs)),
            ],
            [
                Of("Lazy clients lower the accuracy", "without minus that with lazy clients", ends[0].Less(ends[1])),
                Of("Watermarks win accuracy back", "with minus that without watermarks", ends[2].Less(ends[1])),
                new(
                    "Fig. 4", "30 % lazy clients cost 20 % of the accuracy", "the share that is lost, within 0.15 to 0.25",
                    Judge.Level(
                        Copies, 1 - (ends[1].Average() / ends[0].Average()), 0.15, 0.25, "data and models are others")),
            ],
            MaSetting.Choices(settings));
    }

    private static Claim Of(string says, string statistic, Estimate difference) => new(
        "Fig. 4", says, $"accuracy after 15 rounds {statistic}, paired, with 95 % interval",
        Judge.Positive(Copies, difference, "difference"));
}
