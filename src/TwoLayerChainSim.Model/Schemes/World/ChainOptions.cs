using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The rule for resolving two competing mined blocks.</summary>
public enum ForkPolicy
{
    [Choice("A fork restarts the attempt", "Kim 2020, step 5")]
    Restart,

    [Choice("Miners extend the longest chain they know; the loser is stale, its updates return to the pool",
        "Nakamoto 2008")]
    LongestChain,
}

/// <summary>The way in which MEC nodes relay a device's broadcast in the scheme blockfl-bft.</summary>
public enum RelayedCopies
{
    [Choice("The sender sends one copy per receiver", "Feng 2022, as its Fig. 5b counts; [P]")]
    Each,

    // The device uploads one copy. Its MEC node sends one to each MEC node that has receivers, which delivers it by
    // multicast or one by one, as the key radio.downlink says.
    [Choice(
        "One copy goes up, one to each MEC node with receivers, and down as radio.downlink says", "[P] as in an LMUC")]
    Once,
}

/// <summary>The rule that picks the first leader of each decision on a chain of MEC nodes.</summary>
public enum LeaderOrder
{
    [Choice("Each in turn", "[P] equal work")]
    Turns,

    [Choice("Always the first node", "Castro & Liskov 1999: a primary stays until it is suspected")]
    First,

    [Choice("The leader stays until it fails, and then its successor does; also in local chains",
        "Ongaro & Ousterhout 2014, Sec. 5.2")]
    Elected,

    [Choice("As in the real protocol: Raft, PBFT and RBFT keep their leader until it fails, and the others take turns",
        "Castro & Liskov 1999; Ongaro & Ousterhout 2014")]
    Auto,
}

/// <summary>The attribute of a text setting that suggests the members of an enumeration but accepts any name.</summary>
internal sealed class WordOrNameAttribute(Type words, string meaning, string source) : SettingAttribute(meaning, source)
{
    public override ImmutableArray<KeyChoice> Choices => KeyChoice.Of(words);
}

/// <summary>The block and consensus settings that all schemes share.</summary>
/// <remarks>
/// Properties that end in <c>Units</c> are multiples of the scenario's time unit t. The settings' texts name other
/// settings by their keys: <c>consensus.processing</c> is <see cref="ProcessingUnits"/>. Sources of the form
/// "asonnino/hotstuff" are GitHub repositories with benchmarks.
/// </remarks>
public sealed record ChainOptions
{
    internal const double UsualPatience = 2;
    internal const string LeaderKey = "consensus.leader";
    internal const string PeriodKey = "consensus.block-period";

    [Setting("Time to process a received consensus message, first come first served at each node",
        "[P] without it a larger committee is not slower", "0 t", "10000 t")]
    public double ProcessingUnits { get; init; } = 0.05;

    [Setting(
        "A device's processing time per message, as a multiple of consensus.processing", "[P]", 0, 1000)]
    public double DeviceProcessing { get; init; } = 1;

    [Setting(
        "A MEC node's time to relay a message, as a multiple of consensus.processing", "[P]", 0, 1000)]
    public double RelayProcessing { get; init; } = 1;

    [Setting("Time a member needs to check one entry of a block, or one transaction of a batch, before it votes",
        "Thakkar 2018: 7.1 ms; asonnino/hotstuff: 9.8 us (fitted)", "0 t", "10000 t",
        AlsoNeeds = "delays=all")]
    public double EntryProcessingUnits { get; init; }

    [Setting("Blocks or batches that a MEC node checks at the same time (consensus.entry-processing)",
        "asonnino/narwhal: workers", 1, 1000, AlsoNeeds = "consensus.entry-processing!=0")]
    public int Workers { get; init; } = 1;

    [Setting("Time to store a block at one node", "Feng 2022, Simulation setting: definition of t", "0 t", "10000 t")]
    public double StoreUnits { get; init; } = 1;

    [Setting(
        "Time after a voting chain's last commit before it proposes again, one block at a time; 0 s for none",
        "CometBFT, timeout_commit: 1 s; Besu, blockperiodseconds: 2 to 5 s", "0 s", "1 h")]
    public SimDuration BlockPeriod { get; init; }

    internal bool HasBlockPeriod => BlockPeriod > SimDuration.Zero;

    [Setting("Size of a block without its transactions", "Kim 2020, Sec. IV", "0 bit", "1 GB", Unit = "kbit")]
    public long BlockHeaderBits { get; init; } = 200_000;

    [Setting("Size of a consensus message without payload", "[P] digest, view, sequence and signature", "0 bit", "1 GB",
        Name = "vote-size")]
    public long VoteBits { get; init; } = 4_096;

    [Setting("Size of a signature on an update or in a certificate", "[P] Ed25519", "0 bit", "1 MB")]
    public long SignatureSizeBits { get; init; } = 512;

    [Setting("How forks are resolved in blockfl-pow, blade-fl and a mined local chain", "Kim 2020, step 5",
        When = "scheme=blockfl-pow|blade-fl or two-layer.lmuc-consensus=pow")]
    public ForkPolicy ForkPolicy { get; init; } = ForkPolicy.Restart;

    [Setting("Blocks on top of one before it counts, on the longest chain and in smart-contract",
        "[P] Nakamoto 2008 leaves the number to the receiver", 0, 100,
        When = "consensus.fork-policy=longest-chain or scheme=smart-contract and "
            + "scheme=blockfl-pow|blade-fl|smart-contract or two-layer.lmuc-consensus=pow")]
    public int Confirmations { get; init; } = 1;

    [Setting("How base stations relay a device's broadcast in blockfl-bft", "[P]")]
    public RelayedCopies Relay { get; init; } = RelayedCopies.Once;

    [Setting(
        "Whether a MEC node sends each update to all members on arrival, so that a block need only name it",
        "Danezis 2022 (Narwhal), arXiv 2105.11827; the papers send after the collection")]
    public bool EarlyBroadcast { get; init; }

    // A skew of 0 gives all members equal stakes.
    [Setting(
        "Stake inequality in pos and dpos: member k, from 0, holds (k+1)^-skew; a local chain's MEC node comes last",
        "[P] Zipf's law", 0, 5,
        When = "gmuc.consensus=pos|dpos or two-layer.lmuc-consensus=pos|dpos or flchain.consensus=pos|dpos or "
            + "blockfl.consensus=pos|dpos "
            + "or crowdsensing.consensus=pos|dpos")]
    public double StakeSkew { get; init; }

    [WordOrName(
        typeof(LeaderOrder),
        "Which MEC node starts as the leader of each decision: one of these rules, or the name of its backbone "
            + "node; a chain without that node takes its first", "[P]", Name = "leader")]
    public string LeaderName { get; init; } = "auto";

    /// <summary>The leader rule that <see cref="LeaderName"/> selects. A named node counts as a fixed leader.</summary>
    public LeaderOrder Leader
    {
        get => LeaderName switch
        {
            "turns" => LeaderOrder.Turns,
            "elected" => LeaderOrder.Elected,
            "auto" or "by-protocol" => LeaderOrder.Auto,
            _ => LeaderOrder.First,
        };
        init => LeaderName = KeyChoice.Word(value.ToString());
    }

    /// <summary>The backbone node that always starts as the leader; null when none is named.</summary>
    public string? LeaderNode => Leader == LeaderOrder.First && LeaderName != "first" ? LeaderName : null;

    [Setting(
        "Backbone node or region of a client that requests each block and waits for replies (metric client_wait); the "
            + "chain does not wait for it; empty for no client", "[P]", Form = TextForm.Line)]
    public string Client { get; init; } = "";

    [Setting("Matching replies the client waits for; 0 means f + 1", "Castro & Liskov 1999, Sec. 4.1",
        0, 1000, When = "consensus.client!=none")]
    public int Replies { get; init; }

    // The default, 35 t, is five times the mean duration of a decision over the default links.
    [Setting("First leader timeout, extended if a decision needs longer", "Castro & Liskov 1999, Sec. 4.4; [P] length",
        "0.001 t", "1000000 t")]
    public double ViewTimeoutUnits { get; init; } = 35;

    [Setting("How the leader timeout grows after failed views", "Castro & Liskov 1999, Sec. 4.5.2")]
    public ViewGrowth ViewGrowth { get; init; }

    // With the default and doubling timeouts, the first view and 8 more last 1 + 2 + ... + 256 = 511 times the first
    // timeout.
    [Setting(
        "Failed views after which a committee gives up for the episode; if unset, more than the faulty MEC nodes",
        "[P] at most 511 first timers that double", 1, 10_000)]
    public int ViewsMax { get; init; } = 8;

    [Setting(
        "A committee gives up for the episode after this multiple of its first timeout; 0 leaves only "
            + "consensus.views-max; auto is 2, but a committee without faults waits until it decides, and a chain of "
            + "sites while it has a quorum",
        "[P] 2 is the shortest in which a second leader can propose", 0, 1e6, Name = "patience", Unset = "auto")]
    public double? FixedPatience { get; init; }

    /// <summary>The multiple of its first timeout after which a committee gives up. Setting it fixes it.</summary>
    public double Patience { get => FixedPatience ?? UsualPatience; init => FixedPatience = value; }

    /// <summary>Assigns stakes by Zipf's law with the exponent <see cref="StakeSkew"/>.</summary>
    /// <param name="members">The members by replica index; the first gets the largest stake.</param>
    public ImmutableArray<CommitteeMember> WithStakes(IEnumerable<CommitteeMember> members) =>
        [.. members.Select((member, k) => member with { Stake = GetStake(k) })];

    /// <summary>Returns the weights of a committee's votes; null if each member has one vote.</summary>
    internal VoteWeights? WeighVotes(string protocol, int members) =>
        VoteWeights.Find(ConsensusCatalog.FindCommittee(protocol), Enumerable.Range(0, members).Select(GetStake));

    /// <summary>Counts the further faulty members that a committee tolerates, whichever they are.</summary>
    /// <param name="down">The replicas that have failed already. If they are too many, the count is negative.</param>
    internal int CountTolerated(string protocol, int members, params int[] down) =>
        (WeighVotes(protocol, members)?.CountToHalt(down) - 1)
            ?? (ConsensusCatalog.FindCommittee(protocol).Faults(members) - down.Length);

    /// <summary>
    /// Creates a committee's options for one execution of its protocol, with timeouts that fit its load.
    /// </summary>
    /// <param name="timeUnit">The time unit t.</param>
    /// <param name="load">The load of one decision on the busiest node.</param>
    public CommitteeOptions Committee(string protocol, SimDuration timeUnit, DecisionLoad load)
    {
        var firstTimeout = ComputeFirstTimeout(timeUnit, load);
        return new CommitteeOptions
        {
            Protocol = protocol,
            ProcessingTime = timeUnit.Scale(ProcessingUnits),
            BaseTimeout = firstTimeout,
            SendingTime = ComputeSendingTime(load),
            Growth = ViewGrowth,
            Patience = firstTimeout.Scale(GetPatience(protocol)),
            VoteBits = VoteBits,
            ViewsMax = ViewsMax,

            // If a limit on time, views or messages is reached, the block counts as decided if a quorum has decided it.
            QuorumSuffices = true,
        };
    }

    /// <summary>Returns a copy with a longer first timeout and a correspondingly longer overall time limit.</summary>
    internal CommitteeOptions ExtendTimeouts(CommitteeOptions options, SimDuration extra) =>
        options with
        {
            BaseTimeout = options.BaseTimeout + extra,
            Patience = options.Patience + extra.Scale(GetPatience(options.Protocol)),
        };

    /// <summary>Returns a copy whose timers allow for a longer time on the links.</summary>
    internal CommitteeOptions AllowForSending(CommitteeOptions options, SimDuration extra) =>
        ExtendTimeouts(options, extra * 2) with { SendingTime = options.SendingTime + extra };

    /// <summary>
    /// Returns the configured timeout, or twice the busiest node's work for one decision if that is longer. Without
    /// this extension, a large committee would time out and change views although no node is faulty.
    /// </summary>
    private SimDuration ComputeFirstTimeout(SimDuration timeUnit, DecisionLoad load)
    {
        var processing = timeUnit.Scale(ProcessingUnits * load.Messages);
        return SimDuration.Max(timeUnit.Scale(ViewTimeoutUnits), (processing + ComputeSendingTime(load)) * 2);
    }

    private double GetStake(int rank) => Math.Pow(rank + 1, -StakeSkew);

    /// <summary>The usual patience lets a second leader propose, also where a dead one costs two timeouts.</summary>
    private double GetPatience(string protocol) =>
        FixedPatience ?? (UsualPatience + (ConsensusCatalog.Find(protocol).Committee?.ExtraTimeouts ?? 0));

    private SimDuration ComputeSendingTime(DecisionLoad load)
    {
        var bits = (load.Messages * VoteBits) + load.ProposalBits;
        return SimDuration.FromSeconds(bits / load.RateBitsPerSecond) + load.SlowStart;
    }

    /// <summary>Returns the transmitted size of a global model, at 32 bits per parameter.</summary>
    public static long ModelBits(int parameterCount) => parameterCount * 32L;

    /// <summary>Returns the size of a block's certificate in bits: one signature per signer.</summary>
    public long CertificateBits(Block block) => (block.Certificate?.Signers.Length ?? 0) * SignatureSizeBits;
}
