namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>What the full devices of a cell compare updates with: each trains it, or their MEC node does so once.</summary>
internal sealed class ReferenceOfCell(SimulatedWorld world, int cell, TwoLayerOptions options)
{
    private bool IsOfMec => options.ReferenceTrainer == ReferenceTrainer.MecNode;

    /// <summary>What a full device computes when it judges updates.</summary>
    /// <param name="isTrusted">Whether a reference of the MEC node passes its trial.</param>
    public double JudgingOperations(ILearningTask learning, int updates, bool isTrusted)
    {
        var all = learning.JudgingOperations(options.QualityCheck, updates);
        var reference = learning.ReferenceOperations(options.QualityCheck);
        return !IsOfMec || updates == 0 || reference == 0 ? all
            : learning.ReferenceTrialOperations + (isTrusted ? all - reference : all);
    }

    /// <summary>The MEC node begins to train, if it does so in this episode.</summary>
    /// <returns>Completes when all full devices have the reference; at once where they do not wait for it.</returns>
    public Completion Begin(Episode episode, LocalRadio radio, ImmutableArray<int> fullDevices)
    {
        var (operations, arrived) = (episode.Task.Learning.ReferenceOperations(options.QualityCheck), new Completion(world.Simulator));
        if (!IsOfMec || operations == 0)
        {
            arrived.Complete();
            return arrived;
        }

        world.Simulator.Spawn(async () =>
        {
            var cycles = episode.Participation.Cycles(operations);
            episode.Energy.ComputeAtMec(cycles, options.MecCpuHz);
            await world.Simulator.Delay(SimDuration.FromSeconds(cycles / options.MecCpuHz), EpisodeCauses.ReferenceTrained(cell));
            var missing = fullDevices.Length;
            radio.Send(LocalRadio.Mec, fullDevices, episode.ModelBits, _ =>
            {
                if (--missing == 0)
                {
                    arrived.Complete();
                }
            });
        });
        return arrived;
    }
}
