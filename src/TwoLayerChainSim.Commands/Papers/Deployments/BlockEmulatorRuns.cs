namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>A comparison of the capacity of unevenly loaded shards with two public runs of BlockEmulator.</summary>
internal sealed class BlockEmulatorRuns() : Reproduction(
    "real/shards", "Transactions per second of four unevenly loaded shards",
    "cuixiaogai/block-emulator, expTestRelay and expTestBroker (65915d0)")
{
    private const double TolerancePercent = 15;

    /// <summary>Each shard of BlockEmulator stores at most 2,000 entries every 5 s, which is 2.5 ms for each.</summary>
    private const string Scenario = """
        episodes: 2
        load: {tasks: 1, task-cells: 0}
        network: {mec-nodes: 16, devices-per-mec: 1}
        learning: {mode: timing-only, parameters: 25}
        transactions: {total: 2000, arrivals: even}
        gmuc: {consensus: pbft, shards: 4, chains: area, batch-count: 2000, batch-time: 5 s}
        consensus: {entry-processing: 2.5 ms}
        """;

    /// <summary>With brokers, the busiest shard has 1.09 times the mean.</summary>
    private static readonly Measurement[] Measurements =
    [
        new("relays", "transactions.shard-weights=[68537, 94612, 66910, 50192]", CrossShare: 0.7516, PerSecond: 680),
        new("brokers", "transactions.shard-weights=[109, 97, 97, 97]", CrossShare: 0.225, PerSecond: 1230),
    ];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        (Measurement Row, double Simulated)[] outcomes = [.. Measurements.Select(row => (row, Replay(row, settings)))];
        var figure = ParityChart.Create(
            "real-shards", "Sustained transactions per second",
            "Each point is one run. Above the line, the simulator commits too many.",
            new FigureAxis("measured", "BlockEmulator", "1/s"), new FigureAxis("throughput", "This simulator", "1/s"),
            ParityChart.Mark("four shards", color: 0, outcomes.Select(run => (run.Row.PerSecond, run.Simulated))));
        return new ReproductionResult(
            [figure],
            [.. outcomes.Select(run => CreateClaim(run.Row, run.Simulated))],
            "Each row is one run under overload. A shard stores at most 2,000 entries in 5 s, which 2.5 ms per check "
                + "stand for. A transaction through a broker counts as a relayed one, because it also has two entries.",
            "Nothing is fitted, but the shards' loads and the cross-shard share come from the measured run itself.");
    }

    private static double Replay(Measurement row, ReproductionSettings settings)
    {
        var crossShare = FormattableString.Invariant($"transactions.cross-shard={row.CrossShare}");
        var run = TimedReplay.Create(settings, Scenario, [row.Division, crossShare]);
        run.Execute(CancellationToken.None);
        return run.Load!.TotalLoad!.Committed;
    }

    private static Claim CreateClaim(Measurement row, double simulated)
    {
        var error = 100 * ((simulated / row.PerSecond) - 1);
        var found = $"{Judge.Text(simulated, digits: 3)}/s, {error:+0;−0} %";
        return new(
            "BlockEmulator", $"4 shards with {row.Mechanism}: {Judge.Text(row.PerSecond)} transactions/s",
            $"within {TolerancePercent} %", Judge.That("predicted", Math.Abs(error) <= TolerancePercent, found));
    }

    /// <param name="Division">The setting that divides the load among the shards.</param>
    private sealed record Measurement(string Mechanism, string Division, double CrossShare, double PerSecond);
}
