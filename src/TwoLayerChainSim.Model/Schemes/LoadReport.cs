using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.World.Transactions;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// A kind of resource (a station, in queueing terms) that tasks share. The metric <c>binding_station</c> reports the
/// bottleneck as the numeric value of its kind.
/// </summary>
internal enum StationKind
{
    /// <summary>The uplink of a cell.</summary>
    Cell,

    /// <summary>The backbone port through which a MEC node sends.</summary>
    Port,

    /// <summary>The processor of a MEC node.</summary>
    Processor,

    /// <summary>The block storage of a MEC node.</summary>
    Store,

    /// <summary>A chain, which decides a limited number of blocks at a time.</summary>
    Chain,
}

/// <summary>The throughput, delays and utilisation of a run in which tasks share MEC nodes, after a warm-up.</summary>
internal sealed record LoadReport
{
    /// <summary>Duration of the measurement.</summary>
    public required SimDuration Length { get; init; }

    /// <summary>Durations of the episodes that ended during the measurement, ascending.</summary>
    public required ImmutableArray<SimDuration> Delays { get; init; }

    /// <summary>Number of updates that those episodes aggregated.</summary>
    public required long Updates { get; init; }

    /// <summary>
    /// Number of models that those episodes submitted to chains. One block can hold the models of several tasks, so
    /// each submitted model is called a part of a block.
    /// </summary>
    public required long Parts { get; init; }

    /// <summary>Bits that those episodes sent from one shard to another.</summary>
    public required long CrossingBits { get; init; }

    /// <summary>The numbers of blocks and parts, and the parts' waiting time, summed over all chains.</summary>
    public required ChainUse Chains { get; init; }

    /// <summary>
    /// The outcomes of background transactions, summed over all chains. Null if the scenario has none, or has them
    /// arrive in batches instead of one by one.
    /// </summary>
    internal TransactionCounts? Transactions { get; init; }

    /// <summary>The outcome of <c>transactions.total</c>; null without such a load.</summary>
    internal TransactionReport? TotalLoad { get; init; }

    /// <summary>The episodes of a <see cref="TaskWindow"/>; empty for a single task without a load.</summary>
    internal IReadOnlyList<EpisodeReport> TimedEpisodes { get; init; } = [];

    /// <summary>The episodes of slow tasks after a window that has closed too early to show all faults.</summary>
    internal IReadOnlyList<EpisodeReport> LaterEpisodes { get; init; } = [];

    /// <summary>The number of <see cref="TimedEpisodes"/> that belong to the warm-up.</summary>
    internal int WarmUpEpisodes { get; init; }

    /// <summary>The episodes behind the mean times under a <see cref="TotalLoad"/>; otherwise empty.</summary>
    internal EpisodeReport[] SteadyEpisodes => TotalLoad is null ? [] : [.. TimedEpisodes.Skip(WarmUpEpisodes)];

    internal bool HasUnequalTasks { get; init; }

    /// <summary>The measured episodes of an average task, or of the slowest of unequal tasks.</summary>
    internal double EpisodesOfDeployment { get; init; }

    /// <summary>Number of chains of MEC nodes.</summary>
    internal int ChainCount { get; init; }

    /// <summary>
    /// The utilisation of the busiest resource of each kind, in [0, 1], indexed by <see cref="StationKind"/>.
    /// </summary>
    public required ImmutableArray<double> Busy { get; init; }

    /// <summary>Mean number of busy chains.</summary>
    public required double ChainsAtWork { get; init; }

    /// <summary>
    /// The probabilities that some chain is captured, that is, has more Byzantine members than it tolerates.
    /// </summary>
    /// <remarks>
    /// The four elements are for 1, 2, 3 and 4 Byzantine nodes, drawn at random among all MEC nodes. If chains share
    /// nodes, each element is the probability for the smallest chain alone.
    /// </remarks>
    public required ImmutableArray<double> CaptureProbabilities { get; init; }

    /// <summary>Episodes completed per second by all tasks together.</summary>
    public double EpisodesPerSecond => Delays.Length / Length.TotalSeconds;

    /// <summary>The bottleneck: the kind of resource with the highest utilisation.</summary>
    public StationKind Binding => (StationKind)Busy.IndexOf(Busy.Max());

    /// <summary>Returns a quantile of the episodes' duration in seconds; NaN if there are no episodes.</summary>
    /// <param name="share">The quantile's level, in (0, 1].</param>
    public double DelaySeconds(double share) =>
        Delays.IsEmpty ? double.NaN : Delays[Rounding.Up(share * Delays.Length) - 1].TotalSeconds;
}
