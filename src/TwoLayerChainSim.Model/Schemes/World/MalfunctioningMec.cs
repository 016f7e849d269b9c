using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The behaviour of a MEC node towards the updates that it forwards and the models that it publishes.
/// </summary>
public interface IForwarding
{
    /// <summary>True if the node malfunctions in this episode. Default false.</summary>
    bool Malfunctions => false;

    /// <summary>Forwards a device's update.</summary>
    /// <returns>The update as it leaves the node, or null if the node drops it.</returns>
    LocalUpdate? Forward(LocalUpdate update);

    /// <summary>Forwards several updates.</summary>
    /// <returns>The updates as they leave the node, without the dropped ones.</returns>
    ImmutableArray<LocalUpdate> Forward(IEnumerable<LocalUpdate> updates) =>
        [.. updates.Select(Forward).OfType<LocalUpdate>()];

    /// <summary>Publishes an aggregated model.</summary>
    /// <param name="before">The previous global model.</param>
    /// <param name="after">The correctly aggregated model.</param>
    /// <returns>The model that the node actually publishes.</returns>
    GlobalModel Publish(GlobalModel before, GlobalModel after);
}

/// <summary>The behaviour of an honest MEC node, which passes everything on unchanged.</summary>
internal sealed class HonestForwarding : IForwarding
{
    /// <summary>The shared instance.</summary>
    public static HonestForwarding Instance { get; } = new();

    /// <inheritdoc/>
    public LocalUpdate? Forward(LocalUpdate update) => update;

    /// <inheritdoc/>
    public GlobalModel Publish(GlobalModel before, GlobalModel after) => after;
}

/// <summary>
/// The behaviour of a MEC node that malfunctions for one episode: it corrupts every update that it forwards and every
/// model that it publishes.
/// </summary>
/// <remarks>
/// In timing-only runs, updates and models have no parameters, so corruption changes only the digest.
/// </remarks>
/// <param name="attack">The catalogue name of the attack that it applies to updates.</param>
/// <param name="strength">The strength of the attack, above 0.</param>
/// <param name="previous">The previous episode's updates by device, for the attack that forwards stale ones.</param>
internal sealed class MalfunctioningForwarding(
    string attack,
    double strength,
    IReadOnlyDictionary<int, LocalUpdate> previous,
    RandomStreams streams,
    int mec,
    int episode) : IForwarding
{
    /// <inheritdoc/>
    public bool Malfunctions => true;

    /// <inheritdoc/>
    public LocalUpdate? Forward(LocalUpdate update)
    {
        // Timing-only updates have no parameters (Delta). The attack still runs, on an empty array, because it may drop
        // the update. For the same reason, previousDelta is null only if the device has no previous update at all.
        var previousDelta = previous.TryGetValue(update.Device, out var last) ? last.Delta ?? [] : null;
        var stream = streams.Stream("malfunction-of-update", update.Device, episode);
        if (Corrupt(update.Delta ?? [], previousDelta, stream, update.LearnedRms) is not { } delta)
        {
            return null;
        }

        // An honest update has the variant 0, so mec + 1 gives a corrupt digest that is specific to this node.
        var corrupted = update.Delta is null
            ? LocalUpdate.StandIn(update.Device, update.Samples, episode, variant: mec + 1)
            : LocalUpdate.Of(update.Device, update.Samples, delta);
        return corrupted with { MeanOf = update.MeanOf, Dropped = update.Dropped, IsCorrupted = true };
    }

    /// <inheritdoc/>
    public GlobalModel Publish(GlobalModel before, GlobalModel after)
    {
        if (before.Parameters is null || after.Parameters is null)
        {
            // Timing-only run: borrow the digest of a placeholder update. The node's number takes the place of a
            // device's, so the digest differs for each node and episode.
            var placeholder = LocalUpdate.StandIn(device: mec, samples: 0, episode, variant: mec + 1);
            return after with { Digest = placeholder.Digest };
        }

        // The attack applies to the aggregate update, the difference between the two models.
        var buffer = new float[after.Parameters.Length];
        TensorPrimitives.Subtract(after.Parameters, before.Parameters, buffer);
        var stream = streams.Stream("malfunction-of-aggregate", mec, episode);
        if (Corrupt(buffer, previousDelta: null, stream) is not { } corrupted)
        {
            // The attack dropped the aggregate update, so the parameters stay as they were.
            return before with { Version = after.Version };
        }

        TensorPrimitives.Add(before.Parameters, corrupted, buffer);
        return GlobalModel.Of(after.Version, buffer);
    }

    /// <summary>Applies the attack to a parameter difference; returns null if the attack drops it.</summary>
    /// <param name="learnedRms">
    /// The update's root mean square without privacy noise, to which attacks are scaled; null if it has no noise.
    /// </param>
    private float[]? Corrupt(float[] delta, float[]? previousDelta, RandomStream stream, double? learnedRms = null)
    {
        var tamper = MisbehaviourCatalog.FindAttack(attack).Update!;
        var input = new HonestUpdate(delta, previousDelta, Heard: null, strength, stream) { LearnedRms = learnedRms };
        return tamper(input);
    }
}
