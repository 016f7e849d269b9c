using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Schemes.BladeFl;

namespace TwoLayerChainSim.Papers.Ma2022;

/// <summary>Fig. 3: loss by the number of rounds when clients divide their time between training and mining.</summary>
internal sealed class Fig3() : Reproduction(
    "ma2022/fig3", "Loss by the number of rounds in a fixed time for training and mining", $"{MaSetting.Paper}, Fig. 3")
{
    private const double Total = 200;
    private const double Block = 2;

    private static readonly double[] Ratios = [0.4, 2];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        Reading<double[]>[] readings = [.. Ratios.Select(ratio => Sweep(ratio, settings))];
        return new(
            [Losses(readings)], [Optimum(readings), Printed(readings[0]), Spread(readings), Derived(readings)], MaSetting.Choices(settings),
            "T_sum = 200 and t_B = 2 as in the paper; each round trains as many epochs as fit; 20 samples per client, step 0.01, "
                + "loss of the test set.");
    }

    /// <summary>The loss for numbers of rounds up to those with which only one epoch fits into each.</summary>
    private static Reading<double[]> Sweep(double ratio, ReproductionSettings settings)
    {
        int[] rounds = [2, 8, 14, 24, ResourceSplit.MostRounds(Total, Block, ratio, epochs: 1)];
        var runs = MaSetting.Run(settings, [.. rounds.Select(number => (string[])
        [
            $"episodes={number}", $"learning.local-epochs={Epochs(ratio, number)}", "learning.samples-per-device=20",
            "learning.batch-size=10", "learning.learning-rate=0.01", "learning.proximal=0.01",
        ])]);
        return new(
            FormattableString.Invariant($"ratio θ = {ratio}"),
            [.. rounds.Zip(runs, (number, run) => ((double)number, run.AtEnd(report => report.Loss)))]);
    }

    /// <summary>The most epochs of a round with which so many rounds fit into the time.</summary>
    private static int Epochs(double ratio, int rounds) => Enumerable.Range(1, 1000).Last(
        epochs => ResourceSplit.MostRounds(Total, Block, ratio, epochs) >= rounds);

    private static Figure Losses(Reading<double[]>[] readings) => CurveChart.Of(
        "ma2022-fig3", "Loss by the number of rounds",
        "Loss of the global model at the end of a fixed time against the number of rounds into which it is divided, for two ratios θ of "
            + "the time of an epoch to that of a block. Bands are 95 % intervals of the mean over replications.",
        new("rounds", "Number of rounds K", "1"), new("loss", "Loss at the end", "1", IsLogarithmic: true),
        readings.Select((reading, i) => CurveChart.Curve(
            reading.Name, i, CurveLine.Solid, reading.Points.Select(point => (point.X, Estimate.OfMean(point.At))))));

    private static (double X, double[] At) Best(Reading<double[]> reading) => reading.Points.MinBy(point => point.At.Average());

    /// <summary>The best number of rounds is neither the smallest nor the largest.</summary>
    private static Claim Optimum(Reading<double[]>[] readings) => new(
        "Fig. 3", "For each ratio θ there is a number of rounds in between with the least loss",
        "loss at the fewest and at the most rounds minus that at the best number, the smaller of both, paired, with 95 % interval",
        [
            .. readings.Select(reading =>
            {
                var best = Best(reading);
                var ends = new[] { reading.Points[0], reading.Points[^1] }.Select(end => end.At.Less(best.At)).MinBy(less => less.Mean);
                return Judge.Positive(reading.Name, ends, FormattableString.Invariant($"best at {best.X} rounds, difference"));
            }),
        ]);

    private static Claim Spread(Reading<double[]>[] readings) => new(
        "Fig. 3", "The least loss depends on the ratio θ", "least loss at θ = 2 minus that at θ = 0.4, paired, with 95 % interval",
        Judge.Positive("best numbers of rounds", Best(readings[^1]).At.Less(Best(readings[0]).At), "difference"));

    private static Claim Printed(Reading<double[]> reading)
    {
        return new(
            "Sec. IV-C", "The best division of the time is 14 rounds with 15 epochs each",
            "most rounds of 15 epochs within T_sum, at least 14; best number of rounds in runs: 14",
            Fits("θ = 1", 1), Fits("θ = 0.4", 0.4),
            Judge.That("θ = 0.4, in runs", Best(reading).X == 14, $"best at {Judge.Text(Best(reading).X)} rounds"));

        static Finding Fits(string name, double ratio)
        {
            var most = ResourceSplit.MostRounds(Total, Block, ratio, 15);
            return Judge.That(name, most >= 14, $"{most} rounds fit");
        }
    }

    /// <summary>What an epoch gains is fitted to the best number at the smaller ratio.</summary>
    private static Claim Derived(Reading<double[]>[] readings)
    {
        var (epoch, other) = (Ratios[0] * Block, Ratios[1] * Block);
        var gain = (Math.Pow(Total / Best(readings[0]).X, 2) - (Block * Block)) / (epoch * Block);
        var near = readings[1].Points.Select(point => point.X).ToList();
        var best = near.IndexOf(Best(readings[1]).X);
        return new(
            "arXiv 2101.06905", "The best number of rounds follows from a bound of the loss",
            "closed form derived from the bound of Wang 2019, fitted at θ = 0.4: at θ = 2 next to the best number in runs",
            Judge.Level(
                "derived", ResourceSplit.BestRounds(Total, other, Block, gain), near[Math.Max(0, best - 1)],
                near[Math.Min(near.Count - 1, best + 1)], "the authors' closed form is not at hand"));
    }
}
