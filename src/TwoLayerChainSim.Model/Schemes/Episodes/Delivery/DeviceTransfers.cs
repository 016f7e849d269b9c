using TwoLayerChainSim.Model.Schemes.World.Outages;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

/// <summary>The transfers between devices and a site, as far as timed outages of that site let them run.</summary>
internal static class DeviceTransfers
{
    /// <summary>Returns true if an outage may hit a site's transfers from now on.</summary>
    public static bool MayInterrupt(this Episode episode, int site) =>
        episode.Copies.AreTracked && episode.World.Faults.FindNextOutage(site, episode.World.Simulator.Now) is not null;

    /// <returns>False if an outage has prevented or ended the upload.</returns>
    public static Task<bool> UploadWhileUp(this Episode episode, int site, int device, Func<Task> start) =>
        episode.TransferWhileUp(site, start, abort: () =>
            episode.Traffic.UplinkBits -= episode.World.Cellular.AbortUploads(site, new HashSet<int> { device }));

    /// <returns>False if an outage has prevented or ended the download.</returns>
    public static Task<bool> DownloadWhileUp(
        this Episode episode, int site, IEnumerable<int> devices, Func<Task> start) =>
        episode.TransferWhileUp(site, start, abort: () =>
            episode.Traffic.DownlinkBits -= episode.World.Cellular.AbortDownloads(site, devices.ToHashSet()));

    /// <summary>Waits for a transfer that has just begun, until it ends or one of its sites is down.</summary>
    /// <returns>False if an outage has ended it.</returns>
    public static async Task<bool> WaitWhileUp(this Episode episode, int[] sites, Task transfer, Action abort)
    {
        var (simulator, faults) = (episode.World.Simulator, episode.World.Faults);
        var startedAt = simulator.Now;
        if (episode.Copies.AreTracked && sites.Min(site => faults.FindNextOutage(site, startedAt)) is { } outage)
        {
            var ended = new Completion(simulator);
            var end = new InterruptibleTransfer(
                simulator, new CallbackHandler(ended.Complete), token: 0, _ => AbortInEpisode());
            end.InterruptAt(SimTime.Max(outage, startedAt));
            _ = simulator.Spawn(async () =>
            {
                await transfer;
                end.Handle(token: 0);
            });
            await ended;
        }
        else
        {
            await transfer;
        }

        return !sites.Any(site => episode.WasInterrupted(site, startedAt));

        // A transfer that a deadline has stopped never ends. Its device may have another in a later episode.
        void AbortInEpisode()
        {
            if (episode.Traffic.Successor is null)
            {
                abort();
            }
        }
    }

    /// <summary>Starts a transfer unless its site is down, and waits until it ends or the site goes down.</summary>
    private static Task<bool> TransferWhileUp(this Episode episode, int site, Func<Task> start, Action abort) =>
        episode.MayInterrupt(site) && episode.WasInterrupted(site, episode.World.Simulator.Now)
            ? Task.FromResult(false)
            : episode.WaitWhileUp([site], start(), abort);
}
