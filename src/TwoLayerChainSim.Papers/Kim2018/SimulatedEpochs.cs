using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Consensus.ProofOfWork;

namespace TwoLayerChainSim.Papers.Kim2018;

/// <summary>
/// A simulation of BlockFL epochs. "Epoch" is the paper's word for an episode, one global round. In each epoch the
/// miners wait for updates and race for a block, repeating both after a fork. The devices then download the block and
/// aggregate it.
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

        // The arguments are each miner's block rate, the block delay between two miners, and each miner's stream.
        var miners = new PowMiners(
            [.. Enumerable.Repeat(rateHz, model.Miners)],
            (_, _) => transfer,
            [.. Enumerable.Range(0, model.Miners).Select(miner => streams.Stream("epoch-mining", miner))]);
        var round = new PowRound(new PowRace(simulator, miners));
        simulator.Spawn(async () =>
        {
            for (var epoch = 0; epoch < EpochsPerReplication; epoch++)
            {
                // Run repeats the race until an attempt ends without a fork. Before each attempt it calls the callback
                // for the time at which each miner starts.
                await round.Run(_ => Task.FromResult<IReadOnlyList<SimTime>>(
                    [.. Enumerable.Repeat(simulator.Now + wait, model.Miners)]));
                // The devices download the block and aggregate its updates.
                await simulator.Delay(transfer + SimDuration.FromSeconds(model.GlobalUpdateSeconds));
            }
        });
        simulator.Run();
        return simulator.Now.TotalSeconds / EpochsPerReplication;
    }
}
