using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The inputs from which a scheme's instances for one run are created.</summary>
public sealed record SchemeContext(SimulatedWorld World, ImmutableArray<FederatedTask> Tasks, SchemeOptions Options)
{
    /// <summary>The scheme of the task that the same devices have just finished; null for a first task.</summary>
    internal IScheme? Predecessor { get; init; }
}

/// <summary>
/// The catalogue entry of a scheme. The choices of the key <c>scheme</c>, the plot style, warnings and estimates of a
/// study's computing time derive from it.
/// </summary>
/// <param name="Name">The name in scenario files, tables and figures.</param>
/// <param name="Description">A description in one sentence.</param>
/// <param name="Source">The publication that describes the scheme.</param>
/// <param name="Create">Creates one instance per task, in the order of the tasks.</param>
public sealed record SchemeEntry(
    string Name, string Description, string Source, Func<SchemeContext, IEnumerable<IScheme>> Create) : ICatalogueEntry
{
    /// <summary>True if the global chain records the devices' reputations, so that a later task has them.</summary>
    internal bool KeepsReputations { get; init; }

    /// <summary>The label, colour, dash pattern and marker in figures.</summary>
    public PlotStyle Style { get; init; } = new(Name, PlotStyle.Purple, Dash: "3 2", Marker.Diamond, IsOpen: true);

    /// <summary>True for an ideal baseline that runs without attacks and malfunctions. Default false.</summary>
    public bool IgnoresAttacks { get; init; }

    /// <summary>True for an alternative to federating. It has no defences, and is shown but never ranked.</summary>
    internal bool IsBaseline { get; init; }

    /// <summary>True if every device trains from the global model in every episode. Default false.</summary>
    /// <remarks>
    /// Paired runs of such schemes compute identical updates until their global models diverge. A study therefore lets
    /// them share these updates even if users' code takes part. Without such code, all schemes share.
    /// </remarks>
    public bool TrainsAll { get; init; }

    /// <summary>The committees that decide in an episode. Default none.</summary>
    public ImmutableArray<CommitteeOf> Committees { get; init; } = [];

    /// <summary>
    /// True if the scheme has a set-up before its first episode. Exactly the schemes with MEC nodes in a committee have
    /// one: they publish the task and register its devices on a chain.
    /// </summary>
    public bool HasSetUp => Committees.Any(committee => committee.Members.Contains(FaultTarget.MecNodes));

    /// <summary>
    /// Returns the update check that the scheme applies to updates; by default the one that the scenario key
    /// <c>aggregation.check</c> names.
    /// </summary>
    public Func<WorldOptions, SchemeOptions, QualityCheck> Check { get; init; } = (world, _) => world.Aggregation.Check;

    /// <summary>
    /// Estimates the simulation events per episode, excluding consensus. By default it counts only the devices'
    /// training and transfers.
    /// </summary>
    public Func<EpisodePlan, double> Cost { get; init; } = EpisodeCost.Transfers;

    /// <summary>Returns whom the scheme must trust; null if that is unknown, as for a user's scheme.</summary>
    internal Func<WorldOptions, SchemeOptions, Trust?> Trust { get; init; } = (_, _) => null;

    /// <summary>Predicts the updates of an episode. By default each cell collects those of its devices.</summary>
    internal Func<WorldOptions, SchemeOptions, UpdateCounts> CountUpdates { get; init; } =
        (world, _) => UpdateCounts.CollectByCell(world);

    /// <summary>Returns why the scheme cannot run with some settings and model size; null if it can.</summary>
    internal Func<EpisodePlan, SettingConflict?> FindConflict { get; init; } = _ => null;

    /// <summary>Returns why a real system would refuse settings that the scheme simulates; else null.</summary>
    internal Func<EpisodePlan, (string Key, string Text)?> FindWarning { get; init; } = _ => null;

    /// <summary>Lists the decisions that a simple majority makes, outside any consensus protocol.</summary>
    internal Func<WorldOptions, SchemeOptions, Majorities?> Majorities { get; init; } = (_, _) => null;

    /// <summary>The scheme's own metrics; null if it has only the common ones.</summary>
    public SchemeMetrics? Metrics { get; init; }

    /// <summary>
    /// The keys and sections that the scheme reads, besides those that no scheme lists. A key that any scheme lists
    /// does not count as part of its section. A user's scheme has no list, and may read any key.
    /// </summary>
    internal ImmutableArray<string> Keys { get; init; }

    /// <summary>Returns whether the scheme calls a user's <see cref="DeviceRules"/>.</summary>
    internal Func<SchemeOptions, bool> TakesDeviceRules { get; init; } = _ => false;

    /// <summary>Returns whether the scheme works with secure aggregation, as it needs no single update.</summary>
    internal Func<WorldOptions, SchemeOptions, bool> CanMask { get; init; } = (_, _) => false;

    /// <summary>Describes what each cell sends with <c>consensus.early-broadcast</c>; null for nothing.</summary>
    internal Func<EpisodePlan, (int Receivers, bool IsOneMessage)>? EarlyBroadcast { get; init; }
}

/// <summary>A combination of settings with which a scheme cannot run.</summary>
/// <param name="Keys">The key to report, followed by the others that cause the conflict.</param>
/// <param name="Allowed">A description of the ways out.</param>
internal sealed record SettingConflict(ImmutableArray<string> Keys, string Problem, string Allowed);

/// <summary>The sizes of the groups in which more than half of the members must be honest.</summary>
/// <param name="Scorers">The devices that score updates; 0 if there are none.</param>
internal sealed record Majorities(int Servers, int Scorers);

/// <summary>
/// One kind of committee in a scheme. It is used to warn of faults that would hit no node, and to estimate a study's
/// computing time.
/// </summary>
/// <param name="Layer">The blockchain layer on which it decides. A scheme's only chain counts as global.</param>
/// <param name="Consensus">The scenario key that names its protocol.</param>
/// <param name="Members">The kinds of node that are members.</param>
public sealed record CommitteeOf(ChainLayers Layer, string Consensus, params ImmutableArray<FaultTarget> Members)
{
    /// <summary>Returns the number of such committees in an episode and the number of members of each.</summary>
    public required Func<EpisodePlan, (int Committees, int Members)> Sizes { get; init; }

    /// <summary>
    /// True if the members are devices whose messages base stations and MEC nodes relay. Default false.
    /// </summary>
    public bool IsRelayed { get; init; }

    /// <summary>Describes the usual case of one committee per task, formed by the MEC nodes of its shard.</summary>
    /// <param name="consensus">The scenario key that names its protocol.</param>
    internal static CommitteeOf CreateForShards(string consensus) =>
        new(ChainLayers.Global, consensus, FaultTarget.MecNodes)
        {
            // Chains in the global layer can differ in size. The estimate uses their minimum size.
            Sizes = plan => (plan.World.Tasks, plan.World.ValidatorsPerChain),
        };
}
