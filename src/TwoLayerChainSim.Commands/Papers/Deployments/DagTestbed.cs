using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Protocols.Dag;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Chains;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>
/// A simulation of the benchmark of iotaledger/starfish: a DAG consensus protocol that runs continuously over emulated
/// links between AWS regions.
/// </summary>
/// <param name="Rules">Creates the protocol's rules for one node.</param>
/// <param name="NeedsAcknowledgements">
/// True if a block is ordered only after a quorum of committed blocks has referenced it, as in Starfish. Each such
/// reference is called an acknowledgement.
/// </param>
internal sealed record DagTestbed(int Nodes, Func<ReplicaSettings, DagRules> Rules, bool NeedsAcknowledgements = false)
{
    /// <summary>
    /// Number of measured rounds. It is a multiple of 10, so every region provides the leader equally often.
    /// </summary>
    private const int CountedRounds = 40;

    /// <summary>Number of unmeasured rounds before and after the measured ones.</summary>
    private const int MarginRounds = 8;

    /// <summary>Each link delay varies uniformly by up to this share in either direction.</summary>
    private const double Jitter = 0.03;

    /// <summary>Period at which a node sends its collected echoes.</summary>
    private const double EchoBatchMs = 5;

    /// <summary>Period at which a polling node checks whether it can commit.</summary>
    private const double CommitPollMs = 10;

    /// <summary>Round-trip times between ten AWS regions; node i is in region i mod 10.</summary>
    private static readonly int[][] RoundTripsMs =
    [
        [1, 14, 104, 112, 198, 65, 68, 110, 201, 146],
        [14, 1, 106, 122, 196, 78, 67, 103, 189, 142],
        [104, 106, 1, 215, 281, 163, 29, 50, 143, 238],
        [112, 122, 215, 1, 309, 175, 176, 220, 299, 254],
        [198, 196, 281, 309, 1, 137, 254, 268, 150, 101],
        [65, 78, 163, 175, 137, 1, 127, 172, 226, 108],
        [68, 67, 29, 176, 254, 127, 1, 38, 125, 199],
        [110, 103, 50, 220, 268, 172, 38, 1, 148, 245],
        [201, 189, 143, 299, 150, 226, 125, 148, 1, 140],
        [146, 142, 238, 254, 101, 108, 199, 245, 140, 1],
    ];

    /// <summary>
    /// Whether the timers of the benchmarked implementation are simulated. Echoes are then sent in batches, and in
    /// protocols that use no echoes a node notices a commit only when it next polls.
    /// </summary>
    public bool HasTimers { get; init; }

    /// <summary>Extra delay added to every message, in ms. Default 0.</summary>
    public double ExtraMs { get; init; }

    /// <summary>
    /// Runs the protocol and returns the median time, over blocks and nodes, from creating a block to ordering it.
    /// </summary>
    public double MedianLatencyMs(RandomStreams streams) =>
        new Run(this, streams.Stream("dag-links")).LatenciesMs().Median();

    /// <summary>
    /// One simulation. It also acts as the network: the transport asks it for the delay of each message.
    /// </summary>
    private sealed class Run(DagTestbed testbed, RandomStream draws) : IMessageDelays
    {
        private readonly Simulator _simulator = new();

        /// <summary>Creation time of each block, by author and round.</summary>
        private readonly List<double>[] _createdMs =
            [.. Enumerable.Range(0, testbed.Nodes).Select(_ => new List<double>())];

        /// <summary>Offset of each node's echo timer, as a share of its period.</summary>
        private readonly double[] _batchPhases =
            [.. Enumerable.Range(0, testbed.Nodes).Select(_ => draws.NextDouble())];

        /// <summary>
        /// One entry per node and measured block: when the node could order it, and whether it notices that only at its
        /// next poll.
        /// </summary>
        private readonly List<(int Node, double AtMs, DagBlock Block, bool IsPolled)> _ordered = [];

        private double NowMs => _simulator.Now.TotalSeconds * 1e3;

        public IEnumerable<double> LatenciesMs()
        {
            // The content of the blocks does not matter: all nodes propose one empty block with an arbitrary digest.
            var application = new AgreedProposal(new Proposal(Digest.Of([1]), SizeBits: 0));
            CommitteeMember[] members =
                [.. Enumerable.Range(0, testbed.Nodes).Select(node => new CommitteeMember(node, application))];

            // ViewsMax only has to let the run finish. Three rounds count as one view, so this limit is never reached.
            CommitteeRun.Start(
                _simulator, new CommitteeOptions { ProcessingTime = SimDuration.Zero, ViewsMax = CountedRounds },
                new CommitteeWiring(members, new DelayTransport(this), new KeyRing(seed: 1))
                {
                    // Replace the usual replica, which stops at one decision, by a node that runs all rounds. The
                    // formula for the expected number of messages is not used here, so it returns 0.
                    Protocol = DagReplica.CreateProtocol(testbed.Rules, messages: _ => 0) with { Create = CreateNode },
                });
            _simulator.Run();

            // In each measured round every node creates one block, and every node must order each of these blocks.
            Require.That(
                _ordered.Count == CountedRounds * testbed.Nodes * testbed.Nodes, "not every node ordered every block");
            return _ordered.Select(entry =>
            {
                var noticedMs = entry.IsPolled ? NextPoll(entry.Node, entry.AtMs) : entry.AtMs;
                return noticedMs - _createdMs[entry.Block.Author][entry.Block.Round];
            });
        }

        /// <summary>
        /// Computes the delay of a message to each receiver, and records the creation time of a block.
        /// </summary>
        public void Fill(
            int from, ReadOnlySpan<int> receivers, MessageKind kind, long sizeBits, Span<SimDuration> delays)
        {
            // A node broadcasts one block per round, so the list index is the round. A leader's block has the kind
            // PrePrepare.
            if (kind is MessageKind.Block or MessageKind.PrePrepare)
            {
                _createdMs[from].Add(NowMs);
            }

            var leavesMs = testbed.HasTimers && kind == MessageKind.Echo
                ? NextTick(NowMs, _batchPhases[from] * EchoBatchMs, EchoBatchMs)
                : NowMs;
            for (var i = 0; i < receivers.Length; i++)
            {
                var jitterFactor = 1 + (Jitter * ((2 * draws.NextDouble()) - 1));
                var oneWayMs = RoundTripsMs[from % 10][receivers[i] % 10] / 2.0 * jitterFactor;
                delays[i] = SimDuration.FromMilliseconds(leavesMs - NowMs + oneWayMs + testbed.ExtraMs);
            }
        }

        /// <summary>Returns the first time start + k × period that is not before now.</summary>
        private static double NextTick(double now, double start, double period) =>
            start + (Math.Ceiling((now - start) / period) * period);

        /// <summary>
        /// Returns the time of a node's next check for commits. It checks whenever it creates a block, and periodically
        /// after that.
        /// </summary>
        private double NextPoll(int node, double atMs)
        {
            var previousBlockMs = _createdMs[node].FindLast(created => created <= atMs);
            var nextBlockMs = _createdMs[node].FirstOrDefault(created => created >= atMs, double.PositiveInfinity);
            return Math.Min(NextTick(atMs, previousBlockMs, CommitPollMs), nextBlockMs);
        }

        private DagNode CreateNode(ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
        {
            var rules = testbed.Rules(settings);
            var seen = new HashSet<Vertex>();
            var acknowledgements = new Dictionary<Vertex, int>();

            // RequiredEchoes counts the author's own echo, so 1 means that the protocol sends no echoes.
            var isPolled = testbed.HasTimers && rules.RequiredEchoes == 1;
            return new DagNode(
                rules, context, application, height: 0, commits: CountedRounds + (2 * MarginRounds),
                committed: RecordCommit);

            void RecordCommit(Vertex leader)
            {
                var committed = leader.CollectAncestry(seen);
                // In Starfish a committed block acknowledges its parents, and a block is ordered once a quorum has
                // acknowledged it. In the other protocols a committed block is ordered at once.
                var ordered = testbed.NeedsAcknowledgements
                    ? committed.SelectMany(vertex => vertex.Parents).Where(AcknowledgeAndCheckQuorum)
                    : committed;
                _ordered.AddRange(ordered
                    .Where(vertex => vertex.Round is >= MarginRounds and < MarginRounds + CountedRounds)
                    .Select(vertex => (settings.Index, NowMs, vertex.Block, isPolled)));
            }

            // Returns true exactly once per block: when this acknowledgement completes its quorum.
            bool AcknowledgeAndCheckQuorum(Vertex block)
            {
                acknowledgements[block] = acknowledgements.GetValueOrDefault(block) + 1;
                return acknowledgements[block] == settings.Quorum;
            }
        }
    }
}
