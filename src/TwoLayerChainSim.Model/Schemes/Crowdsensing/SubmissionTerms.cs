using TwoLayerChainSim.Model.Incentives.DataSubmission;
using TwoLayerChainSim.Model.Incentives.Payments;

namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>
/// The outcome of the negotiation in which an edge server buys a sensing datum from a device (Hu et al. 2021),
/// assuming that the server can pay.
/// </summary>
/// <param name="IsOffered">False if no offer is profitable for the server, so that it stays silent.</param>
/// <param name="IsAccepted">False if there is no offer, or the device would lose on it and declines.</param>
/// <param name="Probability">The probability that the device submits the datum after accepting.</param>
/// <param name="Payment">
/// The price of a submitted datum. It is the sum of two negotiated amounts: the datum's value and the device's profit.
/// </param>
internal readonly record struct SubmissionTerms(bool IsOffered, bool IsAccepted, double Probability, Tokens Payment)
{
    /// <summary>Solves the negotiation between one device and its server.</summary>
    /// <param name="options">The parameters of the negotiation, with the privacy leakage of this device's data.</param>
    /// <param name="solution">The method: the exact optimum, or the formula that the paper publishes.</param>
    public static SubmissionTerms Of(DataSubmissionOptions options, SubmissionSolution solution)
    {
        var game = new SubmissionGame(options);
        if (solution == SubmissionSolution.Exact)
        {
            var best = game.Solve();
            return new SubmissionTerms(
                best.IsOffered, best.IsAccepted, best.Probability, Tokens.FromTokens(best.Payment));
        }

        // The server offers the paper's pair only if value and profit are within their bounds and the server gains by
        // it.
        if (game.Published() is { IsWithinBounds: true } pair && game.ServerUtility(pair.Value, pair.Profit) > 0)
        {
            return new SubmissionTerms(
                IsOffered: true,
                IsAccepted: true,
                game.Probability(pair.Value, pair.Profit),
                Tokens.FromTokens(pair.Value + pair.Profit));
        }

        return new SubmissionTerms(IsOffered: false, IsAccepted: false, Probability: 0, Tokens.Zero);
    }
}
