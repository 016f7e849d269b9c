using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The cost of a cell's reference update. Either each full device trains it, or the MEC node does so once.
/// </summary>
/// <remarks>
/// Devices test a MEC node's reference before they use it. If it is corrupt, they download a reference from another MEC
/// node of the task, nearest first. They train their own only if every MEC node in reach malfunctions.
/// </remarks>
internal sealed class ReferenceUpdate(SimulatedWorld world, int cell, TwoLayerOptions options)
{
    /// <summary>Returns the arithmetic operations that one full device needs to validate the cell's updates.</summary>
    /// <param name="hasReference">True if a MEC node has provided a correct reference.</param>
    public double CountValidationOperations(ILearningTask learning, int updateCount, bool hasReference)
    {
        var withOwnReference = learning.JudgingOperations(options.QualityCheck, updateCount);
        if (!hasReference || updateCount <= 0)
        {
            return withOwnReference;
        }

        var referenceTest = learning.ReferenceTrialOperations;
        var referenceTraining = learning.ReferenceOperations(options.QualityCheck);
        return referenceTest + withOwnReference - referenceTraining;
    }

    /// <summary>Returns true if the update check needs a reference and the MEC node trains it.</summary>
    public bool IsTrainedByMecNode(ILearningTask learning) =>
        options.ReferenceTrainer == ReferenceTrainer.MecNode && learning.ReferenceOperations(options.QualityCheck) > 0;

    /// <summary>Lets the MEC node start to train the reference and send it to the full devices.</summary>
    /// <returns>A signal that all full devices have it; already complete if the MEC node trains none.</returns>
    public Completion StartTraining(LocalRound round)
    {
        var ready = new Completion(world.Simulator);
        if (!IsTrainedByMecNode(round.Episode.Task.Learning))
        {
            ready.Complete();
            return ready;
        }

        world.Simulator.Spawn(async () =>
        {
            await WaitForTraining(round.Episode, cell);
            if (round.FullDevices.IsEmpty)
            {
                // Full devices that miss the deadline for updates are removed from the round. If all of them were
                // removed during the training, nobody needs the reference.
                ready.Complete();
                return;
            }

            round.Episode.NoteDeadline(round.FullDevices);
            if (world.Measured is { CutsOffDownloads: true } || round.Episode.MayInterrupt(cell))
            {
                await DownloadWindow.Limit(world, Send());
                ready.Complete();
                return;
            }

            round.Radio.SendToAll(LocalRadio.Mec, round.FullDevices, round.Episode.ModelBits, ready);
        });
        return ready;

        async Task Send() => round.LacksReference =
            !await round.Radio.Deliver(LocalRadio.Mec, round.FullDevices, round.Episode.ModelBits);
    }

    /// <summary>
    /// Tries the MEC nodes in turn until one has a correct reference. After each failed test, all full devices download
    /// the next MEC node's reference.
    /// </summary>
    /// <param name="testers">The full devices that spend time on the failed tests.</param>
    /// <returns>The MEC node whose reference the devices use; null if they have to train their own.</returns>
    public async Task<int?> FindCorrectReference(LocalRound round, IReadOnlyList<int> testers)
    {
        var episode = round.Episode;
        if (!IsTrainedByMecNode(episode.Task.Learning))
        {
            return null;
        }

        foreach (var node in ListProviders(episode))
        {
            if (node != cell)
            {
                await WaitForTraining(episode, node);
                var download = Download(episode, node, round.FullDevices);
                await world.Simulator.Because(EpisodeCauses.NotVerified(cell), download);
                if (!await download)
                {
                    continue;
                }
            }
            else if (round.LacksReference && episode.IsUp(cell))
            {
                await Download(episode, cell, round.FullDevices);
            }

            if (!episode.Forwarding[node].Malfunctions)
            {
                // The test that passes is counted later, as part of the validation.
                return node;
            }

            var testOperations = episode.Task.Learning.ReferenceTrialOperations;
            await world.ForEach(testers, async device => await episode.Judge(device, testOperations));
        }

        return null;
    }

    /// <returns>False if an outage of the provider has prevented or ended the download.</returns>
    public static Task<bool> Download(Episode episode, int provider, ImmutableArray<int> devices) =>
        episode.DistributeWhileUp(provider, new Download(devices, episode.ModelBits, episode.Number + 1));

    /// <summary>Lists the cell's own MEC node and then, only when needed, its neighbours in the task.</summary>
    private IEnumerable<int> ListProviders(Episode episode)
    {
        yield return cell;
        foreach (var neighbour in world.Neighbours(cell).Where(episode.MecNodesUp.Contains))
        {
            yield return neighbour;
        }
    }

    private DelayAwaitable WaitForTraining(Episode episode, int node)
    {
        // TrainReference starts the node's training at most once per episode, so readyAt may be in the past.
        var readyAt = episode.Processing.TrainReference(node, options.QualityCheck);
        return world.Simulator.Delay(
            SimDuration.Max(readyAt - world.Simulator.Now, SimDuration.Zero), EpisodeCauses.ReferenceTrained(node));
    }
}
