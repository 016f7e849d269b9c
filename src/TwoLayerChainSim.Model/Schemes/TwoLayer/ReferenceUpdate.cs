namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The cost of a cell's reference update: an update trained on clean samples, with which the quality check compares the
/// devices' updates. Either each full device (a voter of the local chain) trains it, or the MEC node does so once.
/// </summary>
internal sealed class ReferenceUpdate(SimulatedWorld world, int cell, TwoLayerOptions options)
{
    private bool IsTrainedByMecNode => options.ReferenceTrainer == ReferenceTrainer.MecNode;

    /// <summary>Returns the arithmetic operations that one full device needs to validate the cell's updates.</summary>
    /// <param name="isMecCorrect">False if the MEC node malfunctions, so that its reference is unusable.</param>
    public double CountValidationOperations(ILearningTask learning, int updateCount, bool isMecCorrect)
    {
        var withOwnReference = learning.JudgingOperations(options.QualityCheck, updateCount);
        var referenceTraining = learning.ReferenceOperations(options.QualityCheck);
        if (!IsTrainedByMecNode || updateCount == 0 || referenceTraining == 0)
        {
            return withOwnReference;
        }

        // The device tests the MEC node's reference first, and trains its own only if the test fails.
        var afterTest = isMecCorrect ? withOwnReference - referenceTraining : withOwnReference;
        return learning.ReferenceTrialOperations + afterTest;
    }

    /// <summary>Lets the MEC node start to train the reference and send it to the full devices.</summary>
    /// <returns>A signal that all full devices have it; already complete if the MEC node trains none.</returns>
    public Completion StartTraining(LocalRound round)
    {
        var episode = round.Episode;
        var operations = episode.Task.Learning.ReferenceOperations(options.QualityCheck);
        var ready = new Completion(world.Simulator);
        if (!IsTrainedByMecNode || operations == 0)
        {
            ready.Complete();
            return ready;
        }

        world.Simulator.Spawn(async () =>
        {
            var cycles = episode.Participation.Cycles(operations);
            episode.Energy.ComputeAtMec(cycles, options.MecCpuHz);
            var trainingTime = SimDuration.FromSeconds(cycles / options.MecCpuHz);
            await world.Simulator.Delay(trainingTime, EpisodeCauses.ReferenceTrained(cell));
            round.Radio.SendToAll(LocalRadio.Mec, round.FullDevices, episode.ModelBits, ready);
        });
        return ready;
    }
}
