using TwoLayerChainSim.Model.Schemes.BladeFl;

namespace TwoLayerChainSim.Commands.Papers.Ma2022;

/// <summary>
/// The reproduction of Fig. 3 of Ma et al. 2022 (BLADE-FL): the final loss by the number of rounds, when clients divide
/// a fixed total time between training and mining.
/// </summary>
/// <remarks>
/// A round consists of local epochs and the mining of one block, so more rounds leave fewer epochs for each. θ is the
/// time of an epoch divided by that of a block. There is one reading per θ, with the loss of every replication at each
/// number of rounds.
/// </remarks>
internal sealed class Fig3() : Reproduction(
    "ma2022/fig3", "Loss by the number of rounds in a fixed time for training and mining", $"{MaSetting.Paper}, Fig. 3")
{
    /// <summary>The total time, T_sum in the paper.</summary>
    private const double TotalTime = 200;

    /// <summary>The time to mine a block, t_B in the paper.</summary>
    private const double BlockTime = 2;

    /// <summary>The two values of θ.</summary>
    private static readonly double[] Ratios = [0.4, 2];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        Reading<double[]>[] readings = [.. Ratios.Select(ratio => Sweep(ratio, settings))];
        return new ReproductionResult(
            [PlotLosses(readings)],
            [
                CheckOptimum(readings), CheckPrintedSplit(readings[0]), CheckRatioMatters(readings),
                CheckClosedForm(readings),
            ],
            MaSetting.DescribeDeviations(settings),
            "T_sum = 200 and t_B = 2 as in the paper; each round trains as many epochs as fit; 20 samples per client, "
                + "step 0.01, loss of the test set.");
    }

    /// <summary>
    /// Measures the loss for several numbers of rounds, up to the maximum that leaves one epoch per round.
    /// </summary>
    private static Reading<double[]> Sweep(double ratio, ReproductionSettings settings)
    {
        int[] rounds = [2, 8, 14, 24, ResourceSplit.MostRounds(TotalTime, BlockTime, ratio, epochs: 1)];
        var runs = MaSetting.Run(settings, [.. rounds.Select(number => (string[])
        [
            $"episodes={number}", $"learning.local-epochs={MaxEpochs(ratio, number)}", "learning.samples-per-device=20",
            "learning.batch-size=10", "learning.learning-rate=0.01", "learning.proximal=0.01",
        ])]);
        return new Reading<double[]>(
            FormattableString.Invariant($"ratio θ = {ratio}"),
            [.. rounds.Zip(runs, (number, run) => ((double)number, run.GetFinalValues(report => report.Loss)))]);
    }

    /// <summary>Returns the maximum number of epochs per round with which the rounds fit into the total time.</summary>
    private static int MaxEpochs(double ratio, int rounds) => Enumerable.Range(1, 1000).Last(
        epochs => ResourceSplit.MostRounds(TotalTime, BlockTime, ratio, epochs) >= rounds);

    /// <summary>Plots one curve per θ.</summary>
    private static Figure PlotLosses(Reading<double[]>[] readings) => CurveChart.Create(
        "ma2022-fig3", "Loss by the number of rounds",
        "Loss of the global model at the end of a fixed time against the number of rounds into which it is divided, "
            + "for two ratios θ of the time of an epoch to that of a block. Bands are 95 % intervals of the mean over "
            + "replications.",
        new FigureAxis("rounds", "Number of rounds K", Unit: "1"),
        new FigureAxis("loss", "Loss at the end", Unit: "1", IsLogarithmic: true),
        readings.Select((reading, i) => CurveChart.Curve(
            reading.Name, color: i, CurveLine.Solid,
            reading.Points.Select(point => (point.X, Estimate.OfMean(point.At))))));

    /// <summary>Returns the point with the lowest mean loss: its number of rounds (X) and its losses (At).</summary>
    private static (double X, double[] At) FindBest(Reading<double[]> reading) =>
        reading.Points.MinBy(point => point.At.Average());

    /// <summary>Checks that the best number of rounds is neither the smallest nor the largest.</summary>
    /// <remarks>
    /// The loss at the best number is subtracted from the loss at each end of the sweep, replication by replication.
    /// The smaller of the two mean differences must be positive.
    /// </remarks>
    private static Claim CheckOptimum(Reading<double[]>[] readings) => new(
        "Fig. 3", "For each ratio θ there is a number of rounds in between with the least loss",
        "loss at the fewest and at the most rounds minus that at the best number, the smaller of both, paired, with "
            + "95 % interval",
        [
            .. readings.Select(reading =>
            {
                var best = FindBest(reading);
                var smallerGap = new[] { reading.Points[0], reading.Points[^1] }
                    .Select(end => end.At.PairedDifference(best.At))
                    .MinBy(gap => gap.Mean);
                return Judge.Positive(
                    reading.Name, smallerGap, FormattableString.Invariant($"best at {best.X} rounds, difference"));
            }),
        ]);

    private static Claim CheckRatioMatters(Reading<double[]>[] readings) => new(
        "Fig. 3", "The least loss depends on the ratio θ",
        "least loss at θ = 2 minus that at θ = 0.4, paired, with 95 % interval",
        Judge.Positive(
            "best numbers of rounds", FindBest(readings[^1]).At.PairedDifference(FindBest(readings[0]).At),
            "difference"));

    /// <summary>
    /// Checks the paper's optimum of 14 rounds with 15 epochs each: whether it fits into the total time at two values
    /// of θ, and whether 14 is the best number of rounds in the simulation.
    /// </summary>
    private static Claim CheckPrintedSplit(Reading<double[]> reading)
    {
        return new Claim(
            "Sec. IV-C", "The best division of the time is 14 rounds with 15 epochs each",
            "most rounds of 15 epochs within T_sum, at least 14; best number of rounds in runs: 14",
            CheckFit("θ = 1", ratio: 1), CheckFit("θ = 0.4", ratio: 0.4),
            Judge.That(
                "θ = 0.4, in runs", FindBest(reading).X == 14, $"best at {Judge.Text(FindBest(reading).X)} rounds"));

        static Finding CheckFit(string name, double ratio)
        {
            var maxRounds = ResourceSplit.MostRounds(TotalTime, BlockTime, ratio, epochs: 15);
            return Judge.That(name, maxRounds >= 14, $"{maxRounds} rounds fit");
        }
    }

    /// <summary>
    /// Checks the formula K = T / sqrt(β² + αβx) for the best number of rounds K, with total time T, epoch time α and
    /// block time β. This project derived it from the convergence bound of Wang et al. 2019.
    /// </summary>
    /// <remarks>
    /// The free parameter x is chosen so that the formula gives the simulated best K at θ = 0.4. The formula's K at
    /// θ = 2 must then lie between the two neighbours, in the sweep, of the simulated best K.
    /// </remarks>
    private static Claim CheckClosedForm(Reading<double[]>[] readings)
    {
        var fittedEpochTime = Ratios[0] * BlockTime;
        var predictedEpochTime = Ratios[1] * BlockTime;
        var fittedX =
            (Math.Pow(TotalTime / FindBest(readings[0]).X, 2) - (BlockTime * BlockTime))
                / (fittedEpochTime * BlockTime);
        var sweptRounds = readings[1].Points.Select(point => point.X).ToList();
        var best = sweptRounds.IndexOf(FindBest(readings[1]).X);
        return new Claim(
            // The source cited for this claim is a separate preprint, not the paper that has Fig. 3.
            "arXiv 2101.06905", "The best number of rounds follows from a bound of the loss",
            "closed form derived from the bound of Wang 2019, fitted at θ = 0.4: at θ = 2 next to the best "
                + "number in runs",
            // A miss counts as undecided, because the formula is not the authors' own.
            Judge.Level(
                "derived", ResourceSplit.BestRounds(TotalTime, predictedEpochTime, BlockTime, fittedX),
                low: sweptRounds[Math.Max(0, best - 1)], high: sweptRounds[Math.Min(sweptRounds.Count - 1, best + 1)],
                unstated: "the authors' closed form is not at hand"));
    }
}
