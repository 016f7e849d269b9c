using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Protocols.Dag;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>
/// A comparison of simulated and measured block latencies of three DAG consensus protocols. The measurements ran on one
/// host with emulated round-trip times.
/// </summary>
/// <remarks>
/// Each row is simulated under up to three readings: link delays alone, with the timers of the measured code, and with
/// an extra delay per message that is fitted to the first row.
/// </remarks>
internal sealed class DagLatencies() : Reproduction(
    "real/dag", "Block latency of DAG protocols over ten regions of AWS",
    "iotaledger/starfish, README and benchmark results (2026)")
{
    private const string TimersReading = "links and timers";
    private const string FittedReading = "with a fitted overhead";

    // Starfish is approximated by Mysticeti with acknowledgements, and Sailfish++ by Sailfish.
    private static readonly (string Protocol, DagTestbed Testbed, double MeasuredMs)[] Rows =
    [
        ("Mysticeti", new DagTestbed(Nodes: 10, settings => new Mysticeti(settings)), 417.1),
        ("Starfish", new DagTestbed(
            Nodes: 10, settings => new Mysticeti(settings), NeedsAcknowledgements: true), 569.0),
        ("Starfish", new DagTestbed(
            Nodes: 40, settings => new Mysticeti(settings), NeedsAcknowledgements: true), 590.92),

        ("Sailfish++", new DagTestbed(
            Nodes: 10, settings => new Sailfish(settings, CountFastPathEchoes(settings))), 557.1),
    ];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        double SimulateWithTimers(DagTestbed testbed, double extraMs) =>
            (testbed with { HasTimers = true, ExtraMs = extraMs }).MedianLatencyMs(settings.Streams(0));
        var fitMs =
            Deployment.Fit(extraMs => SimulateWithTimers(Rows[0].Testbed, extraMs), Rows[0].MeasuredMs, most: 20);
        MeasuredTime Compare((string Protocol, DagTestbed Testbed, double MeasuredMs) row, int index)
        {
            List<(string, double)> simulated =
            [
                (MeasuredTime.LinksOnly, row.Testbed.MedianLatencyMs(settings.Streams(0))),
                (TimersReading, SimulateWithTimers(row.Testbed, extraMs: 0)),
            ];

            // The first row was used for the fit, so it predicts nothing.
            if (index > 0)
            {
                simulated.Add((FittedReading, SimulateWithTimers(row.Testbed, fitMs)));
            }

            var nodes = row.Testbed.Nodes;
            return new MeasuredTime(
                $"{row.Protocol} {nodes}", $"{row.Protocol}, {nodes} nodes", row.MeasuredMs, simulated);
        }

        return MeasuredTime.CreateResult(
            Id, source: "iotaledger/starfish",
            [.. Rows.Select(Compare)],
            "From making a block to its place in the order: the median over all nodes and the blocks of 40 rounds, in "
                + "one run. A link takes half its round trip, ±3 %.",
            "Starfish is `mysticeti` that orders a block once a quorum has acknowledged it. Sailfish++ is `sailfish` "
                + "with the echo threshold of its fast path. Erasure coding and the slow path are left out.",
            "The timers come from the measured code (69cd889) and are not fitted: it sends echoes every 5 ms and looks "
                + "for commits every 10 ms. Neither of the first two readings counts processor or disk time, though "
                + "all nodes shared one host.",
            $"The last reading adds {Judge.Text(fitMs, 2)} ms to every message, fitted to the Mysticeti row alone.");
    }

    /// <summary>
    /// Returns the number of echoes that certify a block on the fast path of Sailfish++: the author's own and ⌈(n + 2f
    /// - 2) / 2⌉ others.
    /// </summary>
    private static int CountFastPathEchoes(ReplicaSettings settings) =>
        1 + (int)Math.Ceiling((settings.Replicas + (2 * settings.Faults) - 2) / 2.0);
}
