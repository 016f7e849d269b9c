#pragma warning disable CS1591 // Attributes say what choices and settings are.

namespace TwoLayerChainSim.Model.Incentives.Payments;

/// <summary>
/// Flat rates of a learning task, in tokens. Hu et al. 2021 pay for learning, aggregation and blocks (Sec. IV-D) but give no rates.
/// </summary>
public sealed record TaskRates
{
    [Setting("An edge server's reward per round of learning", "[P] no rates in Hu 2021", 0, 1e6)]
    public double LearningReward { get; init; } = 1;

    [Setting("The leader's reward per aggregation", "[P] no rates in Hu 2021", 0, 1e6)]
    public double AggregationReward { get; init; } = 1;

    [Setting("The leader's reward per block", "[P] no rates in Hu 2021", 0, 1e6)]
    public double BlockReward { get; init; } = 1;
}

/// <summary>
/// What a requestor owes for a task: W = Σ(v+s) + w_l E rounds + w_a rounds + w_b blocks, entry by entry, so that the total is
/// the sum of what is paid to the last micro-token.
/// </summary>
public sealed class TaskBill(TaskRates rates)
{
    private readonly SortedDictionary<Account, Tokens> _dues = new(Account.Order);

    /// <summary>What is due to each payee, in the order of accounts.</summary>
    public IReadOnlyDictionary<Account, Tokens> Dues => _dues;

    /// <summary>The total W.</summary>
    public Tokens Total { get; private set; }

    /// <summary>Adds a sensing payment that an edge server advanced to a device.</summary>
    public void AddSensing(Account server, Tokens payment) => Add(server, payment);

    /// <summary>Adds one round of learning of one edge server.</summary>
    public void AddLearning(Account server) => Add(server, Tokens.FromTokens(rates.LearningReward));

    /// <summary>Adds one aggregation.</summary>
    /// <param name="leader">The node that led the round.</param>
    public void AddAggregation(Account leader) => Add(leader, Tokens.FromTokens(rates.AggregationReward));

    /// <summary>Adds one committed block.</summary>
    public void AddBlock(Account proposer) => Add(proposer, Tokens.FromTokens(rates.BlockReward));

    /// <summary>
    /// The bill that is left when only a share of each due is paid, each rounded down to a whole micro-token, so that the parts add
    /// up to the new total.
    /// </summary>
    /// <param name="share">Share that is paid, [0, 1]; 1 leaves the bill as it is.</param>
    public TaskBill Part(double share)
    {
        Require.That(share is >= 0 and <= 1, $"a share of {share} of a bill; allowed: [0, 1]");
        var part = new TaskBill(rates);
        foreach (var (payee, due) in _dues)
        {
            part.Add(payee, share == 1 ? due : new((long)Math.Floor(due.Micro * share)));
        }

        return part;
    }

    /// <summary>Moves the total into the contract and from there to the payees; nothing moves when that is refused.</summary>
    /// <param name="contract">The account of the contract; no payee of this bill.</param>
    /// <returns>The reply to the first transfer; the others cannot fail.</returns>
    public LedgerReply Settle(TokenLedger ledger, Account payer, Account contract)
    {
        Require.That(!_dues.ContainsKey(contract), $"{contract} is a payee of its own bill");
        var reply = ledger.Transfer(payer, contract, Total);
        if (reply == LedgerReply.Accepted)
        {
            foreach (var (payee, due) in _dues)
            {
                var paid = ledger.Transfer(contract, payee, due);
                Require.That(paid == LedgerReply.Accepted, $"{payee} was not paid {due}: {paid}");
            }
        }

        return reply;
    }

    private void Add(Account payee, Tokens amount)
    {
        Require.That(amount.Micro >= 0, $"{payee} would be due {amount}");
        if (amount > Tokens.Zero)
        {
            _dues[payee] = _dues.GetValueOrDefault(payee) + amount;
            Total += amount;
        }
    }
}
