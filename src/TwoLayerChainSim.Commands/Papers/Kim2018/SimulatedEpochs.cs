using TwoLayerChainSim.Model.Consensus.ProofOfWork;

namespace TwoLayerChainSim.Commands.Papers.Kim2018;

/// <summary>
/// A simulation of BlockFL epochs. In each epoch the miners wait for updates and race for a block, repeating both after
/// a fork. The devices then download the block and aggregate it.
/// </summary>
internal static class SimulatedEpochs
{
    private const int EpochsPerReplication = 20;

    /// <summary>Estimates the mean time of an epoch, in seconds.</summary>
    /// <param name="rateHz">Block generation rate of a miner, above 0.</param>
    public static Estimate EstimateSeconds(BlockFlDelayModel model, double rateHz, ReproductionSettings settings) =>
        Estimate.OfMean(settings.Replicate(streams => Run(model, rateHz, streams)));

    private static double Run(BlockFlDelayModel model, double rateHz, RandomStreams streams)
    {
        var simulator = new Simulator();
        var wait = SimDuration.FromSeconds(model.WaitSeconds);
        var transfer = SimDuration.FromSeconds(model.BlockTransferSeconds);
        var miners = new PowMiners(
            RatesHz: [.. Enumerable.Repeat(rateHz, model.Miners)],
            Propagation: (_, _) => transfer,
            Streams: [.. Enumerable.Range(0, model.Miners).Select(miner => streams.Stream("epoch-mining", miner))]);
        var round = new PowRound(new PowRace(simulator, miners));
        simulator.Spawn(async () =>
        {
            for (var epoch = 0; epoch < EpochsPerReplication; epoch++)
            {
                await round.Run(_ => Task.FromResult<IReadOnlyList<SimTime>>(
                    [.. Enumerable.Repeat(simulator.Now + wait, model.Miners)]));
                await simulator.Delay(transfer + SimDuration.FromSeconds(model.GlobalUpdateSeconds));
            }
        });
        simulator.Run();
        return simulator.Now.TotalSeconds / EpochsPerReplication;
    }
}
