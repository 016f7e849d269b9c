using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

/// <summary>The way in which a design's new model reaches its devices.</summary>
internal sealed record Delivery(GlobalModel Model)
{
    /// <summary>Returns the receivers in a cell; null for the devices that are drawn for the next episode.</summary>
    public Func<int, IReadOnlyList<int>>? ListReceivers { get; init; }

    /// <summary>Returns the site that sends the model to a site; null if all sites have it from their chain.</summary>
    public Func<int, int>? FindSource { get; init; }

    /// <summary>The devices that have computed the model themselves.</summary>
    public HashSet<int> Authors { get; init; } = [];

    /// <summary>The devices that still work on an earlier model.</summary>
    public HashSet<int> Busy { get; init; } = [];

    /// <summary>The size of a block that the receivers need even if they will not train; null for none.</summary>
    public long? BlockBits { get; init; }

    /// <summary>True if only a device with the previous model can compute the new one from that block.</summary>
    public bool NeedsPreviousModel { get; init; }
}

/// <summary>The two steps that bring the model to devices: after it is decided, and before a device trains.</summary>
internal static class ModelDelivery
{
    /// <summary>Sends the new model to the devices that will need it. This is the last step of an episode.</summary>
    public static Task Deliver(this Episode episode, Delivery delivery)
    {
        var copies = episode.Copies;
        var findPrevious = copies.Publish(delivery.Model);
        copies.AddHolders(delivery.Authors);
        foreach (var site in delivery.FindSource is null ? [] : episode.Task.Cells)
        {
            episode.SiteCopies.Arrivals[site] = new Completion(episode.World.Simulator);
        }

        return episode.World.ForEach(episode.Task.Cells, async cell =>
        {
            if (delivery.FindSource is not null)
            {
                await episode.SendModel(delivery.FindSource(cell), cell);
            }

            if (episode.CanSupply(cell))
            {
                episode.SiteCopies.Holders.Add(cell);
            }

            var (devices, sizeBits) = (ListReceivers(episode, delivery, cell), delivery.BlockBits ?? episode.ModelBits);
            var download = new Download(devices, sizeBits, episode.Number + 1, Stage.Download, Stage.SecondDownload);
            Array.ForEach(await episode.Distribute(cell, download), NoteCopies);
        });

        void NoteCopies(DownloadResult result)
        {
            copies.AddHolders(
                result.Reached.Where(device => !delivery.NeedsPreviousModel || findPrevious(device) is not null));
            CorruptCopies(episode, result, episode.Log.Model, delivery.Model, isForNextEpisode: true);

            // Devices that refuse every copy go on with the model that they have. After an outage they ask again.
            var keepsPrevious = result.IsRefused || (result.Sender is null && !copies.AreTracked);
            foreach (var device in keepsPrevious ? result.Devices : [])
            {
                if (findPrevious(device) is { } previous)
                {
                    episode.SetHeldModel([device], previous);
                    copies.AddHolders([device]);
                }
            }
        }
    }

    /// <summary>Acts like <see cref="Episode.ComputeUpdates"/>, once the trainers have the model.</summary>
    public static async Task<IReadOnlyList<LocalUpdate>> FetchAndComputeUpdates(
        this Episode episode, GlobalModel model, IReadOnlyList<int> devices, Func<int, double>? consensusCycles = null,
        QualityCheck? check = null)
    {
        var enlisted = episode.Enlist(model, devices, consensusCycles, reputation: null);
        var doSitesCheck = (check ?? episode.World.Options.Aggregation.Check) != QualityCheck.None;
        await FetchMissingCopies(episode, model, enlisted.Select(terms => terms.Device), doSitesCheck);
        var trainers = enlisted.Where(terms => !episode.Participation.Abstains(terms.Device));
        return episode.ComputeUpdatesOf([.. trainers], model, reputation: null, check);
    }

    /// <summary>Lets the trainers that lack the model fetch it. Those that get none sit out.</summary>
    /// <param name="doSitesCheck">True if the trainers' sites need the model too, to check the updates.</param>
    private static async Task FetchMissingCopies(
        Episode episode, GlobalModel model, IEnumerable<int> trainers, bool doSitesCheck)
    {
        var (world, copies) = (episode.World, episode.Copies);
        var isFirstHiring = episode.EarlierModel is null && DownloadsOnHiring(episode);
        var lacking = trainers.Where(device => isFirstHiring || !copies.Holds(device)).ToLookup(world.CellOf);
        var returned = doSitesCheck && copies.AreTracked && world.Faults.HasOutages
            ? trainers.Select(world.CellOf)
                .Where(cell => world.Outages.CatchUp.FindModelTransfer(cell, episode.Task) is not null)
            : [];
        int[] cells = [.. lacking.Select(cell => cell.Key).Union(returned)];
        if (cells.Length == 0)
        {
            return;
        }

        var unserved = new List<int>();
        await world.ForEach(cells, async cell =>
        {
            await episode.WaitForModel(cell);
            var download = new Download([.. lacking[cell]], episode.ModelBits, episode.Number);
            foreach (var result in await episode.Distribute(cell, download))
            {
                copies.AddHolders(result.Reached);
                CorruptCopies(episode, result, episode.EarlierModel, model, isForNextEpisode: false);
                unserved.AddRange(result.Devices.Except(result.Reached));
            }
        });
        episode.Participation.SitOut(unserved);
        episode.Clock.Count(Stage.Download, world.Simulator.Now);
    }

    /// <summary>While a budget leaves devices out, nobody knows the next trainers before they are hired.</summary>
    private static bool DownloadsOnHiring(Episode episode) =>
        episode.Copies.AreTracked && episode.Participation.IsRationed;

    private static IReadOnlyList<int> ListReceivers(Episode episode, Delivery delivery, int cell)
    {
        if (delivery.BlockBits is null && DownloadsOnHiring(episode))
        {
            return [];
        }

        var devices = delivery.ListReceivers?.Invoke(cell) ?? episode.NextSample.Filter(episode.DevicesIn(cell));
        return [.. devices.Where(device => !delivery.Authors.Contains(device) && !delivery.Busy.Contains(device))];
    }

    /// <summary>Without a ledger, devices take the corrupt copy of a malfunctioning site.</summary>
    private static void CorruptCopies(
        Episode episode, DownloadResult result, GlobalModel? previous, GlobalModel model, bool isForNextEpisode)
    {
        // A malfunctioning server has corrupted the global model itself.
        if (result.Sender is { } site && episode.SiteCopies.Server is { } server && site != server
            && episode.Forwarding[site].Malfunctions)
        {
            var corrupt = episode.Forwarding[site].Publish(previous ?? model, model);
            foreach (var device in result.Reached)
            {
                episode.Copies.Substitute(device, corrupt, isForNextEpisode);
            }
        }
    }
}
