using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// The context in which one fault is applied to one committee. The fault's code calls its methods to change the victims
/// and the links.
/// </summary>
/// <param name="replicas">Indices of the victims: the replicas that the fault affects.</param>
/// <param name="coalition">The Byzantine replicas of the committee, shared by all its faults.</param>
/// <param name="wiring">The committee before the fault is applied.</param>
public sealed class FaultScene(
    FaultSpec fault, ImmutableArray<int> replicas, CommitteeScene committee, Coalition coalition,
    CommitteeWiring wiring, RandomStreams streams)
{
    private readonly CommitteeMember[] _members = [.. wiring.Members];
    private readonly List<IMessageRule> _rules = [.. wiring.Rules];

    /// <summary>The fault being applied.</summary>
    public FaultSpec Fault { get; } = fault;

    /// <summary>Indices of the victims: the replicas that the fault affects.</summary>
    public ImmutableArray<int> Replicas { get; } = replicas;

    /// <summary>Number of members of the committee.</summary>
    public int Members => _members.Length;

    /// <summary>The ledger, episode and time of the consensus run.</summary>
    public CommitteeScene Committee { get; } = committee;

    /// <summary>The Byzantine replicas of the committee.</summary>
    public Coalition Coalition { get; } = coalition;

    /// <summary>The counter of the fault's hits; null if nobody reads them.</summary>
    internal FaultCounter? Counter { get; init; }

    /// <summary>Lists the victims that will not vote correctly again, apart from sites that are down.</summary>
    internal IEnumerable<int> ListLastingFailures() =>
        Fault is { Ends: false, Kind.LastsEpisodes: false, On: FaultTarget.MecNodes or FaultTarget.Validators }
            ? Replicas.Where(replica => !_members[replica].IsAwaitedAt(Committee.Now))
            : [];

    /// <summary>Applies the fault and returns the changed committee.</summary>
    public CommitteeWiring Play()
    {
        Fault.Kind.Apply(this);
        return wiring with { Members = _members, Rules = _rules };
    }

    internal void CountHit() => Counter?.AddHit(Committee.Episode);

    /// <summary>Counts the victims as hit if the fault began before the consensus run ended.</summary>
    /// <param name="hasJoinedRun">True if an earlier block's scene has judged the messages.</param>
    internal void Finish(SimTime end, bool hasJoinedRun = false)
    {
        var isHit = !Fault.Kind.CountsOwnHits || (hasJoinedRun && Counter?.FirstEpisode > 0);
        if (isHit && Fault.Window.Start <= end)
        {
            CountHit();
        }
    }

    /// <summary>Replaces each victim with the result of a function.</summary>
    public void Change(Func<CommitteeMember, CommitteeMember> change)
    {
        foreach (var replica in Replicas)
        {
            _members[replica] = change(_members[replica]);
        }
    }

    /// <summary>
    /// Makes each victim show the behaviour that the fault's catalogue entry creates, on top of its earlier faults. The
    /// victims still count as correct.
    /// </summary>
    public void Behave() => Behave(Fault.Kind.Behaviour!(this));

    /// <summary>Adds a behaviour to each victim, on top of its earlier faults.</summary>
    public void Behave(IReplicaFault behaviour) => Change(member => member with
    {
        Fault = member.Fault is null ? behaviour : new CombinedFault(behaviour, member.Fault),
    });

    /// <summary>
    /// Adds the fault's behaviour to each victim. From the start of the fault, the victims no longer count as correct,
    /// and the consensus run does not wait for their decisions.
    /// </summary>
    public void MakeByzantine()
    {
        Behave();
        Change(member => member with { IsCorrect = false });
        GiveUp(Replicas, Fault.Window.Start);
    }

    /// <summary>
    /// Stops the consensus run from waiting for the decisions of some replicas, from a given time on.
    /// </summary>
    public void GiveUp(IEnumerable<int> replicas, SimTime from)
    {
        foreach (var replica in replicas)
        {
            var member = _members[replica];
            _members[replica] = member with
            {
                IsAwaited = false,
                // If an earlier fault has already given the replica up, the earlier of the two times applies.
                FaultyFrom = member.IsAwaited ? from : SimTime.Min(from, member.FaultyFrom),
            };
        }
    }

    /// <summary>
    /// Adds a network rule after all existing ones. It applies to the messages that are sent over the affected links
    /// while the fault is active.
    /// </summary>
    /// <param name="judge">
    /// Given the sender's and the receiver's index, returns whether a message is passed, held, duplicated or dropped.
    /// </param>
    public void Judge(Func<int, int, MessageVerdict> judge) =>
        _rules.Add(new Rule(this, CreateLinkFilter(), judge));

    /// <summary>Returns the name of the fault that has added a rule; null for any other rule.</summary>
    internal static string? FindFault(IMessageRule rule) => (rule as Rule)?.FaultName;

    /// <summary>The seed for the pseudorandom choices of the victims' behaviour.</summary>
    public ulong Seed => streams.Key($"fault-behaviour:{Fault.Name}:{Committee.Ledger}", Committee.DrawKey);

    /// <summary>Returns the fault's random streams in this consensus run, one per directed link.</summary>
    public LinkDraws Draws() => CreateDraws("fault:", Committee.DrawKey);

    /// <summary>
    /// Returns a predicate for the affected links: the links of the victims, or a random share of all links.
    /// </summary>
    private Func<int, int, bool> CreateLinkFilter()
    {
        if (Fault.On != FaultTarget.Links)
        {
            return (from, receiver) => Replicas.Contains(from) || Replicas.Contains(receiver);
        }

        // Each link has a fixed random number and is affected if that is below the fraction. The constant key makes
        // these numbers, and thus the affected links, the same in every consensus run.
        var linkDraws = CreateDraws("fault-links:", key: 0);
        return (from, receiver) => linkDraws.OfLink(from, receiver) < Fault.Select.Fraction;
    }

    private LinkDraws CreateDraws(string purpose, long key) =>
        new(streams, $"{purpose}{Fault.Name}:{Committee.Ledger}", [.. _members.Select(member => member.Node)], key);

    private sealed class Rule(FaultScene scene, Func<int, int, bool> affects, Func<int, int, MessageVerdict> judge)
        : IMessageRule
    {
        public string FaultName => scene.Fault.Name;

        public MessageVerdict Judge(int from, int receiver, in ConsensusMessage message, SimTime now)
        {
            if (!scene.Fault.Window.Contains(now) || !affects(from, receiver))
            {
                return MessageVerdict.Pass;
            }

            var verdict = judge(from, receiver);
            if (verdict != MessageVerdict.Pass)
            {
                scene.CountHit();
            }

            return verdict;
        }
    }
}

/// <summary>The circumstances that faults depend on in a consensus run.</summary>
/// <param name="Ledger">The name of the committee's chain.</param>
/// <param name="Layer">The chain's layer; a single chain counts as global.</param>
/// <param name="Now">The start time of the consensus run.</param>
/// <param name="LatestEnd">The time by which the consensus run is abandoned if it does not decide.</param>
public sealed record CommitteeScene(
    string Ledger, ChainLayers Layer, int Episode, SimTime EpisodeStart, SimTime Now, SimTime LatestEnd)
{
    /// <summary>
    /// The function that derives a second proposal from the first, for a leader that equivocates. It should return a
    /// valid proposal. If it is not set, the second proposal is a corrupted one that no replica accepts.
    /// </summary>
    public Func<Proposal, Proposal> Variant { get; init; } = WrongProposal.Corrupt;

    /// <summary>
    /// The predicate, by node number, for nodes that tamper or malfunction in this episode. Default: none.
    /// </summary>
    public Func<int, bool> Misbehaves { get; init; } = _ => false;

    /// <summary>Returns the site whose outage silences a node; the default is the node itself, if it is one.</summary>
    internal Func<int, int> GetSite { get; init; } = node => node;

    /// <summary>The predicate, by node number, for sites that must catch up before they vote. Default: none.</summary>
    internal Func<int, bool> IsBehind { get; init; } = _ => false;

    /// <summary>The number of the ledger's earlier consensus runs in episodes of the same number.</summary>
    internal int EarlierRuns { get; init; }

    /// <summary>The key that gives each consensus run of a ledger its own random draws.</summary>
    internal long DrawKey => ((long)EarlierRuns << 32) + Episode;

    /// <summary>Replica index of the leader of the first view. Default 0.</summary>
    public int FirstLeader { get; init; }

    /// <summary>
    /// The function that, given an attack strength, creates the application with which colluding replicas propose and
    /// accept a poisoned value; null if the committee has nothing to poison.
    /// </summary>
    public Func<double, IReplicaApplication>? Poisoned { get; init; }
}

/// <summary>The random draws of a network fault: every ordered pair of nodes has its own stream.</summary>
/// <param name="purpose">Name of the streams; each fault of a scenario has another one.</param>
/// <param name="nodes">Stable numbers of the nodes by replica index. A client has number -1.</param>
/// <param name="part">A number, such as the episode, that selects an independent set of draws.</param>
public sealed class LinkDraws(RandomStreams streams, string purpose, IReadOnlyList<int> nodes, long part = 0)
{
    /// <summary>
    /// The stream of each ordered pair, by sender and then receiver. The extra index is the client's.
    /// </summary>
    private readonly RandomStream?[] _streams = new RandomStream?[(nodes.Count + 1) * (nodes.Count + 1)];

    private readonly ulong _baseKey = streams.Key(purpose, part);

    /// <summary>Returns the stream for the messages from one replica to another.</summary>
    public RandomStream Of(int from, int receiver) =>
        _streams[(from * (nodes.Count + 1)) + receiver] ??= new RandomStream(Key(GetNode(from), GetNode(receiver)));

    /// <summary>Returns a fixed random number in [0, 1) for a link, the same in both directions.</summary>
    public double OfLink(int one, int other)
    {
        var lower = Math.Min(GetNode(one), GetNode(other));
        var higher = Math.Max(GetNode(one), GetNode(other));
        return new RandomStream(Key(lower, higher)).NextDouble();
    }

    private int GetNode(int replica) => replica < nodes.Count ? nodes[replica] : -1;

    private ulong Key(int from, int to) =>
        StableHash.Combine(StableHash.Combine(_baseKey, unchecked((ulong)from)), unchecked((ulong)to));
}
