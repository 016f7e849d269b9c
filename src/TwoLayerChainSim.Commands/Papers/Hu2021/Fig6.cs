using MathNet.Numerics;
using TwoLayerChainSim.Model.Consensus.Timing;

namespace TwoLayerChainSim.Commands.Papers.Hu2021;

/// <summary>
/// The reproduction of Fig. 6 of Hu et al. 2021: the time of a PBFT round by the number of edge servers, whose updates
/// fill the block, and by the number of blockchain nodes.
/// </summary>
/// <remarks>
/// Each claim is checked under three readings: dedicated machines, one laptop, and one laptop where votes carry the
/// block.
/// </remarks>
internal sealed class Fig6() : Reproduction(
    "hu2021/fig6", "Time of the PBFT consensus by the number of edge servers and of blockchain nodes",
    $"{HuSetting.Paper}, Fig. 6")
{
    /// <summary>Minimum R² of a straight line at which a curve counts as linear.</summary>
    private const double MinLinearFit = 0.999;

    private static FigureAxis ServersAxis { get; } = new("edge_servers", "Number of edge servers", Unit: "1");

    /// <summary>The swept numbers of edge servers, each with 10 blockchain nodes. Default 5, 10, ..., 50.</summary>
    public IReadOnlyList<int> EdgeServers { get; init; } = [.. Enumerable.Range(1, 10).Select(i => 5 * i)];

    /// <summary>
    /// The swept numbers n = 3f+1 of blockchain nodes, each with 10 edge servers. Default 4, 7, ..., 40.
    /// </summary>
    public IReadOnlyList<int> Nodes { get; init; } = [.. Enumerable.Range(1, 13).Select(f => (3 * f) + 1)];

    /// <summary>Message sizes and the speeds of links and processors.</summary>
    public PbftTimingOptions Timing { get; init; } = new();

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var byServers = Sweep(EdgeServers, (servers, timing) => PbftRound.Time(replicas: 10, servers, timing));
        var byNodes = Sweep(Nodes, (nodes, timing) => PbftRound.Time(nodes, edgeServers: 10, timing));
        return new ReproductionResult(
            [
                PlotTimes("edge-servers", ServersAxis, byServers, isLogarithmic: false, shown: ..2),
                PlotTimes("edge-servers-full-votes", ServersAxis, byServers, isLogarithmic: false, shown: 2..),
                PlotTimes(
                    "nodes", new FigureAxis("nodes", "Number of blockchain nodes", Unit: "1"), byNodes,
                    isLogarithmic: true, shown: ..),
            ],
            [
                new Claim(
                    "Fig. 6, left", "The time is linear in the number of edge servers",
                    "R² of a straight line, at least 0.999",
                    [.. byServers.Select(CheckLinear)]),
                byNodes.Claim(
                    "Fig. 6, right", "The time grows with the number of blockchain nodes", claimed: Course.Rises,
                    quantity: time => time),
                new Claim(
                    "Fig. 6, right", "The time grows nearly exponentially with the number of blockchain nodes",
                    "R² of log time against the number (exponential) above that against its logarithm (power law)",
                    [.. byNodes.Select(CheckExponential)]),
                CheckQuorum(),
            ],
            "Updates of 300 KB as in the paper; all other sizes and speeds are ours, so only shapes are judged.",
            "The paper ran its nodes on one laptop; dedicated machines are shown for comparison.");
    }

    /// <summary>Computes the time in seconds at each number, under each of the three readings.</summary>
    private Reading<double>[] Sweep(IReadOnlyList<int> numbers, Func<int, PbftTimingOptions, PbftTimes> simulate)
    {
        Reading<double> SweepMode(string name, PbftTimingMode mode) => new(
            name, numbers.Select(number => (double)number),
            number => simulate((int)number, Timing with { Mode = mode }).ReplyQuorum.TotalSeconds);
        return
        [
            SweepMode("dedicated machines", PbftTimingMode.Dedicated),
            SweepMode("one laptop", PbftTimingMode.SingleHost),
            SweepMode("one laptop, votes carry the block", PbftTimingMode.SingleHostFullVotes),
        ];
    }

    private static Figure PlotTimes(
        string name, FigureAxis x, Reading<double>[] readings, bool isLogarithmic, Range shown) => CurveChart.Create(
        $"hu2021-fig6-{name}",
        $"Time of the consensus by the {x.Title.ToLowerInvariant()}",
        $"Time until f+1 replies have reached the requestor against the {x.Title.ToLowerInvariant()}, for nodes with "
            + "machines of their own, on one laptop, or on one laptop with votes that carry the block.",
        x,
        new FigureAxis("delay", "Time of the consensus", "s", isLogarithmic),
        readings.Select((reading, i) => reading.Curve(reading.Name, i, (CurveLine)i, time => time)).Take(shown));

    private static Finding CheckLinear(Reading<double> reading)
    {
        var (slope, fit) = FitLine(reading, x => x, y => y);
        return Judge.That(
            reading.Name, fit >= MinLinearFit && slope > 0,
            FormattableString.Invariant($"R² = {fit:0.00000}, {Judge.Text(slope)} s per edge server"));
    }

    private static Finding CheckExponential(Reading<double> reading)
    {
        var (_, exponential) = FitLine(reading, x => x, Math.Log);
        var (exponent, power) = FitLine(reading, Math.Log, Math.Log);
        return Judge.That(
            reading.Name, exponential > power,
            FormattableString.Invariant(
                $"R² = {exponential:0.000} against {power:0.0000} of a power law, exponent {exponent:0.00}"));
    }

    /// <summary>Fits a least-squares line after transforming both coordinates; returns its slope and R².</summary>
    private static (double Slope, double RSquared) FitLine(
        Reading<double> reading, Func<double, double> x, Func<double, double> y)
    {
        double[] positions = [.. reading.Points.Select(point => x(point.X))];
        double[] heights = [.. reading.Points.Select(point => y(point.At))];
        var (intercept, slope) = Fit.Line(positions, heights);
        return (slope, GoodnessOfFit.RSquared(positions.Select(at => intercept + (slope * at)), heights));
    }

    /// <summary>
    /// Checks whether two quorums of size q among n nodes always share an honest node: 2q - n &gt; f.
    /// </summary>
    private Claim CheckQuorum()
    {
        return new Claim(
            "Sec. IV-C",
            "f + 1 replies at the leader are enough to agree",
            "nodes that two quorums share at least, minus the f that may lie, least over the swept numbers of "
                + "nodes: at least 1",
            CheckSize("f + 1 replies, as published", faults => faults + 1),
            CheckSize("2f + 1 votes, as in PBFT", faults => (2 * faults) + 1));

        Finding CheckSize(string reading, Func<int, int> quorum)
        {
            int CountSharedHonest(int nodes)
            {
                var faults = (nodes - 1) / 3;
                return (2 * quorum(faults)) - nodes - faults;
            }

            var worst = Nodes.MinBy(CountSharedHonest);

            return Judge.That(
                reading, CountSharedHonest(worst) >= 1, $"{Judge.Text(CountSharedHonest(worst))} of {worst} nodes");
        }
    }
}
