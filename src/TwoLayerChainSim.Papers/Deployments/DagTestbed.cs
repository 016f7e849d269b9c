using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Protocols.Dag;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Papers.Deployments;

/// <summary>A DAG protocol that runs without pause over the emulated links of iotaledger/starfish.</summary>
/// <param name="NeedsAcknowledgements">Whether a block is ordered only when a quorum has referred to it, as in Starfish.</param>
internal sealed record DagTestbed(int Nodes, Func<ReplicaSettings, DagRules> Rules, bool NeedsAcknowledgements = false)
{
    /// <summary>Every region leads equally often in the counted rounds; a margin before and after them is left out.</summary>
    private const int CountedRounds = 40, MarginRounds = 8;

    private const double Jitter = 0.03, EchoBatchMs = 5, CommitPollMs = 10;

    /// <summary>Between ten regions of AWS; node i is in region i mod 10.</summary>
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

    /// <summary>Whether echoes leave in batches and uncertified graphs look for commits on a timer, as the measured code does.</summary>
    public bool HasTimers { get; init; }

    /// <summary>Added to every link. Default none.</summary>
    public double ExtraMs { get; init; }

    /// <summary>The time from making a block to its place in the order: the median over blocks and nodes.</summary>
    public double MedianLatencyMs(RandomStreams streams) => new Run(this, streams.Stream("dag-links")).LatenciesMs().Median();

    private sealed class Run(DagTestbed testbed, RandomStream draws) : IMessageDelays
    {
        private readonly Simulator _simulator = new();
        private readonly List<double>[] _madeMs = [.. Enumerable.Range(0, testbed.Nodes).Select(_ => new List<double>())];
        private readonly double[] _batchPhases = [.. Enumerable.Range(0, testbed.Nodes).Select(_ => draws.NextDouble())];
        private readonly List<(int Node, double AtMs, DagBlock Block, bool IsPolled)> _ordered = [];

        private double NowMs => _simulator.Now.TotalSeconds * 1e3;

        public IEnumerable<double> LatenciesMs()
        {
            var application = new AgreedProposal(new(Digest.Of([1]), 0));
            CommitteeMember[] members = [.. Enumerable.Range(0, testbed.Nodes).Select(node => new CommitteeMember(node, application))];
            CommitteeRun.Start(
                _simulator, new() { ProcessingTime = SimDuration.Zero, ViewsMax = CountedRounds },
                new(members, new DelayTransport(this), new KeyRing(1))
                {
                    Protocol = DagReplica.Protocol(testbed.Rules, _ => 0) with { Create = CreateNode },
                });
            _simulator.Run();
            Require.That(_ordered.Count == CountedRounds * testbed.Nodes * testbed.Nodes, "not every node ordered every block");
            return _ordered.Select(one =>
                (one.IsPolled ? NextPoll(one.Node, one.AtMs) : one.AtMs) - _madeMs[one.Block.Author][one.Block.Round]);
        }

        public void Fill(int from, ReadOnlySpan<int> receivers, MessageKind kind, long sizeBits, Span<SimDuration> delays)
        {
            if (kind is MessageKind.Block or MessageKind.PrePrepare)
            {
                _madeMs[from].Add(NowMs);
            }

            var leavesMs = testbed.HasTimers && kind == MessageKind.Echo
                ? NextTick(NowMs, _batchPhases[from] * EchoBatchMs, EchoBatchMs)
                : NowMs;
            for (var i = 0; i < receivers.Length; i++)
            {
                var oneWayMs = RoundTripsMs[from % 10][receivers[i] % 10] / 2.0 * (1 + (Jitter * ((2 * draws.NextDouble()) - 1)));
                delays[i] = SimDuration.FromMilliseconds(leavesMs - NowMs + oneWayMs + testbed.ExtraMs);
            }
        }

        private static double NextTick(double now, double start, double period) => start + (Math.Ceiling((now - start) / period) * period);

        /// <summary>A node looks for commits whenever it makes a block, and periodically after that.</summary>
        private double NextPoll(int node, double atMs) => Math.Min(
            NextTick(atMs, _madeMs[node].FindLast(made => made <= atMs), CommitPollMs),
            _madeMs[node].FirstOrDefault(made => made >= atMs, double.PositiveInfinity));

        private DagNode CreateNode(ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
        {
            var (rules, seen, acknowledgements) = (testbed.Rules(settings), new HashSet<Vertex>(), new Dictionary<Vertex, int>());
            return new(rules, context, application, height: 0, CountedRounds + (2 * MarginRounds), leader =>
            {
                var past = leader.Past(seen);
                var ordered = !testbed.NeedsAcknowledgements ? past : past.SelectMany(vertex => vertex.Parents)
                    .Where(parent => (acknowledgements[parent] = acknowledgements.GetValueOrDefault(parent) + 1) == settings.Quorum);
                _ordered.AddRange(ordered.Where(vertex => vertex.Round is >= MarginRounds and < MarginRounds + CountedRounds)
                    .Select(vertex => (settings.Index, NowMs, vertex.Block, testbed.HasTimers && rules.Echoes == 1)));
            });
        }
    }
}
