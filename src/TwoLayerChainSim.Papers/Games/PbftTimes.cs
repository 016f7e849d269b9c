using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Incentives.PbftTiming;

namespace TwoLayerChainSim.Papers.Games;

/// <summary>The time of a PBFT round over blocks of model updates.</summary>
internal sealed class PbftTimes() : Game(
    "pbft-timing", "How long blockchain nodes take to agree on a block of edge servers' updates", Hu)
{
    private const string Hu = "Hu et al. 2021, Fig. 6";
    private const int MostCurves = 5;

    [Setting("What the nodes share", "[P]")]
    public PbftTimingMode Mode { get; init; }

    [Setting("Numbers of blockchain nodes", Hu + " (10)", 4, 100)]
    public ImmutableArray<int> Nodes { get; init; } = [4, 7, 10, 13, 16];

    [Setting("Numbers of edge servers whose updates are in the block", Hu + " (10)", 1, 10_000)]
    public ImmutableArray<int> EdgeServers { get; init; } = [10];

    [Section]
    public PbftTimingOptions Timing { get; init; } = new();

    public override GameResult? Play(GameFile file)
    {
        var times =
            (from server in EdgeServers
             from node in Nodes
             select new Point(node, server, PbftRound.Time(node, server, Timing with { Mode = Mode }))).ToArray();
        return new()
        {
            Findings =
            [
                $"From {times[0].Nodes} nodes and {times[0].EdgeServers} edge servers to {times[^1].Nodes} and {times[^1].EdgeServers} the "
                    + $"requestor waits {Judge.Text(times[0].Times.ReplyQuorum.TotalSeconds)} to "
                    + $"{Judge.Text(times[^1].Times.ReplyQuorum.TotalSeconds)} s for f+1 replies.",
                .. Nodes.Any(count => count % 3 != 1)
                    ? (ReadOnlySpan<string>)["Numbers of nodes other than 3f+1 tolerate no more faults than the next smaller 3f+1."]
                    : [],
            ],
            Table = Table(times),
            Figures = [Figure(times, Nodes.Length >= EdgeServers.Length)],
        };
    }

    private static ResultTable Table(Point[] times) => new(
        "times", "Times", ["nodes", "edge_servers", "reply_quorum_s", "last_commit_s", "leader_commit_s", "messages"],
        [
            .. times.Select(point => ImmutableArray.Create<ResultCell>(
                point.Nodes, point.EdgeServers, point.Times.ReplyQuorum.TotalSeconds, point.Times.LastCommit.TotalSeconds,
                point.Times.LeaderCommit.TotalSeconds, point.Times.Messages)),
        ])
    { KeyColumns = 2 };

    /// <summary>The time against whatever has more numbers, a curve for each of the others, five at most.</summary>
    private static Figure Figure(Point[] times, bool isByNodes) => CurveChart.Of(
        "times", "Time of the consensus",
        "Time until f+1 replies have reached the requestor.",
        isByNodes ? new("nodes", "Blockchain nodes", "1") : new FigureAxis("edge_servers", "Edge servers", "1"),
        new("delay", "Time of the consensus", "s"),
        times.GroupBy(point => isByNodes ? point.EdgeServers : point.Nodes).Take(MostCurves).Select((curve, i) => CurveChart.Curve(
            isByNodes ? $"{curve.Key} edge servers" : $"{curve.Key} nodes", i, CurveLine.Solid,
            curve.Select(point => ((double)(isByNodes ? point.Nodes : point.EdgeServers), point.Times.ReplyQuorum.TotalSeconds)))));

    private readonly record struct Point(int Nodes, int EdgeServers, Model.Incentives.PbftTiming.PbftTimes Times);
}
