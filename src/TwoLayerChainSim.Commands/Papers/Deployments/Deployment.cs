using MathNet.Numerics.RootFinding;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>A simulated copy of a real BFT deployment: a committee of replicas that decides on one block.</summary>
/// <param name="Protocol">The name of the consensus protocol.</param>
/// <param name="Network">The network. By default, replica i is at node i; see <see cref="Order"/>.</param>
internal sealed record Deployment(string Protocol, int Replicas, BackboneGraph Network)
{
    /// <summary>The size of a vote in bits. A reply to the client has the same size.</summary>
    private const int VoteBits = 4_096;

    /// <summary>The time for which background load runs before the decision starts.</summary>
    private static readonly SimDuration WarmUp = SimDuration.FromSeconds(1);

    /// <summary>Time to process a received message in µs. Default none.</summary>
    public double ProcessingMicroseconds { get; init; }

    /// <summary>Size of the block in bits. Default 0: messages carry only digests.</summary>
    public long BlockBits { get; init; }

    /// <summary>Whether a replica's outgoing messages queue for a shared network port.</summary>
    public PortSharing Port { get; init; }

    /// <summary>
    /// The rule that chooses the network node of each replica, such as the first nodes (the default) or random ones.
    /// </summary>
    public SiteRule Order { get; init; }

    /// <summary>Background transaction load, whose batches are disseminated before the vote. Default: none.</summary>
    public TransactionOptions Transactions { get; init; } = new();

    /// <summary>Simulates one decision with replica 0 as the leader, and returns its times.</summary>
    /// <param name="client">The network node of a client that waits for a quorum of replies; null for none.</param>
    public DecisionTimes Decide(RandomStreams streams, int? client = null)
    {
        var simulator = new Simulator();
        var backbone = new BackboneNetwork(simulator, Network, streams, Port);
        var places = new MecSites(Order).In(Network, Replicas, streams);

        // The block's content does not matter, so its digest is that of an arbitrary byte.
        var application = new OneBlock(new Proposal(Digest.Of([1]), BlockBits));
        CommitteeRun? run = null;
        bool IsDecided() => run?.Finished.IsCompleted == true;
        var load = Transactions.Rate > 0
            ? new TransactionLoad(simulator, backbone, places, Transactions, IsDecided)
            : null;
        load?.Start();
        var options = new CommitteeOptions
        {
            Protocol = Protocol,
            ProcessingTime = SimDuration.FromSeconds(ProcessingMicroseconds * 1e-6),
            VoteBits = VoteBits,
        };
        CommitteeMember[] members = [.. places.Select((_, replica) => new CommitteeMember(replica, application))];

        // With background load, the decision starts after a warm-up. The load is then also the transport of consensus
        // messages, so that a proposal can wait for the transaction batches that it refers to.
        simulator.After(load is null ? SimDuration.Zero : WarmUp, () =>
        {
            var wiring = new CommitteeWiring(
                members, load ?? new BackboneTransport(backbone, places), new KeyRing(seed: 1));
            run = CommitteeRun.Start(simulator, options, wiring);
        });
        simulator.Run();

        var quorum = run!.Committee.Quorum;
        var clientDraws = streams.Stream("client");
        var waitingClient = client is { } place
            ? new ChainClient(quorum, replica => backbone.SampleTime(places[replica], place, VoteBits, clientDraws))
            : null;
        return DecisionTimes.Of(run.Outcome, leader: 0, quorum, waitingClient);
    }

    /// <summary>
    /// Finds the value of a parameter, such as the processing time, at which the simulated time equals the measured
    /// time.
    /// </summary>
    /// <param name="time">Returns the simulated time for a parameter value; must be increasing.</param>
    /// <param name="most">
    /// Upper end of the search, which starts at 0; the simulated time must be too long there.
    /// </param>
    public static double Fit(Func<double, double> time, double measured, double most) =>
        Brent.FindRoot(value => time(value) - measured, lowerBound: 0, upperBound: most, accuracy: 1e-3);

    /// <summary>An application that always proposes the same block and accepts no other.</summary>
    private sealed class OneBlock(Proposal block) : IReplicaApplication
    {
        public Proposal Propose(int height) => block;

        public bool IsValid(int height, Proposal proposal) => proposal == block;
    }
}
