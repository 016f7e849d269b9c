using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>The settings of BLADE-FL (Ma et al. 2022), in which every client (device) both trains and mines.</summary>
/// <remarks>
/// A smart contract picks the clients by their bids and pays them from the deposit of the task's publisher. The paper
/// gives neither prices nor a peer graph.
/// </remarks>
public sealed record BladeFlOptions
{
    internal static readonly SimDuration PaperBlockTime = SimDuration.FromSeconds(2);

    // The best bid has the highest CPU frequency per cost of a sample. Null, the default, picks all bidders.
    [Setting("Number of clients the contract picks per episode, best bids first",
        "Ma 2022, Sec. II-B; [P] number", 1, 1e6)]
    public int? Clients { get; init; }

    [Setting(
        "Number of peers with which a client exchanges updates and blocks", "[P] Ma 2022 names gossip, but no graph", 2,
        1000)]
    public int Peers { get; init; } = 4;

    // The race forks if a second client finds a block before the first block has reached it.
    [Setting(
        "Mean time until some client finds a block; if unset or 0 s, it is 2 s, or more if blocks spread slowly",
        "Ma 2022, Sec. IV-A: t_B = 2; [P] tuning", "0 s", "1 h")]
    public SimDuration BlockTime { get; init; } = PaperBlockTime;

    [Setting("Tokens a client starts with and stakes each episode; it loses them if its update is rejected",
        "Ma 2022, Sec. II-B; [P] amount", 0, 10_000)]
    public double Stake { get; init; } = 10;

    [Setting("Mean price in tokens for training on one sample; each client's cost is 0.5 to 1.5 times this",
        "Ma 2022, Sec. II-B; [P] amount", 0, 1000)]
    public double SampleCost { get; init; } = 0.01;

    [Setting("Tokens for the client that finds a block", "Ma 2022, Sec. II-C; [P] amount", 0, 10_000)]
    public double BlockReward { get; init; } = 3;

    [Setting("Tokens the publisher deposits for the whole task; nobody is paid once they run out",
        "Ma 2022, Sec. II-A; [P] amount", 0.001, 9_000_000)]
    public double Deposit { get; init; } = 100_000;
}
