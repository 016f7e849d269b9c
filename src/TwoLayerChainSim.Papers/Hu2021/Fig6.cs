using MathNet.Numerics;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Incentives.PbftTiming;

namespace TwoLayerChainSim.Papers.Hu2021;

/// <summary>Fig. 6: time of the consensus by the number of edge servers and of blockchain nodes.</summary>
internal sealed class Fig6() : Reproduction(
    "hu2021/fig6", "Time of the PBFT consensus by the number of edge servers and of blockchain nodes", $"{HuSetting.Paper}, Fig. 6")
{
    private const double LeastLinearFit = 0.999;

    private static FigureAxis Servers { get; } = new("edge_servers", "Number of edge servers", "1");

    /// <summary>Numbers of edge servers at 10 nodes. Default 5, 10, ..., 50.</summary>
    public IReadOnlyList<int> EdgeServers { get; init; } = [.. Enumerable.Range(1, 10).Select(i => 5 * i)];

    /// <summary>Numbers of nodes n = 3f+1 at 10 edge servers. Default 4, 7, ..., 40.</summary>
    public IReadOnlyList<int> Nodes { get; init; } = [.. Enumerable.Range(1, 13).Select(f => (3 * f) + 1)];

    /// <summary>Sizes and speeds.</summary>
    public PbftTimingOptions Timing { get; init; } = new();

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var byServers = Sweep(EdgeServers, (servers, timing) => PbftRound.Time(10, servers, timing));
        var byNodes = Sweep(Nodes, (nodes, timing) => PbftRound.Time(nodes, 10, timing));
        return new(
            [
                Figure("edge-servers", Servers, byServers, isLogarithmic: false, ..2),
                Figure("edge-servers-full-votes", Servers, byServers, isLogarithmic: false, 2..),
                Figure("nodes", new("nodes", "Number of blockchain nodes", "1"), byNodes, isLogarithmic: true, ..),
            ],
            [
                new(
                    "Fig. 6, left", "The time is linear in the number of edge servers", "R² of a straight line, at least 0.999",
                    [.. byServers.Select(Linear)]),
                byNodes.Claim("Fig. 6, right", "The time grows with the number of blockchain nodes", Course.Rises, time => time),
                new(
                    "Fig. 6, right", "The time grows nearly exponentially with the number of blockchain nodes",
                    "R² of log time against the number (exponential) above that against its logarithm (power law)",
                    [.. byNodes.Select(Exponential)]),
                Quorum(),
            ],
            "Updates of 300 KB as in the paper; all other sizes and speeds are ours, so only shapes are judged.",
            "The paper ran its nodes on one laptop; dedicated machines are shown for comparison.");
    }

    /// <summary>The time in seconds for each kind of machine.</summary>
    private Reading<double>[] Sweep(IReadOnlyList<int> numbers, Func<int, PbftTimingOptions, PbftTimes> at)
    {
        Reading<double> Of(string name, PbftTimingMode mode) => new(
            name, numbers.Select(number => (double)number),
            number => at((int)number, Timing with { Mode = mode }).ReplyQuorum.TotalSeconds);
        return
        [
            Of("dedicated machines", PbftTimingMode.Dedicated), Of("one laptop", PbftTimingMode.SingleHost),
            Of("one laptop, votes carry the block", PbftTimingMode.SingleHostFullVotes),
        ];
    }

    private static Figure Figure(
        string name, FigureAxis x, Reading<double>[] readings, bool isLogarithmic, Range shown) => CurveChart.Of(
        $"hu2021-fig6-{name}",
        $"Time of the consensus by the {x.Title.ToLowerInvariant()}",
        $"Time until f+1 replies have reached the requestor against the {x.Title.ToLowerInvariant()}, for nodes with machines of their "
            + "own, on one laptop, or on one laptop with votes that carry the block.",
        x,
        new("delay", "Time of the consensus", "s", isLogarithmic),
        readings.Select((reading, i) => reading.Curve(reading.Name, i, (CurveLine)i, time => time)).Take(shown));

    private static Finding Linear(Reading<double> reading)
    {
        var (slope, fit) = Line(reading, x => x, y => y);
        return Judge.That(
            reading.Name, fit >= LeastLinearFit && slope > 0,
            FormattableString.Invariant($"R² = {fit:0.00000}, {Judge.Text(slope)} s per edge server"));
    }

    private static Finding Exponential(Reading<double> reading)
    {
        var (_, exponential) = Line(reading, x => x, Math.Log);
        var (exponent, power) = Line(reading, Math.Log, Math.Log);
        return Judge.That(
            reading.Name, exponential > power,
            FormattableString.Invariant($"R² = {exponential:0.000} against {power:0.0000} of a power law, exponent {exponent:0.00}"));
    }

    /// <summary>Slope and R² of the least squares line in the given scales.</summary>
    private static (double Slope, double RSquared) Line(Reading<double> reading, Func<double, double> x, Func<double, double> y)
    {
        double[] positions = [.. reading.Points.Select(point => x(point.X))];
        double[] heights = [.. reading.Points.Select(point => y(point.At))];
        var (intercept, slope) = Fit.Line(positions, heights);
        return (slope, GoodnessOfFit.RSquared(positions.Select(at => intercept + (slope * at)), heights));
    }

    /// <summary>Whether two quorums of that size always share an honest node: 2q - n > f.</summary>
    private Claim Quorum()
    {
        return new(
            "Sec. IV-C",
            "f + 1 replies at the leader are enough to agree",
            "nodes that two quorums share at least, minus the f that may lie, least over the swept numbers of nodes: at least 1",
            Of("f + 1 replies, as published", faults => faults + 1),
            Of("2f + 1 votes, as in PBFT", faults => (2 * faults) + 1));

        Finding Of(string reading, Func<int, int> quorum)
        {
            int Honest(int nodes) => (2 * quorum((nodes - 1) / 3)) - nodes - ((nodes - 1) / 3);
            var worst = Nodes.MinBy(Honest);
            return Judge.That(reading, Honest(worst) >= 1, $"{Judge.Text(Honest(worst))} of {worst} nodes");
        }
    }
}
