using TwoLayerChainSim.Model.Incentives.Payments;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>An episode whose bill exceeded a budget of the game or the contract. Amounts are in tokens.</summary>
/// <param name="IsOfGame">True for the game's budget, and false for the contract's.</param>
internal sealed record Overspending(bool IsOfGame, double Bill, double Budget)
{
    /// <summary>Returns null if the payments fit, apart from their rounding to micro-tokens.</summary>
    public static Overspending? Find(bool isOfGame, IReadOnlyList<Payment> payments, double budget)
    {
        var bill = payments.Sum(payment => payment.Amount.InTokens);
        return bill > budget + new Tokens(payments.Count).InTokens ? new(isOfGame, bill, budget) : null;
    }

    public static Overspending? FindWorst(params IEnumerable<Overspending?> episodes) =>
        episodes.OfType<Overspending>().MaxBy(episode => episode.Bill / episode.Budget);
}

/// <summary>An incentive whose budget, as in its paper, does not cover all its payments.</summary>
internal interface IMayOverspend
{
    /// <summary>The excess in the last settled episode; null for none.</summary>
    Overspending? Overspending { get; }
}
