namespace TwoLayerChainSim.Model.Incentives;

/// <summary>
/// The direct opinion of one task publisher about one worker, averaged over time slots (Kang et al. 2019, Eq. (7)).
/// </summary>
/// <remarks>
/// An opinion is direct if it rests on the publisher's own interactions with the worker, and not on the recommendations
/// of other publishers. Each slot yields one opinion. With every later slot, its weight is multiplied by the setting
/// <c>Freshness</c>, which is at most 1. The paper does not cover slots without interactions: here they add no opinion,
/// and a worker without any interaction has the vacuous (fully uncertain) opinion.
/// </remarks>
internal sealed class OpinionHistory(SubjectiveLogicOptions options)
{
    /// <summary>Weighted sums of the opinions of all closed slots, and the sum of their weights.</summary>
    private (double Belief, double Disbelief, double Uncertainty, double Weight) _closed;

    /// <summary>The interactions of the slot that is still open.</summary>
    private (int Positive, int Negative, double SuccessProbability) _open;

    /// <summary>True once there was an interaction.</summary>
    public bool HasInteractions => _closed.Weight > 0 || _open.Positive + _open.Negative > 0;

    /// <summary>The opinion over all slots so far, the open one included.</summary>
    public Opinion Current
    {
        get
        {
            var hasOpenInteractions = _open.Positive + _open.Negative > 0;
            var (belief, disbelief, uncertainty, weight) = hasOpenInteractions
                ? SumWithSlot(_open.Positive, _open.Negative, _open.SuccessProbability)
                : _closed;
            return weight > 0
                ? new Opinion(belief / weight, disbelief / weight, uncertainty / weight)
                : Opinion.Vacuous;
        }
    }

    /// <summary>
    /// Adds an interaction to the open slot, which closes at <see cref="SubjectiveLogicOptions.SlotInteractions"/>
    /// interactions.
    /// </summary>
    /// <param name="positive">True for a positive interaction.</param>
    /// <param name="successProbability">Probability q that a packet of this worker arrives, [0, 1].</param>
    public void Add(bool positive, double successProbability)
    {
        // The slot's opinion uses the success probability of its latest interaction.
        _open = (_open.Positive + (positive ? 1 : 0), _open.Negative + (positive ? 0 : 1), successProbability);
        if (_open.Positive + _open.Negative >= options.SlotInteractions)
        {
            AddSlot(_open.Positive, _open.Negative, successProbability);
            _open = default;
        }
    }

    /// <summary>Adds a complete time slot.</summary>
    /// <param name="positive">Number of positive interactions in it.</param>
    /// <param name="negative">Number of negative interactions in it.</param>
    /// <param name="successProbability">Probability q that a packet of this worker arrives, [0, 1].</param>
    public void AddSlot(int positive, int negative, double successProbability) =>
        _closed = SumWithSlot(positive, negative, successProbability);

    /// <summary>Returns the sums of the closed slots, aged by one slot, plus the given slot.</summary>
    private (double Belief, double Disbelief, double Uncertainty, double Weight) SumWithSlot(
        int positive, int negative, double successProbability)
    {
        var isEmpty = positive + negative == 0;
        var slot = isEmpty
            ? default // This opinion does not matter, because an empty slot has no weight.
            : Opinion.FromInteractions(positive, negative, successProbability, options);

        // The slot's weight is the mean weight of its interactions: 1 if positive, RejectionWeight if negative. An
        // empty slot has the weight 0, so it only ages the earlier ones.
        var weight = isEmpty ? 0 : (positive + (options.RejectionWeight * negative)) / (positive + negative);
        return (
            (options.Freshness * _closed.Belief) + (weight * slot.Belief),
            (options.Freshness * _closed.Disbelief) + (weight * slot.Disbelief),
            (options.Freshness * _closed.Uncertainty) + (weight * slot.Uncertainty),
            (options.Freshness * _closed.Weight) + weight);
    }
}
