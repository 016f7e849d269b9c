namespace TwoLayerChainSim.Commands.Papers.Kim2018;

/// <summary>
/// The reproduction of Fig. 3a of Kim et al. 2018: the time of a BlockFL epoch by the block generation rate. Slow
/// mining delays each block, and fast mining causes forks.
/// </summary>
/// <remarks>
/// Claims are checked under two readings. The first is the printed Eq. (9). The second is Eq. (4) with the block's
/// propagation in every mining attempt.
/// </remarks>
internal sealed class Fig3() : Reproduction(
    "kim2018/fig3", "Time of an epoch by the block generation rate",
    "Kim et al. 2018 (arXiv:1808.03949), Fig. 3a and Proposition 1")
{
    private const string PropagationReading = "Eq. (4) with every transfer";

    /// <summary>The model's parameters. Default: those of the paper.</summary>
    public BlockFlDelayModel Setting { get; init; } = new();

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        double[] rates = [.. Enumerable.Range(1, 50).Select(i => i * 0.02)];
        double[] snrsDb = [10, 9, 8];
        var channels = snrsDb.Select(snr => Setting with { SnrDb = snr }).ToArray();
        var published = new Reading<double>("as published, Eq. (9)", rates, Setting.AsPublished.EpochSeconds);
        var exact = new Reading<double>(PropagationReading, rates, Setting.EpochSeconds);
        double[] simulatedRates = [0.04, 0.1, 0.2, 0.4, 0.6, 0.8, 1];
        var simulated =
            simulatedRates.Select(rate => (rate, SimulatedEpochs.EstimateSeconds(Setting, rate, settings))).ToArray();
        return new ReproductionResult(
            [
                CurveChart.Create(
                    "kim2018-fig3", "Time of an epoch by the block generation rate",
                    "Mean time of an epoch of BlockFL against the blocks that a miner finds per second, for "
                        + "three channels.",
                    new FigureAxis("rate", "Block generation rate of a miner", "Hz"),
                    new FigureAxis("epoch", "Time of an epoch", "s") { Lowest = 0 },
                    [
                        .. channels.Select((model, color) => CurveChart.Curve(
                            $"{model.SnrDb} dB", color, CurveLine.Solid,
                            rates.Select(rate => (rate, model.EpochSeconds(rate))))),
                        published.Curve("10 dB, Eq. (9)", color: 0, CurveLine.Dashed, seconds => seconds),
                        CurveChart.Curve("10 dB, simulated", color: 3, CurveLine.Dotted, simulated),
                    ]),
            ],
            [
                new[] { published, exact }.Claim(
                    "Fig. 3a", "The time falls with the block generation rate to a least value and rises behind it",
                    Course.FallsThenRises, seconds => seconds),
                CheckChannels(channels), CheckFormulas(settings), CheckProposition(), CheckBestRate(),
            ],
            "Mean time of an epoch; the paper plots the total training time and does not state its number of epochs.",
            "All miners begin when the waiting time ends, as in the paper's approximation.");
    }

    private static Claim CheckChannels(BlockFlDelayModel[] channels) => new(
        "Fig. 3a", "The worse the channel, the longer the learning and the lower the best rate",
        "best rate and its time at 10, 9 and 8 dB",
        Judge.That(
            PropagationReading,
            channels.Zip(channels.Skip(1), IsFasterAndMinesMoreOften).All(holds => holds),
            string.Join(", ", channels.Select(
                model => $"{Judge.Text(model.OptimalRateHz)} Hz {Judge.Text(GetBestSeconds(model))} s"))));

    private static bool IsFasterAndMinesMoreOften(BlockFlDelayModel better, BlockFlDelayModel worse) =>
        better.OptimalRateHz > worse.OptimalRateHz && GetBestSeconds(better) < GetBestSeconds(worse);

    /// <summary>Returns the time of an epoch at the model's optimal block generation rate.</summary>
    private static double GetBestSeconds(BlockFlDelayModel model) => model.EpochSeconds(model.OptimalRateHz);

    /// <summary>Checks both formulas against a simulated mining race.</summary>
    private Claim CheckFormulas(ReproductionSettings settings)
    {
        var rate = Setting.OptimalRateHz;
        var simulated = SimulatedEpochs.EstimateSeconds(Setting, rate, settings);
        return new Claim(
            "Eq. (9)", "The formula gives the mean time of an epoch", $"{Judge.AgreementInWords} at the best rate",
            Judge.Agrees("as published, Eq. (9)", simulated, Setting.AsPublished.EpochSeconds(rate)),
            Judge.Agrees(PropagationReading, simulated, Setting.EpochSeconds(rate)));
    }

    /// <summary>Checks whether the rate of Proposition 1 gives an epoch time within 1 % of the true minimum.</summary>
    private Claim CheckProposition()
    {
        var best = Setting.OptimalRateHz;
        var proposed = Setting.AsPublished.OptimalRateHz;
        var bestTime = Setting.EpochSeconds(best);
        var proposedTime = Setting.EpochSeconds(proposed);
        return new Claim(
            "Proposition 1", "Its rate gives the least time", "time at this rate over the least time: at most 1.01",
            Judge.That(
                "ten miners", proposedTime <= 1.01 * bestTime,
                $"{Judge.Text(proposedTime / bestTime)}: {Judge.Text(proposedTime)} s at {Judge.Text(proposed)} Hz, "
                    + $"{Judge.Text(bestTime)} s at {Judge.Text(best, digits: 5)} Hz"),
            CheckTwoMiners());

        Finding CheckTwoMiners()
        {
            var two = Setting with { Miners = 2 };
            var ratio = two.EpochSeconds(two.AsPublished.OptimalRateHz) / two.EpochSeconds(two.OptimalRateHz);
            return Judge.That("two miners", ratio <= 1.01, Judge.Text(ratio));
        }
    }

    /// <summary>
    /// Checks the best rate that the paper's figure shows. No printed formula yields it, so a miss counts as undecided.
    /// </summary>
    private Claim CheckBestRate() => new(
        "Fig. 3a", "At 10 dB the best rate is about 0.11 Hz", "best rate in Hz",
        Judge.Level(
            PropagationReading, Setting.OptimalRateHz, low: 0.1, high: 0.12,
            unstated: "none of the printed formulas gives it with the printed parameters"),
        // MinimiserOfEpochHz is the true minimum point of Eq. (9), not the rate that Proposition 1 states.
        Judge.Level(
            "as published, Eq. (9)", Setting.AsPublished.MinimiserOfEpochHz, low: 0.1, high: 0.12,
            unstated: "none of the printed formulas gives it"));
}
