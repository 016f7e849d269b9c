using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.SmartContract;

/// <summary>The transfers of updates and models between participants and the place that keeps them.</summary>
/// <remarks>
/// The off-chain store is one queue at the server's site. A transfer returns false if that site was down during it.
/// With a payload on the chain there is no store: content is put as part of a transaction, and every MEC node has a
/// copy.
/// </remarks>
internal sealed class ModelStore(SimulatedWorld world, SmartContractOptions options)
{
    private readonly FifoServer _queue = new(world.Simulator, name: ContractCauses.Served);

    private bool IsOffChain => options.Payload == ContractPayload.Hash;

    /// <summary>Returns the site of the store. One that does not fail moves to the first running site.</summary>
    public static int FindSite(Episode episode)
    {
        var site = episode.World.FindServer(episode.Task);
        var moves = !episode.World.Options.ServersFail && !episode.MecNodesUp.Contains(site);
        return moves ? episode.MecNodesUp.FirstOrDefault(site) : site;
    }

    /// <summary>Returns whether content has been available from a given time until now.</summary>
    public bool HasRun(Episode episode, SimTime since) => !IsOffChain || episode.HasServerRun(FindSite(episode), since);

    public async Task<bool> PutFromNode(Episode episode, int node, long sizeBits)
    {
        var start = world.Simulator.Now;
        if (IsOffChain && HasRun(episode, start))
        {
            if (await episode.SendWhileUp(node, FindSite(episode), sizeBits))
            {
                await Serve(sizeBits);
            }
        }

        return HasRun(episode, start);
    }

    public async Task<bool> FetchToNode(Episode episode, int node, long sizeBits)
    {
        var start = world.Simulator.Now;
        if (IsOffChain && HasRun(episode, start))
        {
            await Serve(sizeBits);
            return await episode.SendWhileUp(FindSite(episode), node, sizeBits) && HasRun(episode, start);
        }

        return !IsOffChain && await episode.WaitForModel(node);
    }

    public async Task<bool> PutFromDevice(Episode episode, int device, long sizeBits)
    {
        if (!IsOffChain)
        {
            return true;
        }

        var cell = world.CellOf(device);
        await episode.UploadWhileUp(cell, device, () => episode.Upload(device, sizeBits));
        return await PutFromNode(episode, cell, sizeBits);
    }

    /// <param name="hasStopped">Returns true if the device no longer needs the content.</param>
    public async Task<bool> FetchToDevice(Episode episode, int device, long sizeBits, Func<bool> hasStopped)
    {
        if (!await FetchToNode(episode, world.CellOf(device), sizeBits))
        {
            return false;
        }

        // A device whose phase has closed may be offline by now, in a later episode.
        if (!hasStopped() && world.CellOf(device) != CellularNetwork.Nowhere)
        {
            var site = world.CellOf(device);
            return await episode.DownloadWhileUp(site, [device], () => episode.Download(device, sizeBits));
        }

        return true;
    }

    private DelayAwaitable Serve(long sizeBits) => world.Simulator.Until(
        _queue.Enter(options.StoreRequest + SimDuration.FromSeconds(sizeBits / options.StoreRateBitsPerSecond)));
}
