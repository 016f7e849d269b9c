using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// A Byzantine replica made of two correct state machines, the twins, that share one identity but propose different
/// values (Bano et al., "Twins: BFT systems made robust", OPODIS 2021).
/// </summary>
/// <remarks>Together the twins equivocate as leader and as voter. Only the first twin announces decisions.</remarks>
/// <param name="links">Determines which replicas each twin communicates with.</param>
/// <param name="variant">Derives the second twin's proposal from the first twin's.</param>
/// <param name="post">The routing table shared by all twin replicas of a run.</param>
internal sealed class TwinReplica(ITwinLinks links, Func<Proposal, Proposal> variant, TwinPost post) : IReplicaFault
{
    /// <summary>The entry in <see cref="MisbehaviourCatalog"/>.</summary>
    public static MisbehaviourEntry Entry { get; } = new(
        "twin", "Runs two correct validators under one identity; the variant sets who talks to whom",
        "Bano et al. 2021: Twins",
        scene => new TwinReplica(
            links: new HalvedTwinLinks(scene.Fault.Variant, scene.Seed),
            variant: scene.Committee.Variant,
            post: scene.Coalition.Twins))
    {
        Takes = ["variant"],
        Lies = true,
    };

    /// <inheritdoc/>
    public IConsensusProtocol Build(ReplicaParts parts) => new Pair(parts, links, variant, post);

    /// <summary>The two twins as one state machine.</summary>
    /// <remarks>
    /// Each twin has <c>IReplicaContext.Timers</c> timers. The second twin's timer numbers are shifted up by that
    /// count.
    /// </remarks>
    private sealed class Pair : IConsensusProtocol
    {
        private readonly ReplicaParts _parts;
        private readonly ITwinLinks _links;
        private readonly IConsensusProtocol _first;
        private readonly IConsensusProtocol _second;
        private readonly TwinPost _routing;

        public Pair(ReplicaParts parts, ITwinLinks links, Func<Proposal, Proposal> deriveProposal, TwinPost post)
        {
            _parts = parts;
            _links = links;
            _routing = post;
            post.Join(parts.Settings.Index);
            _first = parts.BuildWith(new TwinContext(this, isSecond: false));
            _second = parts.Protocol.Create(
                parts.Settings, new TwinContext(this, isSecond: true),
                new SecondApplication(parts.Application, deriveProposal));
        }

        public void Start()
        {
            _first.Start();
            _second.Start();
        }

        public void Receive(in ConsensusMessage message)
        {
            // A message from a twin has a routing entry that says which of the two twins receives it.
            if (_routing.Take(_parts.Settings.Index, message) is { } isForSecond)
            {
                (isForSecond ? _second : _first).Receive(message);
                return;
            }

            // A message from this replica's own index is delivered only through a routing entry.
            if (message.From == _parts.Settings.Index)
            {
                return;
            }

            // Any other replica's message reaches each twin that is linked to the sender.
            if (_links.AreLinked(second: false, message.From, isToTwin: true, message))
            {
                _first.Receive(message);
            }

            if (_links.AreLinked(second: true, message.From, isToTwin: true, message))
            {
                _second.Receive(message);
            }
        }

        public void TimerExpired(int timer)
        {
            if (timer < IReplicaContext.Timers)
            {
                _first.TimerExpired(timer);
            }
            else
            {
                _second.TimerExpired(timer - IReplicaContext.Timers);
            }
        }

        /// <summary>
        /// The second twin's application: it validates like the first twin but proposes another value.
        /// </summary>
        private sealed class SecondApplication(IReplicaApplication first, Func<Proposal, Proposal> deriveProposal)
            : IReplicaApplication
        {
            public Proposal Propose(int height) => deriveProposal(first.Propose(height));

            public bool IsValid(int height, Proposal proposal) => first.IsValid(height, proposal);
        }

        /// <summary>The context of one twin, which filters its messages by the twin's links.</summary>
        private sealed class TwinContext(Pair pair, bool isSecond) : IReplicaContext
        {
            private readonly int _firstTimer = isSecond ? IReplicaContext.Timers : 0;

            public void Send(int receiver, in ConsensusMessage message)
            {
                var parts = pair._parts;

                // The index after the last replica addresses the client, which has no twins.
                var isToTwinReplica = receiver < parts.Settings.Replicas && pair._routing.Has(receiver);
                if (isToTwinReplica)
                {
                    // Between two twin replicas, first twins talk to each other, and so do second twins.
                    // The network fills in From, so the entry needs it too in order to equal the delivered message.
                    pair._routing.Add(receiver, message with { From = parts.Settings.Index }, isSecond);
                    parts.Context.Send(receiver, message);
                }
                else if (pair._links.AreLinked(isSecond, receiver, isToTwin: false, message))
                {
                    parts.Context.Send(receiver, message);
                }
            }

            public void Broadcast(in ConsensusMessage message)
            {
                var settings = pair._parts.Settings;
                for (var receiver = 0; receiver < settings.Replicas; receiver++)
                {
                    if (receiver != settings.Index)
                    {
                        Send(receiver, message);
                    }
                    else if (pair._links.AreTwinsLinked(message))
                    {
                        // The message goes to the replica's own index and is routed to the other twin.
                        pair._routing.Add(receiver, message with { From = settings.Index }, !isSecond);
                        pair._parts.Context.Send(receiver, message);
                    }
                }
            }

            public void SetTimer(int timer, SimDuration delay) =>
                pair._parts.Context.SetTimer(_firstTimer + timer, delay);

            public void CancelTimer(int timer) => pair._parts.Context.CancelTimer(_firstTimer + timer);

            public void Commit(Decision decision)
            {
                if (!isSecond)
                {
                    pair._parts.Context.Commit(decision);
                }
            }
        }
    }
}

/// <summary>The connectivity of the two state machines of a <see cref="TwinReplica"/>.</summary>
internal interface ITwinLinks
{
    /// <summary>Returns true if a message can pass between a twin and another replica.</summary>
    /// <param name="second">False for the first twin, true for the second.</param>
    /// <param name="isToTwin">True if the other replica is the sender.</param>
    bool AreLinked(bool second, int other, bool isToTwin, in ConsensusMessage message);

    /// <summary>Returns true if a twin's broadcast also reaches the other twin.</summary>
    bool AreTwinsLinked(in ConsensusMessage message);
}

/// <summary>Twin links that divide the committee into pseudorandom halves.</summary>
/// <param name="variant">
/// Its remainder modulo 4 selects the links to other replicas. From 4 on, the twins also reach each other.
/// </param>
internal sealed class HalvedTwinLinks(int variant, ulong seed) : ITwinLinks
{
    public bool AreLinked(bool second, int other, bool isToTwin, in ConsensusMessage message) => (variant % 4) switch
    {
        // Both twins reach every replica.
        0 => true,
        // Each twin reaches one half.
        1 => IsInSecondHalf(other, split: 0) == second,
        // Each twin reaches one half, and the halves change with every view.
        2 => IsInSecondHalf(other, split: message.View + 1) == second,
        // The second twin reaches every replica, the first only the second half.
        _ => second || IsInSecondHalf(other, split: 0),
    };

    public bool AreTwinsLinked(in ConsensusMessage message) => variant >= 4;

    /// <summary>Returns true if a replica is in the second half. Each split number gives other halves.</summary>
    private bool IsInSecondHalf(int other, int split) =>
        (StableHash.Combine(seed, ((ulong)(uint)split << 32) | (uint)other) & 1) != 0;
}

/// <summary>
/// The routing table for messages between twins. It records which twin a message is for, because the network addresses
/// only their shared identity.
/// </summary>
public sealed class TwinPost
{
    private readonly List<(int Receiver, ConsensusMessage Message, bool IsForSecond)> _pending = [];
    private readonly HashSet<int> _twins = [];

    /// <summary>Registers a replica that consists of twins.</summary>
    public void Join(int replica) => _twins.Add(replica);

    /// <summary>Returns true if a replica consists of twins.</summary>
    public bool Has(int replica) => _twins.Contains(replica);

    /// <summary>Records which of the receiver's twins a message is for.</summary>
    /// <param name="isForSecond">True for the second twin.</param>
    public void Add(int receiver, in ConsensusMessage message, bool isForSecond) =>
        _pending.Add((receiver, message, isForSecond));

    /// <summary>
    /// Removes a message's entry and returns true if it is for the second twin; null if there is no entry.
    /// </summary>
    public bool? Take(int receiver, in ConsensusMessage message)
    {
        for (var i = 0; i < _pending.Count; i++)
        {
            // The signatures are compared first only because that is cheaper than comparing the messages.
            if (_pending[i].Receiver == receiver && _pending[i].Message.Signature == message.Signature
                && _pending[i].Message == message)
            {
                var isForSecond = _pending[i].IsForSecond;
                _pending.RemoveAt(i);
                return isForSecond;
            }
        }

        return null;
    }
}
