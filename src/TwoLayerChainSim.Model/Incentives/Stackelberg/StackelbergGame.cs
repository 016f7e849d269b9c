using TwoLayerChainSim.Model.Incentives.Shapley;

namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>
/// One round of the Stackelberg game of Wang et al. 2022 (arXiv:2202.10938), to which the equation numbers refer.
/// </summary>
/// <remarks>
/// The model owner (leader) quotes prices per minute of training and mining, and the clients (followers) choose their
/// CPU frequencies. Each client's payment for training is bounded by its share of the budget, which is proportional to
/// its Shapley value, a measure of its contribution to the training. A client that declines is offered the cheapest
/// prices that cover its energy (<see cref="LeaderOptimum"/>). If that fails too, it may be offered a smaller amount of
/// training work.
/// </remarks>
/// <param name="clients">The clients, at least one.</param>
internal sealed class StackelbergGame(StackelbergOptions options, IReadOnlyList<ClientWork> clients)
{
    /// <summary>
    /// Number of random client orders over which Shapley values are estimated if no exact method fits.
    /// </summary>
    private const int ShapleyOrders = 4000;

    /// <summary>The largest training work of any client, which a posted price must cover.</summary>
    private readonly double _largestGhzMinutes = clients.Max(client => client.TrainingGhzMinutes);

    /// <summary>Plays a round.</summary>
    /// <param name="stream">Random stream, used only if the Shapley values have to be sampled.</param>
    public StackelbergOutcome Play(RandomStream stream)
    {
        var contributions =
            new ContributionGame([.. clients.Select(client => client.TrainingGhzMinutes)], options.Contribution);
        var shares = ShapleyValues.Of(contributions, ShapleyOrders, stream).Shares;
        var outcomes =
            clients.Select((client, i) => Negotiate(client, ComputeBounds(shares[i], clients.Count))).ToArray();
        Redistribute(outcomes, shares);
        CutWork(outcomes, options.Budget - options.MiningBudget);
        DropUnprofitableClients(outcomes);
        return new StackelbergOutcome(outcomes, ModelOwnerUtility(outcomes));
    }

    /// <summary>Agrees prices without shares of a budget, and turns no client away.</summary>
    internal ClientOutcome[] PlayWithoutBounds()
    {
        var outcomes = clients.Select(NegotiateWithoutBounds).ToArray();
        CutWork(outcomes, double.PositiveInfinity);
        return outcomes;
    }

    /// <summary>Agrees prices for any work, which need not be that of one of the game's clients.</summary>
    internal ClientOutcome NegotiateWithoutBounds(ClientWork work) =>
        Negotiate(work, new PaymentBounds(Training: double.PositiveInfinity, Mining: double.PositiveInfinity));

    /// <summary>Returns the model's worth minus the weighted time and payment of each participant, Eq. (2).</summary>
    private double ModelOwnerUtility(ClientOutcome[] outcomes)
    {
        var participants = outcomes.Where(client => client.TakesPart).ToArray();
        return options.Worth(participants.Sum(client => client.Work.TrainingGhzMinutes)) - participants.Sum(Cost);
    }

    private double Cost(ClientOutcome client) => options.TimeAndMoneyWeight
        * (client.Reply.TrainingMinutes + client.Reply.MiningMinutes + client.Reply.Payment);

    // The training budget is split by Shapley share, Eq. (6), and the mining budget evenly, Eq. (3).
    private PaymentBounds ComputeBounds(double share, int clientCount) =>
        new(Training: share * (options.Budget - options.MiningBudget), Mining: options.MiningBudget / clientCount);

    /// <summary>
    /// Offers the prices of the leader's rule, then the optimal prices. A client that declines both abstains.
    /// </summary>
    private ClientOutcome Negotiate(ClientWork work, PaymentBounds bounds)
    {
        // There is no quote if no prices within the bounds let the client meet its deadline. That case counts as
        // OutOfTime.
        var quote = options.Leader.Quote(work, bounds, options.Margin, _largestGhzMinutes);
        var reply =
            quote is { } prices ? options.Client.Reply(work, prices, bounds) : ClientReply.Decline(ReplyKind.OutOfTime);
        if (reply.TakesPart)
        {
            return new ClientOutcome(ClientDecision.AsQuoted, Reason: "", work, bounds, quote, reply);
        }

        var why = quote is { } declined
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"prices {declined.TrainingPerMinute:g6} and {declined.MiningPerMinute:g6} per min do not suit: "
                    + $"{reply.Kind}")
            : "the rule has no prices within the bounds";
        return OfferOptimum(ClientDecision.Requoted, why, work, bounds)
            ?? new ClientOutcome(
                ClientDecision.Abstains, $"{why}; {LeaderOptimum.WhyNone(work, bounds)}", work, bounds, quote,
                ClientReply.Decline(reply.Kind));
    }

    /// <summary>
    /// Offers the prices of <see cref="LeaderOptimum"/>; returns null if there are none or the client declines.
    /// </summary>
    private ClientOutcome? OfferOptimum(ClientDecision decision, string why, ClientWork work, PaymentBounds bounds)
    {
        if (LeaderOptimum.Of(work, bounds) is not { } optimum)
        {
            return null;
        }

        var reply = options.Client.Reply(work, optimum.Prices, bounds);
        return reply.TakesPart ? new ClientOutcome(decision, why, work, bounds, optimum.Prices, reply) : null;
    }

    /// <summary>
    /// Redistributes the budget shares of abstaining clients to the others. Their bounds only grow, so none of them
    /// drops out.
    /// </summary>
    private void Redistribute(ClientOutcome[] outcomes, IReadOnlyList<double> shares)
    {
        var participantsShare = outcomes.Select((client, i) => client.TakesPart ? shares[i] : 0).Sum();
        if (participantsShare <= 0 || Array.TrueForAll(outcomes, client => client.TakesPart))
        {
            return;
        }

        for (var i = 0; i < outcomes.Length; i++)
        {
            if (outcomes[i].TakesPart)
            {
                outcomes[i] =
                    Negotiate(outcomes[i].Work, ComputeBounds(shares[i] / participantsShare, outcomes.Length));
            }
        }
    }

    /// <summary>
    /// Offers each abstaining client the largest part of its training that its bound and the remaining budget cover.
    /// </summary>
    private void CutWork(ClientOutcome[] outcomes, double trainingBudget)
    {
        // A minimum share of 1 means that work may not be cut.
        if (options.WorkShareMin == 1)
        {
            return;
        }

        var remainingBudget = trainingBudget
            - outcomes.Where(client => client.TakesPart).Sum(client => client.Reply.TrainingPaid);
        for (var i = 0; i < outcomes.Length; i++)
        {
            var client = outcomes[i];
            if (client.TakesPart)
            {
                continue;
            }

            var bounds =
                client.Bounds with { Training = Math.Min(client.Bounds.Training, Math.Max(0, remainingBudget)) };
            if (LeaderOptimum.LargestWork(client.Work, bounds, options.WorkShareMin) is { } work
                && OfferOptimum(ClientDecision.WorkCut, client.Reason, work, bounds) is { } cut)
            {
                outcomes[i] = cut;
                remainingBudget -= cut.Reply.TrainingPaid;
            }
        }
    }

    /// <summary>
    /// Turns away clients that cost more than they add to the model's worth. Clients are considered by decreasing work,
    /// which is exact for a linear worth and greedy for a concave one.
    /// </summary>
    private void DropUnprofitableClients(ClientOutcome[] outcomes)
    {
        if (!options.IsSelective)
        {
            return;
        }

        var byDecreasingWork = Enumerable.Range(0, outcomes.Length)
            .Where(i => outcomes[i].TakesPart)
            .OrderByDescending(i => outcomes[i].Work.TrainingGhzMinutes);

        // The total training work of the clients accepted so far.
        double work = 0;
        foreach (var i in byDecreasingWork)
        {
            var workWithClient = work + outcomes[i].Work.TrainingGhzMinutes;
            var gain = options.Worth(workWithClient) - options.Worth(work);
            var cost = Cost(outcomes[i]);
            if (gain >= cost)
            {
                work = workWithClient;
                continue;
            }

            var reason =
                string.Create(CultureInfo.InvariantCulture, $"adds {gain:g6} to the value and costs {cost:g6}");
            outcomes[i] = outcomes[i] with { Decision = ClientDecision.NotTaken, Reason = reason };
        }
    }
}
