using TwoLayerChainSim.Model.Incentives.DataSubmission;

namespace TwoLayerChainSim.Commands.Papers.Hu2021;

/// <summary>Checks of the general claims of Hu et al. 2021 about their data submission game.</summary>
/// <remarks>
/// An edge server buys a datum from a device. The price is the sum of two amounts, which the paper calls "profit" and
/// "value". The server offers the profit s, and the device answers by asking for the value v*(s). A star marks an
/// optimal choice, and s̄ and v̄ are the upper bounds of the amounts. "As published" means the paper's formulas, and
/// "exact" the optimum within the bounds.
/// </remarks>
internal static class SubmissionClaims
{
    /// <summary>Number of random parameter sets per replication.</summary>
    private const int DrawsPerReplication = 20;

    /// <summary>
    /// Number of steps in which θ, the degree to which the server leaks private data, is varied from 0 to 1.
    /// </summary>
    private const int GridSteps = 10;

    /// <summary>
    /// Checks, over random parameters, whether the published pair (s*, v*) is the optimum within the bounds.
    /// </summary>
    public static Claim CheckOptimum(ReproductionSettings settings)
    {
        var share = EstimateShare(settings, options =>
        {
            // Only the server's utility is compared, even if the device would decline the offer.
            var game = new SubmissionGame(options);
            var best = game.Solve();
            return game.Published() is { IsWithinBounds: true } pair
                && game.ServerUtility(best.Value, best.Profit) <= game.ServerUtility(pair.Value, pair.Profit) + 1e-12;
        });
        return new Claim(
            "Sec. IV-B",
            "The pair v*(s), s* gives the maximized utilities",
            // In the text, "(exact)" means a Clopper-Pearson interval.
            "share of random parameters with ηξ > 1 for which it is within 0 ≤ v ≤ v̄, 0 ≤ s ≤ s̄ and best there; 95 % "
                + "interval (exact)",
            Judge.That(Finding.AsPublished, share.Low > 0.99, FormatShare(share)));
    }

    /// <summary>
    /// Checks Theorem IV.1: the server cannot gain by lying about its leakage θ. To lie is to compute the offer from
    /// another θ than the true one.
    /// </summary>
    public static Claim CheckTruthfulness(DataSubmissionOptions options, ReproductionSettings settings)
    {
        var exact = EstimateShare(settings, drawn =>
            ComputeLyingGain(drawn, reported => new SubmissionGame(reported).Solve().Profit) <= 1e-12);
        var published = EstimateShare(settings, drawn => ComputeLyingGain(drawn, PublishedOffer) <= 1e-12);
        var gainInPaperSetting = ComputeLyingGain(options, PublishedOffer);
        return new Claim(
            "Theorem IV.1",
            "The server gets the greatest utility only by acting on its real privacy leakage θ",
            "greatest gain of a reported θ in steps of 0.1 over the real one, at most 1e-12; share of random "
                + "parameters without a gain",
            Judge.That(
                "as published, setting of the paper", gainInPaperSetting <= 1e-12,
                Judge.Text(Math.Max(0, gainInPaperSetting))),
            Judge.That("as published, random parameters", published.Low > 0.99, FormatShare(published)),
            Judge.That("exact, random parameters", exact.Low > 0.99, FormatShare(exact)));

        static double PublishedOffer(DataSubmissionOptions reported) =>
            Math.Clamp(new SubmissionGame(reported).Published()!.Value.Profit, 0, reported.MaxProfit);
    }

    /// <summary>Checks whether a server that leaks more has a lower utility.</summary>
    public static Claim CheckLeakage(DataSubmissionOptions options)
    {
        var utilities = Enumerable.Range(0, GridSteps + 1)
            .Select(i => (double)i / GridSteps)
            .Select(leakage =>
                (leakage, new SubmissionGame(options with { PrivacyLeakage = leakage }).Solve().ServerUtility));
        return new Claim(
            "Sec. III",
            "The mechanism restrains leakage of private data by the server",
            "shape of the utility of the server against its privacy leakage θ: falls",
            new Shape(utilities).Judge(Finding.Exact, Course.Falls));
    }

    /// <summary>
    /// Checks whether v*(s) is the best rule for the device, which moves first and could commit to any rule.
    /// </summary>
    public static Claim CheckCommitment(DataSubmissionOptions options)
    {
        var game = new SubmissionGame(options);
        var outcome = game.Solve();

        // The alternative is an ultimatum. With K the datum's worth to the server, the device says: "I ask v if you
        // offer at least K - v, otherwise v̄". The server accepts, because paying K in total loses it nothing. Search a
        // grid for the v that is best for the device.
        const int steps = 20_000;
        var maxValue = Math.Min(options.MaxValue, options.Worth);
        var best = Enumerable.Range(0, steps + 1)
            .Select(i => maxValue * i / steps)
            .Where(value => options.Worth - value <= options.MaxProfit)
            .Max(value => game.DeviceUtility(value, options.Worth - value));
        return new Claim(
            "Sec. IV-B",
            "v*(s) is the best rule to which the device can commit",
            "utility of the device under v*(s) against that under the rule \"v for an offer of K − v, else v̄\" "
                + "with its best v",
            Judge.That(
                Finding.Exact, outcome.DeviceUtility >= best,
                $"{Judge.Text(outcome.DeviceUtility)} against {Judge.Text(best)}"));
    }

    /// <summary>Returns the server's largest gain in true utility from making the offer of a false θ.</summary>
    private static double ComputeLyingGain(DataSubmissionOptions options, Func<DataSubmissionOptions, double> offer)
    {
        var game = new SubmissionGame(options);
        double Utility(double leakage)
        {
            var profit = offer(options with { PrivacyLeakage = leakage });
            return game.ServerUtility(game.Rule.Value(profit), profit);
        }

        return Enumerable.Range(0, GridSteps + 1)
            .Max(i => Utility((double)i / GridSteps)) - Utility(options.PrivacyLeakage);
    }

    /// <summary>Estimates the share of random parameter sets for which a condition holds.</summary>
    private static Proportion EstimateShare(ReproductionSettings settings, Func<DataSubmissionOptions, bool> holds)
    {
        var holding = 0;
        for (var replication = 0; replication < settings.Replications; replication++)
        {
            var streams = settings.Streams(replication);
            holding += Enumerable.Range(0, DrawsPerReplication)
                .Count(draw => holds(HuSetting.Draw(streams.Stream("submission-parameters", draw))));
        }

        return Proportion.Compute(holding, DrawsPerReplication * settings.Replications);
    }

    private static string FormatShare(Proportion share) => FormattableString.Invariant(
        $"{(double)share.Successes / share.Trials:0.000} [{share.Low:0.000}, {share.High:0.000}] of {share.Trials}");
}
