using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Scenarios.Settings;

/// <summary>
/// The settings of the command <c>plan</c>: the keys that it may vary and the targets that it must meet.
/// </summary>
internal sealed record PlanSettings
{
    /// <summary>The size of the smallest chain that tolerates one Byzantine member.</summary>
    public const int MinSites = 4;

    // This key and the next four form an operator's question. The planner then tries several numbers of shards.
    // Without such a question, plan.vary lists what to try.
    [Setting(
        "Devices to plan for; 0 for those of the deployment, or to ask with plan.vary and plan.targets",
        "[P]", 0, 10_000_000)]
    public int Devices { get; init; }

    [Setting(
        "Edge sites that serve these devices; 0 for network.mec-nodes",
        "[P]", 0, 1000)]
    public int Sites { get; init; }

    [Setting("Time within which 95 % of their episodes must finish; 0 only compares numbers of shards", "[P]",
        "0 s", "1000 h")]
    public SimDuration Deadline { get; init; }

    [Setting("Sites that may be down at once: every shard must survive that, and all delays are measured then",
        "[P]", 0, 1000)]
    public int Outages { get; init; }

    // The model's size is written in bytes and stored in bits.
    [Setting("Size of their model; 0 for that of the section learning", "[P]", "0 B", "4 GB", Unit = "B")]
    public long ModelSizeBits { get; init; }

    [Setting("Sizes that each get a row of advice, as sites=8,16 or devices=100,200", "[P]")]
    public ImmutableArray<string> Growth { get; init; } = [];

    [Setting("Keys the planner may change, each as key=a,b,c; at equal cost the earlier value wins",
        "[P]")]
    public ImmutableArray<string> Vary { get; init; } = [];

    [Setting("Unit prices, as key=price for numeric keys (quantities in SI units)", "[P]")]
    public ImmutableArray<string> Prices { get; init; } = ["network.mec-nodes=1"];

    [Setting("Targets to meet, such as delay p95 <= 5 s or throughput >= 2; see docs/reference/plan.md", "[P]")]
    public ImmutableArray<string> Targets { get; init; } = [];

    // The target "capture" limits the probability that a shard gets more Byzantine validators than it tolerates.
    [Setting("Compromised sites, placed at random, for which plan gives the risk that a shard breaks", "[P]",
        0, 1000)]
    public int ByzantineMecNodes { get; init; } = 1;

    [Setting("Maximum number of runs; what is still uncertain then is reported as inconclusive", "[P]", 1, 1_000_000)]
    public int Runs { get; init; } = 2000;

    [Setting(
        "Whether the answer is confirmed with 95 % confidence; false (--quick) gives the likely one from a few runs",
        "[P]")]
    public bool Confirm { get; init; } = true;
}
