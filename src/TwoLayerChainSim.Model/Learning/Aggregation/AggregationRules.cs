namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// The steps common to all aggregation rules: reject malformed updates and order the rest by device number.
/// </summary>
public static class AggregationRules
{
    /// <summary>
    /// Aggregates the well-formed updates with a positive weight, and reports which devices contributed.
    /// </summary>
    /// <param name="updates">The updates in any order; malformed ones are rejected and reported.</param>
    /// <param name="aggregate">
    /// Receives the aggregate, or zeros if no update is usable. Its length is the number of parameters.
    /// </param>
    public static AggregationOutcome Aggregate(
        this IAggregationRule rule, IReadOnlyCollection<ModelUpdate> updates, Span<float> aggregate)
    {
        var screened = UpdateScreen.Screen(updates, aggregate.Length);
        ImmutableArray<ModelUpdate> usable = [.. screened.Accepted.Where(update => update.Weight > 0)];
        aggregate.Clear();
        var used = usable.IsEmpty ? usable : rule.Combine(usable, aggregate);
        return new AggregationOutcome([.. used.Select(update => update.Device)], screened.Refused);
    }
}
