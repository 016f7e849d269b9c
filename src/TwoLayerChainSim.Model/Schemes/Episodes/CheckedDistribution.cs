using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>Distribution to devices that check what they get against a chain.</summary>
internal static class CheckedDistribution
{
    /// <summary>Awaits the model or block that a chain recorded to some devices of each cell: the end of an episode.</summary>
    /// <param name="before">The global model before, with which devices go on that find no valid copy.</param>
    /// <param name="receivers">The devices of a cell that get it. Default all.</param>
    public static Task DistributeRecorded(
        this Episode episode, GlobalModel before, long sizeBits,
        Func<int, IReadOnlyList<int>>? receivers = null) => episode.World.ForEach(episode.Task.Cells, async cell =>
        {
            var devices = receivers?.Invoke(cell) ?? episode.DevicesIn(cell);
            if (!await episode.DistributeChecked(cell, devices, sizeBits, Stage.Download, Stage.SecondDownload))
            {
                episode.SetHeldModel(devices, before);
            }
        });

    /// <summary>
    /// Awaits a content to devices of a cell. What a malfunctioning MEC node sent they get again from the nearest other base station,
    /// then the next, until a copy is valid.
    /// </summary>
    /// <param name="first">The stage of the first copy.</param>
    /// <param name="again">The stage of the others.</param>
    /// <returns>False when no copy was valid.</returns>
    public static async Task<bool> DistributeChecked(
        this Episode episode, int cell, IReadOnlyList<int> devices, long sizeBits, Stage first, Stage again)
    {
        var world = episode.World;
        await episode.Distribute(cell, devices, sizeBits);
        episode.Clock.Finish(first);
        var isValid = devices.Count == 0 || !episode.Forwarding[cell].Malfunctions;
        foreach (var other in isValid ? [] : world.Neighbours(cell).Where(
            other => !isValid && !world.Faults.IsDown(other, episode.Number, episode.StartedAt)))
        {
            await world.Simulator.Because(EpisodeCauses.NotVerified(cell), episode.Distribute(other, devices, sizeBits));
            episode.Clock.Finish(again);
            isValid = !episode.Forwarding[other].Malfunctions;
        }

        return isValid;
    }
}
