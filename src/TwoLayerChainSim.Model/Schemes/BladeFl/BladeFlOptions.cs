namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>BLADE-FL (Ma et al. 2022). The paper gives no prices and no graph.</summary>
public sealed record BladeFlOptions
{
    [Setting("Clients that the contract chooses for an episode: those with the most valuable bids",
        "Ma 2022, Sec. II-B; [P] number", 1, 1e6)]
    public int? Clients { get; init; }

    [Setting("Peers of a client, with which it exchanges updates and blocks", "[P] Ma 2022 names gossip, but no graph", 2, 1000)]
    public int Peers { get; init; } = 4;

    [Setting("Mean time until one of the clients finds a block; the difficulty follows their hash rate",
        "Ma 2022, Sec. IV-A: t_B = 2", "0.001 s", "1 h")]
    public SimDuration BlockTime { get; init; } = SimDuration.FromSeconds(2);

    [Setting("Tokens that a client stakes for an episode; it begins with as many, and loses them when its update is refused",
        "Ma 2022, Sec. II-B; [P] amount", 0, 10_000)]
    public double Stake { get; init; } = 10;

    [Setting("Tokens that a client asks for training on a sample, on average; its own cost lies between half and one and a half of it",
        "Ma 2022, Sec. II-B; [P] amount", 0, 1000)]
    public double SampleCost { get; init; } = 0.01;

    [Setting("Tokens for the client that finds a block", "Ma 2022, Sec. II-C; [P] amount", 0, 10_000)]
    public double BlockReward { get; init; } = 3;

    [Setting("Tokens that the publisher of the task deposits for all of its episodes; without them nobody is paid",
        "Ma 2022, Sec. II-A; [P] amount", 0.001, 9_000_000)]
    public double Deposit { get; init; } = 100_000;
}
