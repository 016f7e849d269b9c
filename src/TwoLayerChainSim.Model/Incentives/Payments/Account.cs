namespace TwoLayerChainSim.Model.Incentives.Payments;

/// <summary>The kind of owner of an account.</summary>
public enum AccountOwner
{
    /// <summary>A requestor of learning tasks, who pays.</summary>
    Requestor,

    /// <summary>A device that senses or trains.</summary>
    Device,

    /// <summary>An edge server or MEC node that trains or aggregates.</summary>
    EdgeServer,

    /// <summary>A node that proposes blocks.</summary>
    BlockchainNode,

    /// <summary>A smart contract that holds money in escrow.</summary>
    Contract,
}

/// <summary>An account of a token ledger.</summary>
/// <param name="Number">Stable number of the owner among its kind.</param>
public readonly record struct Account(AccountOwner Owner, int Number)
{
    /// <summary>The order in which ledgers list accounts: by kind of owner, then by number.</summary>
    public static Comparer<Account> Order { get; } = Comparer<Account>.Create(
        (a, b) => (a.Owner, a.Number).CompareTo((b.Owner, b.Number)));
}
