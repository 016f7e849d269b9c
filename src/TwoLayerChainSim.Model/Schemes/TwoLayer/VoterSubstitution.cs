using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The replacement of a local chain's voters that have not delivered an update. Their seats go to the best-reputed
/// devices that have.
/// </summary>
/// <remarks>
/// Updates are sent only to the voters, so a substitute must receive them before it can validate and vote. A voting MEC
/// node holds them all and sends them on. Otherwise each device sends its update again.
/// </remarks>
internal sealed class VoterSubstitution(SimulatedWorld world, int cell, TwoLayerOptions options)
{
    /// <summary>Fills the round's vacant seats, and waits until the substitutes have what they must validate.</summary>
    /// <param name="arrived">The updates that arrived in time.</param>
    /// <param name="referenceProvider">The MEC node whose reference update the voters hold; null for none.</param>
    /// <returns>The substitutes. If there are none, no time passes.</returns>
    public async Task<ImmutableArray<int>> FillSeats(
        LocalRound round, IReadOnlyList<LocalUpdate> arrived, int? referenceProvider)
    {
        if (!round.Selection.CanFillSeats)
        {
            return [];
        }

        var formerVoters = round.FullDevices;
        round.Selection = round.Selection.FillSeats(arrived.Select(update => update.Device).ToHashSet());
        ImmutableArray<int> substitutes = [.. round.FullDevices.Except(formerVoters)];
        if (!substitutes.IsEmpty)
        {
            round.Radio.EstimateLinks(round.Selection);
            await world.Simulator.Because(
                new Cause("because voters in the cell of MEC node {0} were replaced", cell),
                DownloadWindow.Limit(world, CatchUp(round, substitutes, arrived, referenceProvider)));
        }

        return substitutes;
    }

    private async Task CatchUp(
        LocalRound round, ImmutableArray<int> substitutes, IReadOnlyList<LocalUpdate> arrived, int? referenceProvider)
    {
        var episode = round.Episode;
        if (referenceProvider is { } provider)
        {
            await (provider == cell
                ? round.Radio.Deliver(LocalRadio.Mec, substitutes, episode.ModelBits)
                : ReferenceUpdate.Download(episode, provider, substitutes));
        }

        var intact = arrived.Where(update => !world.Outages.Updates.IsKnownLost(update.Device));
        await world.ForEach(intact, update => round.Radio.Deliver(
            from: options.HasMecVotes ? LocalRadio.Mec : update.Device,
            to: substitutes.Remove(update.Device),
            episode.UpdateBits,
            update));
        episode.Exposure?.RevealToDevices(arrived, substitutes);
    }
}
