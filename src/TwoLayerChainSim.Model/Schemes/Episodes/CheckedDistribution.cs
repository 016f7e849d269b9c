using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The download of a model or block by devices that verify it against a ledger, and so detect a copy that their MEC
/// node has corrupted.
/// </summary>
internal static class CheckedDistribution
{
    /// <summary>
    /// Sends the model or block that the chain has recorded to the devices of every cell. This is the last step of an
    /// episode.
    /// </summary>
    /// <param name="previousModel">The model that devices keep if they get no valid copy.</param>
    /// <param name="receivers">
    /// A function that returns the receiving devices of a cell. Without it, all devices that have not declined to take
    /// part receive the download.
    /// </param>
    public static Task DistributeRecorded(
        this Episode episode, GlobalModel previousModel, long sizeBits, Func<int, IReadOnlyList<int>>? receivers = null)
    {
        return episode.World.ForEach(episode.Task.Cells, async cell =>
        {
            var devices = receivers?.Invoke(cell) ?? episode.DevicesIn(cell);
            if (!await episode.DistributeChecked(cell, devices, sizeBits, Stage.Download, Stage.SecondDownload))
            {
                episode.SetHeldModel(devices, previousModel);
            }
        });
    }

    /// <summary>
    /// Sends content to devices of a cell. If their MEC node malfunctions, they download it again from the other base
    /// stations, nearest first, until a copy is valid.
    /// </summary>
    /// <param name="firstStage">The stage of the episode to which the time of the first download is added.</param>
    /// <param name="retryStage">The stage to which the time of further downloads is added.</param>
    /// <returns>False if no copy was valid.</returns>
    public static async Task<bool> DistributeChecked(
        this Episode episode, int cell, IReadOnlyList<int> devices, long sizeBits, Stage firstStage, Stage retryStage)
    {
        await episode.Distribute(cell, devices, sizeBits);
        episode.Clock.Finish(firstStage);
        if (devices.Count == 0 || !episode.Forwarding[cell].Malfunctions)
        {
            return true;
        }

        var world = episode.World;
        var runningNeighbours = world.Neighbours(cell).Where(episode.IsUp);
        foreach (var neighbour in runningNeighbours)
        {
            var download = episode.Distribute(neighbour, devices, sizeBits);

            await world.Simulator.Because(EpisodeCauses.NotVerified(cell), download);
            episode.Clock.Finish(retryStage);
            var isValid = !episode.Forwarding[neighbour].Malfunctions;
            episode.Observer?.Invoke(new DownloadRepeated(cell, neighbour, isValid));
            if (isValid)
            {
                return true;
            }
        }

        return false;
    }
}
