using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>What the instances of a scheme in one run are made of.</summary>
public sealed record SchemeContext(SimulatedWorld World, ImmutableArray<FederatedTask> Tasks, SchemeOptions Options);

/// <summary>A selectable scheme. Its choices, looks, warnings and estimates follow from this entry.</summary>
/// <param name="Name">Name in scenario files, tables and figures.</param>
/// <param name="Description">What it is, in a sentence.</param>
/// <param name="Create">Makes an instance for each task, in their order.</param>
public sealed record SchemeEntry(
    string Name, string Description, string Source, Func<SchemeContext, IEnumerable<IScheme>> Create) : ICatalogueEntry
{
    /// <summary>How it looks in figures.</summary>
    public PlotStyle Style { get; init; } = new(Name, PlotStyle.Purple, "3 2", Marker.Diamond, IsOpen: true);

    /// <summary>The former name of <see cref="Style"/>.</summary>
    [Obsolete("Use Style.")]
    public Look Look { get => Style; init => Style = value; }

    /// <summary>True for the upper reference, in whose world nobody misbehaves. Default false.</summary>
    public bool IgnoresAttacks { get; init; }

    /// <summary>
    /// True when every device trains from the global model in every episode, so that such schemes often compute the same updates.
    /// Default false.
    /// </summary>
    public bool TrainsAll { get; init; }

    /// <summary>The committees that decide in an episode. Default none.</summary>
    public ImmutableArray<CommitteeOf> Committees { get; init; } = [];

    /// <summary>Whether something happens once before the first episode: MEC nodes that decide form a chain.</summary>
    public bool HasSetUp => Committees.Any(committee => committee.Members.Contains(FaultTarget.MecNodes));

    /// <summary>How it judges updates before it aggregates them. Default as <c>aggregation.check</c> says.</summary>
    public Func<WorldOptions, SchemeOptions, QualityCheck> Check { get; init; } = (world, _) => world.Aggregation.Check;

    /// <summary>About how many events an episode takes beside its committees. Default those of transfers.</summary>
    public Func<EpisodePlan, double> Cost { get; init; } = EpisodeCost.Transfers;

    /// <summary>What it measures beside the metrics of all schemes; null for nothing.</summary>
    public SchemeMetrics? Metrics { get; init; }
}

/// <summary>Committees of one kind in a scheme: warnings about faults and estimates of the work follow.</summary>
/// <param name="Layer">The layer on which they decide; a single chain counts as global.</param>
/// <param name="Consensus">The scenario key that names their protocol.</param>
public sealed record CommitteeOf(ChainLayers Layer, string Consensus, params ImmutableArray<FaultTarget> Members)
{
    /// <summary>How many of them decide in an episode, and how many members each has.</summary>
    public required Func<EpisodePlan, (int Committees, int Members)> Sizes { get; init; }

    /// <summary>True when messages go through base stations and MEC nodes. Default false.</summary>
    public bool IsRelayed { get; init; }

    /// <summary>One committee a task: the MEC nodes of its shard.</summary>
    /// <param name="consensus">The scenario key that names its protocol.</param>
    internal static CommitteeOf OfShards(string consensus) => new(ChainLayers.Global, consensus, FaultTarget.MecNodes)
    {
        Sizes = plan => (plan.World.Tasks, plan.World.ChainSize),
    };
}
