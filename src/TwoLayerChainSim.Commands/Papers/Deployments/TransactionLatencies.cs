using static TwoLayerChainSim.Model.Consensus.ConsensusCatalog;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>A comparison of the latency of single transactions with four real systems. Nothing is fitted.</summary>
internal sealed class TransactionLatencies() : Reproduction(
    "real/transactions", "Latency of transactions in BFT-SMaRt, HotStuff and CometBFT",
    "Delphi-BFT/tool; facebookresearch/narwhal, baseline-hs; asonnino/hotstuff; CometBFT's QA report for v1")
{
    private const double TolerancePercent = 15;

    private const string FourRegions = "backbone.regions=[us-west-2, eu-west-1, sa-east-1, ap-southeast-2]";
    private const string FiveRegions =
        "backbone.regions=[us-east-1, eu-north-1, ap-southeast-2, us-west-1, ap-northeast-1]";

    /// <summary>Checks and storage are free, and the learning task is as small as it can be.</summary>
    private const string Scenario = """
        scheme: flchain
        episodes: 2
        load: {tasks: 1, task-cells: 0}
        network: {devices-per-mec: 1}
        learning: {mode: timing-only, parameters: 25}
        backbone: {rate: 10 Gbit/s}
        gmuc: {chains: area, batch-count: 0, batch-time: 0 s}
        consensus: {entry-processing: 0 ms, store: 0 ms, block-header: 1 kB}
        """;

    private static readonly string[] TwoChain = [FiveRegions, "gmuc.batch-time=100 ms", "consensus.view-timeout=5 s"];

    private static readonly Row[] Rows =
    [
        new("BFT-SMaRt", "pbft", Replicas: 4, PerSecond: 20, Seconds: 0.405, FourRegions, "consensus.leader=first"),
        new("Three-chain HotStuff", ChainedHotStuff, Replicas: 10, PerSecond: 800, Seconds: 0.77, FiveRegions),
        new("Three-chain HotStuff", ChainedHotStuff, Replicas: 20, PerSecond: 1200, Seconds: 0.79, FiveRegions),
        new("Two-chain HotStuff", TwoChainHotStuff, Replicas: 10, PerSecond: 10_000, Seconds: 1.27, TwoChain),
        new("Two-chain HotStuff", TwoChainHotStuff, Replicas: 20, PerSecond: 10_000, Seconds: 0.95, TwoChain),
        new("Two-chain HotStuff", TwoChainHotStuff, Replicas: 50, PerSecond: 10_000, Seconds: 0.82, TwoChain),
        new(
            "Two-chain HotStuff with a dead replica", TwoChainHotStuff, Replicas: 10, PerSecond: 500, Seconds: 5.9,
            [.. TwoChain, "faults=[{kind: mec-down, nodes: [0], from-episode: 2}]"]),
        new(
            "CometBFT", ProofOfStakeName, Replicas: 175, PerSecond: 200, Seconds: 3.87, "consensus.block-period=1 s",
            "transactions.size=1 kB", "backbone.delay-mean=0.5 ms", "backbone.delay-deviation=0 ms"),
    ];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        (Row Row, double Simulated)[] outcomes = [.. Rows.Select(row => (row, Replay(row, settings)))];
        var figure = ParityChart.Create(
            "real-transactions", "Mean latency of a transaction",
            "Each point is one deployment. Below the line, the simulator is too fast.",
            new FigureAxis("measured", "Measured", "s"), new FigureAxis("latency", "This simulator", "s"),
            ParityChart.Mark("deployments", color: 0, outcomes.Select(one => (one.Row.Seconds, one.Simulated))));
        return new ReproductionResult(
            [figure],
            [.. outcomes.Select(one => CreateClaim(one.Row, one.Simulated))],
            "Each row is one run with the system's regions and batch time. Checks and storage are free, and nothing "
                + "is fitted. CometBFT runs as `pos` in one data centre, with a block period of 1 s.",
            "HotStuff's measurements end at the first commit, and the simulated ones at the last.",
            "With a dead replica, the measured latency is the same at every load below the capacity.");
    }

    private static double Replay(Row row, ReproductionSettings settings)
    {
        string[] keys =
        [
            $"flchain.consensus={row.Protocol}", $"network.mec-nodes={row.Replicas}",
            $"transactions.total={row.PerSecond}", .. row.Keys,
        ];

        var run = TimedReplay.Create(settings, Scenario, keys);
        run.Execute(CancellationToken.None);
        return run.Load!.TotalLoad!.LatencySeconds ?? double.NaN;
    }

    private static Claim CreateClaim(Row row, double simulated)
    {
        var error = 100 * ((simulated / row.Seconds) - 1);
        var verdict = Math.Abs(error) <= TolerancePercent ? ClaimVerdict.Reproduced
            : error < 0 ? ClaimVerdict.LowerBound
            : ClaimVerdict.Contradicted;
        var found = $"{Judge.Text(simulated, digits: 3)} s, {error:+0;−0} %";
        return new(
            row.System, $"{row.Replicas} replicas, {row.PerSecond} transactions/s: {Judge.Text(row.Seconds)} s",
            $"within {TolerancePercent} %", new Finding("predicted", verdict, found));
    }

    /// <param name="Seconds">The measured mean latency.</param>
    /// <param name="Keys">The further settings of the deployment.</param>
    private sealed record Row(
        string System, string Protocol, int Replicas, int PerSecond, double Seconds, params string[] Keys);
}
