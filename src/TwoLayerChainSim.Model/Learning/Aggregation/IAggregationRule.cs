namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// A rule that combines the model updates of an episode into one aggregate, which is added to the global model. The
/// result does not depend on arrival order. A rule may remember earlier episodes, as <see cref="FoolsGold"/> does.
/// </summary>
public interface IAggregationRule
{
    /// <summary>Combines well-formed updates; called by <see cref="AggregationRules.Aggregate"/> only.</summary>
    /// <param name="updates">At least one, each with a positive weight, by ascending device number.</param>
    /// <param name="aggregate">Receives the aggregate; its length is the number of model parameters.</param>
    /// <returns>The updates that contributed to the aggregate.</returns>
    ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate);

    /// <summary>
    /// Returns the rule for one aggregation, given a <em>reference</em>: an update that the aggregator trains on clean
    /// samples of its own. The default ignores the reference and returns this rule.
    /// </summary>
    /// <param name="trainReference">Trains the reference from the current global model.</param>
    IAggregationRule WithReference(Func<float[]> trainReference) => this;
}

/// <summary>The devices that contributed to an aggregate, and the rejected updates.</summary>
/// <param name="Participants">Contributing devices in ascending order; empty if the model stays unchanged.</param>
/// <param name="Refused">The malformed updates.</param>
public sealed record AggregationOutcome(ImmutableArray<int> Participants, ImmutableArray<RefusedUpdate> Refused);
