using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Search;

/// <summary>The single background transactions of a candidate, per second and over all its chains.</summary>
/// <param name="Bound">The <see cref="CheckingBound"/>.</param>
internal sealed record CandidateLoad(double Offered, double Bound)
{
    /// <summary>The run of the <see cref="LoadScreen"/> that shows this load to be too high; null if none.</summary>
    public PlanSample? Overload { get; init; }

    /// <summary>The outcome of the screen's higher load; null unless it was an overload.</summary>
    public TransactionReport? HigherOverload { get; init; }

    public bool IsBeyondBound => Offered >= Bound;

    public bool IsTooHigh => IsBeyondBound || Overload is not null;

    /// <summary>Examines a run that has been built; null if it has no such transactions.</summary>
    public static CandidateLoad? Create(SimulatedWorld world) =>
        world.TransactionMeter is { } meter ? new(meter.Offered, meter.Bound) : null;
}
