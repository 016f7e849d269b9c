using TwoLayerChainSim.Model.Consensus.ProofOfWork;

namespace TwoLayerChainSim.Commands.Papers.Eyal2014;

/// <summary>
/// The reproduction of Fig. 2 of Eyal and Sirer 2014: the revenue of a selfish miner, which withholds its blocks.
/// </summary>
/// <remarks>
/// In the paper, the selfish miner is a mining pool. Here, <c>pool</c> is its share of the hash power. Its revenue is
/// its share of the blocks of the main chain. Gamma (γ) is the share of honest miners that adopt its block in a tie.
/// The paper's formulas are checked against simulated mining.
/// </remarks>
internal sealed class Fig2() : Reproduction(
    "eyal2014/fig2", "Revenue of a selfish miner by its hash power",
    "Eyal & Sirer 2014 (arXiv:1311.0243), Fig. 2 and Eqs. (8), (9)")
{
    private const int Blocks = 400;
    private const int HonestMiners = 2;

    /// <summary>
    /// Number of blocks left out at each end of a run: the first are not in the steady state, and the last are not
    /// final.
    /// </summary>
    private const int Margin = 30;

    private static readonly double[] Gammas = [0, 0.5, 1];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        double[] pools = [0.05, 0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4];
        (double Pool, Estimate Revenue)[][] simulated =
        [
            .. Gammas.Select(gamma => pools.Select(pool => (pool, EstimateRevenue(pool, gamma, settings))).ToArray()),
        ];
        return new ReproductionResult(
            [
                CurveChart.Create(
                    "eyal2014-fig2", "Revenue of a selfish miner",
                    "Share of the blocks of the longest chain that a selfish miner has, against its share of the hash "
                        + "power, if none, half or all of the others prefer its block when two chains are equally "
                        + "long.",
                    new FigureAxis("pool", "Share of the hash power", Unit: "1"),
                    new FigureAxis("revenue", "Share of the blocks", Unit: "1") { Lowest = 0, Highest = 1 },
                    [
                        CurveChart.Curve("honest", color: 3, CurveLine.Solid, pools.Select(pool => (pool, pool))),
                        .. Gammas.Select((gamma, i) => CurveChart.Curve(
                            $"Eq. (8), γ = {Judge.Text(gamma)}", color: i, CurveLine.Solid,
                            pools.Select(pool => (pool, SelfishMining.Revenue(pool, gamma))))),
                        .. Gammas.Select((gamma, i) => CurveChart.Curve(
                            $"simulated, γ = {Judge.Text(gamma)}", color: i, CurveLine.Dotted, simulated[i])),
                    ]),
            ],
            [
                new Claim(
                    Source: "Eq. (8)", Says: "The formula gives the revenue of the selfish miner",
                    Statistic: $"{Judge.AgreementInWords} at 40 % of the hash power",
                    [.. Gammas.Select((gamma, i) => Judge.Agrees(
                        $"γ = {Judge.Text(gamma)}", simulated[i][^1].Revenue,
                        SelfishMining.Revenue(pools[^1], gamma)))]),
                // Selfish mining pays if the revenue exceeds the pool. With γ = 1 the threshold of Eq. (9) is 0, so
                // that case is left out.
                new Claim(
                    "Eq. (9)", "It pays for every miner above (1 − γ) / (3 − 2γ) of the hash power",
                    "revenue minus hash power, 5 % above this, with 95 % interval",
                    [
                        .. Gammas.Where(gamma => gamma < 1)
                            .Select(gamma => CheckThreshold(gamma, isAbove: true, settings)),
                    ]),
                new Claim(
                    "Eq. (9)", "It does not pay below that",
                    "hash power minus revenue, 5 % below this, with 95 % interval",
                    [
                        .. Gammas.Where(gamma => gamma < 1)
                            .Select(gamma => CheckThreshold(gamma, isAbove: false, settings)),
                    ]),
                new Claim(
                    "Sec. 4", "A majority has all the revenue", "mean share of the blocks with 60 % of the hash power",
                    Judge.Level(
                        "γ = 0", SimulateRevenues(pool: 0.6, gamma: 0, settings).Average(), low: 0.95, high: 1)),
            ],
            $"Blocks reach all {HonestMiners + 1} miners at once. {Blocks} blocks per replication.",
            "With γ = 1 it pays for every miner, but for small ones too little to be told from noise.");
    }

    /// <summary>
    /// Checks that selfish mining gains just above the profitability threshold of Eq. (9), or loses just below it.
    /// </summary>
    private static Finding CheckThreshold(double gamma, bool isAbove, ReproductionSettings settings)
    {
        var threshold = (1 - gamma) / (3 - (2 * gamma));
        var sign = isAbove ? 1 : -1;
        var pool = threshold + (sign * 0.05);
        return Judge.Positive(
            $"γ = {Judge.Text(gamma)}",
            Estimate.OfMean([.. SimulateRevenues(pool, gamma, settings).Select(revenue => sign * (revenue - pool))]),
            "difference");
    }

    private static Estimate EstimateRevenue(double pool, double gamma, ReproductionSettings settings) =>
        Estimate.OfMean(SimulateRevenues(pool, gamma, settings));

    private static double[] SimulateRevenues(double pool, double gamma, ReproductionSettings settings) =>
        settings.Replicate(streams => Simulate(pool, gamma, streams));

    private static double Simulate(double pool, double gamma, RandomStreams streams)
    {
        var simulator = new Simulator();
        var miners = new PowMiners(
            RatesHz: [pool, .. Enumerable.Repeat((1 - pool) / HonestMiners, HonestMiners)],
            Propagation: (_, _) => SimDuration.Zero,
            Streams: [.. Enumerable.Range(0, HonestMiners + 1)
                .Select(miner => streams.Stream("selfish-mining", miner))]);
        var chain = new SelfishMining(simulator, miners, attacker: 0, gamma, streams.Stream("ties"));
        // That many confirmations are never reached, so mining ends after blocksMax blocks.
        _ = chain.Settle(
            [.. Enumerable.Repeat(SimTime.Zero, HonestMiners + 1)], confirmations: int.MaxValue, blocksMax: Blocks);
        simulator.Run();
        var counted = chain.Tip.Chain()
            .Where(block => block.Height > Margin && block.Height <= chain.Tip.Height - Margin).ToArray();
        return counted.Count(block => block.Miner == 0) / (double)counted.Length;
    }
}
