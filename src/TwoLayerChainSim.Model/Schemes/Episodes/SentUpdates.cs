using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning.Compression;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The processing of updates between training and sending: privacy noise, watermark and compression.</summary>
internal static class SentUpdates
{
    /// <summary>Adds privacy noise and a watermark to each update, each only if the scenario uses it.</summary>
    /// <param name="check">The update check. Only the watermark check needs watermarks.</param>
    /// <param name="omitsNoise">Returns true for an attacker that adds no noise.</param>
    public static IReadOnlyList<LocalUpdate> Prepare(
        SimulatedWorld world, FederatedTask task, int episode, QualityCheck check, IReadOnlyList<LocalUpdate> updates,
        Func<int, bool> omitsNoise)
    {
        var privacy = task.Privacy;
        var trainable = world.Options.Learning.Trainable;
        var needsWatermark = check == QualityCheck.Watermark;
        return privacy.IsActive || needsWatermark ? [.. updates.Select(PrepareUpdate)] : updates;

        LocalUpdate PrepareUpdate(LocalUpdate update)
        {
            if (update.Delta is not { } original)
            {
                return update; // Updates of timing-only runs have no content.
            }

            var delta = original;
            if (privacy.IsActive && !omitsNoise(update.Device))
            {
                var stableId = world.Topology.Devices[update.Device].StableId;
                var stream = world.Streams.Stream("privacy-noise", stableId, episode);
                delta = privacy.Protect(delta, update.Samples, stream);
                (task.Learning as ICountsActivity)?.Activity.HasAddedNoise = true;
            }

            if (needsWatermark)
            {
                var snrDb = world.Options.Aggregation.Quality.WatermarkSnrDb;
                var marked = Watermark.Mark(trainable.Select(delta), update.Device, episode, snrDb);
                delta = trainable.Replace(delta, marked);
            }

            // An attack scales its change by the update's root mean square (RMS), which must exclude privacy noise. The
            // RMS is therefore stored as it is after clipping and before the noise.
            double? clippedRms = privacy.IsActive ? privacy.Factor(original) * RootMeanSquare(original) : null;
            return LocalUpdate.Of(update.Device, update.Samples, delta) with { LearnedRms = clippedRms };
        }

        static double RootMeanSquare(float[] values) => Math.Sqrt(PortableMath.Dot(values, values) / values.Length);
    }

    /// <summary>Compresses the devices' updates, if the scenario uses compression.</summary>
    public static IReadOnlyList<LocalUpdate> Compress(
        SimulatedWorld world, FederatedTask task, int episode, IReadOnlyList<LocalUpdate> updates) =>
        !task.Compression.IsActive
            ? updates
            :
            [
                .. updates.Select(
                    update => Compress(world, task, episode, update, world.Topology.Devices[update.Device].StableId)),
            ];

    /// <summary>Rounds all updates to one grid, on which their masks cancel. Attackers exceed its limits.</summary>
    public static IReadOnlyList<LocalUpdate> RoundForMasking(
        SimulatedWorld world, FederatedTask task, int episode, IReadOnlyList<LocalUpdate> updates, MaskingGroups groups,
        Func<int, bool> isAttacking) =>
    [
        .. from update in updates
           let grid = new RoundingGrid(
               groups.ValueBits, world.Options.Privacy.Clip, Clips: !isAttacking(update.Device), groups.Clipping)
           select Compress(world, task, episode, update, world.Topology.Devices[update.Device].StableId, grid),
    ];

    /// <summary>
    /// Compresses one sender's update. Returns it unchanged if compression is off or the run is timing-only.
    /// </summary>
    /// <param name="stableId">The number that names the sender's random streams.</param>
    public static LocalUpdate Compress(
        SimulatedWorld world, FederatedTask task, int episode, LocalUpdate update, long stableId,
        RoundingGrid? grid = null)
    {
        if (update.Delta is null || (grid is null && !task.Compression.IsActive))
        {
            return update;
        }

        var stream = world.Streams.Stream("compression", stableId, episode);
        var delta = task.Compression.Compress(update.Device, update.Delta, stream, grid);
        return LocalUpdate.Of(update.Device, update.Samples, delta) with { LearnedRms = update.LearnedRms };
    }
}
