using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Incentives.DataSubmission;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>
/// The game kind <c>data-submission</c>: a device sells a sensing datum to its edge server (Hu et al. 2021).
/// </summary>
/// <remarks>
/// The payment is the sum of a "profit" s, which the server offers, and a "value" v, which the device asks for. The
/// device commits in advance to a rule v*(s) that gives its value for each offer. Both s and v must lie between 0 and a
/// maximum. The result compares the exact optimum with the paper's solution (s, v), which ignores these bounds.
/// </remarks>
internal sealed class DataSubmission() : Game(
    "data-submission", "A device sells a sensing datum to its edge server by a rule that it commits to", Hu)
{
    private const string Hu = "Hu et al. 2021, Sec. IV-B";
    private const int CurvePoints = 100;

    [Section]
    public DataSubmissionOptions Mechanism { get; init; } = new();

    // Theta is the degree to which the server leaks data for extra income.
    [Setting("Privacy leakage theta of the server", Hu + " (0.5)", 0, 1)]
    public double PrivacyLeakage { get; init; } = 0.5;

    public override GameResult? Play(GameFile file)
    {
        var options = Mechanism with { PrivacyLeakage = PrivacyLeakage };

        // The paper's linear rule v*(s) needs a privacy loss per unit of value greater than 1. Otherwise the device
        // asks for either 0 or the maximum value. The paper writes this loss as eta × xi ("eta xi" below).
        if (options.LossPerValue <= 1)
        {
            file.Reject(
                allowed: "greater than 1: at eta xi <= 1 the device asks for the greatest value, not for v*(s)",
                "loss-per-value");
            return null;
        }

        // The rule also requires that the value affects the probability that the datum is submitted.
        if (options.ValueWeight == 0)
        {
            file.Reject(allowed: "greater than 0: else no value is asked for", "value-weight");
            return null;
        }

        var game = new SubmissionGame(options);
        var outcome = game.Solve();

        // The checks above ensure a linear rule, so the paper's solution exists.
        var published = game.Published()!.Value;
        return new GameResult
        {
            Findings =
            [
                outcome switch
                {
                    { IsAccepted: true } =>
                        $"The server offers a profit of {Judge.Text(outcome.Profit)}, the device asks for a value of "
                        + $"{Judge.Text(outcome.Value)} and submits with probability {Judge.Text(outcome.Probability)} "
                        + $"for a payment of {Judge.Text(outcome.Payment)}.",
                    { IsOffered: true } =>
                        $"The server offers a profit of {Judge.Text(outcome.Profit)}, the device would lose by it "
                            + $"and declines.",
                    _ => "The server is silent: no offer pays.",
                },
                published.IsWithinBounds
                    ? "The published pair is within its bounds and the same."
                    : "The published pair leaves its bounds: it is not the optimum.",
            ],
            Table = CreateTable(game, outcome, published),
            Figures = [PlotUtilities(game, options)],
        };
    }

    private static ResultTable CreateTable(
        SubmissionGame game, SubmissionOutcome exact, PublishedSubmission published) => new(
            "submission", "Submission of a datum",
            ["reading", "profit", "value", "probability", "payment", "server_utility", "device_utility"],
            [
                [
                    "exact", exact.Profit, exact.Value, exact.Probability, exact.Payment, exact.ServerUtility,
                    exact.DeviceUtility,
                ],
                [
                    published.IsWithinBounds ? "as published" : "as published, out of bounds", published.Profit,
                    published.Value,
                    game.Probability(published.Value, published.Profit), published.Profit + published.Value,
                    game.ServerUtility(published.Value, published.Profit),
                    game.DeviceUtility(published.Value, published.Profit),
                ],
            ]);

    private static Figure PlotUtilities(SubmissionGame game, DataSubmissionOptions options)
    {
        // No server offers more than the datum is worth to it.
        var maxOffer = Math.Min(options.MaxProfit, options.Worth);
        var offers = Enumerable.Range(0, CurvePoints + 1).Select(i => maxOffer * i / CurvePoints).ToArray();
        return CurveChart.Create(
            "utilities",
            "Utilities by the offered profit",
            "Utilities per period of server and device against the profit that the server offers, when the device "
                + "answers by its rule.",
            new FigureAxis("profit", "Offered profit", Unit: "1"),
            new FigureAxis("utility", "Utility per period", Unit: "1"),
            CurveChart.Curve(
                "server", color: 0, CurveLine.Solid,
                offers.Select(s => (s, game.ServerUtility(game.Rule.Value(s), s)))),
            CurveChart.Curve(
                "device", color: 1, CurveLine.Dashed,
                offers.Select(s => (s, game.DeviceUtility(game.Rule.Value(s), s)))));
    }
}
