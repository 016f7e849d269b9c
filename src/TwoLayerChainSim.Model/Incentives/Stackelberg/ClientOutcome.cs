namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>
/// The way in which a client (device) takes part in a round (episode) of the Stackelberg pricing game.
/// </summary>
/// <remarks>
/// The model owner (task publisher) is the game's <em>leader</em> and quotes prices for CPU time. It first tries to
/// hire a client as quoted, then at new prices, and then for less work.
/// </remarks>
internal enum ClientDecision
{
    /// <summary>The client works at the prices first quoted.</summary>
    AsQuoted,

    /// <summary>
    /// The client declined the first prices and works at the cheapest prices that cover its energy
    /// (<see cref="LeaderOptimum"/>).
    /// </summary>
    Requoted,

    /// <summary>The client does only part of its training, at the prices of <see cref="LeaderOptimum"/>.</summary>
    WorkCut,

    /// <summary>The client stays out and has utility 0. Its share of the budget goes to the others.</summary>
    Abstains,

    /// <summary>The client would work, but the model owner turns it away because it costs more than it adds.</summary>
    NotTaken,
}

/// <summary>The result of a round for one client.</summary>
/// <param name="Decision">Whether and how the client takes part.</param>
/// <param name="Reason">The reason for the decision; empty for <see cref="ClientDecision.AsQuoted"/>.</param>
/// <param name="Work">The client's work, after any cut.</param>
/// <param name="Bounds">The upper bounds on its payments.</param>
/// <param name="Prices">The last prices offered to it; null if there were none.</param>
/// <param name="Reply">Its CPU frequencies, payments and utility.</param>
internal sealed record ClientOutcome(
    ClientDecision Decision, string Reason, ClientWork Work, PaymentBounds Bounds, Prices? Prices, ClientReply Reply)
{
    /// <summary>True if the client works in this round.</summary>
    public bool TakesPart => Decision is ClientDecision.AsQuoted or ClientDecision.Requoted or ClientDecision.WorkCut;
}

/// <summary>The result of a round for all clients and the model owner.</summary>
/// <param name="Clients">The outcome of each client, in input order.</param>
/// <param name="ModelOwnerUtility">
/// Value of the model minus the weighted time and payments of the participants, Eq. (2) of arXiv:2202.10938.
/// </param>
internal sealed record StackelbergOutcome(IReadOnlyList<ClientOutcome> Clients, double ModelOwnerUtility)
{
    /// <summary>
    /// Sum of all payments. It stays within the budget with optimal prices (<see cref="LeaderRule.Exact"/>) or capped
    /// payments (<see cref="ClientRule.Capped"/>). With other rules it can exceed the budget.
    /// </summary>
    public double Payment => Clients.Where(client => client.TakesPart).Sum(client => client.Reply.Payment);

    /// <summary>Sum of the clients' utilities in money.</summary>
    public double ClientUtility => Clients.Where(client => client.TakesPart).Sum(client => client.Reply.Utility);
}
