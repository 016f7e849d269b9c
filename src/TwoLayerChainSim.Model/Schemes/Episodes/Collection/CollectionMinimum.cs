using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Collection;

/// <summary>The test of whether enough updates of one episode have arrived (key <c>collection.minimum</c>).</summary>
/// <remarks>
/// An episode with too few updates is abandoned. It aggregates no update, so the model stays as it is and nobody is
/// paid for an update. Its other steps still take place: a chain decides its block, and the next episode's devices
/// download the model.
/// </remarks>
/// <param name="minimumShare">The share of the selected updates that must arrive.</param>
internal sealed class CollectionMinimum(double minimumShare)
{
    /// <summary>The number of updates that the episode asked for; 0 in a scheme to which no minimum applies.</summary>
    public int SelectedUpdates { get; set; }

    /// <summary>True if a test has found too few updates.</summary>
    public bool IsAbandoned { get; private set; }

    /// <summary>Returns true if enough updates have arrived, and otherwise marks the episode as abandoned.</summary>
    public bool Test(int arrived, int selected)
    {
        var isEnough = arrived >= Rounding.Up(minimumShare * selected);
        IsAbandoned |= !isEnough;
        return isEnough;
    }

    /// <summary>Returns the updates if they are enough, and otherwise none.</summary>
    /// <param name="selected">The updates that were asked for; null for those of the whole task.</param>
    public IReadOnlyList<LocalUpdate> DiscardIfTooFew(IReadOnlyList<LocalUpdate> updates, int? selected = null)
    {
        var arrived = updates.Sum(update => update.MeanOf.IsDefault ? 1 : update.MeanOf.Length);
        return Test(arrived, selected ?? SelectedUpdates) ? updates : [];
    }
}
