using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>One fault at one committee: whom it takes there, and what it may change.</summary>
/// <param name="replicas">Replica indices of those that it takes.</param>
/// <param name="coalition">The liars of the committee, shared by all its faults.</param>
public sealed class FaultScene(
    FaultSpec fault, ImmutableArray<int> replicas, CommitteeScene committee, Coalition coalition, CommitteeWiring wiring,
    RandomStreams streams)
{
    private readonly CommitteeMember[] _members = [.. wiring.Members];
    private readonly List<IMessageRule> _rules = [.. wiring.Rules];

    /// <summary>The fault.</summary>
    public FaultSpec Fault { get; } = fault;

    /// <summary>Replica indices of those that it takes.</summary>
    public ImmutableArray<int> Replicas { get; } = replicas;

    /// <summary>Number of members of the committee.</summary>
    public int Members => _members.Length;

    /// <summary>Where and when the committee decides.</summary>
    public CommitteeScene Committee { get; } = committee;

    /// <summary>The liars of the committee.</summary>
    public Coalition Coalition { get; } = coalition;

    /// <summary>The committee with the fault.</summary>
    public CommitteeWiring Play()
    {
        Fault.Kind.Apply(this);
        return wiring with { Members = _members, Rules = _rules };
    }

    /// <summary>Changes those that are taken.</summary>
    public void Change(Func<CommitteeMember, CommitteeMember> change)
    {
        foreach (var replica in Replicas)
        {
            _members[replica] = change(_members[replica]);
        }
    }

    /// <summary>Those that are taken behave as the misbehaviour says, on top of what they do already.</summary>
    public void Behave() => Behave(Fault.Kind.Behaviour!(this));

    /// <summary>Those that are taken behave like this, on top of what they do already.</summary>
    public void Behave(IReplicaFault behaviour) => Change(member => member with
    {
        Fault = member.Fault is null ? behaviour : new CombinedFault(behaviour, member.Fault),
    });

    /// <summary>The same, and from the beginning of the fault on they are Byzantine: nothing that they decide counts.</summary>
    public void MakeByzantine()
    {
        Behave();
        Change(member => member with { IsCorrect = false });
        GiveUp(Replicas, Fault.Window.Start);
    }

    /// <summary>The former name of <see cref="MakeByzantine"/>.</summary>
    [Obsolete("Use MakeByzantine.")]
    public void Betray() => MakeByzantine();

    /// <summary>From an instant on nobody waits for some replicas.</summary>
    public void GiveUp(IEnumerable<int> replicas, SimTime from)
    {
        foreach (var replica in replicas)
        {
            var member = _members[replica];
            _members[replica] = member with
            {
                IsAwaited = false,
                FaultyFrom = member.IsAwaited ? from : SimTime.Min(from, member.FaultyFrom),
            };
        }
    }

    /// <summary>Judges the messages that are sent over affected links while the fault is on, after all other rules.</summary>
    /// <param name="judge">The verdict by replica index of sender and receiver.</param>
    public void Judge(Func<int, int, MessageVerdict> judge) => _rules.Add(new Rule(Fault.Window, Links(), judge));

    /// <summary>Seed of what the fault draws otherwise.</summary>
    public ulong Seed => streams.Key($"fault-behaviour:{Fault.Name}:{Committee.Ledger}", Committee.Episode);

    /// <summary>The draws of the fault for the messages of each link.</summary>
    public LinkDraws Draws() => Draws("fault:", Committee.Episode);

    /// <summary>The links that the fault affects: those of the replicas that it takes, or a share of all.</summary>
    private Func<int, int, bool> Links()
    {
        if (Fault.On != FaultTarget.Links)
        {
            return (from, receiver) => Replicas.Contains(from) || Replicas.Contains(receiver);
        }

        var links = Draws("fault-links:", part: 0);
        return (from, receiver) => links.OfLink(from, receiver) < Fault.Select.Fraction;
    }

    private LinkDraws Draws(string purpose, int part) =>
        new(streams, $"{purpose}{Fault.Name}:{Committee.Ledger}", [.. _members.Select(member => member.Node)], part);

    private sealed class Rule(FaultWindow window, Func<int, int, bool> affects, Func<int, int, MessageVerdict> judge) : IMessageRule
    {
        public MessageVerdict Judge(int from, int receiver, in ConsensusMessage message, SimTime now) =>
            window.Contains(now) && affects(from, receiver) ? judge(from, receiver) : MessageVerdict.Pass;
    }
}

/// <summary>Where and when a committee decides, and what there is to lie about.</summary>
/// <param name="Layer">Its layer; a single chain counts as global.</param>
/// <param name="LatestEnd">When it is given up at the latest.</param>
public sealed record CommitteeScene(
    string Ledger, ChainLayers Layer, int Episode, SimTime EpisodeStart, SimTime Now, SimTime LatestEnd)
{
    /// <summary>
    /// Another value that a correct replica accepts just as well, for a leader that tells the halves different things. Default
    /// one that nobody accepts.
    /// </summary>
    public Func<Proposal, Proposal> Variant { get; init; } = WrongProposal.Spoil;

    /// <summary>True for a node, by its number on ledgers, that tampers or malfunctions in this episode. Default nobody.</summary>
    public Func<int, bool> Misbehaves { get; init; } = _ => false;

    /// <summary>Replica index of the leader of the first view. Default 0.</summary>
    public int FirstLeader { get; init; }

    /// <summary>What a coalition proposes and accepts instead, by its strength; null where there is nothing to poison.</summary>
    public Func<double, IReplicaApplication>? Poisoned { get; init; }
}

/// <summary>The random draws of a network fault: every ordered pair of nodes has its own stream.</summary>
/// <param name="purpose">Name of the streams; each fault of a scenario has another one.</param>
/// <param name="nodes">Stable numbers of the nodes by replica index; a client, which is not among them, has number -1.</param>
/// <param name="part">Number of the run, e.g. the episode, so that each run has its own draws.</param>
public sealed class LinkDraws(RandomStreams streams, string purpose, IReadOnlyList<int> nodes, long part = 0)
{
    private readonly RandomStream?[] _streams = new RandomStream?[(nodes.Count + 1) * (nodes.Count + 1)];
    private readonly ulong _purpose = streams.Key(purpose, part);

    /// <summary>The stream of the messages from one replica to another.</summary>
    public RandomStream Of(int from, int receiver) =>
        _streams[(from * (nodes.Count + 1)) + receiver] ??= new(Key(Node(from), Node(receiver)));

    /// <summary>A number in [0, 1) that belongs to the link between two replicas, whatever the direction.</summary>
    public double OfLink(int one, int other) => new RandomStream(
        Key(Math.Min(Node(one), Node(other)), Math.Max(Node(one), Node(other)))).NextDouble();

    private int Node(int replica) => replica < nodes.Count ? nodes[replica] : -1;

    private ulong Key(int from, int to) =>
        StableHash.Combine(StableHash.Combine(_purpose, unchecked((ulong)from)), unchecked((ulong)to));
}
