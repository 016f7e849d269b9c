using TwoLayerChainSim.Model.Incentives.DataSubmission;

namespace TwoLayerChainSim.Commands.Papers.Hu2021;

/// <summary>
/// The reproduction of Fig. 3 of Hu et al. 2021: the optimal utilities of a device that sells a datum and of the edge
/// server that buys it. The x axis is the device's privacy loss per unit of value. This loss is the product ηξ of the
/// paper's two cost parameters η and ξ.
/// </summary>
/// <remarks>
/// The server pays the device s + v. The server offers the part s, which the paper calls the profit. The device then
/// asks for the part v, called the value, by its optimal rule v*(s). Claims are checked under two readings: the paper's
/// formulas, which ignore the bounds on s and v, and the exact optimum.
/// </remarks>
internal sealed class Fig3() : Reproduction(
    "hu2021/fig3", "Maximized utilities by the cost parameters η and ξ", $"{HuSetting.Paper}, Fig. 3")
{
    /// <summary>The game's parameters. Default: those of the paper.</summary>
    public DataSubmissionOptions Setting { get; init; } = new();

    /// <summary>
    /// The largest loss ηξ of the sweep. Default 225, because the paper sweeps both factors up to 15.
    /// </summary>
    public double LastLoss { get; init; } = 225;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        SubmissionGame CreateGame(double loss) => new(Setting with { LossPerValue = loss });

        // The losses are evenly spaced on a logarithmic axis. The paper's formulas are defined only for losses above 1,
        // so the high losses start just above it.
        var lowLosses = HuSetting.Geometric(first: 0.1, last: 1, count: 20).ToArray();
        var highLosses = HuSetting.Geometric(first: 1.005, LastLoss, count: 120).ToArray();
        var published = new Reading<Utilities>(
            Finding.AsPublished, highLosses, loss => Utilities.Published(CreateGame(loss))!.Value);
        var exact = new Reading<Utilities>(Finding.Exact, highLosses, loss => Utilities.Exact(CreateGame(loss)));
        var exactForAll = new Reading<Utilities>(
            Finding.Exact, lowLosses.Concat(highLosses), loss => Utilities.Exact(CreateGame(loss)));
        return new ReproductionResult(
            [PlotUtilities(published, exactForAll)],
            [
                .. CheckShapes(published, exact),
                CheckLowLosses([.. lowLosses.Select(CreateGame)]),
                SubmissionClaims.CheckOptimum(settings),
                SubmissionClaims.CheckTruthfulness(Setting, settings),
                SubmissionClaims.CheckLeakage(Setting),
                SubmissionClaims.CheckCommitment(Setting),
            ],
            "Only the product ηξ matters; it is swept on a logarithmic axis. Utilities are per period: U / T.");
    }

    private static Figure PlotUtilities(Reading<Utilities> published, Reading<Utilities> exact) => CurveChart.Create(
        "hu2021-fig3",
        "Maximized utilities by the cost parameters",
        "Utilities per period of server and device against the product of the cost parameters: the published pair "
            + "without bounds, and the optimum within the bounds of the model. At a product of at most 1 the server "
            + "refuses.",
        HuSetting.Loss,
        HuSetting.Utility,
        Utilities.Curves(published, exact, shown: utility => utility));

    private static Claim[] CheckShapes(Reading<Utilities> published, Reading<Utilities> exact)
    {
        // The paper's text seems to swap the curves of the device and the server, so a third reading swaps them too.
        Reading<Utilities>[] readings =
        [
            published, exact,
            new Reading<Utilities>(
                $"exact, {HuSetting.Exchanged}", [.. exact.Points.Select(point => (point.X, point.At.Exchanged))]),
        ];
        const string statistic = "shape of the curve for ηξ > 1";
        return
        [
            readings.Claim(
                "Fig. 3", "The utility of the device falls with η and ξ to a stable value", Course.Falls,
                at => at.Device) with { Statistic = statistic },
            readings.Claim(
                "Fig. 3",
                "The utility of the server rises with η and ξ from zero to a greatest value, and falls behind it to a "
                    + "stable value",
                Course.RisesThenFalls, at => at.Server) with { Statistic = statistic },
        ];
    }

    /// <summary>Checks the paper's sweep below ηξ = 1, where its rule is undefined and no datum is sold.</summary>
    private static Claim CheckLowLosses(SubmissionGame[] lowLosses)
    {
        var defined = lowLosses.Count(game => game.Published() is not null);
        var accepted = lowLosses.Count(game => game.Solve().IsAccepted);
        return new Claim(
            "Eq. (4)",
            "The rule v*(s) serves all η and ξ of the sweep from 0 on",
            $"of {lowLosses.Length} points with ηξ ≤ 1: those where (4) is defined, and where a datum is sold",
            Judge.That(Finding.AsPublished, defined == lowLosses.Length, $"defined at {defined}"),
            // v̄ is the upper bound on the value, and K is what the datum is worth to the server.
            Judge.That(
                Finding.Exact, accepted == lowLosses.Length,
                $"the server accepts at {accepted}: the device asks for v̄, more than K"));
    }
}
