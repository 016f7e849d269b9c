using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Committees.Checking;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Commands.Swarm.Twins;

/// <summary>The result of one Twins schedule.</summary>
/// <param name="Decisions">Number of correct replicas that decided, from 0 to 3.</param>
internal sealed record TwinsResult(ImmutableArray<Violation> Violations, int Decisions, long Events);

/// <summary>
/// The run of one Twins schedule, which fixes a leader and a network partition for each of the first views.
/// </summary>
/// <remarks>
/// Replica 0 runs as the nodes 0 and 1; each other replica r is node r + 1. Every message takes one time unit. A
/// message that crosses the partition of its view is lost. After the scheduled views the network is fully connected.
/// </remarks>
/// <param name="schedule">The schedule, encoded as in <see cref="TwinsSpace"/>.</param>
/// <param name="views">Number of scheduled views.</param>
internal sealed class TwinsRun(int schedule, int views) : ITwinLinks, IMessageRule, ICommitteeTransport
{
    /// <summary>The replica that runs as two nodes, and is therefore the only faulty one.</summary>
    private const int TwinnedReplica = 0;

    /// <summary>Number of views allowed after the scheduled ones, so that each replica leads once.</summary>
    private const int LaterViews = TwinsSpace.Identities;

    private static readonly SimDuration Unit = SimDuration.FromMilliseconds(100);
    private static readonly KeyRing Keys = new(seed: 0);

    /// <summary>The verifier of all signatures; any replica's signer can serve as one.</summary>
    private static readonly VoteSigner Verifier =
        VoteSigner.ForCommittee(Keys, [.. Enumerable.Range(0, TwinsSpace.Identities)])[0];

    /// <summary>The highest view in which each node has sent a message.</summary>
    private readonly int[] _highestViews = new int[TwinsSpace.Nodes];

    /// <summary>Runs the schedule and checks its safety.</summary>
    /// <param name="judge">
    /// The protocol whose quorum size the checkers require; null for <paramref name="protocol"/>. To test a protocol
    /// with a planted bug, pass its correct version here.
    /// </param>
    public TwinsResult Run(CommitteeProtocol protocol, CommitteeProtocol? judge = null)
    {
        var quorum = (judge ?? protocol).Quorum(TwinsSpace.Identities);
        var checkers = new ConsensusCheckers(TwinsSpace.Identities, quorum, IsCorrect) { Verifier = Verifier };

        // The leaders in order of view: the scheduled ones, and then each replica once.
        ImmutableArray<int> leaders =
        [
            .. Enumerable.Range(0, views)
                .Select(view => TwinsSpace.GetLeader(TwinsSpace.GetConfiguration(schedule, view))),
            .. Enumerable.Range(0, LaterViews),
        ];
        var protocolWithScheduledLeaders = protocol with
        {
            Create = (settings, context, application) =>
                protocol.Create(settings with { Leaders = leaders }, context, application),
        };
        var options = new CommitteeOptions
        {
            BaseTimeout = Unit * 10,
            ProcessingTime = SimDuration.Zero,
            ViewsMax = views + LaterViews,
        };
        var members = Enumerable.Range(0, TwinsSpace.Identities).Select(CreateMember);
        var wiring = new CommitteeWiring([.. members], Transport: this, Keys)
        {
            Rules = [this],
            Observer = checkers,
            Protocol = protocolWithScheduledLeaders,
        };

        var simulator = new Simulator();
        var run = CommitteeRun.Start(simulator, options, wiring);
        simulator.Run();

        // The run has a single height. A replica that did not decide it has no commit time.
        var heights = run.Outcome.Decisions;
        var decidedReplicas = heights.IsEmpty ? 0 : heights[0].CommitTimes.Count(time => time.HasValue);
        return new TwinsResult([.. checkers.Violations], decidedReplicas, simulator.ExecutedEvents);
    }

    /// <summary>Returns true if a message can pass between the first or second twin and another replica.</summary>
    /// <param name="second">True for the second twin, false for the first.</param>
    public bool AreLinked(bool second, int other, bool isToTwin, in ConsensusMessage message)
    {
        var twinNode = second ? 1 : 0;
        var otherNode = ToNode(other);
        return CanPass(twinNode, otherNode, sender: isToTwin ? otherNode : twinNode, message);
    }

    /// <summary>
    /// Returns true if a message can pass between the two twins. It counts as sent by the first twin.
    /// </summary>
    public bool AreTwinsLinked(in ConsensusMessage message) => CanPass(node: 0, other: 1, sender: 0, message);

    /// <summary>Drops a message between two correct replicas if it crosses the partition.</summary>
    public MessageVerdict Judge(int from, int receiver, in ConsensusMessage message, SimTime now)
    {
        // This rule never drops a message from or to the twins, because AreLinked filters those for each twin.
        var involvesTwins = from == TwinnedReplica || receiver == TwinnedReplica;
        var passes = involvesTwins || CanPass(ToNode(from), ToNode(receiver), sender: ToNode(from), message);
        return passes ? MessageVerdict.Pass : MessageVerdict.Drop;
    }

    public void Transmit(in Transmission transmission)
    {
        for (var i = 0; i < transmission.Receivers.Length; i++)
        {
            transmission.DeliverAfter(i, Unit);
        }
    }

    private static bool IsCorrect(int replica) => replica != TwinnedReplica;

    private static int ToNode(int correctReplica) => correctReplica + 1;

    private CommitteeMember CreateMember(int replica)
    {
        var fault = IsCorrect(replica) ? null : new TwinReplica(this, SwarmValue.CreateAlternative, new TwinPost());
        return new CommitteeMember(replica, new SwarmApplication(replica), fault);
    }

    /// <summary>
    /// Returns true if two nodes are on the same side of the partition that applies to a message. It also updates the
    /// sender's highest view.
    /// </summary>
    private bool CanPass(int node, int other, int sender, in ConsensusMessage message)
    {
        var view = message.View;
        var helpsLaggingReplica = message.Kind is MessageKind.Decision or MessageKind.Relay;
        if (helpsLaggingReplica)
        {
            // Such a message may carry an old view, so the latest view that either node has reached applies instead.
            view = Math.Max(_highestViews[node], _highestViews[other]);
        }
        else
        {
            _highestViews[sender] = Math.Max(_highestViews[sender], view);
        }

        return view >= views || TwinsSpace.AreTogether(TwinsSpace.GetConfiguration(schedule, view), node, other);
    }
}
