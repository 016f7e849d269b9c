using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The upload to the MEC node under the setting <c>two-layer.uplink: certified</c>. In that mode the full devices
/// decide without their MEC node, so one of them must send it the result.
/// </summary>
internal sealed class CertifiedUplink(SimulatedWorld world, TwoLayerOptions options)
{
    /// <summary>
    /// Lets the leader upload the decided block with its certificate, the signed votes of a quorum. If the leader
    /// withholds the block, the next full device takes over after one view timeout, and so on.
    /// </summary>
    /// <param name="sizeBits">Size of the block with its certificate and payload.</param>
    /// <param name="suitsAttackers">
    /// True if the decided block equals the malicious devices' own. They withhold only other blocks.
    /// </param>
    /// <returns>False if every full device withholds the block.</returns>
    public async Task<bool> SendBlock(
        LocalRound round, long sizeBits, ImmutableArray<LocalUpdate> payload, bool suitsAttackers)
    {
        // Local chains may have a view timeout of their own, which applies only if the devices do not move.
        // The timeout is given as a multiple of the scenario's time unit t.
        var chainOptions = options.ApplyLocalTimeout(world.Options.Chain, world.DevicePositions.AreFixed);
        var timeout = world.Units(chainOptions.ViewTimeoutUnits);
        for (var turn = 0; turn < round.FullDevices.Length; turn++)
        {
            var device = round.FullDevices[(round.LeaderIndex + turn) % round.FullDevices.Length];
            var isAttacker = round.Episode.Attacks.Strikes(device);
            var attacksIncludeConsensus = world.Options.Attacks.MaliciousVotes;
            var withholdsBlock = !suitsAttackers && isAttacker && attacksIncludeConsensus;
            if (!withholdsBlock
                && (await round.Radio.Deliver(device, [LocalRadio.Mec], sizeBits, payload) || !round.Radio.IsSiteUp))
            {
                return true;
            }

            await world.Simulator.Delay(timeout, EpisodeCauses.BlockWithheld(device));
        }

        return false;
    }

    /// <summary>
    /// Lets each device upload its own update, so that the MEC node can validate the updates itself after the committee
    /// has failed to decide.
    /// </summary>
    public Task SendUpdates(LocalRound round, IEnumerable<LocalUpdate> updates) => world.ForEach(
        updates, update => round.Radio.Deliver(update.Device, [LocalRadio.Mec], round.Episode.UpdateBits, update));
}
