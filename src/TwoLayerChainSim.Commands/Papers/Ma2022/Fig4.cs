namespace TwoLayerChainSim.Commands.Papers.Ma2022;

/// <summary>
/// The reproduction of Fig. 4 of Ma et al. 2022 (BLADE-FL): accuracy with lazy clients, which copy another client's
/// update instead of training, with and without the watermarks that detect copies.
/// </summary>
internal sealed class Fig4() : Reproduction(
    "ma2022/fig4", "Accuracy with 30 % lazy clients, with and without watermarks", $"{MaSetting.Paper}, Fig. 4")
{
    /// <summary>The label of every finding. The attack "copy" always disguises its copies with 5 % noise.</summary>
    private const string FindingLabel = "copies with 5 % noise";

    /// <summary>The key overrides that make 30 % of the clients lazy.</summary>
    private static readonly string[] Lazy = ["attacks.malicious-fraction=0.3", "attacks.update-attack=copy"];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var runs = MaSetting.Run(settings, [], Lazy, [.. Lazy, "aggregation.check=watermark"]);
        string[] names = ["no lazy client", "lazy clients", "lazy clients, watermarks"];
        double[][] finalAccuracies = [.. runs.Select(run => run.GetFinalValues(report => report.Accuracy))];
        var (honest, lazy, watermarked) = (finalAccuracies[0], finalAccuracies[1], finalAccuracies[2]);
        return new ReproductionResult(
            [
                TrainingRuns.PlotAccuracyByRound(
                    "ma2022-fig4", "Accuracy with lazy clients",
                    "Test accuracy against the round: without lazy clients, with 6 of 20 that copy, and when "
                        + "watermarks find them.",
                    names.Zip(runs)),
            ],
            [
                ClaimPositive(
                    says: "Lazy clients lower the accuracy",
                    statistic: "accuracy after 15 rounds without minus that with lazy clients",
                    honest.PairedDifference(lazy)),
                ClaimPositive(
                    says: "Watermarks win accuracy back",
                    statistic: "accuracy after 15 rounds with minus that without watermarks",
                    watermarked.PairedDifference(lazy)),
                new Claim(
                    "Fig. 4", "30 % lazy clients cost 20 % of the accuracy",
                    "the share that is lost, within 0.15 to 0.25",
                    Judge.Level(
                        FindingLabel, 1 - (lazy.Average() / honest.Average()), low: 0.15, high: 0.25,
                        unstated: "data and models are others")),
            ],
            MaSetting.DescribeDeviations(settings));
    }

    /// <summary>Creates the claim that one configuration ends with a higher accuracy than another.</summary>
    /// <param name="says">The paper's statement.</param>
    /// <param name="statistic">The description of the difference: which accuracy is subtracted from which.</param>
    /// <param name="difference">The estimated difference, which must be positive for the claim to hold.</param>
    private static Claim ClaimPositive(string says, string statistic, Estimate difference) => new(
        "Fig. 4", says, $"{statistic}, paired, with 95 % interval",
        Judge.Positive(FindingLabel, difference, "difference"));
}
