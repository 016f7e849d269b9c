using TwoLayerChainSim.Model.Schemes.World.Transactions;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The single background transactions of a candidate, per second and over all its chains.</summary>
/// <param name="Bound">The <see cref="CheckingBound"/>.</param>
internal sealed record CandidateLoad(double Offered, double Bound)
{
    /// <summary>The outcome of this load in the <see cref="LoadScreen"/>; null unless it was an overload.</summary>
    public TransactionReport? Overload { get; init; }

    /// <summary>The same for the screen's higher load.</summary>
    public TransactionReport? HigherOverload { get; init; }

    /// <summary>Null unless this is the strongest of candidates that all check too slowly.</summary>
    public CheaperLoad? Cheaper { get; init; }

    /// <summary>The failures of those leaders that matter more than other sites.</summary>
    public ImmutableArray<LeaderFailure> LeaderFailures { get; private init; } = [];

    /// <summary>True if the bound includes the pauses between blocks, and not only the checks.</summary>
    public bool HasBlockPeriod { get; private init; }

    public bool IsBeyondBound => Offered >= Bound;

    public bool IsTooHigh => IsBeyondBound || Overload is not null;

    /// <summary>Examines a run that has been built; null if it has no such transactions.</summary>
    public static CandidateLoad? Create(SimulatedWorld world) => world.TransactionMeter is { } meter
        ? new(meter.Offered, meter.Bound)
        {
            LeaderFailures = [.. LeaderFailure.List(world)],
            HasBlockPeriod = world.Options.Chain.HasBlockPeriod,
        }
        : null;
}
