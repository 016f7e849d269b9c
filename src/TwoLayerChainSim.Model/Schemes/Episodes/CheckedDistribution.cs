using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The same content for some devices of a cell.</summary>
/// <param name="FirstStage">The stage of the episode to which the time of the first download is added.</param>
/// <param name="RetryStage">The stage to which the time of further downloads is added.</param>
internal sealed record Download(IReadOnlyList<int> Devices, long SizeBits, Stage FirstStage, Stage RetryStage)
{
    /// <summary>True if the devices verify the content against a ledger, and so detect a corrupt copy.</summary>
    public bool IsVerified { get; init; } = true;

    /// <summary>The time at which the content was sent to the cell's site; null if the site had it.</summary>
    public SimTime? SentAt { get; init; }
}

/// <summary>The download of a model or block by devices that turn to other sites if their own fails.</summary>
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
            var download = new Download(devices, sizeBits, Stage.Download, Stage.SecondDownload);
            if (await episode.Distribute(cell, download) is null)
            {
                episode.SetHeldModel(devices, previousModel);
            }
        });
    }

    /// <summary>
    /// Sends content to devices of a cell. If their site goes down or sends a copy that does not verify, they download
    /// it again from the other base stations, nearest first.
    /// </summary>
    /// <returns>The site whose copy the devices took; null if they got none.</returns>
    public static async Task<int?> Distribute(this Episode episode, int cell, Download download)
    {
        var world = episode.World;
        var start = download.SentAt ?? world.Simulator.Now;
        bool IsInterrupted(int site) => download.Devices.Count > 0 && episode.WasInterrupted(site, start);
        bool IsRefused(int site) => download.IsVerified && episode.Forwarding[site].Malfunctions;

        if (!IsInterrupted(cell))
        {
            await episode.Distribute(cell, download.Devices, download.SizeBits);
        }

        episode.Clock.Finish(download.FirstStage);
        var isInterrupted = IsInterrupted(cell);
        if (download.Devices.Count == 0 || !(isInterrupted || IsRefused(cell)))
        {
            return cell;
        }

        // After a short outage, the devices' own site is the nearest one again.
        var cause = isInterrupted ? EpisodeCauses.WentDown(cell) : EpisodeCauses.NotVerified(cell);
        var sites = isInterrupted
            ? world.Neighbours(cell).Where(site => download.Devices.All(device => world.CanServe(site, device)))
                .Prepend(cell)
            : world.Neighbours(cell);
        foreach (var site in sites.Where(episode.IsUp))
        {
            start = world.Simulator.Now;
            await world.Simulator.Because(cause, episode.Distribute(site, download.Devices, download.SizeBits));
            episode.Clock.Finish(download.RetryStage);
            var isValid = !IsRefused(site) && !IsInterrupted(site);
            if (!isInterrupted)
            {
                episode.Observer?.Invoke(new DownloadRepeated(cell, site, isValid));
            }

            if (isValid)
            {
                return site;
            }
        }

        return null;
    }
}
