using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.World.Devices;

namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>
/// The smart contract of a BLADE-FL task (Ma et al. 2022, Sec. II-B). It holds the task publisher's deposit, selects
/// clients by their bids, keeps their stakes until their updates are validated, and pays for training and mining.
/// </summary>
/// <remarks>
/// The paper does not say how bids are ranked; here it is by CPU frequency divided by cost. A client that has forfeited
/// its stake can bid again only if it has earned enough for another one.
/// </remarks>
internal sealed class TaskContract
{
    private readonly SimulatedWorld _world;
    private readonly FederatedTask _task;
    private readonly BladeFlOptions _options;
    private readonly Tokens _stake;
    private readonly TokenLedger _books = new();
    private readonly TokenAudit _audit = new();
    private readonly Whitewashing _whitewashing;

    /// <summary>
    /// The index of the first transfer that the next block must record. Earlier transfers are already in a block, or
    /// are the initial minting, which no block records.
    /// </summary>
    private int _firstUnrecorded;

    /// <summary>Creates the contract with its deposit, and gives every device the tokens for one stake.</summary>
    public TaskContract(SimulatedWorld world, FederatedTask task, BladeFlOptions options)
    {
        _world = world;
        _task = task;
        _options = options;
        _whitewashing = new Whitewashing(world.Options.Attacks, world.IsMalicious);
        _stake = Tokens.FromTokens(options.Stake);

        var deposit = Tokens.FromTokens(options.Deposit);
        _books.Mint(Publisher, deposit);
        foreach (var device in world.DevicesOf(task))
        {
            _books.Mint(GetAccount(device), _stake);
        }

        _firstUnrecorded = _books.Journal.Count;
        Transfer(Publisher, Contract, deposit);
    }

    /// <summary>A read-only view of the token accounts.</summary>
    public ITokenBooks Books => _books;

    /// <summary>The contract's balance. After an episode is settled, this is the remaining deposit.</summary>
    public Tokens Deposit => _books.Balance(Contract);

    private Account Publisher => new(AccountOwner.Requestor, _task.Index);

    private Account Contract => new(AccountOwner.Contract, _task.Index);

    /// <summary>
    /// Takes a stake from every device that can afford one, selects the best bidders, and refunds the others.
    /// </summary>
    /// <returns>The device numbers of the selected clients, ascending.</returns>
    public ImmutableArray<int> SelectClients(IEnumerable<int> devices)
    {
        int[] bidders = [.. devices.Where(CanAffordStake)];
        foreach (var bidder in bidders)
        {
            Transfer(GetAccount(bidder), Contract, _stake);
        }

        var ranked = bidders
            .OrderByDescending(device => _world.FrequencyHz(device) / GetSampleCost(device))
            .ThenBy(device => device);

        ImmutableArray<int> clients = [.. ranked.Take(_options.Clients ?? bidders.Length).Order()];
        Refund(bidders.Except(clients));
        return clients;
    }

    /// <summary>
    /// Lets malicious devices that have lost their stake return with a new identity (whitewashing). Like every device
    /// at the start, a new identity brings the tokens for one stake.
    /// </summary>
    public void RenewIdentities(int episode)
    {
        foreach (var device in _world.DevicesOf(_task))
        {
            var identity = _whitewashing.Advance(device, episode, isExcluded: client => !CanAffordStake(client));
            if (identity == IdentityState.Renewed)
            {
                _books.Mint(GetAccount(device), _stake);
                _task.RenewIdentity(_world, device, episode);
            }
        }
    }

    /// <summary>Returns the stakes of the given clients to them.</summary>
    public void Refund(IEnumerable<int> clients)
    {
        foreach (var client in clients)
        {
            Transfer(Contract, GetAccount(client), _stake);
        }
    }

    /// <summary>Ends an episode: refunds the stakes of all but the rejected clients, and pays for the work.</summary>
    /// <param name="clients">The result of <see cref="SelectClients"/>.</param>
    /// <param name="rejected">The clients whose updates failed validation.</param>
    /// <param name="used">The clients whose updates went into the new global model.</param>
    /// <param name="miner">The client that mined the block.</param>
    /// <returns>The payments for training and mining.</returns>
    public ImmutableArray<Payment> Settle(
        IReadOnlyCollection<int> clients, IReadOnlyCollection<int> rejected, IReadOnlyCollection<int> used, int miner)
    {
        Refund(clients.Except(rejected));
        return
        [
            .. used.Select(client => Pay(client, GetSampleCost(client) * _task.Learning.SamplesOf(client))),
            Pay(miner, _options.BlockReward),
        ];
    }

    /// <summary>Ends an episode with the payments and fines of a user's rule in place of the contract's own.</summary>
    public ImmutableArray<Payment> Settle(IEnumerable<int> clients, IEnumerable<int> rejected, Payment[] dues)
    {
        Refund(clients.Except(rejected));
        return [.. dues.Select(due =>
            due.Amount < Tokens.Zero ? Fine(due) : Pay(due.Payee.Number, due.Amount.InTokens))];
    }

    /// <summary>
    /// Audits the accounts, and returns the transfers since the last block as entries for the next block.
    /// </summary>
    public ImmutableArray<Transaction> TakeNewEntries()
    {
        var problem = _audit.Problem(_books);
        Require.That(problem is null, $"the books of task {_task.Index} are wrong: {problem}");

        // An entry without a payer is the minting of a new identity's stake, which no block records.
        var transfers = _books.Journal.Skip(_firstUnrecorded).Where(entry => entry.From is not null);
        ImmutableArray<Transaction> entries =
            [.. transfers.Select((entry, i) => _world.CreatePaymentEntry(entry, _firstUnrecorded + i))];
        _firstUnrecorded = _books.Journal.Count;
        return entries;
    }

    private bool CanAffordStake(int device) => _books.Balance(GetAccount(device)).Micro >= _stake.Micro;

    private static Account GetAccount(int device) => new(AccountOwner.Device, device);

    /// <summary>
    /// Returns a client's cost of training on one sample, which is also its asking price. It is uniform between 0.5 and
    /// 1.5 times the configured mean. Every call restarts the random stream, so a client's cost never changes.
    /// </summary>
    private double GetSampleCost(int device) => _options.SampleCost
        * (0.5 + _world.Streams.Stream("training-cost", _world.Topology.Devices[device].StableId).NextDouble());

    /// <summary>Pays the amount due, or the contract's remaining balance if that is less.</summary>
    private Payment Pay(int client, double tokens)
    {
        var due = Tokens.FromTokens(tokens);
        var amount = Deposit < due ? Deposit : due;
        Transfer(Contract, GetAccount(client), amount);
        return new Payment(GetAccount(client), amount);
    }

    /// <summary>Takes a fine, or the client's balance if forfeited stakes have left less.</summary>
    private Payment Fine(Payment fine)
    {
        var amount = new Tokens(Math.Min(-fine.Amount.Micro, _books.Balance(fine.Payee).Micro));
        Transfer(fine.Payee, Publisher, amount);
        return fine with { Amount = Tokens.Zero - amount };
    }

    private void Transfer(Account from, Account to, Tokens amount)
    {
        var reply = amount > Tokens.Zero ? _books.Transfer(from, to, amount) : LedgerReply.Accepted;
        Require.That(reply == LedgerReply.Accepted, $"{from} did not give {amount} to {to}: {reply}");
    }
}
