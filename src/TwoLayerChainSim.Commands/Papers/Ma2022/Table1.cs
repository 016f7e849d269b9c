using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Commands.Papers.Ma2022;

/// <summary>
/// The reproduction of Table I of Ma et al. 2022 (BLADE-FL): the detection rate of lazy clients, which copy another
/// client's update. Every client adds its own watermark to its update, so a copy carries another client's watermark.
/// The signal-to-noise ratio (SNR) is the power of the update divided by that of the watermark.
/// </summary>
internal sealed class Table1() : Reproduction(
    "ma2022/table1", "Detection of lazy clients by the power of their watermarks", $"{MaSetting.Paper}, Table I")
{
    /// <summary>Number of parameters of the simulated model.</summary>
    private const int Parameters = 25_450;

    /// <summary>
    /// A much smaller number of parameters, at which the theoretical detection rates match the paper's. The theory
    /// assumes that parameters are independent.
    /// </summary>
    private const int EffectiveParameters = 70;

    /// <summary>The paper's table: the SNR in dB and the detection rate.</summary>
    private static readonly (double Snr, double Rate)[] Printed = [(3, 0.999), (6, 0.989), (9, 0.931)];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        // With a stake of 0, detected clients lose nothing and keep taking part.
        var runsBySnr = MaSetting.Run(settings, [.. Printed.Select(row => (string[])
        [
            "episodes=5", "attacks.malicious-fraction=0.3", "attacks.update-attack=copy", "aggregation.check=watermark",
            FormattableString.Invariant($"aggregation.watermark-snr={row.Snr} dB"), "blade-fl.stake=0",
        ])]);
        Estimate[] detected =
        [
            .. runsBySnr.Select(
                runs => EstimateRate(runs, counts => counts.RejectedMalicious, counts => counts.SelectedMalicious)),
        ];
        Estimate[] falseAlarms =
        [
            .. runsBySnr.Select(runs => EstimateRate(
                runs, counts => counts.Rejected - counts.RejectedMalicious,
                counts => counts.Selected - counts.SelectedMalicious)),
        ];
        (double X, double Y)[] Theory(int length) =>
            [.. Printed.Select(row => (row.Snr, Watermark.Theory(length, row.Snr).Detection))];
        return new ReproductionResult(
            [
                CurveChart.Create(
                    "ma2022-table1", "Lazy clients that are found",
                    "Share of the lazy clients that are found, against the power of an update over that of its "
                        + "watermark: in runs, as printed, and by theory if only 70 parameters were independent.",
                    new FigureAxis("snr", "Update over watermark", "dB"),
                    new FigureAxis("detection_rate", "Lazy clients found", Unit: "1") { Lowest = 0, Highest = 1 },
                    CurveChart.Curve(
                        "in runs", color: 0, CurveLine.Solid, Printed.Zip(detected, (row, rate) => (row.Snr, rate))),
                    CurveChart.Curve("printed", color: 1, CurveLine.Dashed, Printed),
                    CurveChart.Curve("theory, 70 parameters", color: 2, CurveLine.Dotted, Theory(EffectiveParameters))),
            ],
            [
                new Claim(
                    "Table I", "At 3 dB nearly all lazy clients are found",
                    "share of the lazy clients that are found, at least 0.99",
                    Judge.That("in runs", detected[0].Mean >= 0.99, Judge.Text(detected[0]))),
                new Claim(
                    "Table I", "At 9 dB 7 % of the lazy clients are not found",
                    "share that is found, within 0.92 to 0.94",
                    Judge.Level("in runs", detected[^1].Mean!.Value, low: 0.92, high: 0.94),
                    Judge.Level($"theory, {Parameters} parameters", Theory(Parameters)[^1].Y, low: 0.92, high: 0.94),
                    Judge.Level(
                        $"theory, {EffectiveParameters} parameters", Theory(EffectiveParameters)[^1].Y, low: 0.92,
                        high: 0.94)),
                new Claim(
                    "Sec. III-C", "Honest clients are not taken for lazy ones",
                    "share of the honest clients that are refused: none",
                    [
                        .. Printed.Zip(
                            falseAlarms, (row, rate) => Judge.That($"{row.Snr} dB", rate.Mean == 0, Judge.Text(rate))),
                    ]),
            ],
            MaSetting.DescribeDeviations(settings),
            // The simulator looks for each client's watermark separately in each update. The paper's detection formula
            // sums over all watermarks instead.
            "Each pair of updates is tested; the printed test sums over all watermarks.");
    }

    /// <summary>
    /// Estimates the mean, over replications, of the ratio of two counts that are summed over all episodes.
    /// </summary>
    private static Estimate EstimateRate(
        EpisodeReport[][] runs, Func<EpisodeCounts, int> hits, Func<EpisodeCounts, int> all) => Estimate.OfMean(
            [
                .. runs.Select(
                    run => (double)run.Sum(report => hits(report.Counts)) / run.Sum(report => all(report.Counts))),
            ]);
}
