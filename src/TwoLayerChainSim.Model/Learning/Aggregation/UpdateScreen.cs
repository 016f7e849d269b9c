using System.Numerics.Tensors;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// The format check before every aggregation. It rejects malformed updates and sorts the others by device number, so
/// that arrival order cannot affect floating-point sums.
/// </summary>
internal static class UpdateScreen
{
    /// <summary>Separates well-formed from malformed updates.</summary>
    /// <param name="updates">The updates in any order; device numbers are unique.</param>
    /// <param name="dimension">The number of model parameters, which is the required length of an update.</param>
    public static ScreenedUpdates Screen(IEnumerable<ModelUpdate> updates, int dimension)
    {
        var accepted = ImmutableArray.CreateBuilder<ModelUpdate>();
        var refused = ImmutableArray.CreateBuilder<RefusedUpdate>();
        var previous = default(int?);
        foreach (var update in updates.OrderBy(update => update.Device))
        {
            Require.That(update.Device != previous, $"device {update.Device} has two updates in one aggregation");
            previous = update.Device;
            if (FindDefect(update, dimension) is { } reason)
            {
                refused.Add(new RefusedUpdate(update.Device, reason));
            }
            else
            {
                accepted.Add(update);
            }
        }

        return new ScreenedUpdates(accepted.ToImmutable(), refused.ToImmutable());
    }

    private static RefusalReason? FindDefect(ModelUpdate update, int dimension)
    {
        if (update.Delta.Length != dimension)
        {
            return RefusalReason.WrongDimension;
        }

        if (!TensorPrimitives.IsFiniteAll(update.Delta.Span))
        {
            return RefusalReason.NotFinite;
        }

        return !double.IsFinite(update.Weight) || update.Weight < 0 ? RefusalReason.InvalidWeight : null;
    }
}

/// <summary>The result of <see cref="UpdateScreen.Screen"/>.</summary>
/// <param name="Accepted">Well-formed updates by ascending device number.</param>
/// <param name="Refused">Malformed updates by ascending device number.</param>
internal sealed record ScreenedUpdates(
    ImmutableArray<ModelUpdate> Accepted, ImmutableArray<RefusedUpdate> Refused);
