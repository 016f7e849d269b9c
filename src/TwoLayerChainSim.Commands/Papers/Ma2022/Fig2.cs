using TwoLayerChainSim.Answers.Findings;

namespace TwoLayerChainSim.Commands.Papers.Ma2022;

/// <summary>
/// The reproduction of Fig. 2 of Ma et al. 2022 (BLADE-FL): accuracy by the differential privacy level ε, with constant
/// and with decaying noise.
/// </summary>
internal sealed class Fig2() : Reproduction(
    "ma2022/fig2", "Accuracy by the privacy level ε, with constant and with decaying noise",
    $"{MaSetting.Paper}, Fig. 2")
{
    private static readonly double[] Levels = [20, 50, 100];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        Reading<double[]> Sweep(string name, string decay)
        {
            // "published" selects the noise formula of the code that the paper's authors released.
            var runs = MaSetting.Run(settings, [.. Levels.Select(level => (string[])
            [
                FormattableString.Invariant($"privacy.epsilon={level}"), $"privacy.decay={decay}",
                "privacy.noise=gaussian",
                "privacy.formula=published", "privacy.delta=0.01", "privacy.clip=10",
            ])]);
            return new Reading<double[]>(
                name,
                [
                    .. Levels.Zip(
                        runs, (level, replications) => (level, replications.GetFinalValues(report => report.Accuracy))),
                ]);
        }

        Reading<double[]>[] readings =
            [Sweep("constant noise", decay: "false"), Sweep("decaying noise", decay: "true")];
        // Returns one number per replication: its final accuracy, averaged over all ε.
        double[] AverageOverLevels(Reading<double[]> reading) =>
            [
                .. reading.Points[0].At.Select(
                    (_, replication) => reading.Points.Average(point => point.At[replication])),
            ];
        return new ReproductionResult(
            [
                CurveChart.Create(
                    "ma2022-fig2", "Accuracy by the privacy level",
                    "Test accuracy after 15 rounds against the nominal epsilon of a device, with noise that stays or "
                        + "decays. Bands are 95 % intervals of the mean over replications.",
                    new FigureAxis("epsilon", "Nominal privacy level ε", Unit: "1"), TrainingRuns.Accuracy,
                    readings.Select((reading, i) => CurveChart.Curve(
                        reading.Name, color: i, (CurveLine)i,
                        reading.Points.Select(point => (point.X, Estimate.OfMean(point.At)))))),
            ],
            [
                readings.Claim(
                    "Fig. 2", "A larger ε, which is weaker protection, brings a higher accuracy", Course.Rises,
                    accuracies => accuracies.Average()),
                new Claim(
                    "Fig. 2", "Noise that decays when the accuracy stops rising brings a higher accuracy at the same ε",
                    "accuracy with decaying minus that with constant noise, mean over ε, paired, with 95 % interval",
                    // The released code lowers the noise when the loss stops falling, although the claim speaks of the
                    // accuracy.
                    Judge.Positive(
                        "rule of the released code",
                        AverageOverLevels(readings[1]).PairedDifference(AverageOverLevels(readings[0])), "difference")),
            ],
            MaSetting.DescribeDeviations(settings),
            // T is the number of rounds, and updates are clipped to a norm of 10.
            "Noise by the formula of the released code, sqrt(2 T ln(1/δ)) / ε with δ = 0.01, for updates of length 10 "
                + "at most; the paper has none. For such ε the formula promises more privacy than it gives.",
            NominalEpsilon.Caveat)
        {
            Caveats = [$"{Id}: {NominalEpsilon.Caveat}"],
        };
    }
}
