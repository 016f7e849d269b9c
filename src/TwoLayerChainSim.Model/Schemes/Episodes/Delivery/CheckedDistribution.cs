using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

/// <summary>The same content for some devices of a cell.</summary>
/// <param name="NeededIn">The episode that a device misses if the deadline ends its download.</param>
/// <param name="FirstStage">The stage that the first download ends; null if the caller counts the time.</param>
/// <param name="RetryStage">The stage that further downloads end.</param>
internal sealed record Download(
    IReadOnlyList<int> Devices, long SizeBits, int NeededIn, Stage? FirstStage = null, Stage? RetryStage = null);

/// <param name="Sender">The site whose copy the devices took; null if they got none.</param>
/// <param name="Reached">The devices that have the content.</param>
/// <param name="IsRefused">True if their site sent a copy that did not verify, and none had a better one.</param>
internal sealed record DownloadResult(
    IReadOnlyList<int> Devices, int? Sender, IEnumerable<int> Reached, bool IsRefused = false);

/// <summary>The download of a model or block by devices that turn to other sites if their own fails.</summary>
internal static class CheckedDistribution
{
    /// <summary>
    /// Sends content to devices of a cell. If their site goes down, cannot get the content or sends a copy that does
    /// not verify, they download it from the other base stations, nearest first.
    /// </summary>
    /// <returns>One result for each group of devices that has turned to the same site.</returns>
    public static async Task<DownloadResult[]> Distribute(this Episode episode, int cell, Download download)
    {
        var (world, devices) = (episode.World, download.Devices);
        var isSent = await Send(episode, cell, download, download.FirstStage);
        if (devices.Count == 0 || (isSent && !IsRefused(episode, cell)))
        {
            return [Accept(episode, cell, download)];
        }

        if (isSent)
        {
            return [await Repeat(episode, cell, download, world.Neighbours(cell), wasRefused: true)];
        }

        // A site that runs again fetches the model when the next episode begins, so its devices stay with it.
        if (download.NeededIn > episode.Number && episode.IsUp(cell) && !episode.CanSupply(cell))
        {
            return [new DownloadResult(devices, Sender: null, Reached: [])];
        }

        // After a short outage, the devices' own site is the nearest one again.
        int[] suppliers = [.. episode.Task.Cells.Where(episode.CanSupply)];
        var groups = devices.GroupBy(
            device => suppliers.Contains(cell) ? cell : world.BestCellInReach(device, suppliers));
        var results = new List<DownloadResult>();
        await world.ForEach(groups, async group =>
        {
            var further = world.Neighbours(cell).Intersect(episode.Task.Cells)
                .Where(site => group.All(device => world.CanServe(site, device)));
            var sites = group.Key == CellularNetwork.Nowhere ? [] : further.Prepend(group.Key).Distinct();
            results.Add(await Repeat(episode, cell, download with { Devices = [.. group] }, sites, wasRefused: false));
        });
        return [.. results];
    }

    /// <returns>False if the site was down during the download.</returns>
    public static async Task<bool> DistributeWhileUp(this Episode episode, int site, Download download)
    {
        var hasEnded = false;
        var isSent = await episode.DownloadWhileUp(site, download.Devices, () =>
            episode.DistributeFor(download.NeededIn, site, download.Devices, download.SizeBits, () => hasEnded));
        hasEnded = true;
        return isSent;
    }

    /// <summary>Tries other sites in turn, after the devices' own has failed or sent a corrupt copy.</summary>
    private static async Task<DownloadResult> Repeat(
        Episode episode, int cell, Download download, IEnumerable<int> sites, bool wasRefused)
    {
        var cause = wasRefused ? EpisodeCauses.NotVerified(cell) : EpisodeCauses.WentDown(cell);
        foreach (var site in sites.Where(episode.CanSupply))
        {
            var retry = Send(episode, site, download, download.RetryStage);
            await episode.World.Simulator.Because(cause, retry);
            var isValid = await retry && !IsRefused(episode, site);
            if (wasRefused)
            {
                episode.Observer?.Invoke(new DownloadRepeated(cell, site, isValid));
            }

            if (isValid)
            {
                return Accept(episode, site, download);
            }
        }

        return new DownloadResult(download.Devices, Sender: null, Reached: [], wasRefused);
    }

    /// <summary>With a central server there is no ledger against which devices could verify their copy.</summary>
    private static bool IsRefused(Episode episode, int site) =>
        episode.SiteCopies.Server is null && episode.Forwarding[site].Malfunctions;

    private static DownloadResult Accept(Episode episode, int site, Download download) => new(
        download.Devices, site,
        download.Devices.Where(device => episode.World.Measured?.IsExcluded(device, download.NeededIn) != true));

    /// <returns>True if the site had the content, and ran until it was sent.</returns>
    private static async Task<bool> Send(Episode episode, int site, Download download, Stage? stage)
    {
        var isSent = download.Devices.Count > 0 && await episode.WaitForModel(site)
            && await episode.DistributeWhileUp(site, download);
        if (stage is not null)
        {
            episode.Clock.Finish(stage.Value);
        }

        return isSent;
    }
}
