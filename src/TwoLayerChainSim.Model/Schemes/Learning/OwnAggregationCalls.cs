using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Learning;

/// <summary>The calls of a user's aggregation rule in one learning task.</summary>
/// <remarks>
/// Like the built-in rules, it gets only finite updates, by ascending id. If none is left, each method returns null, as
/// it does without such a rule. The built-in rule then leaves the model unchanged.
/// </remarks>
internal sealed class OwnAggregationCalls(LearningMaterial material, DeviceIds ids, ActivityCounter activity)
{
    /// <summary>Returns the next global model.</summary>
    public AggregatedModel? Aggregate(GlobalModel model, IReadOnlyList<LocalUpdate> updates)
    {
        if (material.OwnAggregation is not { } rule || SelectFinite(updates) is not { Length: > 0 } finite)
        {
            return null;
        }

        // Mixing precedes a custom function too.
        var mixing = material.Rule as NearestNeighbourMixing;
        var inputs = ids.Rename(finite);
        var result = rule(model, mixing?.Mix(inputs) ?? inputs);
        var kept = SelectKept(inputs, result);
        var used = result.Dropped is null || mixing is null ? kept : mixing.FindContributors(inputs, kept);
        return new AggregatedModel(GlobalModel.Of(model.Version + 1, result.Parameters), ids.FindSenders(finite, used));
    }

    /// <summary>Returns the update that a site sends in place of its devices' updates.</summary>
    public LocalUpdate? CombineAtSite(int cell, GlobalModel model, IReadOnlyList<LocalUpdate> updates)
    {
        if (material.OwnSiteAggregation is not { } rule || SelectFinite(updates) is not { Length: > 0 } finite)
        {
            return null;
        }

        var inputs = ids.Rename(finite);
        var result = rule(cell, model, inputs);
        var used = ids.FindSenders(finite, SelectKept(inputs, result)).ToHashSet();
        var change = new float[result.Parameters.Length];
        TensorPrimitives.Subtract(result.Parameters, model.Parameters, change);
        return LocalUpdate.Of(LocalUpdate.GetCellMeanId(cell), updates.Sum(update => update.Samples), change) with
        {
            MeanOf = LocalUpdate.GetContributors(updates),
            Dropped = LocalUpdate.GetContributors(updates.Where(update => !used.Contains(update.Device))),
        };
    }

    private static ModelUpdate[] SelectFinite(IEnumerable<LocalUpdate> updates) =>
        [.. updates.Where(update => TensorPrimitives.IsFiniteAll<float>(update.Delta)).Select(ModelUpdates.From)];

    private IEnumerable<ModelUpdate> SelectKept(ImmutableArray<ModelUpdate> inputs, OwnAggregate result)
    {
        activity.NamesDropped |= result.Dropped is not null;
        return inputs.Where((_, row) => result.Dropped?[row] != true);
    }
}
