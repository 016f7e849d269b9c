using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Search;

/// <summary>The single background transactions of a candidate, per second and over all its chains.</summary>
/// <param name="Bound">The <see cref="CheckingBound"/>.</param>
internal sealed record CandidateLoad(double Offered, double Bound)
{
    /// <summary>The outcome of the <see cref="LoadScreen"/>; null if it caused no overload.</summary>
    public TransactionReport? Overload { get; init; }

    public double? Capacity => Overload?.Capacity;

    public bool IsBeyondBound => Offered >= Bound;

    public bool IsTooHigh => IsBeyondBound || Capacity < Offered;

    /// <summary>Examines a run that has been built; null if it has no such transactions.</summary>
    public static CandidateLoad? Create(SimulatedWorld world) =>
        world.TransactionMeter is { } meter ? new(meter.Offered, meter.Bound) : null;
}
