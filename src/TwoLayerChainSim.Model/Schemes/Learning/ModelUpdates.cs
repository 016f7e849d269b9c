using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Learning;

/// <summary>The conversion of sent updates into the input of update checks and aggregation rules.</summary>
internal static class ModelUpdates
{
    /// <summary>
    /// Converts an update for aggregation. A stale update, whose freshness is below 1, is scaled down by that factor.
    /// Lowering its weight instead would have no effect if all updates were equally stale.
    /// </summary>
    public static ModelUpdate From(LocalUpdate update)
    {
        var delta = update.Delta!;
        if (update.Freshness < 1)
        {
            delta = new float[delta.Length];
            TensorPrimitives.Multiply(update.Delta, (float)update.Freshness, delta);
        }

        return new ModelUpdate(update.Device, update.Samples, delta);
    }
}
