using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus.Timing;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>
/// The game kind <c>pbft-timing</c>: the time of one PBFT round on a block of model updates, for each combination of a
/// number of blockchain nodes and a number of edge servers.
/// </summary>
/// <remarks>The time ends when the task's requestor has f+1 replies.</remarks>
internal sealed class PbftLatency() : Game(
    "pbft-timing", "How long blockchain nodes take to agree on a block of edge servers' updates", Hu)
{
    private const string Hu = "Hu et al. 2021, Fig. 6";

    /// <summary>The maximum number of curves in the figure. The table still lists every combination.</summary>
    private const int MaxCurves = 5;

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
            (from serverCount in EdgeServers
             from nodeCount in Nodes
             let round = PbftRound.Time(nodeCount, serverCount, Timing with { Mode = Mode })
             select new Point(nodeCount, serverCount, round)).ToArray();
        var (first, last) = (times[0], times[^1]);
        List<string> findings =
        [
            $"From {first.Nodes} nodes and {first.EdgeServers} edge servers to {last.Nodes} and {last.EdgeServers} the "
                + $"requestor waits {Judge.Text(first.Times.ReplyQuorum.TotalSeconds)} to "
                + $"{Judge.Text(last.Times.ReplyQuorum.TotalSeconds)} s for f+1 replies.",
        ];
        if (Nodes.Any(count => count % 3 != 1))
        {
            findings.Add("Numbers of nodes other than 3f+1 tolerate no more faults than the next smaller 3f+1.");
        }

        return new GameResult
        {
            Findings = [.. findings],
            Table = CreateTable(times),
            Figures = [PlotTimes(times, isByNodes: Nodes.Length >= EdgeServers.Length)],
        };
    }

    private static ResultTable CreateTable(Point[] times) => new(
        "times", "Times", ["nodes", "edge_servers", "reply_quorum_s", "last_commit_s", "leader_commit_s", "messages"],
        [
            .. times.Select(point => ImmutableArray.Create<ResultCell>(
                point.Nodes, point.EdgeServers, point.Times.ReplyQuorum.TotalSeconds,
                point.Times.LastCommit.TotalSeconds,
                point.Times.LeaderCommit.TotalSeconds, point.Times.Messages)),
        ])
    { KeyColumns = 2 };

    /// <summary>Plots the time against one of the two numbers, with a curve for each value of the other.</summary>
    private static Figure PlotTimes(Point[] times, bool isByNodes)
    {
        double GetX(Point point) => isByNodes ? point.Nodes : point.EdgeServers;
        var curves = times.GroupBy(point => isByNodes ? point.EdgeServers : point.Nodes)
            .Take(MaxCurves)
            .Select((points, i) => CurveChart.Curve(
                isByNodes ? $"{points.Key} edge servers" : $"{points.Key} nodes", color: i, CurveLine.Solid,
                points.Select(point => (GetX(point), point.Times.ReplyQuorum.TotalSeconds))));

        return CurveChart.Create(
            "times", "Time of the consensus",
            "Time until f+1 replies have reached the requestor.",
            isByNodes
                ? new FigureAxis("nodes", "Blockchain nodes", Unit: "1")
                : new FigureAxis("edge_servers", "Edge servers", Unit: "1"),
            new FigureAxis("delay", "Time of the consensus", "s"),
            curves);
    }

    /// <summary>One combination of the two numbers, with the times of its PBFT round.</summary>
    private readonly record struct Point(int Nodes, int EdgeServers, PbftTimes Times);
}
