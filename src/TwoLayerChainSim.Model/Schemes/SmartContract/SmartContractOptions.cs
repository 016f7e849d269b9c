using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Schemes.SmartContract;

/// <summary>The place in which a contract-driven system keeps updates and models.</summary>
public enum ContractPayload
{
    /// <summary>Off the chain.</summary>
    [Choice("In an off-chain store such as IPFS; transactions hold their hashes", "BlockLearning")]
    Hash,

    /// <summary>In the transactions.</summary>
    [Choice("In the data of the transactions", "[P]")]
    Calldata,

    /// <summary>In the transactions and in the contract.</summary>
    [Choice("In the data of the transactions and in the contract's storage", "[P]")]
    Storage,
}

/// <summary>The settings of the scheme in which a smart contract drives the episodes.</summary>
public sealed record SmartContractOptions
{
    private const string UsesStore = "smart-contract.payload=hash";
    private const string Fitted = "Fitted to kubo 0.40.1 (IPFS) on one host; calibrate it for your store";
    private const string MinimalContract = "[P] a minimal contract; calibrate it for yours";

    /// <summary>The time between two blocks.</summary>
    [Setting("Time between two blocks", "BlockLearning", "1 ms", "1 h")]
    public SimDuration BlockPeriod { get; init; } = SimDuration.FromSeconds(1);

    /// <summary>The minimum time from sending a transaction to its block.</summary>
    [Setting("A block takes only the transactions that were sent at least this long before it",
        "BlockLearning's latency of 1.5 periods; anvil has 0 s", "0 s", "1 h")]
    public SimDuration BlockLead { get; init; } = SimDuration.FromSeconds(1);

    /// <summary>The maximum gas of a block.</summary>
    [Setting("Gas that the transactions of one block may use together", "Ethereum, 2021 to 2024", 21_000, 1e15)]
    public long GasLimit { get; init; } = 30_000_000;

    /// <summary>The gas of submitting the hash of one update.</summary>
    [Setting("Gas of submitting the hash of one update; a payload on the chain costs extra", MinimalContract, 25_000,
        1e12)]
    public double UpdateGas { get; init; } = 76_200;

    /// <summary>The gas of starting an episode, one server's vote and ending the episode, together.</summary>
    [Setting("Gas of a round's start, end and one server's vote together; each further server adds about a third",
        MinimalContract, 75_000, 1e12)]
    public double RoundGas { get; init; } = 161_004;

    /// <summary>The time between two polls of a waiting participant.</summary>
    [Setting("Time between a waiting participant's queries of the contract, counted from its last action",
        "BlockLearning", "1 ms", "1 h")]
    public SimDuration Poll { get; init; } = SimDuration.FromSeconds(0.5);

    /// <summary>The place of updates and models.</summary>
    [Setting("Where updates and models are kept", "BlockLearning")]
    public ContractPayload Payload { get; init; }

    /// <summary>The off-chain store's fixed time per request.</summary>
    [Setting("Time that the off-chain store needs for each put or fetch, besides its size", Fitted, "0 s", "1 h",
        When = UsesStore, AlsoNeeds = "delays=all")]
    public SimDuration StoreRequest { get; init; } = SimDuration.FromMilliseconds(12);

    /// <summary>The rate at which the off-chain store serves a request.</summary>
    [Setting("Rate at which the off-chain store serves one put or fetch after the other", Fitted, "1 kbit/s",
        "10000 Gbit/s", Unit = "Gbit/s", When = UsesStore,
        AlsoNeeds = "delays=all")]
    public double StoreRateBitsPerSecond { get; init; } = 1.84e9;

    /// <summary>The size of the scoring committee; 0 for no scoring, and null if every trainer scores.</summary>
    [Setting(
        "Devices that score the updates on their own data instead of training; with all, every trainer scores; 0 for "
            + "no scoring",
        "[P]; Li 2020 (BFLC) has a committee, BlockFlow has all", 0, 1e6)]
    public int? Scorers { get; init; } = 0;

    /// <summary>The share of the scored updates that is aggregated.</summary>
    [Setting("Share of the updates with the best median scores that is aggregated, rounded up", "iammcy/BFLC-demo",
        0.0001, 1, When = "smart-contract.scorers!=0")]
    public double Keep { get; init; } = 0.6;

    /// <summary>The number of devices that only score.</summary>
    internal int CommitteeSize => Scorers ?? 0;

    internal bool HasScoring => Scorers != 0;

    /// <summary>Returns how many of the submitted updates go to the aggregation rule.</summary>
    internal int CountKept(int updates) => HasScoring ? Rounding.Up(Keep * updates) : updates;
}
