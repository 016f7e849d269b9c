namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>What a cell sends up when its full devices decide without their MEC node.</summary>
internal sealed class CertifiedUplink(SimulatedWorld world, TwoLayerOptions options)
{
    /// <summary>
    /// The leader sends the block with what it carries. When nothing came within a first timer, the next full device does.
    /// </summary>
    /// <param name="leader">Its position among the full devices.</param>
    /// <param name="isCaptured">Whether a coalition got the block that it wants; else its members keep an honest one to themselves.</param>
    public async Task SendBlock(
        Episode episode, LocalRadio radio, ImmutableArray<int> fullDevices, int leader, long bits, bool isCaptured)
    {
        var timer = world.Units(options.ForLocalChains(world.Options.Chain, world.DevicePositions.AreFixed).ViewTimeoutUnits);
        for (var turn = 0; turn < fullDevices.Length; turn++)
        {
            var device = fullDevices[(leader + turn) % fullDevices.Length];
            if (isCaptured || !episode.Attacks.Strikes(device) || !world.Options.Attacks.MaliciousVotes)
            {
                await Send(radio, device, bits);
                return;
            }

            await world.Simulator.Delay(timer, EpisodeCauses.BlockWithheld(device));
        }
    }

    /// <summary>Without a block the MEC node gets every update and judges them itself.</summary>
    public Task SendUpdates(Episode episode, LocalRadio radio, IEnumerable<int> devices) =>
        world.ForEach(devices, device => Send(radio, device, episode.UpdateBits));

    private async Task Send(LocalRadio radio, int device, long bits)
    {
        var arrived = new Completion(world.Simulator);
        radio.Send(device, [LocalRadio.Mec], bits, _ => arrived.Complete());
        await arrived;
    }
}
