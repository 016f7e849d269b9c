using TwoLayerChainSim.Model.Incentives.DataSubmission;

namespace TwoLayerChainSim.Commands.Papers.Hu2021;

/// <summary>
/// The reproduction of Fig. 4 of Hu et al. 2021: the optimal utilities of a device that sells a datum and of the edge
/// server that buys it, by the weight ε.
/// </summary>
/// <remarks>
/// ε is the weight of the value v in the probability that the datum is submitted. Claims are checked under two
/// readings: the paper's formulas and the exact optimum. Each is also checked with the curves of server and device
/// swapped, because the paper's text seems to mix them up.
/// </remarks>
internal sealed class Fig4() : Reproduction(
    "hu2021/fig4", "Maximized utilities by the weight ε of the value", $"{HuSetting.Paper}, Fig. 4")
{
    private const int Points = 50;

    /// <summary>A curve ends "at zero" if its last value is at most this share of its largest magnitude.</summary>
    private const double AlmostZero = 0.05;

    /// <summary>The game's parameters. Default: those of the paper.</summary>
    public DataSubmissionOptions Setting { get; init; } = new();

    /// <summary>The values of ηξ to use; the paper states none. Default 4 and 100.</summary>
    public IReadOnlyList<double> Losses { get; init; } = [4, 100];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        // Two readings per loss: as published, then exact. The paper's formulas are defined for ηξ above 1, so
        // Published does not return null for the default losses.
        Reading<Utilities>[] readings =
        [
            .. Losses.SelectMany(loss => (Reading<Utilities>[])
            [
                Sweep($"{Finding.AsPublished}, ηξ = {loss}", loss, game => Utilities.Published(game)!.Value),
                Sweep($"{Finding.Exact}, ηξ = {loss}", loss, Utilities.Exact),
            ]),
        ];
        return new ReproductionResult(
            [
                .. Losses.Select(
                    (loss, i) => PlotUtilities(loss, published: readings[2 * i], exact: readings[(2 * i) + 1])),
            ],
            [
                ClaimShape(
                    "The utility of the server rises with ε and falls behind a peak to almost zero",
                    claimed: Course.RisesThenFalls,
                    utilities => utilities.Server),
                ClaimShape(
                    "The utility of the device falls with ε to zero",
                    claimed: Course.Falls,
                    utilities => utilities.Device),
                CheckValueFalls(),
            ],
            FormattableString.Invariant(
                $"ηξ = {string.Join(" and ", Losses)}: the paper does not state it for this figure."),
            "The published pair has no bounds: its v becomes negative at a small ε or a large ηξ, and below about ε = "
                + "0.04 its s is a minimum.");

        Claim ClaimShape(string says, Course claimed, Func<Utilities, double> utility) => new(
            "Fig. 4", says, "shape of the curve; at its end at most 5 % of its greatest size",
            [
                .. readings.Chunk(2).SelectMany(publishedAndExact => (Finding[])
                [
                    .. publishedAndExact.Select(reading => CheckCurve(reading.Name, claimed, reading, utility)),
                    .. publishedAndExact.Select(reading => CheckCurve(
                        $"{reading.Name}, {HuSetting.Exchanged}", claimed, reading, both => utility(both.Exchanged))),
                ]),
            ]);
    }

    /// <summary>Evaluates the game for evenly spaced ε in (0, 1].</summary>
    private Reading<T> Sweep<T>(FormattableString name, double loss, Func<SubmissionGame, T> evaluate) => new(
        FormattableString.Invariant(name), Enumerable.Range(1, Points).Select(i => (double)i / Points),
        weight => evaluate(new SubmissionGame(Setting with { LossPerValue = loss, ValueWeight = weight })));

    private static Figure PlotUtilities(double loss, Reading<Utilities> published, Reading<Utilities> exact) =>
        CurveChart.Create(
            FormattableString.Invariant($"hu2021-fig4-loss-{loss}"),
            FormattableString.Invariant($"Maximized utilities by the weight ε of the value, ηξ = {loss}"),
            "Utilities per period of server and device against the weight of the value in the probability of "
                + "submission: the published pair without bounds, and the optimum within the bounds of the model. "
                + "Utilities of at most 0 are left out.",
            HuSetting.Weight,
            HuSetting.Utility with { IsLogarithmic = true },
            Utilities.Curves(published, exact, utility => utility > 0 ? utility : null));

    /// <summary>
    /// Checks that a curve has the claimed shape and ends near zero. The verdict is "trend only" if it has the shape
    /// but ends elsewhere, or ends near zero with only roughly that shape.
    /// </summary>
    private static Finding CheckCurve(
        string name, Course claimed, Reading<Utilities> reading, Func<Utilities, double> utility)
    {
        var shape = reading.Shape(both => utility(both));
        var largest = reading.Points.Max(point => Math.Abs(utility(point.At)));
        var endsAtZero = Math.Abs(utility(reading.Points[^1].At)) <= AlmostZero * largest;
        var verdict = (HasShape: shape.Has(claimed), endsAtZero) switch
        {
            (true, true) => ClaimVerdict.Reproduced,
            (true, false) => ClaimVerdict.TrendOnly,
            (false, true) when shape.HasTrend(claimed) => ClaimVerdict.TrendOnly,
            _ => ClaimVerdict.Contradicted,
        };
        return new Finding(name, verdict, shape.Words);
    }

    /// <summary>Checks the paper's remark on Eq. (4): the larger ε, the lower v*.</summary>
    private Claim CheckValueFalls()
    {
        // The paper's v* is linear in the offer s and has no bounds; it is evaluated at one fixed offer. The exact
        // reading instead solves the game anew for each ε.
        var offer = new SubmissionGame(Setting with { LossPerValue = Losses[0] }).Solve().Profit;
        Reading<double>[] readings =
        [
            Sweep($"as published, at the offer s = {offer:0.00}", Losses[0], game =>
                (game.Rule.Slope * offer) - game.Rule.Offset),
            Sweep($"exact, at the best offer", Losses[0], game => game.Solve().Value),
        ];
        return readings.Claim("Sec. V-A, Eq. (4)", "The larger ε, the lower v*", Course.Falls, value => value) with
        {
            Statistic = "shape of v* against ε",
        };
    }
}
