using TwoLayerChainSim.Model.Consensus.Protocols.Dag;

namespace TwoLayerChainSim.Papers.Deployments;

/// <summary>Block latencies of three DAG protocols, measured on one host with emulated round trips.</summary>
internal sealed class DagLatencies() : Reproduction(
    "real/dag", "Block latency of DAG protocols over ten regions of AWS", "iotaledger/starfish, README and benchmark results (2026)")
{
    private const string Timed = "links and timers", Fitted = "with a fitted overhead";

    private static readonly (string Protocol, DagTestbed Testbed, double MeasuredMs)[] Rows =
    [
        ("Mysticeti", new(10, settings => new Mysticeti(settings)), 417.1),
        ("Starfish", new(10, settings => new Mysticeti(settings), NeedsAcknowledgements: true), 569.0),
        ("Starfish", new(40, settings => new Mysticeti(settings), NeedsAcknowledgements: true), 590.92),

        // Its fast path takes ⌈(n+2f-2)/2⌉ echoes from others than the author.
        ("Sailfish++", new(10, settings => new Sailfish(settings, 1 + ((settings.Replicas + (2 * settings.Faults) - 1) / 2))), 557.1),
    ];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        double Latency(DagTestbed testbed, double extraMs) =>
            (testbed with { HasTimers = true, ExtraMs = extraMs }).MedianLatencyMs(settings.Streams(0));
        var fitMs = Deployment.Fit(extraMs => Latency(Rows[0].Testbed, extraMs), Rows[0].MeasuredMs, most: 20);
        return MeasuredTime.Result(
            Id, "iotaledger/starfish",
            [
                .. Rows.Select((row, index) => new MeasuredTime(
                    $"{row.Protocol} {row.Testbed.Nodes}", $"{row.Protocol}, {row.Testbed.Nodes} nodes", row.MeasuredMs,
                    [
                        (MeasuredTime.Plain, row.Testbed.MedianLatencyMs(settings.Streams(0))), (Timed, Latency(row.Testbed, 0)),
                        .. index == 0 ? [] : new[] { (Fitted, Latency(row.Testbed, fitMs)) },
                    ])),
            ],
            "From making a block to its place in the order: the median over all nodes and the blocks of 40 rounds, in one run. "
                + "A link takes half its round trip, ±3 %.",
            "Starfish is `mysticeti` that orders a block once a quorum has acknowledged it. Sailfish++ is `sailfish` with the echo "
                + "threshold of its fast path. Erasure coding and the slow path are left out.",
            "The timers come from the measured code (69cd889) and are not fitted: it sends echoes every 5 ms and looks for commits "
                + "every 10 ms. Neither of the first two readings counts processor or disk time, though all nodes shared one host.",
            $"The last reading adds {Judge.Text(fitMs, 2)} ms to every message, fitted to the Mysticeti row alone.");
    }
}
