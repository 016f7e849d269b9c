using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Commands.Papers.Ns3;

/// <summary>A comparison of a cell's throughput under both rate models with stored results of ns-3.</summary>
internal sealed class Lte() : Reproduction(
    "ns3/lte", "Throughput of an LTE cell against the packet-level simulator ns-3", "ns-3.37, LTE module; own runs")
{
    private const double TolerancePercent = 15;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var layouts = LteLayout.ReadAll();
        Outcome[] all = [.. layouts.Select(layout => Measure(layout, layout.ToThroughput))];

        // An episode waits for the slowest upload, whose error a cell's total hides.
        var slowest = layouts.Where(layout => layout is { Bytes: 0, Direction: "up" })
            .ToLookup(layout => layout.NeighbourLoad > 0, layout => Measure(layout, rates => rates.Min() / 1e6));
        Outcome[] saturated = [.. all.Where(one => one.Layout.Bytes == 0)];
        return new ReproductionResult(
            [DrawFigure(saturated)],
            [
                CreateClaim("Cells that were not fitted", saturated.Where(one => !one.Layout.IsFitted)),
                CreateClaim("Cells with idle neighbours", saturated.Where(one => one.Layout.NeighbourLoad == 0)),
                CreateClaim("Cells with busy neighbours", saturated.Where(one => one.Layout.NeighbourLoad > 0)),
                CreateClaim("Files of 0.1 to 6.65 MB over TCP", all.Except(saturated)),
                CreateClaim("The slowest device's uplink, with idle neighbours", slowest[false], showsSigns: true),
                CreateClaim("The slowest device's uplink, with busy neighbours", slowest[true], showsSigns: true),
            ],
            $"{LteLayout.File} has the layouts and the results of ns-3, which is a simulator too.",
            "Both have one antenna and no fading. The reading `shannon` has no interference, as by default.");
    }

    /// <param name="toThroughput">Computes a throughput in Mbit/s from the values of all devices.</param>
    private static Outcome Measure(LteLayout layout, Func<double[], double> toThroughput) => new(
        layout, toThroughput(layout.Ns3), toThroughput(layout.Replay(RateModel.Practical, hasInterference: true)),
        toThroughput(layout.Replay(RateModel.Shannon, hasInterference: false)));

    private static Claim CreateClaim(string subject, IEnumerable<Outcome> outcomes, bool showsSigns = false)
    {
        Finding Check(string reading, Func<Outcome, double> ours)
        {
            var errors = new RelativeErrors(outcomes.Select(one => (one.Ns3, ours(one))));
            var verdict = errors.Median <= TolerancePercent ? ClaimVerdict.Reproduced
                : errors.Signed.Min() > 0 ? ClaimVerdict.LowerBound : ClaimVerdict.Contradicted;
            return new Finding(reading, verdict, errors.Describe(TolerancePercent, showsSigns));
        }

        return new Claim(
            "ns-3.37", subject, $"median error of the throughput, at most {TolerancePercent} %",
            Check("practical", one => one.Practical), Check("shannon", one => one.Shannon));
    }

    private static Figure DrawFigure(Outcome[] outcomes)
    {
        var practical = outcomes.ToLookup(one => one.Layout.IsFitted, one => (one.Ns3, one.Practical));
        return ParityChart.Create(
            "ns3-lte", "Throughput of a saturated LTE cell", "Each point is the uplink or the downlink of one layout.",
            new FigureAxis("ns3", "ns-3", "Mbit/s"), new FigureAxis("throughput", "This simulator", "Mbit/s"),
            ParityChart.Mark("practical, not fitted", color: 0, practical[false]),
            ParityChart.Mark("practical, fitted", color: 2, practical[true]),
            ParityChart.Mark("shannon", color: 1, outcomes.Select(one => (one.Ns3, one.Shannon))));
    }

    /// <summary>The throughputs of one layout in Mbit/s.</summary>
    private sealed record Outcome(LteLayout Layout, double Ns3, double Practical, double Shannon);
}
